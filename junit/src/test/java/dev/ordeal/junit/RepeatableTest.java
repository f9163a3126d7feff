package dev.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Event;
import org.opentest4j.AssertionFailedError;

/// Runs repeatable tests of users, whose seeds decide how threads interleave.
@Tag("nightly")
final class RepeatableTest {
    @TempDir private Path folder;

    /// What a test of the users ended with: the exceptions in the order of the seeds.
    private List<Throwable> run(String method, String... parameters) {
        EngineTestKit.Builder kit =
                EngineTestKit.engine("junit-jupiter")
                        .configurationParameter("ordeal.folder", folder.toString())
                        .selectors(selectMethod(Users.class, method, Ordeal.class.getName()));
        for (int i = 0; i < parameters.length; i += 2) {
            kit = kit.configurationParameter(parameters[i], parameters[i + 1]);
        }
        List<Throwable> thrown = new ArrayList<>();
        for (Event event : kit.execute().testEvents().finished().list()) {
            event.getRequiredPayload(TestExecutionResult.class)
                    .getThrowable()
                    .ifPresent(thrown::add);
        }
        return thrown;
    }

    static final class Users {
        /// The class of docs/your-tests.md, with a lock too few.
        private static final class HitCounter {
            private final AtomicLong hits = new AtomicLong();
            private final Queue<String> log = new ConcurrentLinkedQueue<>();

            void hit() {
                long next = hits.get() + 1;
                log.add("hit number " + next);
                hits.set(next);
            }
        }

        private HitCounter counter = new HitCounter();

        @BeforeEach
        void begin() {
            counter = new HitCounter();
        }

        @OrdealTest(seeds = 100, model = "counter", repeatable = true)
        void aHitIsLost(Ordeal ordeal) throws Exception {
            ordeal.clients(3)
                    .operations(20)
                    .run(client ->
                            client.oneOf(
                                    () -> client.increment("hits", 1, counter::hit),
                                    () -> client.read("hits", counter.hits::get)));
        }

        /// A store that does not sync its file forgets a value when the power fails.
        @OrdealTest(seeds = 20, model = "register", repeatable = true)
        void aValueIsForgotten(Ordeal ordeal) throws Exception {
            register(ordeal, "power");
        }

        @OrdealTest(seeds = 2, model = "register", repeatable = true)
        void aKilledProcessForgetsNothing(Ordeal ordeal) throws Exception {
            register(ordeal, "kill");
        }

        @OrdealTest(seeds = 1, model = "register", repeatable = true)
        void aRestartedNodeOnlyFails(Ordeal ordeal) throws Exception {
            register(ordeal, "kill:one", FileStore.FAILS_AFTER_RESTART);
        }

        private static void register(Ordeal ordeal, String faults) throws Exception {
            register(ordeal, faults, "value");
        }

        private static void register(Ordeal ordeal, String faults, String file) throws Exception {
            Nodes nodes =
                    ordeal.nodes(
                                    1,
                                    FileStore.class,
                                    node ->
                                            List.of(
                                                    "" + node.listen("client").port(),
                                                    node.data().resolve(file).toString()))
                            .faults(faults);
            String url = "http://" + nodes.addresses().getFirst() + "/";
            ordeal.clients(3)
                    .noEffect(ConnectException.class)
                    .run(client ->
                            client.oneOf(
                                    () -> client.read("x", () -> ask(url, null)),
                                    () -> {
                                        String fresh = client.fresh();
                                        client.write("x", fresh, () -> ask(url, fresh));
                                    }));
        }

