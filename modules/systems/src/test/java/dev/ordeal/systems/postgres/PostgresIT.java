package dev.ordeal.systems.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.checker.history.Result;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.Operation.Step;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.process.ProcessCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PostgresIT {
    private static final NodeId N1 = new NodeId("n1");
    private static final Duration WAIT = Duration.ofSeconds(30);

    private final Postgres postgres = new Postgres();
    private final EventLoop loop = new EventLoop();
    private LiveCluster cluster;

    LiveCluster create(ClusterSpec spec, EventLoop scheduler) {
        return ProcessCluster.create(spec, scheduler);
    }

    @BeforeAll
    void start(@TempDir Path folder) {
        try {
            var _ = postgres.download().folder();
        } catch (IOException e) {
            // That no registry can be reached says nothing of the adapter.
            assumeTrue(false, e.getMessage());
        }
        cluster = create(new ClusterSpec(1, folder, postgres), loop);
        loop.runUntil(cluster.start());
    }

    @AfterAll
    void end() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private Client open(long process) throws Exception {
        return postgres.open(cluster.placement(N1), process);
    }

    private static Operation txn(Step... steps) {
        return Operation.txn(List.of(steps));
    }

    private static Step read(String key) {
        return new Step(Step.READ, key, null);
    }

    private static Step append(String key, String element) {
        return new Step(Operation.APPEND, key, element);
    }

    private static void saw(Completion completion, @Nullable Object... values) {
        assertThat(completion)
                .isInstanceOfSatisfying(
                        Completion.Ok.class,
                        ok ->
                                assertThat(((Result.Value) ok.seen()).value())
                                        .asInstanceOf(
                                                org.assertj.core.api.InstanceOfAssertFactories.LIST)
                                        .map(step -> ((List<?>) step).getLast())
                                        .isEqualTo(Arrays.asList(values)));
    }

    @Test
    void listsGrowAndRegistersAreWritten() throws Exception {
        try (Client one = open(1);
                Client other = open(2)) {
            saw(
                    one.invoke(txn(append("a", "1"), read("a"), read("b")), WAIT),
                    "1",
                    List.of("1"),
                    null);
            saw(other.invoke(txn(append("a", "2"), read("a")), WAIT), "2", List.of("1", "2"));
            saw(one.invoke(txn(new Step(Step.WRITE, "r", "7"), read("r")), WAIT), "7", "7");
            saw(other.invoke(txn(new Step(Step.WRITE, "r", "8"), read("r")), WAIT), "8", "8");
        }
    }

    @Test
    void aTransactionThatWaitsForTooLongHasNoEffect() throws Exception {
        try (Client client = open(3);
                Connection other = connection()) {
            saw(client.invoke(txn(append("c", "1")), WAIT), "1");
            change(other, "c");
            assertThat(
                            client.invoke(
                                    txn(append("d", "1"), append("c", "2")),
                                    Duration.ofMillis(300)))
                    .isInstanceOf(Completion.Failed.class);
            other.rollback();
        }
        try (Client client = open(4)) {
            saw(client.invoke(txn(read("c"), read("d")), WAIT), List.of("1"), null);
        }
    }

    @Test
    void aTransactionThatMeetsAnotherIsRefusedAndItsClientGoesOn() throws Exception {
        try (Client client = open(5);
                Connection other = connection()) {
            saw(client.invoke(txn(append("e", "1")), WAIT), "1");
            change(other, "e");
            CompletableFuture<Completion> met =
                    CompletableFuture.supplyAsync(
                            () -> invoke(client, txn(read("f"), append("e", "2"))));
            awaitWaiting();
            other.commit();
            assertThat(met.get(30, TimeUnit.SECONDS)).isInstanceOf(Completion.Refused.class);
            saw(client.invoke(txn(read("e")), WAIT), List.of("1"));
        }
    }

    private static Completion invoke(Client client, Operation operation) {
        try {
            return client.invoke(operation, WAIT);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private Connection connection() throws Exception {
        Connection connection = postgres.connect(cluster.placement(N1).address(Postgres.CLIENT));
        connection.setAutoCommit(false);
        return connection;
    }

    /// Leaves the text as it is, and the row locked.
    private static void change(Connection connection, String key) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (int table = 0; table < 3; table++) {
                statement.execute(
                        "update ordeal%s set val = val where id = '%s'".formatted(table, key));
            }
        }
    }

    /// Waits until somebody waits for a lock.
    private void awaitWaiting() throws Exception {
        try (Connection connection = connection();
                Statement statement = connection.createStatement()) {
            while (true) {
                try (ResultSet waiting =
                        statement.executeQuery("select 1 from pg_locks where not granted")) {
                    if (waiting.next()) {
                        return;
                    }
                }
            }
        }
    }
}
