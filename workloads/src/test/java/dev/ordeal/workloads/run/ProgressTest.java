package dev.ordeal.workloads.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.NemesisEvent.ViolationSeen;
import dev.ordeal.checker.history.RunPhase;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ProgressTest {
    @Test
    void saysWhatTheStartWaitsFor() {
        assertThat(starting(0, Optional.empty())).startsWith("starting the nodes  ");
        assertThat(starting(0, Optional.of("the client program")))
                .startsWith("waiting for the client program  ");
        assertThat(starting(7, Optional.empty())).startsWith("waiting for the first answers  ");
    }

    @Test
    void saysWhyTheLoadGoesOnAfterItsTime() {
        assertThat(inWords(begun(RunPhase.LOAD, 9), Optional.empty()))
                .startsWith("waiting for the remaining faults  ok 0  failed 0  unknown 9");
    }

    private static String starting(long unknown, Optional<String> waitsFor) {
        return inWords(begun(RunPhase.START, unknown), waitsFor);
    }

    private static String inWords(Progress progress, Optional<String> cause) {
        return progress.inWords(cause);
    }

    private static Progress begun(RunPhase phase, long unknown) {
        return new Progress(
                phase,
                0,
                0,
                0,
                unknown,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false);
    }

    @Test
    void showsTimeCountsLeaderAndFault() {
        assertThat(
                        inWords(
                                new Progress(
                                        RunPhase.LOAD,
                                        12_300_000_000L,
                                        1_832,
                                        12,
                                        40,
                                        Optional.of("partition majority-ring"),
                                        Optional.of("n3"),
                                        Optional.empty(),
                                        false),
                                Optional.empty()))
                .isEqualTo(
                        "13 s left  ok 1832  failed 12  unknown 40  leader n3  partition majority-ring")
                .hasSizeLessThan(80);
        assertThat(
                        inWords(
                                new Progress(
                                        RunPhase.HEAL,
                                        0,
                                        5,
                                        0,
                                        0,
                                        Optional.empty(),
                                        Optional.empty(),
                                        Optional.of(
                                                new ViolationSeen(
                                                        12_345_600_000L, 7, "it is stale")),
                                        false),
                                Optional.empty()))
                .isEqualTo("healing  ok 5  failed 0  unknown 0  violation at 12.346 s");
    }
}