        /// The value of the store; null if it has none.
        private static @Nullable String ask(String url, @Nullable String written)
                throws IOException {
            HttpURLConnection connection =
                    (HttpURLConnection) URI.create(url).toURL().openConnection();
            connection.setReadTimeout(1_000);
            if (written != null) {
                connection.setRequestMethod("PUT");
                connection.setDoOutput(true);
                connection.getOutputStream().write(written.getBytes(StandardCharsets.UTF_8));
            }
            String answer =
                    new String(connection.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return answer.length() == 1 ? null : answer.substring(1);
        }

        @OrdealTest(seeds = 3, model = "counter", repeatable = true)
        void noHitIsLost(Ordeal ordeal) throws Exception {
            AtomicLong count = new AtomicLong();
            ordeal.operations(50)
                    .run(client ->
                            client.oneOf(
                                    () -> client.increment("hits", 1, count::incrementAndGet),
                                    () -> client.read("hits", count::get)));
        }

        @OrdealTest(seeds = 1, repeatable = true)
        void itsOwnAssertionFails(Ordeal ordeal) {
            throw new AssertionFailedError("mine");
        }

        /// Each run finds a longer file, which no seed decides.
        @OrdealTest(seeds = 1, repeatable = true)
        void filesRemember(Ordeal ordeal) throws Exception {
            Path folder = ordeal.folder();
            while (!folder.endsWith("dev.ordeal.junit.RepeatableTest.Users.filesRemember")) {
                folder = Objects.requireNonNull(folder.getParent());
            }
            Path runs = folder.resolve("runs");
            Files.writeString(runs, "+", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            for (long i = Files.size(runs); i > 0; i--) {
                Thread.sleep(1);
            }
            throw new AssertionFailedError("not believed");
        }

        @OrdealTest(seeds = 1, repeatable = true)
        void nobodyCountsDown(Ordeal ordeal) throws Exception {
            new CountDownLatch(1).await();
        }
    }

    @Test
    void nodesLoseWhatTheyDidNotSync() {
        List<Throwable> first = run("aValueIsForgotten");

        assertThat(first).hasSize(1).first().isInstanceOf(AssertionFailedError.class);
        assertThat(first.getFirst())
                .hasMessageFindingMatch("VIOLATED: .*(lost write|data loss or stale read) of x");
        assertThat(describeAsFirstRun(run("aValueIsForgotten").getFirst()))
                .isEqualTo(first.getFirst().toString());
    }

    @Test
    void nodesKeepWhatTheyWrote() {
        assertThat(run("aKilledProcessForgetsNothing")).isEmpty();
        assertThat(
                        folder.resolve(
                                "dev.ordeal.junit.RepeatableTest.Users.aKilledProcessForgetsNothing/seed-1/report.html"))
                .content()
                .contains("so Ordeal cannot aim any at it")
                .doesNotContain(" opportunities");
    }

    @Test
    void aNodeThatNeverServesAfterItsRestartViolatesProgress() {
        assertThat(run("aRestartedNodeOnlyFails"))
                .singleElement()
                .asString()
                .contains("VIOLATED: no read was answered in the");
    }

    @Test
    void aLostUpdateIsFoundAndItsSeedRepeatsIt() throws Exception {
        List<Throwable> thrown = run("aHitIsLost");
        assertThat(thrown).singleElement().isInstanceOf(AssertionFailedError.class);
        String first = thrown.getFirst().toString();
        assertThat(first)
                .containsPattern("VIOLATED: lost at least \\d+ of \\d+ acknowledged increments")
                .contains("-Dordeal.seed=");
        String seed = first.replaceFirst("(?s).*-Dordeal.seed=(\\d+).*", "$1");
        Path runs = folder.resolve("dev.ordeal.junit.RepeatableTest.Users.aHitIsLost");
        for (int number = 2; number <= 3; number++) {
            assertThat(run("aHitIsLost", "ordeal.seed", seed))
                    .map(RepeatableTest::describeAsFirstRun)
                    .containsExactly(first);
            assertThat(runs.resolve("seed-%s.%s/history.jsonl".formatted(seed, number)))
                    .hasSameBinaryContentAs(runs.resolve("seed-%s/history.jsonl".formatted(seed)));
        }
    }

    /// A failure keeps its folder, so each later run of that seed names another, such as `seed-1.2`.
    private static String describeAsFirstRun(Throwable thrown) {
        return thrown.toString().replaceAll("(/seed-\\d+)\\.\\d+/", "$1/");
    }

    @Test
    void correctCodePasses() {
        assertThat(run("noHitIsLost")).isEmpty();
    }

    @Test
    void failuresComeBackWithTheirStack() {
        assertThat(run("itsOwnAssertionFails"))
                .singleElement()
                .isInstanceOf(AssertionFailedError.class)
                .satisfies(thrown -> {
                    assertThat(thrown).hasMessage("mine");
                    assertThat(thrown.getStackTrace()[0].getMethodName())
                            .isEqualTo("itsOwnAssertionFails");
                });
    }

    @Test
    void whatNoSeedDecidesIsNamedAndNotBelieved() {
        assertThat(run("filesRemember"))
                .singleElement()
                .isInstanceOf(AssertionError.class)
                .satisfies(thrown ->
                        assertThat(thrown.getMessage())
                                .startsWith("seed 1: UNDECIDED: ")
                                .containsPattern("step \\d+: after .*RepeatableTest.java:\\d+"));
    }

    @Test
    void aDeadlockNamesItsThreads() {
        assertThat(run("nobodyCountsDown"))
                .singleElement()
                .isInstanceOf(AssertionFailedError.class)
                .satisfies(thrown ->
                        assertThat(thrown.getMessage())
                                .startsWith(
                                        "deadlock: every thread waits, and nothing will wake one\n  world/main#0 at ")
                                .contains("nobodyCountsDown(RepeatableTest.java:"));
    }
}
