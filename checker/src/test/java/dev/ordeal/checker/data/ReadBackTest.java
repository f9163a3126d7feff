package dev.ordeal.checker.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.events.RefusedFinalReads;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.judge.Verification;
import dev.ordeal.checker.linear.Script;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReadBackTest {
    private static RunRecord record(String check, History history) {
        return new RunRecord(history, List.of(), List.of(check), Expectations.none());
    }

    private static Verdict verdict(String check, History history) {
        return new Judge().check(check, record(check, history), Bounds.defaults()).verdict();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    list-append    | p1 append x 1 0..10 ok; p2 append x 2 11..20 ok; p4 read x 50..60 ok [2]                             | lost element of x: process p1 added 1, and 40 ms later process p4 read the list without it
                    list-append    | p1 append x 1 0.. unknown; p4 read x 50..60 ok [1]; p4 read x 61..70 ok []; p4 read x 91..99 ok [1]   | stale read of x: process p4 read 1
                    list-append    | p1 append x 1 0..10 ok; p4 read x 50..60 ok [1,1]                                                    | phantom element of x: process p4 read a list with 1 twice, which process p1 added once
                    list-append    | p1 append x 1 0..10 ok; p4 read x 50..60 ok [1,9]                                                    | phantom element of x: process p4 read a list with 9, which nobody added
                    list-append    | p1 append x 1 0..10 ok; p2 append x 2 0..10 fail; p4 read x 50..60 ok [1,2]                          | process p4 read a list with 2, which process p2 failed to add
                    list-append    | p1 append x 1 0..10 ok; p2 append x 2 0..10 ok; p3 read x 20..30 ok [1,2]; p4 read x 20..30 ok [2,1] | saw lists of which neither starts with the other
                    list-append    | p1 append x 1 0..10 ok; p1 append x 2 11..20 ok; p4 read x 50..60 ok [2,1]                           | saw them the other way round
                    watch          | p1 write x 1 0..10 ok; p1 write x 2 11..20 ok; p2 watch x 21..30 ok [2]                              | lost element of x: process p1 added 1
                    watch          | p1 write x 1 0..10 ok; p1 write x 2 11..20 ok; p2 watch x 21..30 ok [1]                              | lost element of x: process p1 added 2
                    declared-lists | p1 declare r [1] 0..10 ok; p4 read r 20..30 ok [1]; p2 declare r [3] 40..50 ok                       | second declaration of r: process p2 declared [3], though process p4 had read [1]
                    declared-lists | p1 declare r [1] 0.. unknown; p2 declare r [2] 0.. unknown; p4 read r 20..30 ok [1]; p5 read r 20..30 ok [2] | contradicting reads of r
                    declared-lists | p1 declare r [1] 0..10 fail; p4 read r 20..30 ok [1]                                                 | which only the declare of process p1 wrote, and that had failed
                    declared-lists | p1 declare r [1] 0..10 ok; p4 read r 20..30 ok absent                                                | read of r
                    set            | p1 add x 1 0..4 ok; p2 add x 2 5..6 ok; p3 read x 7..8 ok [1,2]; p4 read x 9..10 ok [1]              | lost element of x: process p2 added 2
                    set            | p1 add x 1 0..4 ok; p2 read x 5..6 ok []; p3 read x 7..8 ok [1]                                      | stale read of x: process p1 added 1
                    set            | p2 read x 0..1 ok [1]; p1 add x 1 2..4 ok; p2 read x 5..6 ok [1]                                     | process p2 read a set with 1 before process p1 added it
                    set            | p1 add x 1 0..9 ok; p2 add x 2 0..9 ok; p3 read x 1..8 ok [1]; p4 read x 1..8 ok [2]                 | each saw something that the other did not
                    """)
    void whatIsWrongIsSaid(String check, String script, String sentence) {
        History history = Script.history(script.replace("; ", "\n"));
        RunRecord record = record(check, history);
        Finding finding = new Judge().check(check, record, Bounds.defaults());
        assertThat(finding.verdict()).isInstanceOf(Verdict.Violated.class);
        assertThat(finding.verdict().sentence()).contains(sentence);
        assertThat(Verification.of(new Judgement(List.of(finding)), record, Bounds.defaults()))
                .singleElement()
                .satisfies(it -> assertThat(it.objection()).isEmpty())
                .satisfies(it -> assertThat(it.how()).startsWith("tried all orders of 1 core"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    list-append    | p4 read x 0..10 ok [1]; p1 append x 1 1..9 ok; p1 append x 2 11..20 ok | 1 of 1 keys were not read after their last append
                    declared-lists | p1 declare r [1] 0..10 ok                                              | no read saw an element
                    set            | p1 add x 1 0..1 ok                                                     | no read saw an element
                    set            | p1 add x 1 0.. unknown; p2 read x 1..2 ok []                           | no add was acknowledged
                    """)
    void whatNobodyLookedForIsNotProved(String check, String script, String sentence) {
        Verdict verdict = verdict(check, Script.history(script.replace("; ", "\n")));
        assertThat(verdict).isInstanceOf(Verdict.Undecided.class);
        assertThat(verdict.sentence()).contains(sentence);
    }

    @Test
    void everyNodeMustHaveReadASetAtTheEnd() {
        assertThat(verdict("set", readAtTheEndBy("n1", "n2"))).isInstanceOf(Verdict.Valid.class);
        assertThat(verdict("set", readAtTheEndBy("n1")))
                .isInstanceOfSatisfying(
                        Verdict.Undecided.class,
                        it ->
                                assertThat(it.sentence())
                                        .startsWith("n2 answered no read at the end"));
    }

    @Test
    void aNodeThatRefusedNeedNotHaveReadASet() {
        assertThat(verdict("set", readAtTheEndBy(refusedBy("n2"), "n1")))
                .isInstanceOf(Verdict.Valid.class);
        assertThat(verdict("set", readAtTheEndBy(refusedBy("n3"), "n1")).sentence())
                .startsWith("n2 answered no read at the end");
    }

    @Test
    void whereNodesRefuseSomeNodeMustHaveReadEachSetAfterItsLastAdd() {
        HistoryInMemory log = refusedBy("n2");
        log.invoke(0, 9, "add", "unread", new Result.Value(2L), "n1", null, 0);
        log.ok(0, 9, "add", "unread", new Result.Unknown(), History.NO_VERSION);

        assertThat(verdict("set", readAtTheEndBy(log, "n1")).sentence())
                .startsWith("1 of 2 keys were not read after their last add");
    }

    private static HistoryInMemory refusedBy(String node) {
        HistoryInMemory log = new HistoryInMemory();
        log.nemesis(RefusedFinalReads.event(0, Map.of(node, "not the leader")));
        return log;
    }

    private static History readAtTheEndBy(String... nodes) {
        return readAtTheEndBy(new HistoryInMemory(), nodes);
    }

    private static History readAtTheEndBy(HistoryInMemory log, String... nodes) {
        log.invoke(1, 1, "add", "x", new Result.Value(1L), "n2", null, 0);
        log.ok(2, 1, "add", "x", new Result.Unknown(), History.NO_VERSION);
        log.nemesis(new NemesisEvent.PhaseEntered(3, RunPhase.FINAL));
        long now = 4;
        for (String node : nodes) {
            log.invoke(now++, 2, "read", "x", new Result.Unknown(), node, null, 0);
            log.ok(now++, 2, "read", "x", new Result.Value(List.of(1L)), History.NO_VERSION);
        }
        return log.history();
    }
}
