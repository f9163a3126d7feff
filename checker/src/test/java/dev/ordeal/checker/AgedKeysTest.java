package dev.ordeal.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.RunPhase;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AgedKeysTest {
    private static Verdict verdict(int retired, int read) {
        HistoryInMemory log = new HistoryInMemory();
        log.nemesis(AgedKeys.readBack(1, retired, read));
        log.nemesis(new NemesisEvent.PhaseEntered(2, RunPhase.END));
        Finding tested = new Finding(Assumptions.NAME, new Verdict.Valid("tested"), Map.of());
        return AgedKeys.addTo(
                        tested,
                        new RunRecord(log.history(), List.of(), List.of(), Expectations.none()))
                .verdict();
    }

    @Test
    void aRunIsValidOnlyIfAllRetiredKeysWereReadBack() {
        assertThat(verdict(250, 250)).isInstanceOf(Verdict.Valid.class);
        assertThat(verdict(250, 200))
                .isInstanceOf(Verdict.Undecided.class)
                .extracting(Verdict::sentence)
                .asString()
                .startsWith("only 200 of 250 retired keys");
    }
}
