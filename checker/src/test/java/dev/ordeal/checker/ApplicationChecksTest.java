package dev.ordeal.checker;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.data.QueueDelivery;
import dev.ordeal.checker.events.KeyProbe;
import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Responses;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.checker.history.StrikeEffects;
import dev.ordeal.checker.migration.EffectsMigration;
import dev.ordeal.checker.nodes.NodeFailures;
import dev.ordeal.checker.nodes.TestCommands;
import dev.ordeal.checker.progress.OperationProgress;
import dev.ordeal.checker.reach.Goal;
import dev.ordeal.checker.reach.Probing;
import dev.ordeal.checker.sufficiency.Assumptions;
import dev.ordeal.checker.sufficiency.LoadAnswers;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The checks of described operations, of test commands, and of queues that deliver again.
final class ApplicationChecksTest {
    private static final long SECOND = 1_000_000_000L;

    private final HistoryInMemory log = new HistoryInMemory();
    private long now;

    private void enter(RunPhase phase) {
        log.nemesis(new NemesisEvent.PhaseEntered(++now, phase));
        if (phase == RunPhase.LOAD) {
            log.nemesis(
                    new Goal(List.of(), Goal.Answers.WHILE_HEALTHY, SECOND, false, Probing.NONE)
                            .toEvent(now));
        }
    }

    /// Each takes a second, and has a process of its own.
    private long invoke(String f, String key, Result argument) {
        now += SECOND;
        log.invoke(now, now, f, key, argument, "api", null, 0);
        return now++;
    }

    private void ok(String f, String key) {
        ok(f, key, new Result.Unknown(), new Result.Unknown());
    }

    private void ok(String f, String key, Result argument, Result seen) {
        long process = invoke(f, key, argument);
        log.ok(now, process, f, key, seen, History.NO_VERSION);
    }

    private void fails(String f, String error, int times) {
        fails(f, error, null, times);
    }

    /// @param kind null if the client states none
    private void fails(String f, String error, @Nullable ErrorKind kind, int times) {
        for (int i = 0; i < times; i++) {
            long process = invoke(f, "k1", new Result.Unknown());
            if (kind != null) {
                log.responded(now, process, Responses.NONE.with(kind));
            }
            log.fail(now, process, f, "k1", error);
        }
    }

    private Verdict verdict(String check) {
        RunRecord run =
                new RunRecord(
                        log.history(),
                        List.of(),
                        List.of(check),
                        new Expectations(List.of(), 1, 0, 4 * SECOND));
        return new Judge().check(check, run, Bounds.defaults()).verdict();
    }

