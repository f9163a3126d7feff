package dev.ordeal.workloads.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.FaultProbed;
import dev.ordeal.checker.reach.StrikeRecord;
import dev.ordeal.workloads.mutants.MutantRun.Setting;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the cut that a probe adds to a pause of the leader.
@Tag("landing")
final class CutOfPauseTest {
    /// Real nodes check a cut with pings, which a paused node cannot send.
    @Test
    void isCheckedWhenTheNodeHasResumed() {
        MutantRun run =
                new MutantRun(Mutant.NONE, "register", "partition,pause", Setting.LOW_RATE, 1);
        History history = MutantRun.record(run.plan()).history();
        List<StrikeRecord> strikes = StrikeRecord.allIn(history.nemesis());
        StrikeRecord pause =
                strikes.stream()
                        .filter(strike -> strike.fault().kind().equals("pause"))
                        .findFirst()
                        .orElseThrow();
        StrikeRecord cut = strikes.get(strikes.indexOf(pause) - 1);

        assertThat(cut.fault().isForProbe()).isTrue();
        assertThat(cut.effective()).isTrue();
        assertThat(history.nemesis(FaultProbed.class))
                .filteredOn(check -> check.fault().equals(cut.fault()))
                .singleElement()
                .extracting(FaultProbed::timeNanos)
                .satisfies(
                        nanos -> assertThat(nanos).isBetween(pause.endedNanos(), cut.endedNanos()));
    }
}
