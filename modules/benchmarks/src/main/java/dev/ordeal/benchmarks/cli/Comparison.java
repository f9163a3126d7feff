package dev.ordeal.benchmarks.cli;

import dev.ordeal.benchmarks.service.ClosedLoop;
import dev.ordeal.benchmarks.service.ClosedLoop.Load;
import dev.ordeal.benchmarks.service.ClosedLoop.Operation;
import dev.ordeal.benchmarks.service.EtcdStore;
import dev.ordeal.benchmarks.service.OrdealStore;
import dev.ordeal.benchmarks.service.Store;
import dev.ordeal.cli.terminal.Table;
import dev.ordeal.lab.cli.bench.Machine;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.HdrHistogram.Histogram;

/// `./ordeal bench node --against etcd`: measures our nodes and those of etcd alternately, with the same load.
final class Comparison {
    private static final int NODES = 3;
    private static final List<Integer> CLIENTS = List.of(1, 16, 64);
    private static final int REPETITIONS = 5;
    private static final Duration WARM_UP = Duration.ofSeconds(10);
    private static final int WARM_UP_CLIENTS = 16;

    private final Path etcd;
    private final Duration time;
    private final PrintWriter err;
    private final Table table =
            new Table(
                    "",
                    "clients",
                    "ours ops/s",
                    "etcd ops/s",
                    "ours/etcd",
                    "min..max",
                    "ours p50 ms",
                    "ours p99 ms",
                    "etcd p50 ms",
                    "etcd p99 ms",
                    "failed");

    /// @param etcd the path of the program
    /// @param time the duration of each of the 60 measurements
    Comparison(Path etcd, Duration time, PrintWriter err) {
        this.etcd = etcd;
        this.time = time;
        this.err = err;
    }

    /// Measures both services and prints the table.
    ///
    /// @param directory for the data of both, so that they use the same disk
    void run(Path directory, PrintWriter out, boolean markdown)
            throws IOException, InterruptedException {
        try (Store ours = OrdealStore.start(NODES, directory.resolve("ours"));
                Store theirs = EtcdStore.start(etcd, NODES, directory.resolve("etcd"))) {
            for (Store store : List.of(ours, theirs)) {
                err.println("warming up " + store.name());
                ClosedLoop.prepare(store);
                for (Operation operation : Operation.values()) {
                    ClosedLoop.run(store, operation, WARM_UP_CLIENTS, WARM_UP);
                }
            }
            for (Operation operation : Operation.values()) {
                for (int clients : CLIENTS) {
                    err.printf("measuring: %s, clients: %s%n", name(operation), clients);
                    compare(operation, clients, ours, theirs);
                }
            }
        }
        out.printf(
                "%s nodes each, clients in a closed loop spread over them, %s keys, values of %s bytes, fsync on%n",
                NODES, ClosedLoop.KEYS, ClosedLoop.VALUE_BYTES);
        out.printf(
                "%s rounds of %s s each; ours/etcd is the ratio of the medians, min..max the range of the rounds' ratios%n",
                REPETITIONS, time.toSeconds());
        out.printf("machine: %s%n%n", Machine.description());
        table.print(out, markdown);
    }

    /// Measures both services alternately, so that other load on the machine affects both.
    private void compare(Operation operation, int clients, Store ours, Store theirs) {
        List<Double> ourRates = new ArrayList<>();
        List<Double> theirRates = new ArrayList<>();
        List<Double> ratios = new ArrayList<>();
        Histogram ourLatencies = new Histogram(3);
        Histogram theirLatencies = new Histogram(3);
        long failed = 0;
        for (int i = 0; i < REPETITIONS; i++) {
            Load our = ClosedLoop.run(ours, operation, clients, time);
            Load their = ClosedLoop.run(theirs, operation, clients, time);
            ourRates.add(our.perSecond());
            theirRates.add(their.perSecond());
            ratios.add(our.perSecond() / their.perSecond());
            ourLatencies.add(our.latencies());
            theirLatencies.add(their.latencies());
            failed += our.failed() + their.failed();
        }
        ratios.sort(null);
        table.row(
                name(operation),
                Integer.toString(clients),
                number("%,.0f", median(ourRates)),
                number("%,.0f", median(theirRates)),
                number("%.2f", median(ourRates) / median(theirRates)),
                number("%.2f", ratios.getFirst()) + ".." + number("%.2f", ratios.getLast()),
                millis(ourLatencies, 50),
                millis(ourLatencies, 99),
                millis(theirLatencies, 50),
                millis(theirLatencies, 99),
                Long.toString(failed));
    }

    private static String name(Operation operation) {
        return switch (operation) {
            case WRITE -> "writes";
            case READ -> "linearizable reads";
        };
    }

    static double median(List<Double> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }

    static String number(String format, double value) {
        return String.format(Locale.ROOT, format, value);
    }

    private static String millis(Histogram histogram, double percentile) {
        return number("%.2f", histogram.getValueAtPercentile(percentile) / 1e6);
    }
}
