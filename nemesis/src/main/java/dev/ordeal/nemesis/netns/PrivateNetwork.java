package dev.ordeal.nemesis.netns;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Command;
import dev.ordeal.nemesis.cluster.OptionalLibraries;
import dev.ordeal.nemesis.cluster.Watchdog;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;

/// A private network with a network namespace for each node, which has its own address, ports and host name, but this machine's files. All
/// nodes are also in a process namespace, whose first process ends with the [Relay], which ends with the tool. The kernel then ends the
/// others and removes the networks. So nothing remains, and the machine's own network never changes.
final class PrivateNetwork implements AutoCloseable {
    /// Folders that may be missing from the path of ordinary users.
    private static final String PATH =
            """
            PATH=$PATH:/usr/sbin:/sbin
            export XTABLES_LOCKFILE=/dev/shm/xtables.lock
            set -e
            """;

    /// Packets to this UDP port are counted by their source, after the rules of the links, and dropped.
    static final int COUNTED_PORT = 9;

    /// The first process of the process namespace. It waits for the relay and for orphans.
    private static final String HUB =
            PATH
                    + """
                    mount -t tmpfs -o mode=1777 ordeal /dev/shm
                    cp /etc/hosts /dev/shm/hosts
                    mount --bind /dev/shm/hosts /etc/hosts
                    ip link set lo up
                    ip link add nodes type bridge
                    ip addr add "$0"/24 dev nodes
                    ip link set nodes up
                    "$@"
                    """;

    /// Takes a name, an address, its subnet, the counted port, and another name. Both names resolve to the address.
    /// The machine gets no link-local address of IPv6, which would be a way around its rules. The chain `USED` counts
    /// the packets from each node that our probes have not caused.
    private static final String MACHINE =
            """
            if [ -e "$0.net" ]; then exit; fi
            touch "$0.net" "$0.uts"
            unshare --net="$0.net" --uts="$0.uts" hostname "$0"
            nsenter --net="$0.net" ip link add eth0 type veth peer name "node${1##*.}" netns 1
            ip link set "node${1##*.}" master nodes up
            nsenter --net="$0.net" ip link set lo up
            if [ -e /proc/net/if_inet6 ]; then nsenter --net="$0.net" ip link set eth0 addrgenmode none; fi
            nsenter --net="$0.net" ip addr add "$1"/24 dev eth0
            nsenter --net="$0.net" ip link set eth0 up
            echo "$1 $0 $4" >> /etc/hosts
            {
              echo "*filter"
              echo ":ORDEAL - [0:0]"
              echo ":COUNTED - [0:0]"
              echo ":USED - [0:0]"
              echo "-A INPUT ! -p icmp -j USED"
              for probe in "udp --dport" "tcp --dport" "tcp --sport"; do echo "-A USED -p $probe $3 -j RETURN"; done
              echo "-A INPUT -j ORDEAL"
              echo "-A INPUT -p udp --dport $3 -j COUNTED"
              for i in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20; do
                echo "-A COUNTED -s $2$i -j DROP"
                echo "-A USED -s $2$i -j RETURN"
              done
              echo COMMIT
            } | nsenter --net="$0.net" iptables-restore -w
            """;

    /// Takes the name of a TUN device, which gets the packets that come to the hub. Their addresses must not be checked on return.
    private static final String DETOUR =
            """
            for it in all default; do echo 0 > /proc/sys/net/ipv4/conf/$it/rp_filter; done
            echo 1 > /proc/sys/net/ipv4/ip_forward
            ip tuntap add dev "$0" mode tun
            ip link set "$0" up
            ip route add default dev "$0" table 100
            ip rule add iif nodes lookup 100
            """;

    /// Runs a program in a folder and waits for it. Without a shell in between, nsenter would stop when the program is stopped, and
    /// would then survive a killed tool. Messages of the shell itself, such as `Killed`, must not be in the program's log.
    private static final String THERE = "exec 3>&2; exec sh -c \"$0\" \"$@\" 2>/dev/null";

    private static final String WAITING =
            "cd \"$0\" && sh -c 'exec \"$0\" \"$@\" 2>&3 3>&-' \"$@\"; exit $?";

