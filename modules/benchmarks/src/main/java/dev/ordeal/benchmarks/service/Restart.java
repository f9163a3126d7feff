package dev.ordeal.benchmarks.service;

import dev.ordeal.lab.raft.OrdealRaft;
import dev.ordeal.nemesis.cluster.FreePorts;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.node.client.Request;
import dev.ordeal.node.client.Response;
import dev.ordeal.node.codec.LogCodec;
import dev.ordeal.node.codec.Logged;
import dev.ordeal.node.codec.SnapshotCodec;
import dev.ordeal.node.machine.KeyValueMachine;
import dev.ordeal.node.machine.LogTime;
import dev.ordeal.node.raft.Bytes;
import dev.ordeal.node.raft.Effect.StoreEntries;
import dev.ordeal.node.raft.Entry;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.NodeId;
import dev.ordeal.node.raft.Position;
import dev.ordeal.node.raft.Snapshot;
import dev.ordeal.node.rpc.ServiceClient;
import dev.ordeal.node.store.Disk;
import dev.ordeal.node.store.LocalDirectory;
import dev.ordeal.node.store.RecoveryRules;
import dev.ordeal.node.store.Unsynced;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// Measures how long a node takes to restart with a large log or a large snapshot on its disk. The time begins with the process
/// and ends when the node has answered a linearizable read of the last write. It includes an election. The node is the only one,
/// so that it does not wait for others.
public final class Restart {
    private static final List<String> JVM = List.of("-XX:+UseSerialGC", "-Xmx2g");
    private static final int KEYS = 100_000;
    private static final int ENTRIES_PER_SYNC = 16;
    private static final String VALUE = "v".repeat(100);
    private static final NodeId SELF = new NodeId("n1");
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(10);

    private final Path directory;
    private final int entries;

    /// The result of one restart.
    ///
    /// @param maxMemory the largest resident memory of the process in bytes; empty if the operating system does not report it
    public record Measurement(Duration time, OptionalLong maxMemory) {}

    /// Creates a measurement. Call [#writeLog] or [#writeSnapshot] before [#measure].
    ///
    /// @param directory the folder of the node
    /// @param entries the number of entries that the node applied before the restart
    public Restart(Path directory, int entries) {
        this.directory = directory.toAbsolutePath();
        this.entries = entries;
    }

    private Path data() {
        return directory.resolve("data");
    }

    /// Writes a log with all entries, and no snapshot.
    public void writeLog() throws IOException {
        try (Disk disk = open()) {
            for (int first = 1; first <= entries; first += ENTRIES_PER_SYNC) {
                List<Entry> some = new ArrayList<>();
                for (int i = first; i < first + ENTRIES_PER_SYNC && i <= entries; i++) {
                    some.add(new Entry(i, 1, Entry.Kind.COMMAND, command(i)));
                }
                disk.store(new StoreEntries(first - 1L, some));
                disk.sync();
            }
        }
    }

    /// Writes a snapshot of the state after all entries, and an empty log.
    public void writeSnapshot() throws IOException {
        KeyValueMachine machine = new KeyValueMachine();
        for (int i = 1; i <= entries; i++) {
            Logged logged = LogCodec.decode(command(i));
            machine.apply(i, logged.id(), logged.command());
        }
        Membership members = new Membership(List.of(SELF));
        Bytes state = SnapshotCodec.encode(machine.state());
        try (Disk disk = open()) {
            disk.install(new Snapshot(new Position(entries, 1), members, state));
        }
    }

    private Disk open() throws IOException {
        Unsynced quick = new Unsynced(LocalDirectory.open(data(), SELF.name()));
        Disk disk = Disk.open(quick, new RecoveryRules(), note -> {});
        disk.saveVote(1, SELF);
        return disk;
    }

    private static Bytes command(int index) {
        return LogCodec.encode(new Request.Write("", 0, key(index), VALUE), LogTime.UNKNOWN);
    }

    private static String key(int index) {
        return "key-" + index % KEYS;
    }

    /// The size of the node's files in bytes.
    public long bytes() throws IOException {
        long bytes = 0;
        try (Stream<Path> files = Files.list(data())) {
            for (Path file : files.toList()) {
                bytes += Files.size(file);
            }
        }
        return bytes;
    }

    /// Starts the node, and kills it when it has answered. Its files stay the same except for the term, so this can be repeated.
    ///
    /// @throws IllegalStateException if the node does not answer
    public Measurement measure() throws IOException, InterruptedException {
        List<Integer> ports = FreePorts.take(3);
        Address peer = new Address("127.0.0.1", ports.get(0));
        Address client = new Address("127.0.0.1", ports.get(1));
        Address admin = new Address("127.0.0.1", ports.get(2));
        OrdealRaft system = OrdealRaft.correct().withJvm(JVM);
        dev.ordeal.nemesis.NodeId id = new dev.ordeal.nemesis.NodeId(SELF.name());
        List<String> command =
                new ArrayList<>(system.command(id, Map.of(id, peer), client, admin, directory));
        // The next snapshot must not be part of the measurement.
        command.addAll(List.of("--snapshot-entries", Integer.toString(Integer.MAX_VALUE)));
        try (NodeProcesses processes = new NodeProcesses(directory);
                ServiceClient service = new ServiceClient(client.host(), client.port())) {
            long start = System.nanoTime();
            Process process = processes.start("process", command);
            while (!answers(service)) {
                if (!process.isAlive() || System.nanoTime() - start > TIMEOUT.toNanos()) {
                    throw new IllegalStateException("the node did not restart: see its log");
                }
                Thread.sleep(RETRY_INTERVAL);
            }
            Duration time = Duration.ofNanos(System.nanoTime() - start);
            return new Measurement(time, maxMemory(process));
        }
    }

    private boolean answers(ServiceClient service) {
        CompletableFuture<Boolean> read = new CompletableFuture<>();
        service.call(
                new Request.Read(key(entries)),
                TIMEOUT,
                response ->
                        read.complete(
                                response instanceof Response.Done done
                                        && VALUE.equals(done.value())));
        return read.join();
    }

    private static OptionalLong maxMemory(Process process) throws IOException {
        Path status = Path.of("/proc", Long.toString(process.pid()), "status");
        if (!Files.exists(status)) {
            return OptionalLong.empty();
        }
        return Files.readAllLines(status).stream()
                .filter(line -> line.startsWith("VmHWM:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
                .findFirst();
    }
}
