package dev.ordeal.checker.reach;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.FaultRef;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.checker.history.StrikeEffects;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class FinalDudsTest {
    @Test
    void aFaultWhoseLastStrikesHaveNoEffectHasStoppedWorking() {
        assertThat(findGapAfterThreeDuds("kill", StrikeEffects.of(StrikeEffect.KILLS)))
                .containsInstanceOf(Gap.StrikesStoppedWorking.class);
    }

    @Test
    void damageThatIsWithheldFromAMajorityIsNoGap() {
        StrikeEffects damage = StrikeEffects.of(StrikeEffect.KILLS, StrikeEffect.DAMAGES_DATA);

        assertThat(findGapAfterThreeDuds("file", damage)).isEmpty();
    }

    /// Only the first of four strikes takes effect.
    private static Optional<Gap> findGapAfterThreeDuds(String kind, StrikeEffects effects) {
        List<NemesisEvent> events = new ArrayList<>();
        for (int id = 0; id < 4; id++) {
            FaultRef fault = new FaultRef(id, kind, kind + " one", "one", "");
            events.add(
                    new NemesisEvent.FaultInjected(
                            id, fault, effects, List.of("n1"), List.of(), List.of()));
            events.add(new NemesisEvent.FaultProbed(id, fault, id == 0, ""));
        }
        return Reach.findFinalDuds(
                new RequestedFault(kind, kind, List.of("one"), false), StrikeRecord.allIn(events));
    }
}