    private static final List<String> JVM =
            List.of(
                    "--enable-native-access=ALL-UNNAMED",
                    "-Djna.tmpdir=/dev/shm",
                    "-Xms8m",
                    "-Xmx128m");

    private final Process process;
    private final boolean userNamespace;

    /// The process id, on this machine, of the first process of the process namespace.
    private final long first;

    private boolean hasDetour;

    private PrivateNetwork(Process process, boolean userNamespace, long first) {
        this.process = process;
        this.userNamespace = userNamespace;
        this.first = first;
    }

    /// Makes a network without machines. The relay's command line has the `owner`, for people who list processes.
    static PrivateNetwork open(String hub, Path owner) {
        whyNot().ifPresent(why -> {
            throw new ClusterException(why + "; or use --cluster process or docker");
        });
        boolean userNamespace = !mayBeRootHere();
        List<String> command = unshared(userNamespace, "sh", "-c", HUB, hub);
        command.addAll(Watchdog.smallJvm(Relay.class, JVM, "/dev/shm/relay", owner.toString()));
        try {
            Process process =
                    new ProcessBuilder(Command.detached(command)).redirectErrorStream(true).start();
            PrivateNetwork network =
                    new PrivateNetwork(process, userNamespace, forkedBy(process.toHandle()).pid());
            network.awaitRelay();
            return network;
        } catch (IOException e) {
            throw new ClusterException("no network can be made: " + e.getMessage(), e);
        }
    }

    private void awaitRelay() throws IOException {
        while (!Files.exists(relay())) {
            if (!process.isAlive()) {
                String said =
                        new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                throw new ClusterException(
                        "cannot create a network (%s): use --cluster process or docker"
                                .formatted(said.strip().replace("\n", "; ")));
            }
            if (Thread.currentThread().isInterrupted()) {
                return; // The network is being closed.
            }
            LockSupport.parkNanos(5_000_000);
        }
    }

    /// The child of this process; the process itself if it ended before it had one.
    private static ProcessHandle forkedBy(ProcessHandle process) {
        while (process.isAlive()) {
            Optional<ProcessHandle> child = process.children().findFirst();
            if (child.isPresent()) {
                return child.get();
            }
            LockSupport.parkNanos(500_000);
        }
        return process;
    }

    /// Why this machine cannot make such a network, and what to do; empty if it can.
    static Optional<String> whyNot() {
        if (!System.getProperty("os.name").equals("Linux")) {
            return Optional.of("network namespaces need Linux");
        }
        String missing =
                "for it in unshare nsenter hostname ip iptables-restore bash timeout; do command -v $it >/dev/null || echo $it; done";
        Command programs = answer(List.of("sh", "-c", PATH + missing));
        if (!programs.said().isEmpty()) {
            return Optional.of(
                    "%s is not installed: apt-get install util-linux iproute2 iptables"
                            .formatted(programs.said().replace("\n", " and ")));
        }
        return mayBeRootHere() || answer(unshared(true, "true")).succeeded()
                ? Optional.empty()
                : Optional.of(
                        "this user may not make network namespaces: run as root, or allow user namespaces with  "
                                + remedy(PrivateNetwork::setting));
    }

    /// The command that allows user namespaces, by the kernel's settings: distributions forbid them in different ways.
    static String remedy(UnaryOperator<String> settings) {
        if (settings.apply("kernel.apparmor_restrict_unprivileged_userns").equals("1")) {
            return "sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0";
        }
        if (settings.apply("user.max_user_namespaces").equals("0")) {
            return "sudo sysctl -w user.max_user_namespaces=15000";
        }
        return "sudo sysctl -w kernel.unprivileged_userns_clone=1";
    }

    private static String setting(String name) {
        try {
            return Files.readString(Path.of("/proc/sys", name.split("\\."))).strip();
        } catch (IOException e) {
            return "";
        }
    }

    /// Whether links can be throttled: the kernel has `htb` and `tc` is installed.
    static boolean canThrottle() {
        return can("tc qdisc add dev lo root htb");
    }

    /// Whether packets can be delayed: the kernel has TUN devices.
    static boolean canDelay() {
        return OptionalLibraries.JNA.found()
                && can("ip tuntap add dev " + SlowLinks.DEVICE + " mode tun");
    }

