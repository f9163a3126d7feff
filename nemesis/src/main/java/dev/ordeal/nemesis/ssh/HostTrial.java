package dev.ordeal.nemesis.ssh;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.transfer.JavaRuntime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Tries on each host what a run does before its nodes start, and leaves nothing there.
public final class HostTrial {
    private final Hosts hosts;
    private final TunnelNetwork network = new TunnelNetwork();
    private final List<Result> results = new ArrayList<>();

    /// What a host needs.
    public enum Need {
        /// A login, root, namespaces, and datagrams to and from the hosts before it. No run is possible without these.
        NODES,
        /// Room for the nodes' data.
        DISK,
        CLOCKS,
        JAVA
    }

    /// Whether one host has one of the things that it needs.
    ///
    /// @param words what was found, or why it is missing and what to do
    public record Result(String host, Need need, boolean isMet, String words) {}

    private HostTrial(Hosts hosts) {
        this.hosts = hosts;
    }

    /// Examines the hosts in their order. One that cannot run nodes has no further results.
    public static List<Result> examine(List<SshTarget> targets, Consumer<String> notes) {
        try (Hosts hosts = new Hosts((lastHeardNanos, sentence) -> notes.accept(sentence), notes)) {
            HostTrial trial = new HostTrial(hosts);
            for (int number = 1; number <= targets.size(); number++) {
                trial.examine(targets.get(number - 1), number);
            }
            return trial.results;
        }
    }

    private void examine(SshTarget target, int number) {
        String name = target.destination();
        Need need = Need.NODES;
        try {
            RemoteHost host = hosts.connect(target);
            Hosts.writeHostsFile(host, "");
            Machine machine = network.add(new NodeId("n" + number), host, number, Optional.empty());
            results.add(
                    new Result(
                            name,
                            need,
                            true,
                            "Linux on %s; nodes get namespaces, and UDP port %s of %s for packets of %s bytes"
                                    .formatted(
                                            host.processor(),
                                            machine.tunnelPort,
                                            host.findAddress(),
                                            network.mtu())));
            need = Need.DISK;
            HostDisk disk = host.attempt("measure its disk", () -> new HostDisk(host));
            results.add(new Result(name, need, disk.hasRoom(), disk.describeRoom()));
            need = Need.CLOCKS;
            Optional<String> whyNoClocks = host.whyNoClocks();
            results.add(
                    new Result(
                            name,
                            need,
                            whyNoClocks.isEmpty(),
                            whyNoClocks.orElse("the clock of a process can be shifted")));
            need = Need.JAVA;
            JavaRuntime java =
                    host.attempt(
                            "look for Java", () -> JavaRuntime.choose(host, host.helper(), "it"));
            results.add(
                    new Result(
                            name,
                            need,
                            true,
                            java.installed()
                                    .map(command -> "uses its own " + command)
                                    .orElse("gets a copy of this machine's Java for each run")));
        } catch (ClusterException e) {
            results.add(new Result(name, need, false, String.valueOf(e.getMessage())));
        }
    }
}
