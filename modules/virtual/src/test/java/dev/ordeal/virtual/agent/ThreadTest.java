package dev.ordeal.virtual.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// One seed decides all that [ThreadPrograms] do.
@Tag("landing")
final class ThreadTest {
    private static List<String> lines = List.of();
    private static Map<String, List<String>> said = Map.of();

    @BeforeAll
    static void run() throws Exception {
        lines = InSimulation.output(ThreadPrograms.class, 1);
        said = InSimulation.said(lines.subList(0, lines.size() / 2));
    }

    @Test
    void aRunIsTheSameWhetherItIsTheFirstInItsJvmOrNot() {
        assertThat(lines.subList(lines.size() / 2, lines.size()))
                .isEqualTo(lines.subList(0, lines.size() / 2));
    }

    @Test
    void theSameSeedGivesTheSameRunInAnotherJvmAndAnotherSeedAnother() throws Exception {
        assertThat(InSimulation.output(ThreadPrograms.class, 1)).isEqualTo(lines);
        Map<String, List<String>> other =
                InSimulation.said(InSimulation.output(ThreadPrograms.class, 2));
        for (String program : List.of("chance", "locks")) {
            assertThat(other.get(program)).as(program).isNotEqualTo(said.get(program));
        }
    }

    @Test
    void threadsHaveTheNamesOfAFreshJvm() {
        assertThat(said.get("names"))
                .containsExactly(
                        "Thread-0", "pool-1-thread-1", "ForkJoinPool-2-worker-1", "true 4");
    }

    @Test
    void processesShareNothingThatTheJdkKeeps() {
        assertThat(said.get("leftBehind"))
                .startsWith("false 1", "INFO: logged", "1 true", "answered false")
                .hasSize(6);
    }

    @Test
    void eachProgramBelievesToHaveItsJvmForItself() {
        assertThat(said.get("neighbors"))
                .hasSize(8)
                .containsOnly("true", "false", "null")
                .satisfies(lines -> assertThat(lines).filteredOn("true"::equals).hasSize(2));
    }

    @Test
    void theGarbageCollectorDecidesNothing() {
        assertThat(said.get("references")).containsExactly("true");
    }

    @Test
    void threadsThatCleanUpAfterItDecideNothing() throws Exception {
        List<String> twoRuns = InSimulation.output(CleanUpPrograms.class, 1);

        assertThat(twoRuns).hasSize(4);
        assertThat(twoRuns.subList(2, 4)).isEqualTo(twoRuns.subList(0, 2));
    }

    @Test
    void timeIsVirtual() {
        assertThat(said.get("timers")).containsExactly("60000", "5000 ms", "101 ticks, ended true");
    }

    @Test
    void poolsAndInterruptsWork() {
        assertThat(said.get("pools"))
                .contains("299995", "3", "interrupted TERMINATED false")
                .hasSize(4);
    }

    @Test
    void whatIsBeyondVirtualTimeIsRefusedByName() {
        assertThat(said.get("refusals"))
                .containsExactly(
                        "IOException: the program hostname cannot be started in virtual time: only code of this JVM follows the seed",
                        "IOException: the program ls cannot be started in virtual time: only code of this JVM follows the seed",
                        "the native library netty_transport_native_epoll is beyond virtual time: its threads, sockets and files would not follow the seed. Use the Java variant, if there is one");
    }
}
