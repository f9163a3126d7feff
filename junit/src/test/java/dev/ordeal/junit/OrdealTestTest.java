package dev.ordeal.junit;

import static dev.ordeal.junit.OrdealAssertions.assertThat;
import static dev.ordeal.junit.OrdealAssertions.history;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;
import static org.junit.platform.testkit.engine.EventConditions.finishedWithFailure;
import static org.junit.platform.testkit.engine.TestExecutionResultConditions.instanceOf;
import static org.junit.platform.testkit.engine.TestExecutionResultConditions.message;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.OutputDirectoryCreator;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Event;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/// Runs test classes of users, good ones and bad ones, as JUnit runs them.
final class OrdealTestTest {
    @TempDir private Path folder;

    @BeforeEach
    void forget() {
        Users.seen.clear();
    }

    private EngineExecutionResults run(String method, String... parameters) {
        EngineTestKit.Builder kit =
                EngineTestKit.engine("junit-jupiter")
                        .configurationParameter("ordeal.folder", folder.toString())
                        .outputDirectoryCreator(new Published(folder.resolve("published")))
                        .selectors(selectMethod(Users.class, method, Ordeal.class.getName()));
        for (int i = 0; i < parameters.length; i += 2) {
            kit = kit.configurationParameter(parameters[i], parameters[i + 1]);
        }
        return kit.execute();
    }

    /// Takes what tests publish.
    private record Published(Path root) implements OutputDirectoryCreator {
        @Override
        public Path getRootDirectory() {
            return root;
        }

        @Override
        public Path createOutputDirectory(TestDescriptor test) throws IOException {
            return Files.createDirectories(root);
        }
    }

    /// What users write.
    static final class Users {
        static final List<Long> seen = new ArrayList<>();

        /// Loses updates: between reading and writing, which takes some nanoseconds, somebody else may write.
        private static final class Racy {
            private final AtomicLong count = new AtomicLong();

            void increment() {
                count.set(count.get() + 1);
            }
        }

        @OrdealTest(seeds = 20, model = "counter")
        void updatesAreLost(Ordeal ordeal) throws Exception {
            Racy racy = new Racy();
            ordeal.run(client ->
                    client.oneOf(
                            () -> client.increment("hits", 1, racy::increment),
                            () -> client.read("hits", racy.count::get)));
        }

        @OrdealTest(seeds = 3, model = "counter")
        void noUpdateIsLost(Ordeal ordeal) throws Exception {
            seen.add(ordeal.seed());
            AtomicLong count = new AtomicLong();
            ordeal.operations(50)
                    .run(client ->
                            client.oneOf(
                                    () -> client.increment("hits", 1, count::incrementAndGet),
                                    () -> client.read("hits", count::get)));
        }

        @OrdealTest(seeds = 5, failures = 2, model = "register")
        void theThirdSeedFails(Ordeal ordeal) {
            seen.add(ordeal.seed());
            RecordedClient client = ordeal.client();
            client.write("x", 1, () -> {});
            client.read("x", () -> ordeal.seed() == 3 ? 2 : 1);
        }

        @OrdealTest(seeds = 5, model = "register")
        void everySeedFails(Ordeal ordeal) {
            seen.add(ordeal.seed());
            ordeal.client().read("x", () -> 1);
        }

        @OrdealTest(seeds = 1, model = "register")
        void theCorpusComesFirst(Ordeal ordeal) {
            seen.add(ordeal.seed());
            ordeal.client().read("x", () -> null);
        }

        @OrdealTest(seeds = 1, model = "register")
        void timeOutsAreUnknown(Ordeal ordeal) {
            RecordedClient client = ordeal.noEffect(IllegalArgumentException.class).client();
            // Had the first been taken for a failure, or the second for unknown, this would be
            // violated, or would be believed.
            var _ =
                    client.write(
                            "x",
                            1,
                            () -> {
                                throw new TimeoutException();
                            });
            client.write(
                    "x",
                    2,
                    () -> {
                        throw new IOException("refused", new IllegalArgumentException());
                    });
            client.read("x", () -> 1);
        }

