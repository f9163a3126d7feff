package dev.ordeal.checker.sufficiency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.reach.Gap;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AgedKeysTest {
    private static Optional<Gap> findGap(int retired, int read) {
        HistoryInMemory log = new HistoryInMemory();
        log.nemesis(AgedKeys.readBack(1, retired, read));
        log.nemesis(new NemesisEvent.PhaseEntered(2, RunPhase.END));
        return AgedKeys.findUnreadKeys(log.history());
    }

    @Test
    void aRunIsValidOnlyIfAllRetiredKeysWereReadBack() {
        assertThat(findGap(250, 250)).isEmpty();
        assertThat(findGap(250, 200)).contains(new Gap.RetiredKeysUnread(200, 250));
    }
}
