package dev.ordeal.benchmarks.service;

import dev.ordeal.lab.raft.OrdealRaft;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.FreePorts;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.node.client.Request;
import dev.ordeal.node.client.Response;
import dev.ordeal.node.rpc.ServiceClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// A cluster of our own Raft service.
public final class OrdealStore implements Store {
    /// JVM options as in production, with the optimizing compiler. Clusters in tests have other options, for a fast start.
    private static final List<String> JVM =
            List.of("-XX:+UseSerialGC", "-Xms512m", "-Xmx512m", "-XX:-UsePerfData");

    private static final String NO_SESSION = "";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final NodeProcesses processes;
    private final List<ServiceClient> clients;

    private OrdealStore(NodeProcesses processes, List<ServiceClient> clients) {
        this.processes = processes;
        this.clients = clients;
    }

    /// Starts the nodes.
    ///
    /// @param directory gets a folder for each node
    public static OrdealStore start(int nodes, Path directory) throws IOException {
        NodeProcesses processes = new NodeProcesses(directory);
        OrdealRaft system = OrdealRaft.correct().withJvm(JVM);
        Iterator<Integer> ports = FreePorts.take(3 * nodes).iterator();
        Map<NodeId, Address> peers = new TreeMap<>();
        IntStream.rangeClosed(1, nodes).forEach(i -> peers.put(new NodeId("n" + i), local(ports)));
        List<ServiceClient> clients = new ArrayList<>();
        for (Map.Entry<NodeId, Address> peer : peers.entrySet()) {
            NodeId id = peer.getKey();
            Path folder = processes.folder(id.name());
            Address client = local(ports);
            processes.start(id.name(), system.command(id, peers, client, local(ports), folder));
            clients.add(new ServiceClient(client.host(), client.port()));
        }
        return new OrdealStore(processes, clients);
    }

    private static Address local(Iterator<Integer> ports) {
        return new Address("127.0.0.1", ports.next());
    }

    @Override
    public String name() {
        return "ours";
    }

    @Override
    public List<Connection> connections() {
        return clients.stream().<Connection>map(OrdealConnection::new).toList();
    }

    @Override
    public void close() {
        clients.forEach(ServiceClient::close);
        processes.close();
    }

    private record OrdealConnection(ServiceClient client) implements Connection {
        /// Writes without a session, because etcd has no sessions.
        @Override
        public void write(String key, String value, Consumer<Boolean> onEnd) {
            call(new Request.Write(NO_SESSION, 0, key, value), onEnd);
        }

        @Override
        public void read(String key, Consumer<Boolean> onEnd) {
            client.call(
                    new Request.Read(key),
                    TIMEOUT,
                    response ->
                            onEnd.accept(
                                    response instanceof Response.Done done
                                            && done.value() != null));
        }

        private void call(Request request, Consumer<Boolean> onEnd) {
            client.call(
                    request, TIMEOUT, response -> onEnd.accept(response instanceof Response.Done));
        }
    }
}
