package dev.ordeal.checker.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.events.MemberRequest;
import dev.ordeal.checker.events.MemberRequest.Role;
import dev.ordeal.checker.events.MembersSeen;
import dev.ordeal.checker.events.NodeCaughtUp;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.NemesisEvent.FaultInjected;
import dev.ordeal.checker.history.NemesisEvent.FaultLifted;
import dev.ordeal.checker.history.NemesisEvent.FaultRef;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.checker.history.StrikeEffects;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// In each history, n1 leads term 2 and is asked to remove n3. Every step takes a second.
final class MemberChangesTest {
    private static final long SECOND = 1_000_000_000L;
    private static final List<String> ALL = List.of("n1", "n2", "n3");
    private static final List<String> WITHOUT_N3 = List.of("n1", "n2");

    private final HistoryInMemory log = new HistoryInMemory();
    private long nanos;
    private int strikes;

    @BeforeEach
    void askForTheRemoval() {
        see("n1", 2, ALL);
        ask(Role.REMOVED);
        see("n1", 2, WITHOUT_N3);
    }

    @Test
    void aRestartMustNotUndoARemoval() {
        write("n1");
        strike("n2", StrikeEffect.KILLS);
        serve("n2", 3, ALL);

        assertThat(check().verdict().sentence())
                .isEqualTo(
                        "a change of members was lost: after its restart, n2 led with the voters [n1, n2, n3],"
                                + " although the removal of n3 was committed by 4.000 s (at 7.000 s)");
    }

    @Test
    void aNodeThatCatchesUpMustNotMissAnAddition() {
        write("n1");
        ask(Role.VOTER);
        serve("n1", 2, ALL);
        log.nemesis(new NodeCaughtUp("n2", tick(), true).toEvent(nanos));
        serve("n2", 3, WITHOUT_N3);

        assertThat(check().verdict().sentence())
                .contains(
                        "after catching up, n2 led with the voters [n1, n2], although the addition of n3");
    }

    @Test
    void aChangeThatWasOnlyListedMayBeLost() {
        strike("n2", StrikeEffect.KILLS);
        serve("n2", 3, ALL);

        assertThat(check().isNotExercised()).isTrue();
    }

    @Test
    void aRestartedLeaderMayListOldMembersUntilItServes() {
        write("n1");
        strike("n2", StrikeEffect.KILLS);
        see("n2", 3, ALL);
        tick();
        serve("n2", 3, WITHOUT_N3);

        assertThat(check().verdict()).isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void aListThatOnlyLagsIsNoLoss() {
        write("n1");
        strike("n2", StrikeEffect.KILLS);
        serve("n2", 3, ALL);
        serve("n2", 3, WITHOUT_N3);

        assertThat(check().verdict()).isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void aRepeatedRequestDoesNotMakeUpForALoss() {
        write("n1");
        strike("n2", StrikeEffect.KILLS);
        serve("n2", 3, ALL);
        ask(Role.REMOVED);
        serve("n2", 3, WITHOUT_N3);

        assertThat(check().isViolated()).isTrue();
    }

    @Test
    void aNodeThatReturnsWithoutARestartLeavesADoubt() {
        write("n1");
        serve("n1", 2, ALL);

        assertThat(check().verdict()).isInstanceOf(Verdict.Undecided.class);
        assertThat(check().verdict().sentence()).contains("changes_by_itself: true");
    }

    @Test
    void aSystemThatHasAddedANodeByItselfMayDoSoAfterARestart() {
        write("n1");
        serve("n1", 2, ALL);
        ask(Role.REMOVED);
        serve("n1", 2, WITHOUT_N3);
        strike("n2", StrikeEffect.KILLS);
        serve("n2", 3, ALL);

        assertThat(check().verdict()).isInstanceOf(Verdict.Undecided.class);
    }

    @Test
    void anEarlierRequestMayStillUndoAChange() {
        log.nemesis(new MemberRequest(tick(), "n3", Role.VOTER, true).toEvent());
        serve("n1", 2, ALL);
        strike("n2", StrikeEffect.KILLS);
        serve("n2", 3, WITHOUT_N3);

        assertThat(check().isNotExercised()).isTrue();
    }

    @Test
    void aChangeMayBeLostWithTheData() {
        write("n1");
        strike("n2", StrikeEffect.KILLS, StrikeEffect.ERASES_DATA);
        serve("n2", 3, ALL);

        assertThat(check().verdict()).isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void aWriteElsewhereDoesNotShowThatAPausedNodeLeads() {
        write("n1");
        strike("n2", StrikeEffect.KILLS);
        inject("n2", StrikeEffect.PAUSES);
        see("n2", 3, ALL);
        write("n1");
        tick();

        assertThat(check().verdict()).isInstanceOf(Verdict.Valid.class);
    }

    private FaultRef inject(String node, StrikeEffect... effects) {
        FaultRef fault = new FaultRef(++strikes, "a-fault", "a-fault one", "one", "");
        log.nemesis(
                new FaultInjected(
                        tick(),
                        fault,
                        StrikeEffects.of(effects),
                        List.of(node),
                        List.of(),
                        List.of()));
        return fault;
    }

    private void strike(String node, StrikeEffect... effects) {
        FaultRef fault = inject(node, effects);
        log.nemesis(new FaultLifted(tick(), fault, List.of(node)));
    }

    private long tick() {
        nanos += SECOND;
        return nanos;
    }

    private void ask(Role role) {
        log.nemesis(new MemberRequest(tick(), "n3", role).toEvent());
    }

    private void see(String leader, long term, List<String> voters) {
        long previousUntilNanos = nanos + 1;
        log.nemesis(
                new MembersSeen(tick(), leader, term, voters, List.of(), previousUntilNanos)
                        .toEvent());
    }

    private void serve(String leader, long term, List<String> voters) {
        see(leader, term, voters);
        write(leader);
        write(leader);
    }

    private void write(String node) {
        log.invoke(tick(), 1, "write", "k", new Result.Value(nanos), node, null, 0);
        log.ok(nanos, 1, "write", "k", new Result.Value(nanos), History.NO_VERSION);
    }

    private Finding check() {
        return MemberChanges.check(log.history());
    }
}