        @OrdealTest(seeds = 1, model = "register")
        void whatHadNoEffectIsNotBelieved(Ordeal ordeal) {
            RecordedClient client = ordeal.noEffect(IllegalStateException.class).client();
            client.write(
                    "x",
                    2,
                    () -> {
                        throw new IllegalStateException();
                    });
            client.read("x", () -> 2);
        }

        @OrdealTest(seeds = 1, model = "register")
        void nothingSucceeds(Ordeal ordeal) {
            ordeal.client()
                    .read(
                            "x",
                            () -> {
                                throw new IOException("no route to host");
                            });
        }

        @OrdealTest(seeds = 1, model = "register")
        void nothingIsRecorded(Ordeal ordeal) {}

        @OrdealTest(seeds = 1)
        void itsOwnAssertionFails(Ordeal ordeal) throws Exception {
            ordeal.run(client -> {
                throw new AssertionError("mine");
            });
        }

        @OrdealTest(seeds = 1, model = "queue")
        void queuesAndConditions(Ordeal ordeal) throws Exception {
            Queue<String> queue = new ArrayDeque<>();
            ordeal.run(client ->
                    client.oneOf(
                            () -> {
                                String fresh = client.fresh();
                                client.enqueue(
                                        "q",
                                        fresh,
                                        () -> {
                                            synchronized (queue) {
                                                queue.add(fresh);
                                            }
                                        });
                            },
                            () ->
                                    client.dequeue(
                                            "q",
                                            () -> {
                                                synchronized (queue) {
                                                    return queue.poll();
                                                }
                                            })));
        }

        @OrdealTest(seeds = 1, model = "cas-register")
        void comparing(Ordeal ordeal) throws Exception {
            ConcurrentHashMap<String, String> map = new ConcurrentHashMap<>();
            ordeal.run(client -> {
                String key = client.key(3);
                @Nullable String before = client.read(key, () -> map.get(key)).value().orElse(null);
                String fresh = client.fresh();
                client.cas(
                        key,
                        before,
                        fresh,
                        () ->
                                before == null
                                        ? map.putIfAbsent(key, fresh) == null
                                        : map.replace(key, before, fresh));
            });
        }
    }

    @Test
    void aLostUpdateIsFound() {
        EngineExecutionResults results = run("updatesAreLost");
        assertThat(results.testEvents().failed().count()).isPositive();
        Event failed = results.testEvents().failed().stream().findFirst().orElseThrow();
        Throwable thrown =
                failed.getRequiredPayload(TestExecutionResult.class).getThrowable().orElseThrow();
        String seed = failed.getTestDescriptor().getDisplayName().replace("seed ", "");
        assertThat(thrown)
                .isInstanceOf(AssertionFailedError.class)
                .hasMessageStartingWith("seed " + seed + ": VIOLATED: ")
                // The threads race, so the record may show a loss or only a wrong count.
                .hasMessageContaining(" of hits: process ")
                .hasMessageContaining("Evidence 1 (linearizable counter)")
                .hasMessageContaining(
                        "to repeat: mvn test -Dtest='dev.ordeal.junit.OrdealTestTest$Users#updatesAreLost' -Dordeal.seed="
                                + seed);
        Path left =
                folder.resolve("dev.ordeal.junit.OrdealTestTest.Users.updatesAreLost")
                        .resolve("seed-" + seed);
        assertThat(left.resolve("report.html")).content().contains("VIOLATED");
        assertThatThrownBy(() ->
                        assertThat(history(left.resolve("history.jsonl")))
                                .isLinearizable("counter"))
                .isInstanceOf(AssertionFailedError.class);
        assertThat(results.testEvents().fileEntryPublished().count())
                .isEqualTo(results.testEvents().failed().count());
        assertThat(folder.resolve("published/ordeal-seed-" + seed).toFile().list())
                .containsExactly("report.html");
    }

    @Test
    void everySeedIsAnInvocationWithItsName() {
        EngineExecutionResults results = run("noUpdateIsLost");
        results.testEvents().assertStatistics(stats -> stats.succeeded(3).failed(0));
        assertThat(
                        results.testEvents()
                                .started()
                                .map(event -> event.getTestDescriptor().getDisplayName()))
                .containsExactly("seed 1", "seed 2", "seed 3");
        assertThat(Users.seen).containsExactly(1L, 2L, 3L);
    }