    @ParameterizedTest
    @CsvSource({
        "order, HTTP 503, , 5, violated",
        "order, HTTP 503, , 1, undecided",
        "order, HTTP 409, , 5, undecided",
        "order, mismatch, , 1, valid",
        "order, 'step 2, POST /pay: HTTP 409', REJECTED, 5, undecided",
        "order, 'step 2, POST /pay: HTTP 503', NOT_SERVED, 5, violated",
        "order, not logged in: login: POST /login: HTTP 429, REJECTED, 5, undecided",
        "order, refused after a change: step 2, REFUSED_HALFWAY, 5, valid",
        "never-worked, HTTP 503, , 5, undecided"
    })
    void eachKindMustBeAnsweredAfterHealing(
            String f, String error, @Nullable ErrorKind kind, int times, String verdict) {
        ok("order", "k1");
        enter(RunPhase.HEAL);
        ok("browse", "k1");
        fails(f, error, kind, times);
        assertThat(verdict(OperationProgress.NAME).label()).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"power, silent:web, true", "tcp, forget, true", "power, one, false"})
    void aKeyThatStaysUnansweredIsAViolation(String kind, String variant, boolean hasVanished) {
        ok("order", "k1");
        NemesisEvent.FaultRef fault = new NemesisEvent.FaultRef(1, kind, kind, variant, "");
        log.nemesis(
                new NemesisEvent.FaultInjected(
                        ++now,
                        fault,
                        StrikeEffects.parse(
                                EffectsMigration.findEffects(fault.kind(), fault.variant(), false)),
                        List.of("web"),
                        List.of(),
                        List.of()));
        fails("order", "timeout", 1);
        enter(RunPhase.HEAL);
        ok("order", "k2");
        log.nemesis(new KeyProbe(now + 700 * SECOND, "order", "k1", 9, "timeout").event());

        Verdict.Violated violated = (Verdict.Violated) verdict(OperationProgress.NAME);
        assertThat(violated.sentence())
                .startsWith(
                        "\"order of k1\" did not succeed after healing, in 9 attempts: timeout (after waiting 11 min)");
        assertThat(violated.evidence().getFirst().operations()).containsExactly(1);
        assertThat(violated.sentence().contains("vanished without a reset")).isEqualTo(hasVanished);
    }

    @Test
    void aVanishedConnectionIsNotBlamedIfTheOperationHasWorkedSince() {
        NemesisEvent.FaultRef fault = new NemesisEvent.FaultRef(1, "tcp", "tcp", "forget", "");
        log.nemesis(
                new NemesisEvent.FaultInjected(
                        ++now,
                        fault,
                        StrikeEffects.parse(
                                EffectsMigration.findEffects(fault.kind(), fault.variant(), false)),
                        List.of("web"),
                        List.of(),
                        List.of()));
        ok("order", "k1");
        fails("order", "HTTP 500", 1);
        enter(RunPhase.HEAL);
        ok("order", "k2");
        log.nemesis(new KeyProbe(now + 700 * SECOND, "order", "k1", 9, "HTTP 500").event());

        assertThat(verdict(OperationProgress.NAME).sentence())
                .contains("did not succeed")
                .doesNotContain("vanished");
    }

    @ParameterizedTest
    @CsvSource({"404, 500, undecided", "409, 500, violated", "404, 503, violated"})
    void anInternalErrorAboutADeletedObjectIsNotALackOfProgress(
            int ofOther, int status, String verdict) {
        ok("order", "k1");
        responds("rename", ofOther);
        enter(RunPhase.HEAL);
        for (int i = 0; i < 5; i++) {
            responds("order", status);
        }
        assertThat(verdict(OperationProgress.NAME).label()).isEqualTo(verdict);
    }

    private void responds(String f, int status) {
        long process = invoke(f, "k1", new Result.Unknown());
        List<Responses.Response> all = List.of(new Responses.Response(1, 1, status));
        log.responded(
                now, process, new Responses(status, all, ErrorKind.ofStatus(status), 0, "", ""));
        log.info(now, process, f, "k1", "HTTP " + status);
    }

    @Test
    void aKeyThatWasNotReadAtTheEndIsNotValid() {
        enter(RunPhase.HEAL);
        enter(RunPhase.FINAL);
        ok("ledger", "k2");
        fails("ledger", "HTTP 500", 5);
        assertThat(verdict(OperationProgress.NAME))
                .isEqualTo(
                        new Verdict.Undecided(
                                "\"ledger of k1\" did not succeed after healing, in 5 attempts: HTTP 500"));
    }

    @Test
    void aFailedTestIsAViolationWithItsOutput() {
        enter(RunPhase.LOAD);
        ok("load", "k1");
        fails("load", "exit code 1\n.F\nE   assert 5 == 10\n1 failed", 2);
        Verdict.Violated violated = (Verdict.Violated) verdict(TestCommands.NAME);
        assertThat(violated.sentence())
                .isEqualTo("the test command \"load\" failed with exit code 1: assert 5 == 10");
        assertThat(violated.evidence())
                .singleElement()
                .satisfies(piece -> {
                    assertThat(piece.operations()).containsExactly(1);
                    assertThat(piece.nodeFacts()).hasSize(3);
                });
    }

    @Test
    void eachFailedTestOfACommandHasItsEvidence() {
        enter(RunPhase.LOAD);
        fails("load", "exit code 1\nFAILED a.py::test_mail - no name", 2);
        fails("load", "exit code 1\nFAILED a.py::test_mail\nFAILED a.py::test_sum - 5 != 10", 1);
        fails("load", "exit code 1\nTypeError: no rows\n    at count (/app/load.js:3:9)", 1);
        Verdict.Violated violated = (Verdict.Violated) verdict(TestCommands.NAME);
        assertThat(violated.evidence())
                .extracting(piece -> requireNonNull(piece.site()).frame())
                .containsExactly("a.py::test_mail", "a.py::test_sum", "count (load.js)");
        assertThat(violated.evidence().get(1).sentence()).endsWith("test_sum - 5 != 10");
    }

    @Test
    void aLastCommandThatDidNotRunLeavesTheTestsUndecided() {
        enter(RunPhase.LOAD);
        ok("load", "k1");
        log.nemesis(TestCommands.unfinished(++now, "finally_count did not run"));
        assertThat(verdict(TestCommands.NAME)).isInstanceOf(Verdict.Undecided.class);
    }

    @Test
    void testsThatPassOnlyOutsideOfTheLoadProveNothing() {
        ok("load", "k1");
        enter(RunPhase.LOAD);
        long process = invoke("load", "k1", new Result.Unknown());
        log.info(now, process, "load", "k1", "exit code 75");
        enter(RunPhase.HEAL);
        ok("load", "k1");
        assertThat(verdict(TestCommands.NAME)).isInstanceOf(Verdict.Undecided.class);
    }

    @ParameterizedTest
    @CsvSource({
        "a b a, 2 acknowledged elements were each delivered at least once",
        "a a, lost 1 of 2 acknowledged elements; lost element",
        "a b c, unexpected element"
    })
    void aQueueMayDeliverAgainButLosesNothing(String delivered, String sentence) {
        List.of("a", "b")
                .forEach(element ->
                        ok("enqueue", "q", new Result.Value(element), new Result.Unknown()));
        List.of(delivered.split(" "))
                .forEach(element ->
                        ok("dequeue", "q", new Result.Unknown(), new Result.Value(element)));
        ok("dequeue", "q", new Result.Unknown(), new Result.Value(null));
        assertThat(verdict(QueueDelivery.AT_LEAST_ONCE).sentence()).startsWith(sentence);
    }

    @Test
    void anOperationThatNeverWorksIsNamedWithItsAnswer() {
        fails("order", "HTTP 404 no such path", 2);
        assertThat(assumptions().sentence())
                .contains("none of 2 order operations succeeded: HTTP 404 no such path");
    }

    @Test
    void uncheckedOutputIsUndecidedAndHidesNoFailure() {
        log.nemesis(NemesisEvent.NodeFailed.unchecked(1, "n1", "its log was truncated"));
        assertThat(verdict(NodeFailures.NAME))
                .isEqualTo(new Verdict.Undecided("n1: its log was truncated"));
        log.nemesis(NemesisEvent.NodeFailed.asserting(2, "n1", "one leader", ""));
        assertThat(verdict(NodeFailures.NAME)).isInstanceOf(Verdict.Violated.class);
    }

    @Test
    void onlyASystemThatAnswersTheRestMayLackCas() {
        enter(RunPhase.LOAD);
        IntStream.range(0, 10).forEach(time -> ok("read", "k1"));
        fails("cas", "timed out", 2);
        assertThat(assumptions().sentence()).contains("lacks: [cas]");

        fails("read", "timed out", 11);
        assertThat(assumptions().sentence()).doesNotContain("lacks");
    }

    @Test
    void aRunThatNeverReachedItsLoadSaysWhatItLacks() {
        enter(RunPhase.START);
        assertThat(assumptions().sentence()).isEqualTo("there is no operation in the history");

        fails("order", "timed out", 2);
        assertThat(assumptions().sentence()).isEqualTo("none of 2 order operations succeeded");
    }

    private Verdict assumptions(String... checks) {
        Expectations expected = new Expectations(List.of(), 1, 0, SECOND);
        return Assumptions.check(new RunRecord(log.history(), List.of(), List.of(checks), expected))
                .verdict();
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0, 5, 0, none of the 5 operations of the load succeeded: HTTP 503",
        "0, 30, 0, 0, none of the 30 operations of the load succeeded",
        "0, 2, 0, 0, tested something",
        "6, 0, 100, 0, tested too little",
        "6, 100, 0, 0, tested something",
        "6, 0, 5, 0, tested something",
        "6, 0, 10, 0, tested something",
        "6, 0, 10, 200, tested too little",
        "6, 0, 0, 200, tested something",
        "2, 122, 0, 0, tested too little"
    })
    void theLoadMustBeAnsweredOutsideOfFaults(
            int succeeded, int failedInFault, int failedOtherwise, int skipped, String sentence) {
        NemesisEvent.FaultRef kill = new NemesisEvent.FaultRef(1, "kill", "kill", "", "");
        ok("get", "k1");
        enter(RunPhase.LOAD);
        for (int i = 0; i < succeeded; i++) {
            ok("get", "k1");
        }
        fails("get", "HTTP 503", failedOtherwise);
        log.nemesis(
                new NemesisEvent.FaultInjected(
                        ++now,
                        kill,
                        StrikeEffects.of(StrikeEffect.KILLS),
                        List.of("api"),
                        List.of(),
                        List.of()));
        fails("get", "HTTP 503", failedInFault);
        log.nemesis(new NemesisEvent.FaultLifted(++now, kill, List.of("api")));
        log.nemesis(new NemesisEvent.LoadEnded(++now, now, now, 300, skipped, "on time"));
        enter(RunPhase.HEAL);
        ok("get", "k1");
        assertThat(assumptions().sentence()).contains(sentence);
    }

    @Test
    void failuresRightAfterAFaultAreExplainedByIt() {
        NemesisEvent.FaultRef kill = new NemesisEvent.FaultRef(1, "kill", "kill", "", "");
        enter(RunPhase.LOAD);
        for (int i = 0; i < 6; i++) {
            ok("get", "k1");
        }
        log.nemesis(
                new NemesisEvent.FaultInjected(
                        ++now,
                        kill,
                        StrikeEffects.of(StrikeEffect.KILLS),
                        List.of("api"),
                        List.of(),
                        List.of()));
        log.nemesis(new NemesisEvent.FaultLifted(++now, kill, List.of("api")));
        // Without the first of them, there are no more than nine failures for each answer.
        fails("get", "HTTP 503", 55);
        enter(RunPhase.HEAL);
        ok("get", "k1");
        assertThat(assumptions().sentence()).contains("tested something");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a lease that expires, 1, 5, true, nodes, valid",
        "a check of the data, 1, 5, true, no order is lost, undecided",
        "no answer before the fault, 0, 5, true, nodes, undecided",
        "failures only under load, 1, 0, true, nodes, undecided",
        "no recovery, 1, 5, false, nodes, undecided"
    })
    void anOutageThatOutlastsTheLoadTestsOnlyProgress(
            String name,
            int answered,
            int failedAfterHealing,
            boolean recovers,
            String check,
            String verdict) {
        NemesisEvent.FaultRef kill = new NemesisEvent.FaultRef(1, "kill", "kill", "", "");
        ok("work", "k1");
        enter(RunPhase.LOAD);
        for (int i = 0; i < answered; i++) {
            ok("work", "k1");
        }
        fails("work", "HTTP 503", 10);
        log.nemesis(
                new NemesisEvent.FaultInjected(
                        ++now,
                        kill,
                        StrikeEffects.of(StrikeEffect.KILLS),
                        List.of("api"),
                        List.of(),
                        List.of()));
        log.nemesis(new NemesisEvent.FaultLifted(++now, kill, List.of("api")));
        fails("work", "HTTP 503", 100);
        enter(RunPhase.HEAL);
        fails("work", "HTTP 503", failedAfterHealing);
        if (recovers) {
            ok("work", "k1");
        }
        assertThat(assumptions(OperationProgress.NAME, check).label()).as(name).isEqualTo(verdict);
    }

    @Test
    void aKindThatFailsThroughoutTheLoadWasNotTested() {
        ok("order", "k1");
        enter(RunPhase.LOAD);
        for (int i = 0; i < 20; i++) {
            ok("browse", "k1");
            fails("order", "HTTP 500", 1);
        }
        assertThat(assumptions().sentence()).contains("none of the 20 order operations");
    }

    @Test
    void aLoadThatWasTurnedAwayTestedNothing() {
        enter(RunPhase.LOAD);
        ok("get", "k1");
        log.nemesis(LoadAnswers.allTurnedAway(++now, 1));
        assertThat(assumptions()).isInstanceOf(Verdict.Undecided.class);
    }

    @Test
    void thePathsAreNotBlamedIfMostOfTheLoadFailed() {
        ok("put", "k1");
        enter(RunPhase.LOAD);
        ok("get", "k2");
        fails("put", "HTTP 503", 9);
        log.nemesis(LoadAnswers.allTurnedAway(++now, 1));
        assertThat(assumptions().sentence())
                .contains("only 1 of the 10 operations", "HTTP 503")
                .doesNotContain("check the paths");
    }
}
