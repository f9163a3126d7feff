package dev.ordeal.benchmarks.service;

import dev.ordeal.benchmarks.service.Store.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/// Measures a store with clients in a closed loop: each client begins its next operation when the last one has ended. The clients
/// are spread over the nodes. The number of a client determines its operations.
public final class ClosedLoop {
    public static final int KEYS = 1_000;
    public static final int VALUE_BYTES = 256;
    private static final long MAX_NANOS = 60_000_000_000L;
    private static final String VALUE = "v".repeat(VALUE_BYTES);
    private static final Duration READY = Duration.ofSeconds(60);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

    private final List<Connection> connections;
    private final Operation operation;
    private final long endNanos;
    private final Histogram latencies = new ConcurrentHistogram(MAX_NANOS, 3);
    private final LongAdder failed = new LongAdder();

    /// The operation that all clients of a measurement invoke.
    public enum Operation {
        WRITE {
            @Override
            void begin(Connection connection, String key, Consumer<Boolean> onEnd) {
                connection.write(key, VALUE, onEnd);
            }
        },
        READ {
            @Override
            void begin(Connection connection, String key, Consumer<Boolean> onEnd) {
                connection.read(key, onEnd);
            }
        };

        abstract void begin(Connection connection, String key, Consumer<Boolean> onEnd);
    }

    /// The result of a measurement.
    ///
    /// @param perSecond the number of successful operations per second
    /// @param latencies of the operations that succeeded, in nanoseconds
    /// @param failed the number of operations that failed
    public record Load(double perSecond, Histogram latencies, long failed) {}

    private ClosedLoop(List<Connection> connections, Operation operation, long endNanos) {
        this.connections = connections;
        this.operation = operation;
        this.endNanos = endNanos;
    }

    /// Waits until every node of the store answers, and writes every key once.
    ///
    /// @throws IllegalStateException if a node does not answer within a minute
    public static void prepare(Store store) throws InterruptedException {
        long deadline = System.nanoTime() + READY.toNanos();
        List<Connection> connections = store.connections();
        for (int key = 0; key < KEYS; key++) {
            Connection connection = connections.get(key % connections.size());
            while (!succeeds(connection, key(key))) {
                if (System.nanoTime() > deadline) {
                    throw new IllegalStateException(
                            store.name() + " does not serve: see the logs of its nodes");
                }
                Thread.sleep(RETRY_INTERVAL);
            }
        }
    }

    private static boolean succeeds(Connection connection, String key) throws InterruptedException {
        CompletableFuture<Boolean> written = new CompletableFuture<>();
        connection.write(key, VALUE, written::complete);
        try {
            return written.get(READY.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return false;
        }
    }

    /// Runs the clients for this time, and blocks until their last operations have ended.
    public static Load run(Store store, Operation operation, int clients, Duration time) {
        long start = System.nanoTime();
        ClosedLoop loop = new ClosedLoop(store.connections(), operation, start + time.toNanos());
        List<CompletableFuture<Void>> done = new ArrayList<>();
        for (int client = 0; client < clients; client++) {
            done.add(loop.client(client));
        }
        done.forEach(CompletableFuture::join);
        double seconds = (System.nanoTime() - start) / 1e9;
        return new Load(
                loop.latencies.getTotalCount() / seconds, loop.latencies, loop.failed.sum());
    }

    private CompletableFuture<Void> client(int number) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        next(connections.get(number % connections.size()), new SplittableRandom(number), done);
        return done;
    }

    private void next(
            Connection connection, SplittableRandom random, CompletableFuture<Void> done) {
        long before = System.nanoTime();
        if (before >= endNanos) {
            done.complete(null);
            return;
        }
        operation.begin(
                connection,
                key(random.nextInt(KEYS)),
                succeeded -> {
                    if (succeeded) {
                        latencies.recordValue(System.nanoTime() - before);
                    } else {
                        failed.increment();
                    }
                    next(connection, random, done);
                });
    }

    private static String key(int number) {
        return "key-" + number;
    }
}
