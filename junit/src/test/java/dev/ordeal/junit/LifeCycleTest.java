package dev.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.opentest4j.TestAbortedException;

/// In virtual time, JUnit does around a test what it does around any other. The users' tests fail, to show that they ran and what they saw.
@Tag("landing")
final class LifeCycleTest {
    @TempDir private Path folder;

    private List<Throwable> failures(Class<?> type, Map<String, String> configuration) {
        return EngineTestKit.engine("junit-jupiter")
                .configurationParameter("ordeal.folder", folder.toString())
                .configurationParameter("ordeal.seed", "1")
                .configurationParameters(configuration)
                .selectors(selectClass(type))
                .execute()
                .allEvents()
                .finished()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class))
                .flatMap(result -> result.getThrowable().stream())
                .toList();
    }

    private Throwable failure(Class<?> type) {
        List<Throwable> failures = failures(type, Map.of());
        assertThat(failures).hasSize(1);
        return failures.getFirst();
    }

    abstract static class Base {
        final List<String> calls = new ArrayList<>();

        @RegisterExtension final BeforeEachCallback extension = context -> calls.add("extension");

        @BeforeEach
        void inherited() {
            calls.add("inherited");
        }

        @Nested
        final class Inner {
            @BeforeEach
            void inner(TestInfo test) {
                calls.add("inner of " + test.getDisplayName());
            }

            @OrdealTest(repeatable = true)
            void tells() {
                fail(calls.toString());
            }
        }
    }

    static final class Outer extends Base {
        @BeforeEach
        void outer() {
            calls.add("outer");
        }
    }

    @Test
    void extensionsAndOuterAndInheritedMethodsComeBeforeANestedTest() {
        assertThat(failure(Outer.class))
                .hasMessage("[extension, inherited, outer, inner of seed 1]");
    }

    static final class WithAServer {
        @RegisterExtension
        static final BeforeAllCallback SERVER =
                context -> new ProcessBuilder("true").start().waitFor();

        private final List<String> calls = new ArrayList<>();

        @BeforeEach
        void outer() {
            calls.add("outer");
        }

        @Nested
        final class Inner {
            @OrdealTest(repeatable = true)
            void tells(Ordeal ordeal) {
                fail(calls + " of seed " + ordeal.seed());
            }
        }
    }

    static final class WithACleanUp {
        @RegisterExtension
        final AfterEachCallback cleanUp = context -> new ProcessBuilder("true").start().waitFor();

        @OrdealTest(repeatable = true)
        void passes() {}
    }

    @Test
    void anExtensionMayStartAProcess() {
        assertThat(failure(WithAServer.class)).hasMessage("[outer] of seed 1");
        assertThat(failures(WithACleanUp.class, Map.of())).isEmpty();
    }

    static final class WithAnAnswer {
        private boolean isBroken;

        @RegisterExtension
        final BeforeEachCallback ask =
                context -> isBroken = new ProcessBuilder("true").start().waitFor() == 0;

        @OrdealTest(repeatable = true)
        void passesOnlyWithoutTheExtension() {
            assertThat(isBroken).isFalse();
        }
    }

    @Test
    void aTestThatDiffersWithoutItsExtensionsIsRefused() {
        assertThat(failure(WithAnAnswer.class)).hasMessageContaining("WithAnAnswer.isBroken");
    }

    static final class OneInstance {
        private int prepared;

        @BeforeAll
        void prepare() {
            prepared++;
        }

        @OrdealTest(repeatable = true)
        void tells() {
            fail("prepared " + prepared);
        }
    }

    @Test
    void theBuildDecidesHowLongAnInstanceLives() {
        Map<String, String> perClass =
                Map.of("junit.jupiter.testinstance.lifecycle.default", "per_class");

        assertThat(failures(OneInstance.class, perClass))
                .singleElement()
                .extracting(Throwable::getMessage)
                .isEqualTo("prepared 1");
    }

    static final class WithFiles {
        @OrdealTest(repeatable = true)
        void waitsForEver(@TempDir Path temporary) throws IOException, InterruptedException {
            Files.createFile(temporary.resolve("new"));
            Thread.sleep(new Random().nextInt(1_000));
            new CountDownLatch(1).await();
        }
    }

    /// JUnit cannot clean up after a deadlock, and the seed runs several times.
    @Test
    void whatARunLeavesInItsTemporaryFolderDoesNotChangeTheNext() {
        assertThat(failure(WithFiles.class)).hasMessageStartingWith("deadlock: ");
    }

    static final class Sleepy {
        @OrdealTest(repeatable = true)
        @Timeout(value = 1, unit = TimeUnit.HOURS)
        void sleeps() throws InterruptedException {
            Thread.sleep(Duration.ofHours(2));
            fail("awake");
        }
    }

    @Test
    void aTimeOutCountsRealTime() {
        assertThat(failure(Sleepy.class)).hasMessage("awake");
    }

    static final class Untidy {
        @OrdealTest(repeatable = true)
        void passes() {}

        @AfterEach
        void tidy() {
            fail("untidy");
        }
    }

    @Test
    void aFailureAfterTheTestCounts() {
        assertThat(failure(Untidy.class)).hasMessage("untidy");
    }

    static final class Unwilling {
        @BeforeEach
        void assume() {
            assumeTrue(false, "not here");
        }

        @OrdealTest(repeatable = true)
        void neverRuns() {}
    }

    @Test
    void anAssumptionAbortsTheTest() {
        assertThat(failure(Unwilling.class))
                .isInstanceOf(TestAbortedException.class)
                .hasMessageContaining("not here");
    }
}
