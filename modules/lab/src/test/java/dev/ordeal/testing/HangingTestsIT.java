package dev.ordeal.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

/// A test that hangs fails at its time limit, and its processes end with it.
@Tag("landing")
@EnabledOnOs(OS.LINUX)
final class HangingTestsIT {
    /// These ignore interrupts.
    static final class Hanging {
        private static final Semaphore RELEASED = new Semaphore(0);
        private static List<Long> pids = List.of();

        @BeforeEach
        void startAChildAndADaemon() throws Exception {
            Process child = new ProcessBuilder("tail", "-f", "/dev/null").start();
            Process shell =
                    new ProcessBuilder("sh", "-c", "tail -f /dev/null >&2 & echo $!")
                            .redirectError(ProcessBuilder.Redirect.DISCARD)
                            .start();
            pids = List.of(child.pid(), Long.parseLong(shell.inputReader().readLine()));
            shell.waitFor();
            assertThat(pids).allMatch(HangingTestsIT::runs);
        }

        @Test
        void plain() {
            RELEASED.acquireUninterruptibly();
        }

        @TestFactory
        DynamicTest dynamic() {
            return dynamicTest("hangs", this::plain);
        }
    }

    @Test
    void theBuildGivesEachTestALimitAndAThreadOfItsOwn() {
        assertThat(Thread.currentThread().getName()).startsWith("junit-timeout-thread");
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "dynamic"})
    void failsAndLeavesNoProcess(String method) {
        String timeout = "junit.jupiter.execution.timeout.";
        Events tests =
                EngineTestKit.engine("junit-jupiter")
                        .configurationParameter(
                                "junit.jupiter.extensions.autodetection.enabled", "true")
                        .configurationParameter(timeout + "thread.mode.default", "SEPARATE_THREAD")
                        .configurationParameter(timeout + "default", "1s")
                        .configurationParameter(timeout + "lifecycle.method.default", "60s")
                        .configurationParameter(timeout + "testfactory.method.default", "60s")
                        .selectors(selectMethod(Hanging.class, method))
                        .execute()
                        .testEvents();
        Hanging.RELEASED.release();

        assertThat(tests.failed().list()).hasSize(1);
        Optional<Throwable> failure =
                tests.failed()
                        .list()
                        .getFirst()
                        .getRequiredPayload(TestExecutionResult.class)
                        .getThrowable();
        assertThat(failure.orElseThrow()).hasMessageContaining("timed out after 1");
        assertThat(Hanging.pids).hasSize(2).noneMatch(HangingTestsIT::runs);
    }

    /// A zombie, which the JDK takes for alive, does not run.
    private static boolean runs(long pid) {
        try {
            return !Files.readString(Path.of("/proc/" + pid, "stat")).contains(") Z ");
        } catch (IOException gone) {
            return false;
        }
    }
}
