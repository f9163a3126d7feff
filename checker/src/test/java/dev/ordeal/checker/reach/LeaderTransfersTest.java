package dev.ordeal.checker.reach;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.events.MemberRequest;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.FaultRef;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.checker.history.StrikeEffects;
import dev.ordeal.checker.migration.EffectsMigration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LeaderTransfersTest {
    private static final List<String> TARGET = List.of("n2");
    private static final FaultRef KILL = new FaultRef(100, "kill", "kill leader", "leader", "");

    private final HistoryInMemory log = new HistoryInMemory();
    private int nanos;

    @Test
    void aTransferThatLeavesTheLeaderInPlaceIsAGap() {
        transfer(/* changesLeader= */ false);

        assertThat(findGap())
                .get()
                .asString()
                .contains("membership:transfer", "in 1 transfer without another fault");
    }

    @Test
    void oneTransferThatWorksIsEnough() {
        transfer(/* changesLeader= */ false);
        transfer(/* changesLeader= */ true);

        assertThat(findGap()).isEmpty();
    }

    @Test
    void aTransferDuringAnotherFaultProvesNothingEitherWay() {
        log.nemesis(
                new NemesisEvent.FaultInjected(
                        ++nanos,
                        KILL,
                        StrikeEffects.of(StrikeEffect.KILLS),
                        List.of("n1"),
                        List.of(),
                        List.of()));
        transfer(/* changesLeader= */ false);
        transfer(/* changesLeader= */ true);
        log.nemesis(new NemesisEvent.FaultLifted(++nanos, KILL, List.of("n1")));
        assertThat(findGap()).isEmpty();

        transfer(/* changesLeader= */ false);
        assertThat(findGap()).isPresent();
    }

    private void transfer(boolean changesLeader) {
        FaultRef fault = new FaultRef(nanos, "membership", "membership transfer", "transfer", "");
        log.nemesis(new StrikeStart(fault.id(), "n1", false).toEvent(++nanos));
        log.nemesis(new MemberRequest(++nanos, "n2", MemberRequest.Role.LEADER).toEvent());
        log.nemesis(
                new NemesisEvent.FaultInjected(
                        ++nanos,
                        fault,
                        StrikeEffects.parse(
                                EffectsMigration.findEffects(fault.kind(), fault.variant(), false)),
                        TARGET,
                        List.of(),
                        List.of()));
        log.nemesis(new NemesisEvent.FaultProbed(++nanos, fault, changesLeader, ""));
        log.nemesis(new NemesisEvent.FaultLifted(++nanos, fault, TARGET));
    }

    private Optional<Gap> findGap() {
        return LeaderTransfers.in(log.history()).findGap();
    }
}
