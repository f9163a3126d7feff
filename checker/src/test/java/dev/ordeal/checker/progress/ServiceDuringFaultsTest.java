package dev.ordeal.checker.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.events.MemberRequest;
import dev.ordeal.checker.events.MemberRequest.Role;
import dev.ordeal.checker.events.MembersSeen;
import dev.ordeal.checker.events.Overload;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.Incident;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.Direction;
import dev.ordeal.checker.history.NemesisEvent.FaultRef;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.history.StrikeEffects;
import dev.ordeal.checker.migration.EffectsMigration;
import dev.ordeal.checker.reach.Goal;
import dev.ordeal.checker.reach.Probing;
import dev.ordeal.checker.reach.ServicePromise;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each history has a load of 200 s, in which no write succeeds from 20 s to 120 s. n1 leads at first.
final class ServiceDuringFaultsTest {
    private static final long SECOND = 1_000_000_000L;
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final List<Direction> BRIDGE =
            List.of(new Direction("n1", "n3"), new Direction("n3", "n1"));

    private final List<NemesisEvent> events = new ArrayList<>();
    private @Nullable ServicePromise promise =
            new ServicePromise(NODES, 2, false, false, true, true, List.of(), List.of());
    private List<String> asked = NODES;
    private boolean timesOut;

    /// Whether the clients also send an operation that always succeeds.
    private boolean logsIn;

    @Test
    void namesWhatEachNodeWasDoing() {
        killFollower();

        assertThat(judge()).isInstanceOf(Verdict.Violated.class);
        assertThat(judge().sentence())
                .isEqualTo(
                        "unavailable majority: n1 and n2 were up and connected, but served no write for 99 s, from 20.000 s on:"
                                + " n3 was down; n1, the leader, declined 100 requests (no quorum); n2 declined 100 requests (no quorum)");
    }

