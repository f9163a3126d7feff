package dev.ordeal.nemesis.cluster.live;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.Command;
import dev.ordeal.nemesis.helper.HelperProgram;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.AddressMap;
import dev.ordeal.nemesis.system.RunsCommands;
import dev.ordeal.nemesis.system.SelfContained;
import dev.ordeal.nemesis.system.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// Lets clients on this machine follow the addresses that the nodes advertise, as the drivers of MongoDB, Kafka and Redis Cluster do.
/// Every client gets the [AddressMap]. Where this machine allows it, a client program runs under the helper, which applies that map to
/// its connections; see `redirect.c`. Thread-safe.
final class ClientNetwork {
    private static final Set<String> PROXY_VARIABLES =
            Set.of("http_proxy", "https_proxy", "all_proxy", "grpc_proxy");

    private final ClusterSpec spec;
    private final AddressMap map;

    /// What a client program sees as `/etc/hosts`.
    private final Path hostsFile;

    /// The names of each node, by its IP address.
    private final Map<String, List<String>> namesByIp = new LinkedHashMap<>();

    ClientNetwork(ClusterSpec spec) {
        this.spec = spec;
        this.map = AddressMap.in(spec.directory());
        this.hostsFile = map.file().resolveSibling(".client-hosts");
    }

    /// Adds a node, unless it is known.
    ///
    /// @param names those by which the other nodes know it
    /// @param routes its own address for each of its ports on this machine
    synchronized void addNode(String ip, List<String> names, Map<Address, Address> routes) {
        if (namesByIp.putIfAbsent(ip, names) != null) {
            return;
        }
        if (namesByIp.size() == 1 && hasUsersClientInThisJvm()) {
            spec.notes()
                    .accept(
                            "clients in this JVM reach an address that a node advertises only through Placement.findReachable");
        }
        Map<Address, Address> reachable = new HashMap<>();
        routes.forEach((local, own) -> {
            reachable.put(own, local);
            names.forEach(name -> reachable.put(new Address(name, own.port()), local));
        });
        ClusterException.attempt(
                "write " + map.file(),
                () -> Files.writeString(map.file(), AddressMap.format(reachable), CREATE, APPEND));
        if (Files.exists(hostsFile)) {
            ClusterException.attempt("write " + hostsFile, this::writeHostsFile);
        }
    }

    /// Built-in systems and descriptions call only the addresses that Ordeal gives them, or have a client program.
    private boolean hasUsersClientInThisJvm() {
        return !(spec.system() instanceof SelfContained || spec.system() instanceof RunsCommands);
    }

    /// The nodes come first, because the user's own file may have the same names.
    private Path writeHostsFile() throws IOException {
        List<String> lines = new ArrayList<>();
        namesByIp.forEach((ip, names) -> lines.add(ip + " " + String.join(" ", names)));
        Files.write(hostsFile, lines);
        return Files.write(hostsFile, Files.readAllBytes(Path.of("/etc/hosts")), APPEND);
    }

    /// Returns how a client program is started, and says in a note whether it reaches the advertised addresses by itself.
    synchronized Shell.Job adapt(Shell.Job program) {
        if (namesByIp.isEmpty()) {
            return program;
        }
        Map<String, String> variables = new HashMap<>(program.environment());
        variables.put(AddressMap.VARIABLE, map.file().toString());
        exemptNodesFromProxy(variables);
        List<String> command = new ArrayList<>();
        try {
            command.addAll(prepareHelper());
            spec.notes()
                    .accept("the client program reaches the addresses that the nodes advertise");
        } catch (IOException e) {
            spec.notes()
                    .accept(
                            "the client program cannot reach the addresses that the nodes advertise (%s): it gets their mapping in the file $%s"
                                    .formatted(e.getMessage(), AddressMap.VARIABLE));
        }
        command.addAll(program.command());
        return new Shell.Job(command, variables, program.directory());
    }

    /// Adds the nodes to `no_proxy` and `NO_PROXY` if the user has a proxy, which would dial their addresses on the user's network.
    /// Programs differ in which of the two they prefer, so one that was not set starts from the value of the other.
    private void exemptNodesFromProxy(Map<String, String> variables) {
        if (variables.keySet().stream()
                .noneMatch(name -> PROXY_VARIABLES.contains(name.toLowerCase(Locale.ROOT)))) {
            return;
        }
        String lowerCase = variables.getOrDefault("no_proxy", "");
        String upperCase = variables.getOrDefault("NO_PROXY", "");
        variables.put("no_proxy", appendNodes(lowerCase.isBlank() ? upperCase : lowerCase));
        variables.put("NO_PROXY", appendNodes(upperCase.isBlank() ? lowerCase : upperCase));
    }

    /// A `*` exempts all hosts, but only if it stands alone.
    private String appendNodes(String exemptHosts) {
        if (exemptHosts.equals("*")) {
            return exemptHosts;
        }
        List<String> hosts = new ArrayList<>();
        if (!exemptHosts.isBlank()) {
            hosts.add(exemptHosts);
        }
        hosts.addAll(namesByIp.keySet());
        namesByIp.values().forEach(hosts::addAll);
        return String.join(",", hosts);
    }

    /// Returns the words that run a command under the helper, after trying them once.
    private List<String> prepareHelper() throws IOException {
        if (!System.getProperty("os.name").equals("Linux")) {
            throw new IOException("that needs Linux");
        }
        String helper = HelperProgram.installed().toString();
        List<String> words =
                List.of(helper, "client", map.file().toString(), writeHostsFile().toString());
        List<String> trial = new ArrayList<>(words);
        trial.addAll(List.of(helper, "exists", "/"));
        Command tried = Command.run(new ProcessBuilder(trial));
        if (!tried.succeeded()) {
            throw new IOException(tried.said());
        }
        return words;
    }
}
