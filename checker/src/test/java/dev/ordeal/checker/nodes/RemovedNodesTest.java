package dev.ordeal.checker.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.events.MemberRequest;
import dev.ordeal.checker.events.MemberRequest.Role;
import dev.ordeal.checker.events.MembersSeen;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.NemesisEvent.Direction;
import dev.ordeal.checker.history.NemesisEvent.FaultInjected;
import dev.ordeal.checker.history.NemesisEvent.FaultRef;
import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.history.StrikeEffects;
import dev.ordeal.checker.migration.EffectsMigration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// In each history, n1 leads term 2 and is asked to remove n3. Every step takes a second.
final class RemovedNodesTest {
    private static final long SECOND = 1_000_000_000L;
    private static final List<String> ALL = List.of("n1", "n2", "n3");
    private static final List<String> WITHOUT_N3 = List.of("n1", "n2");

    private final HistoryInMemory log = new HistoryInMemory();
    private long nanos;

    @BeforeEach
    void askForTheRemoval() {
        see("n1", 2, ALL);
        ask(Role.REMOVED);
    }

    @Test
    void aNodeMustNotLeadAfterItsRemovalWasCommitted() {
        see("n1", 2, WITHOUT_N3);
        write();
        see("n3", 3, ALL);

        assertThat(check().verdict().sentence())
                .isEqualTo(
                        "a node without a vote became the leader: n3 led term 3, although its removal was committed by 4.000 s:"
                                + " n1, the leader of term 2, listed the voters [n1, n2] and acknowledged a later write (at 5.000 s)");
    }

    @Test
    void aDemotionCountsToo() {
        log.nemesis(new MembersSeen(tick(), "n1", 2, WITHOUT_N3, List.of("n3"), nanos).toEvent());
        write();
        see("n3", 3, ALL);

        assertThat(check().verdict().sentence()).contains("its demotion was committed");
    }

    @Test
    void aRemovalThatWasOnlyListedMayBeLost() {
        see("n1", 2, WITHOUT_N3);
        see("n3", 3, ALL);
        write();

        assertThat(check().isNotExercised()).isTrue();
    }

    @Test
    void aWriteAfterTheLastQuestionMayBeOneOfTheNextLeader() {
        see("n1", 2, WITHOUT_N3);
        long lastAskedNanos = nanos;
        write();
        log.nemesis(new MembersSeen(tick(), "n3", 3, ALL, List.of(), lastAskedNanos).toEvent());

        assertThat(check().isViolated()).isFalse();
    }

    @Test
    void aDeposedLeaderMayStillBelieveInItsOldTerm() {
        see("n1", 2, WITHOUT_N3);
        write();
        see("n3", 1, ALL);

        assertThat(check().verdict().sentence())
                .isEqualTo(
                        "1 node had no vote for a time, after a removal or demotion, and did not lead then");
    }

    @Test
    void aNodeMayLeadOnceItWasAskedBack() {
        see("n1", 2, WITHOUT_N3);
        write();
        ask(Role.VOTER);
        see("n3", 3, ALL);

        assertThat(check().isViolated()).isFalse();
    }

    @Test
    void aNodeMayLeadOnceTheSystemHasAddedItAgain() {
        see("n1", 2, WITHOUT_N3);
        write();
        see("n1", 2, ALL);
        see("n3", 3, ALL);

        assertThat(check().isViolated()).isFalse();
    }

    @Test
    void aNodeMayBeElectedToCommitItsOwnRemoval() {
        see("n3", 3, WITHOUT_N3);
        see("n1", 4, WITHOUT_N3);
        assertThat(check().isViolated()).isFalse();
    }

    @Test
    void aNodeThatKnowsOfItsRemovalMustNotServeInANewTerm() {
        see("n3", 3, WITHOUT_N3);
        write();
        see("n3", 3, ALL);

        assertThat(check().verdict().sentence())
                .contains("n3 became the leader of term 3 although its own list of voters was");
    }

    @Test
    void aNodeThatWasToldOfTheCommitMustNotBeElected() {
        see("n1", 2, WITHOUT_N3);
        write();
        write();
        strike("kill", "n1");
        see("n3", 3, WITHOUT_N3);

        assertThat(check().verdict().sentence()).contains("n3 led term 3, although its removal");
    }

    @Test
    void aNodeThatHasLostItsCommitIndexMayBeElectedToCommitItsRemovalAgain() {
        see("n1", 2, WITHOUT_N3);
        write();
        write();
        strike("kill", "n3");
        see("n3", 3, WITHOUT_N3);
        see("n1", 4, WITHOUT_N3);

        assertThat(check().isViolated()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "power, false",
        "a-users-own, false",
        "pause, false",
        "partition, false",
        "clock, true",
        "replacement, true"
    })
    void aNodeMayBeElectedIfAStrikeKeptTheNewsOfTheCommitFromIt(String kind, boolean isViolated) {
        see("n1", 2, WITHOUT_N3);
        write();
        strike(kind, "n3");
        write();
        see("n3", 3, WITHOUT_N3);

        assertThat(check().isViolated()).isEqualTo(isViolated);
    }

    @ParameterizedTest
    @CsvSource({"power, false", "a-users-own, false", "pause, true", "partition, true"})
    void aNodeThatWasToldOfTheCommitMayBeElectedOnlyAfterARestart(String kind, boolean isViolated) {
        see("n1", 2, WITHOUT_N3);
        write();
        write();
        strike(kind, "n3");
        see("n3", 3, WITHOUT_N3);

        assertThat(check().isViolated()).isEqualTo(isViolated);
    }

    @Test
    void aNodeThatHasEndedByItselfMayHaveLostItsCommitIndex() {
        see("n1", 2, WITHOUT_N3);
        write();
        write();
        log.nemesis(new NodeFailed(tick(), "n3", "exit code 1", "", List.of(), null, false, null));
        see("n3", 3, WITHOUT_N3);

        assertThat(check().isViolated()).isFalse();
    }

    @Test
    void aSingleWriteMayHaveReachedTheNodeBeforeTheCommit() {
        see("n1", 2, WITHOUT_N3);
        write();
        see("n3", 3, WITHOUT_N3);

        assertThat(check().isViolated()).isFalse();
    }

    @Test
    void aCrashDoesNotExcuseANodeThatTakesItselfForAVoterAgain() {
        see("n1", 2, WITHOUT_N3);
        write();
        strike("kill", "n3");
        see("n3", 3, ALL);

        assertThat(check().isViolated()).isTrue();
    }

    private void strike(String kind, String node) {
        FaultRef fault = new FaultRef(1, kind, kind + " one", "one", "");
        boolean isCut = kind.equals("partition");
        log.nemesis(
                new FaultInjected(
                        tick(),
                        fault,
                        StrikeEffects.parse(
                                EffectsMigration.findEffects(fault.kind(), fault.variant(), false)),
                        isCut ? List.of() : List.of(node),
                        isCut ? List.of(new Direction("n1", node)) : List.of(),
                        List.of()));
    }

    private long tick() {
        nanos += SECOND;
        return nanos;
    }

    private void ask(Role role) {
        log.nemesis(new MemberRequest(tick(), "n3", role).toEvent());
    }

    private void see(String leader, long term, List<String> voters) {
        log.nemesis(new MembersSeen(tick(), leader, term, voters, List.of(), nanos).toEvent());
    }

    private void write() {
        log.invoke(tick(), 1, "write", "k", new Result.Value(nanos), "n1", null, 0);
        log.ok(nanos, 1, "write", "k", new Result.Value(nanos), History.NO_VERSION);
    }

    private Finding check() {
        return RemovedNodes.check(log.history());
    }
}
