package dev.ordeal.virtual.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Simulated processes see, and end, simulated processes only.
final class ProcessTest {
    /// A real child of this test. It ends when its input does.
    private static final Process VICTIM;

    static {
        try {
            VICTIM = new ProcessBuilder("cat").start();
        } catch (IOException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private static Map<String, List<String>> said = Map.of();

    @BeforeAll
    static void run() throws Exception {
        said =
                InSimulation.said(
                        InSimulation.output(ProcessPrograms.class, 1, "-Dvictims=" + VICTIM.pid()));
    }

    @AfterAll
    static void end() {
        VICTIM.destroy();
    }

    @Test
    void realProcessesSurvive() {
        assertThat(VICTIM.isAlive()).isTrue();
        String refused =
                "IOException: the program kill cannot be started in virtual time: only code of this JVM follows the seed";
        assertThat(said.get("endsRealProcesses"))
                .containsExactly(
                        "Optional.empty",
                        "false",
                        "false",
                        refused,
                        refused,
                        "0",
                        "Optional[false]");
    }

    @Test
    void nativeCodeIsRefusedHoweverItIsCalled() {
        assertThat(said.get("callsNativeFunctions"))
                .containsExactly(
                        "java.lang.UnsupportedOperationException: dev.ordeal.virtual.agent.ProcessPrograms calls a native function, which is beyond virtual time: it could reach the real machine, and would not follow the seed. Use the Java variant, if there is one",
                        "java.lang.UnsatisfiedLinkError: the native library /opt/zstd/libother.so is beyond virtual time: its threads, sockets and files would not follow the seed. Use the Java variant, if there is one");
    }

    @Test
    void aPredecessorIsGone() {
        assertThat(said.get("endsItsPredecessor")).containsExactly("false", "Optional.empty");
    }

    @Test
    void processesOfOneMachineCanEndEachOther() {
        assertThat(said.get("endsAnotherOnItsMachine"))
                .containsExactly(
                        "1",
                        "true true",
                        "true",
                        "true",
                        "false false Optional.empty",
                        "true 137 false");
    }

    @Test
    void aProcessEndsItselfAsOnARealMachine() {
        assertThat(said.get("endsItself"))
                .containsExactly(
                        "IllegalStateException: destroy of current process not allowed",
                        "IllegalStateException: onExit for current process not allowed",
                        "true",
                        "true",
                        "true 3");
    }

    @Test
    void shutdownHooksRunUnlessAProcessHalts() {
        assertThat(said.get("endsInOrder")).containsExactlyInAnyOrder("exits true", "returns true");
    }

    @Test
    void signalsStayInTheSimulation() {
        assertThat(said.get("signals"))
                .containsExactly(
                        "handles SIGUSR2",
                        "java.lang.IllegalArgumentException: Unhandled signal: SIGWINCH",
                        "refuses to end SIGTERM",
                        "false true 143");
    }
}