    @Test
    void aRecordWithoutThePromiseKeepsItsVerdict() {
        killFollower();
        promise = null;

        assertThat(judge()).isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void aMajorityThatIsNotAskedAsAWholeOwesNothing() {
        killFollower();
        asked = List.of("n2", "n3");

        assertThat(judge()).isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void aLargerQuorumMayNeedTheNodeThatIsAway() {
        killFollower();
        promise = new ServicePromise(NODES, 3, false, false, true, true, List.of(), List.of());

        assertThat(judge()).isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void anUndeclaredPromiseHoldsOnceTheLeaderHasChanged() {
        killFollower();
        promise = new ServicePromise(NODES, 2, false, false, false, true, List.of(), List.of());
        assertThat(judge()).isInstanceOf(Verdict.Valid.class);

        events.add(new NemesisEvent.LeaderSeen(150 * SECOND, "n2", 2));
        assertThat(judge()).isInstanceOf(Verdict.Violated.class);

        strike("promote", "leader", 140, 145, List.of("n1"), List.of());
        assertThat(judge()).isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void aPartialPartitionCountsOnlyIfItIsClaimed() {
        strike("partition", "bridge", 19, 120, List.of(), BRIDGE);
        assertThat(judge()).isInstanceOf(Verdict.Valid.class);

        promise = new ServicePromise(NODES, 2, true, false, true, true, List.of(), List.of());
        assertThat(judge().sentence()).contains("n1 and n2 were up", "n3 was partly cut off");
    }

    @Test
    void aRemovedNodeCountsOnlyIfItIsClaimed() {
        changeRole(10, Role.REMOVED, "n3");
        assertThat(judge()).isInstanceOf(Verdict.Valid.class);

        promise = new ServicePromise(NODES, 2, false, true, true, true, List.of(), List.of());
        assertThat(judge().sentence()).contains("n3 was removed and running");
    }

    @Test
    void theRemainingVotersMustServeBesideALearnerOrARemovedNodeThatIsDown() {
        changeRole(10, Role.LEARNER, "n3");
        assertThat(judge().sentence())
                .contains("n1 and n2 were up", "n3 was a learner and running");

        events.clear();
        changeRole(10, Role.REMOVED, "n3");
        killFollower();
        assertThat(judge().sentence()).contains("n1 and n2 were up", "n3 was removed and down");
    }

    @Test
    void aMajorityOfAllNodesOwesNothingIfItIsNoneOfTheVoters() {
        changeRole(10, Role.LEARNER, "n2");
        killFollower();

        assertThat(judge()).isInstanceOf(Verdict.Valid.class);
    }

    @ParameterizedTest
    @CsvSource({"10, true", "20, false"})
    void aSoleVoterMustServeOnceItsChangeWasCommitted(int changedAt, boolean isViolated) {
        changeRole(changedAt, Role.REMOVED, "n2", "n3");
        strike("kill", "one", 19, 120, List.of("n2", "n3"), List.of());

        assertThat(judge().sentence().contains("n1 was the only voter and up"))
                .isEqualTo(isViolated);
    }

    @Test
    void aNodeThatIsAskedToVoteAgainMayAlreadyBeNeeded() {
        changeRole(10, Role.REMOVED, "n2", "n3");
        strike("kill", "one", 19, 120, List.of("n2", "n3"), List.of());
        events.add(new MemberRequest(20 * SECOND, "n2", Role.VOTER).toEvent());

        assertThat(judge()).isInstanceOf(Verdict.Valid.class);
    }

    @ParameterizedTest
    @CsvSource({"10, true", "19, false"})
    void aNodeThatWasAddedAgainCountsOnceAllKnowOfIt(int addedAt, boolean isViolated) {
        changeRole(5, Role.REMOVED, "n2");
        changeRole(addedAt, Role.VOTER, "n2");
        killFollower();

        assertThat(judge() instanceof Verdict.Violated).isEqualTo(isViolated);
    }

    @Test
    void aTransferIsNoSignOfAFailover() {
        killFollower();
        promise = new ServicePromise(NODES, 2, false, false, false, true, List.of(), List.of());
        events.add(new MemberRequest(149 * SECOND, "n2", Role.LEADER).toEvent());
        events.add(new NemesisEvent.LeaderSeen(150 * SECOND, "n2", 2));

        assertThat(judge()).isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void aUsersOperationIsNotExcusedByAnotherThatNeedsNoQuorum() {
        killFollower();
        timesOut = true;
        logsIn = true;

        assertThat(
                        new OperationProgress(record(Goal.Answers.EACH_OPERATION))
                                .check()
                                .verdict()
                                .sentence())
                .startsWith(
                        "unavailable majority: n1 and n2 were up and connected, but served no write");
    }

    @ParameterizedTest
    @CsvSource({
        "clock, slow, 60, 80, false",
        "disk, slow, 60, 80, false",
        "pause, one, 60, 80, false",
        "clock, slow, 5, 10, true",
        "membership, transfer, 5, 10, true",
        "membership, transfer, 60, 80, false",
        "membership, several, 60, 80, false",
        "wipe, one, 5, 10, false",
        "disk, flip, 5, 10, false"
    })
    void anotherFaultExcusesTheTimeThatItMayAffect(
            String kind, String variant, int from, int to, boolean isViolated) {
        killFollower();
        strike(kind, variant, from, to, List.of("n2"), List.of());

        assertThat(judge() instanceof Verdict.Violated).isEqualTo(isViolated);
    }

    @Test
    void theTimeOfAnIncidentDoesNotCount() {
        killFollower();
        events.add(
                new Incident(Incident.Kind.SUSPENDED, 60 * SECOND, 80 * SECOND, "suspended")
                        .toEvent(80 * SECOND));

        assertThat(judge()).isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void anOverloadedMachineLeavesItUndecided() {
        killFollower();
        events.add(new Overload(90, 10).toEvent(199 * SECOND));

        assertThat(judge()).isInstanceOf(Verdict.Undecided.class);
    }

    @Test
    void silenceBehindAClientLibraryIsUndecidedUnlessNobodyLeads() {
        killFollower();
        timesOut = true;
        promise = new ServicePromise(NODES, 2, false, false, true, false, List.of(), List.of());
        assertThat(judge()).isInstanceOf(Verdict.Undecided.class);

        events.add(new NemesisEvent.LeaderSeen(21 * SECOND, null, 1));
        assertThat(judge().sentence())
                .startsWith("unavailable majority")
                .endsWith("none of them was the leader");
    }

    @Test
    void theSentenceNamesANodeThatIsDeadForGood() {
        promise = null;
        FaultRef fault = new FaultRef(1, "kill", "kill for-good", "for-good", "");
        events.add(
                new NemesisEvent.FaultInjected(
                        150 * SECOND,
                        fault,
                        StrikeEffects.parse(
                                EffectsMigration.findEffects(fault.kind(), fault.variant(), false)),
                        List.of("n3"),
                        List.of(),
                        List.of()));
        events.add(new NemesisEvent.FaultLifted(151 * SECOND, fault, List.of()));

        assertThat(judge().sentence()).endsWith("after the faults had ended with n3 dead for good");
    }

    @Test
    void anAnswerEndsTheDoubtAboutARestart() {
        strikeWithoutConfirmedHealing("kill", NODES, List.of());
        killFollower();

        assertThat(judge().sentence()).startsWith("unavailable majority");
    }

    @Test
    void aRestartStaysInDoubtUntilEachOfItsNodesAnswers() {
        strikeWithoutConfirmedHealing("kill", NODES, List.of());
        killFollower();
        asked = List.of("n1", "n2");

        assertThat(judge()).isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void aWriteAtTheNodeThatWasCutOffEndsTheDoubtAboutACut() {
        strikeWithoutConfirmedHealing(
                "partition",
                List.of(),
                List.of(new Direction("n1", "n2"), new Direction("n3", "n2")));
        killFollower();

        assertThat(judge().sentence()).startsWith("unavailable majority");
    }

    @Test
    void onlyAProbeEndsTheDoubtAboutACutThatWritesCanBypass() {
        strikeWithoutConfirmedHealing("partition", List.of(), BRIDGE);
        killFollower();
        assertThat(judge()).isInstanceOf(Verdict.Valid.class);

        strike("partition", "bridge", 10, 12, List.of(), BRIDGE);
        assertThat(judge().sentence()).startsWith("unavailable majority");
    }

    private void strikeWithoutConfirmedHealing(
            String kind, List<String> nodes, List<Direction> cut) {
        strike(kind, "one", 3, 5, nodes, cut);
        var probe = (NemesisEvent.LiftProbed) events.removeLast();
        events.add(new NemesisEvent.LiftProbed(probe.timeNanos(), probe.fault(), false, ""));
    }

    private void killFollower() {
        strike("kill", "one", 19, 120, List.of("n3"), List.of());
    }

    /// Adds the requests for a role, and the list in which n1 shows it. All other nodes vote.
    private void changeRole(int second, Role role, String... nodes) {
        long nanos = second * SECOND;
        List<String> changed = List.of(nodes);
        changed.forEach(node -> events.add(new MemberRequest(nanos, node, role).toEvent()));
        List<String> voters =
                NODES.stream()
                        .filter(node -> role == Role.VOTER || !changed.contains(node))
                        .toList();
        List<String> learners = role == Role.LEARNER ? changed : List.of();
        events.add(new MembersSeen(nanos, "n1", 1, voters, learners, nanos).toEvent());
    }

    private void strike(
            String kind,
            String variant,
            int from,
            int to,
            List<String> nodes,
            List<Direction> cut) {
        FaultRef fault = new FaultRef(events.size(), kind, kind + " " + variant, variant, "");
        events.add(
                new NemesisEvent.FaultInjected(
                        from * SECOND,
                        fault,
                        StrikeEffects.parse(
                                EffectsMigration.findEffects(fault.kind(), fault.variant(), false)),
                        nodes,
                        cut,
                        List.of()));
        events.add(new NemesisEvent.FaultProbed(from * SECOND, fault, true, ""));
        events.add(new NemesisEvent.FaultLifted(to * SECOND, fault, nodes));
        events.add(new NemesisEvent.LiftProbed(to * SECOND, fault, true, ""));
    }

    private Verdict judge() {
        return Progress.check(record(Goal.Answers.READS_AND_WRITES)).verdict();
    }

    private RunRecord record(Goal.Answers answers) {
        HistoryInMemory log = new HistoryInMemory();
        log.nemesis(new Goal(List.of(), answers, SECOND, false, Probing.NONE, promise).toEvent(0));
        log.nemesis(new NemesisEvent.PhaseEntered(0, RunPhase.LOAD));
        log.nemesis(new NemesisEvent.LeaderSeen(0, "n1", 1));
        long process = 0;
        for (int second = 0; second <= 200; second++) {
            long nanos = second * SECOND;
            events.stream().filter(event -> event.timeNanos() == nanos).forEach(log::nemesis);
            if (second == 200) {
                log.nemesis(new NemesisEvent.PhaseEntered(nanos, RunPhase.HEAL));
            }
            if (logsIn) {
                log.invoke(nanos, ++process, "login", "k", new Result.Value(0), "n1", null, 0);
                log.ok(nanos, process, "login", "k", new Result.Value(0), History.NO_VERSION);
            }
            for (String node : asked) {
                log.invoke(
                        nanos, ++process, "write", "k", new Result.Value(process), node, null, 0);
                if (second < 20 || second >= 120) {
                    log.ok(
                            nanos,
                            process,
                            "write",
                            "k",
                            new Result.Value(process),
                            History.NO_VERSION);
                } else if (timesOut) {
                    log.info(nanos, process, "write", "k", "timed out");
                } else {
                    log.fail(nanos, process, "write", "k", "no quorum");
                }
            }
        }
        Expectations expectations = new Expectations(List.of(), 0, 0, 60 * SECOND);
        return new RunRecord(log.history(), List.of(), List.of(), expectations);
    }
}