    private static boolean can(String change) {
        return answer(unshared(!mayBeRootHere(), "sh", "-c", PATH + change)).succeeded();
    }

    /// The beginning of a command that runs with the rights that nodes have. Its owner may trace all processes of a user namespace.
    static List<String> unshare() {
        return unshared(!mayBeRootHere());
    }

    private static boolean mayBeRootHere() {
        return answer(unshared(false, "true")).succeeded();
    }

    /// A command in new namespaces; with one for users too, an ordinary user is root there.
    private static List<String> unshared(boolean user, String... command) {
        List<String> unshared = new ArrayList<>(List.of("unshare"));
        if (user) {
            unshared.add("--map-root-user");
        }
        unshared.addAll(List.of("--net", "--pid", "--mount", "--ipc", "--fork"));
        // The disks of nodes are mounted later.
        unshared.addAll(List.of("--propagation", "slave", "--kill-child", "--mount-proc"));
        unshared.addAll(List.of(command));
        return unshared;
    }

    private static Command answer(List<String> command) {
        try {
            return Command.run(new ProcessBuilder(command));
        } catch (IOException e) {
            return new Command(false, String.valueOf(e.getMessage()));
        }
    }

    /// The relay's socket, as a path on this machine.
    Path relay() {
        return folder().resolve("relay");
    }

    private Path folder() {
        return Path.of("/proc", Long.toString(first), "root", "dev", "shm");
    }

    /// Makes a machine, unless there is one with this name.
    void add(String machine, String address, String alias) {
        String subnet = address.substring(0, address.lastIndexOf('.') + 1);
        script(MACHINE, machine, address, subnet, "" + COUNTED_PORT, alias);
    }

    /// Delays the packets from one address to another that come to the hub. Reordered ones also arrive twice, and in another order.
    void slowDown(String from, String to, long nanos, boolean reordered) {
        if (!hasDetour) {
            script(DETOUR, SlowLinks.DEVICE);
            hasDetour = true;
        }
        try {
            Relay.slowDown(relay(), from, to, nanos, reordered);
        } catch (IOException e) {
            throw new ClusterException("the network of the nodes cannot be changed: " + e, e);
        }
    }

    /// Runs a script at the hub, in the folder with the machines' namespaces (`n1.net`). Its arguments begin with `$0`.
    String script(String script, String... arguments) {
        List<String> command = enter(List.of("--net"));
        command.addAll(List.of("sh", "-c", PATH + "cd /dev/shm\n" + script));
        command.addAll(List.of(arguments));
        Command answer = answer(command);
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("the network is being closed");
        }
        if (!answer.succeeded()) {
            throw new ClusterException(
                    "the network of the nodes cannot be changed: "
                            + answer.said().replace("\n", "; "));
        }
        return answer.said();
    }

    private List<String> enter(List<String> namespaces) {
        List<String> command = new ArrayList<>(List.of("nsenter", "--target", "" + first));
        if (userNamespace) {
            command.addAll(List.of("--user", "--preserve-credentials"));
        }
        command.addAll(List.of("--pid", "--mount", "--ipc"));
        command.addAll(namespaces);
        return command;
    }

    /// The command that runs another one on a machine of this network, in the same folder.
    List<String> on(String machine, Path folder, List<String> command) {
        String namespaces = folder().resolve(machine).toString();
        return in(
                List.of("--net=" + namespaces + ".net", "--uts=" + namespaces + ".uts"),
                folder,
                command);
    }

    /// The same for the hub, which reaches all machines.
    List<String> atHub(Path folder, List<String> command) {
        return in(List.of("--net"), folder, command);
    }

    private List<String> in(List<String> namespaces, Path folder, List<String> command) {
        List<String> there = enter(namespaces);
        there.addAll(List.of("sh", "-c", THERE, WAITING, folder.toString()));
        there.addAll(command);
        return there;
    }

    /// The processes that [#on] started on the machine.
    static ProcessHandle program(Process started) {
        return forkedBy(forkedBy(started.toHandle()));
    }

    /// Ends all processes of the machine.
    @Override
    public void close() {
        try (OutputStream tool = process.getOutputStream()) {
            tool.flush();
        } catch (IOException e) {
            // It has ended.
        }
        try {
            process.waitFor();
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
