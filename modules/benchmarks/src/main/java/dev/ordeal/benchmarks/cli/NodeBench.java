package dev.ordeal.benchmarks.cli;

import dev.ordeal.benchmarks.service.EtcdStore;
import dev.ordeal.cli.terminal.Choices;
import dev.ordeal.cli.terminal.Durations;
import dev.ordeal.cli.terminal.Table;
import dev.ordeal.lab.cli.bench.Machine;
import dev.ordeal.lab.raft.OrdealRaft;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.process.ProcessCluster;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.node.client.Request;
import dev.ordeal.node.client.Response;
import dev.ordeal.node.rpc.ServiceClient;
import dev.ordeal.results.record.RunDirectory;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// `./ordeal bench node`: measures the Raft service and the disk of this machine.
@Command(
        name = "node",
        description = {
            "Measures the throughput and latency of our own Raft service on local nodes.",
            "Half of the operations are writes, half are reads; each client starts an operation when its last one was answered. It measures the disk first, then the service with fsync, then without.",
            "With --against etcd it measures three of our nodes and three of etcd's alternately, with the same load."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class NodeBench implements Callable<Integer> {
    private static final Duration WARM_UP = Duration.ofSeconds(4);
    private static final Duration DISK = Duration.ofSeconds(2);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int KEYS = 100;
    private static final int SYNCED_BYTES = 512;
    private static final long MAX_NANOS = 60_000_000_000L;

    @Spec private CommandSpec command;

    /// The services to compare with.
    static final class Services extends Choices {
        Services() {
            super(() -> List.of("etcd"));
        }
    }

    @Option(
            names = "--nodes",
            paramLabel = "N",
            defaultValue = "5",
            description = "The number of nodes, 1 to 9. Default: ${DEFAULT-VALUE}.")
    private int nodes;

    @Option(
            names = "--clients",
            paramLabel = "N",
            defaultValue = "10",
            description =
                    "The number of clients. Each always has one open operation. Default: ${DEFAULT-VALUE}.")
    private int clients;

    @Option(
            names = "--time",
            paramLabel = "DURATION",
            defaultValue = "10s",
            converter = Durations.class,
            description =
                    "The duration of each measurement, after a warm-up. Default: ${DEFAULT-VALUE}.")
    private Duration time;

    @Option(
            names = "--against",
            paramLabel = "SERVICE",
            completionCandidates = Services.class,
            description = {
                "Compare with etcd, which must be installed. It measures writes, then linearizable reads,",
                "with 1, 16 and 64 clients on 3 nodes, and ignores --nodes and --clients."
            })
    private @Nullable String against;

    @Option(names = "--markdown", description = "Print the table as Markdown.")
    private boolean markdown;

    @Option(
            names = "--results",
            paramLabel = "DIR",
            defaultValue = "results",
            description = "A directory on the disk that the nodes use. Default: ${DEFAULT-VALUE}.")
    private Path results;

    /// One line of the table.
    private record Line(
            String what, double perSecond, Histogram writes, Histogram reads, long failed) {}

    @Override
    public Integer call() throws Exception {
        if (nodes < 1 || nodes > 9 || clients < 1 || clients > 1_000) {
            throw new ParameterException(
                    command.commandLine(), "--nodes must be 1 to 9, --clients 1 to 1000");
        }
        PrintWriter out = command.commandLine().getOut();
        PrintWriter err = command.commandLine().getErr();
        new Services().require("service", against);
        Optional<Path> etcd = EtcdStore.program();
        if (against != null && etcd.isEmpty()) {
            throw new ParameterException(
                    command.commandLine(),
                    "etcd is not installed: on Debian and Ubuntu, apt-get install etcd-server; elsewhere, put etcd into the PATH");
        }
        RunDirectory folder =
                RunDirectory.create(
                        results, LocalDateTime.now(ZoneId.systemDefault()), "bench-node");
        if (against != null) {
            new Comparison(etcd.orElseThrow(), time, err).run(folder.nodes(), out, markdown);
            folder.delete();
            return 0;
        }
        err.println("measuring the disk");
        Histogram syncs = syncs(folder.path().resolve("sync"));
        List<Line> lines = new ArrayList<>();
        for (boolean fsync : List.of(true, false)) {
            String what = fsync ? "fsync on" : "fsync off";
            err.println("measuring the nodes, " + what);
            lines.add(measure(what, folder.nodes().resolve(fsync ? "on" : "off"), fsync));
        }
        folder.delete();
        print(out, syncs, lines);
        return 0;
    }

    /// Measures the minimum disk work of a node for each batch of entries: a small append and a sync.
    private static Histogram syncs(Path file) throws IOException {
        Histogram histogram = new Histogram(MAX_NANOS, 3);
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            long end = System.nanoTime() + DISK.toNanos();
            ByteBuffer bytes = ByteBuffer.allocate(SYNCED_BYTES);
            for (long before = System.nanoTime(); before < end; before = System.nanoTime()) {
                bytes.clear();
                channel.write(bytes);
                channel.force(false);
                histogram.recordValue(System.nanoTime() - before);
            }
        }
        Files.delete(file);
        return histogram;
    }

    private Line measure(String what, Path directory, boolean fsync) {
        EventLoop loop = new EventLoop();
        OrdealRaft system = OrdealRaft.correct().withFsync(fsync);
        try (LiveCluster cluster =
                ProcessCluster.create(new ClusterSpec(nodes, directory, system), loop)) {
            loop.runUntil(cluster.start().thenCompose(started -> leader(cluster)));
            measured(cluster, WARM_UP);
            Load load = measured(cluster, time);
            double answered = load.writes.getTotalCount() + load.reads.getTotalCount();
            return new Line(
                    what, answered / time.toSeconds(), load.writes, load.reads, load.failed.sum());
        }
    }

    private static CompletableFuture<Void> leader(LiveCluster cluster) {
        return cluster.status()
                .thenCompose(status -> {
                    if (status.values().stream().anyMatch(NodeStatus::leads)) {
                        return CompletableFuture.completedFuture(null);
                    }
                    CompletableFuture<Void> later = new CompletableFuture<>();
                    var _ = cluster.scheduler().after(100_000_000L, () -> later.complete(null));
                    return later.thenCompose(now -> leader(cluster));
                });
    }

    private Load measured(LiveCluster cluster, Duration length) {
        List<ServiceClient> connections = new ArrayList<>();
        for (NodeId node : cluster.nodes()) {
            Address address = cluster.clientAddress(node);
            connections.add(new ServiceClient(address.host(), address.port()));
        }
        Load load = new Load(System.nanoTime() + length.toNanos());
        List<CompletableFuture<Void>> done = new ArrayList<>();
        for (int client = 0; client < clients; client++) {
            done.add(load.client(connections.get(client % connections.size()), client));
        }
        done.forEach(CompletableFuture::join);
        connections.forEach(ServiceClient::close);
        return load;
    }

    /// The clients and their latencies. A client begins its next operation when the last one was answered. Its number determines
    /// its operations.
    private static final class Load {
        private final long endNanos;
        private final Histogram writes = new ConcurrentHistogram(MAX_NANOS, 3);
        private final Histogram reads = new ConcurrentHistogram(MAX_NANOS, 3);
        private final LongAdder failed = new LongAdder();

        Load(long endNanos) {
            this.endNanos = endNanos;
        }

        CompletableFuture<Void> client(ServiceClient connection, int number) {
            CompletableFuture<Void> done = new CompletableFuture<>();
            next(connection, new SplittableRandom(number), "b" + endNanos + "-" + number, 1, done);
            return done;
        }

        private void next(
                ServiceClient connection,
                SplittableRandom random,
                String session,
                long sequence,
                CompletableFuture<Void> done) {
            long before = System.nanoTime();
            if (before >= endNanos) {
                done.complete(null);
                return;
            }
            String key = "k" + random.nextInt(KEYS);
            boolean write = random.nextBoolean();
            Request request =
                    write
                            ? new Request.Write(session, sequence, key, session + sequence)
                            : new Request.Read(key);
            connection.call(
                    request,
                    TIMEOUT,
                    response -> {
                        if (response instanceof Response.Done) {
                            (write ? writes : reads).recordValue(System.nanoTime() - before);
                        } else {
                            failed.increment();
                        }
                        next(connection, random, session, write ? sequence + 1 : sequence, done);
                    });
        }
    }

    private void print(PrintWriter out, Histogram syncs, List<Line> lines) {
        out.printf(
                "%s clients in a closed loop on %s local nodes, half writes and half reads of %s keys, %s s each%n",
                clients, nodes, KEYS, time.toSeconds());
        out.printf("machine: %s%n", Machine.description());
        out.printf(
                Locale.ROOT,
                "disk: appends of %s bytes, each with a sync: %,.0f per second, p50 %s ms, p99 %s ms%n%n",
                SYNCED_BYTES,
                syncs.getTotalCount() / (double) DISK.toSeconds(),
                millis(syncs, 50),
                millis(syncs, 99));
        Table table =
                new Table(
                        "",
                        "ops/s",
                        "write p50 ms",
                        "write p99 ms",
                        "read p50 ms",
                        "read p99 ms",
                        "failed");
        for (Line line : lines) {
            table.row(
                    line.what,
                    String.format(Locale.ROOT, "%,.0f", line.perSecond),
                    millis(line.writes, 50),
                    millis(line.writes, 99),
                    millis(line.reads, 50),
                    millis(line.reads, 99),
                    Long.toString(line.failed));
        }
        table.print(out, markdown);
    }

    private static String millis(Histogram histogram, double percentile) {
        return String.format(Locale.ROOT, "%.2f", histogram.getValueAtPercentile(percentile) / 1e6);
    }
}