    @Test
    void seedsThatFailedRunFirstUntilTheyPass() throws IOException {
        run("theThirdSeedFails").testEvents().assertStatistics(stats -> stats.failed(1));
        assertThat(
                        Files.readString(
                                folder.resolve(
                                        "dev.ordeal.junit.OrdealTestTest.Users.theThirdSeedFails.failed-seeds")))
                .isEqualTo("3\n");
        Users.seen.clear();
        run("theThirdSeedFails");
        assertThat(Users.seen).containsExactly(3L, 1L, 2L, 4L, 5L);
        Files.writeString(
                folder.resolve(
                        "dev.ordeal.junit.OrdealTestTest.Users.theThirdSeedFails.failed-seeds"),
                "2\n");
        run("theThirdSeedFails");
        assertThat(
                        Files.readString(
                                folder.resolve(
                                        "dev.ordeal.junit.OrdealTestTest.Users.theThirdSeedFails.failed-seeds")))
                .isEqualTo("3\n");
    }

    @Test
    void whatComesAfterTheFailureIsSkipped() {
        run("everySeedFails").testEvents().assertStatistics(stats -> stats.failed(1).skipped(4));
        assertThat(Users.seen).containsExactly(1L);
    }

    @Test
    void oneSeedIsRepeatedAloneAndMoreCanBeAsked() {
        run("noUpdateIsLost", "ordeal.seed", "77");
        assertThat(Users.seen).containsExactly(77L);
        Users.seen.clear();
        run("noUpdateIsLost", "ordeal.seeds", "5");
        assertThat(Users.seen).hasSize(5);
    }

    @Test
    void theCorpusRunsFirst() {
        run("theCorpusComesFirst");
        assertThat(Users.seen).containsExactly(41L, 42L, 1L);
    }

    @Test
    void whatACallThrowsIsUnknownUnlessItIsNamed() {
        run("timeOutsAreUnknown").testEvents().assertStatistics(stats -> stats.succeeded(1));
        run("whatHadNoEffectIsNotBelieved").testEvents().assertStatistics(stats -> stats.failed(1));
    }

    @Test
    void aTestThatTestedNothingFails() {
        run("nothingSucceeds")
                .testEvents()
                .assertThatEvents()
                .haveExactly(
                        1,
                        finishedWithFailure(
                                instanceOf(AssertionFailedError.class),
                                message(
                                        "no call succeeded, so nothing was tested; the first threw java.io.IOException: no route to host")));
        run("nothingIsRecorded")
                .testEvents()
                .assertThatEvents()
                .haveExactly(
                        1,
                        finishedWithFailure(
                                message(text -> text.startsWith("nothing was recorded: "))));
    }

    @Test
    void errorsOfTheTestAreItsOwn() {
        run("itsOwnAssertionFails")
                .testEvents()
                .assertThatEvents()
                .haveExactly(1, finishedWithFailure(message("mine")));
    }

    @Test
    void otherModelsToo() {
        run("queuesAndConditions").testEvents().assertStatistics(stats -> stats.succeeded(1));
        run("comparing").testEvents().assertStatistics(stats -> stats.succeeded(1));
    }

    @Test
    void whatCannotBeDecidedFailsUnlessItMayAbort() {
        Recorder recorder = new Recorder();
        RecordedClient client = recorder.client(1);
        client.call("frobnicate", "x", null, () -> 1);
        assertThatThrownBy(() -> assertThat(recorder).isLinearizable("register"))
                .isInstanceOf(IllegalArgumentException.class);
        Recorder more = new Recorder();
        client = more.client(1);
        client.write("x", 1, () -> {});
        HistoryAssert none = assertThat(more).within(java.time.Duration.ZERO);
        assertThatThrownBy(() -> none.isLinearizable("register"))
                .isInstanceOf(AssertionFailedError.class);
        assertThatThrownBy(() ->
                        none.undecided(OrdealTest.Undecided.ABORTS).isLinearizable("register"))
                .isInstanceOf(TestAbortedException.class);
        assertThatThrownBy(() -> none.passes("serialisable list-append"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith(
                        "there is no check \"serialisable list-append\". Did you mean \"serializable list-append\"?");
        assertThatThrownBy(() -> none.isLinearizable("rgister"))
                .hasMessageStartingWith("there is no model \"rgister\"; choose from ");
    }
}
