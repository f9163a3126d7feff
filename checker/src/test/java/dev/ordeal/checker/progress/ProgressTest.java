package dev.ordeal.checker.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.commit.Applied;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.events.MemberRequest;
import dev.ordeal.checker.events.MembersSeen;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.NemesisCodec;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.history.RunPhase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProgressTest {
    private static final long SECOND = 1_000_000_000L;

    /// A kill at 1 s, healed at 2 s; a write and a read that begin at 3 s, the run ends at 9 s.
    private static Verdict verdict(long writeEnds, boolean readOk, NodeStreams... nodes) {
        return judgeAfter(new HistoryBuilder(), writeEnds, readOk, nodes);
    }

    private static Verdict judgeAfter(
            HistoryBuilder builder, long writeEnds, boolean readOk, NodeStreams... nodes) {
        builder.nemesis(
                NemesisCodec.read(
                        SECOND, "kill", Map.of("phase", "strike", "nodes", List.of("n1", "n3"))));
        builder.nemesis(
                NemesisCodec.read(
                        2 * SECOND, "kill", Map.of("phase", "heal", "nodes", List.of("n1"))));
        builder.invoke(3 * SECOND, 0L, "write", "k", new Result.Value("a"), null, null);
        builder.invoke(3 * SECOND, 1L, "read", "k", new Result.Unknown(), null, null);
        if (readOk) {
            builder.ok(3 * SECOND, 1L, new Result.Value(null));
        } else {
            builder.fail(3 * SECOND, 1L, "refused");
        }
        builder.ok(writeEnds * SECOND, 0L, new Result.Unknown());
        builder.nemesis(NemesisCodec.read(9 * SECOND, "phase", Map.of("phase", "end")));
        RunRecord run =
                new RunRecord(
                        builder.build(),
                        List.of(nodes),
                        List.of("progress"),
                        new Expectations(List.of("kill"), 0, 100 * SECOND, 5 * SECOND));
        return Progress.check(run).verdict();
    }

    private static NodeStreams applied(String node, int entries) {
        List<Applied> applied = new ArrayList<>();
        for (int index = 1; index <= entries; index++) {
            applied.add(
                    new Applied(
                            node,
                            1,
                            100 * SECOND + index,
                            new Applied.Entry(
                                    index, 1, "noop", null, null, null, null, true, null, "d")));
        }
        return new NodeStreams(node, applied, List.of(), List.of());
    }

    @Test
    void aClusterThatAnswersAndConvergesIsValid() {
        assertThat(verdict(4, true, applied("n1", 5), applied("n2", 5)))
                .isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void aClusterThatAnswersTooLateIsViolated() {
        Verdict verdict = verdict(8, true);
        assertThat(verdict).isInstanceOf(Verdict.Violated.class);
        assertThat(verdict.sentence()).contains("took 6 s, more than the allowed 5 s");
    }

    /// n2 takes a write before the load ends, and answers a read afterwards. Then one node refuses a write.
    private static Verdict judgeWriteRefusedBy(String node) {
        HistoryBuilder builder = new HistoryBuilder();
        builder.invoke(0, 0L, "write", "k", new Result.Value("a"), "n2", null);
        builder.ok(1, 0L, new Result.Unknown());
        builder.nemesis(NemesisCodec.read(2 * SECOND, "phase", Map.of("phase", "heal")));
        builder.invoke(3 * SECOND, 0L, "read", "k", new Result.Unknown(), "n2", null);
        builder.ok(3 * SECOND, 0L, new Result.Value("a"));
        builder.invoke(4 * SECOND, 1L, "write", "k", new Result.Value("b"), node, null);
        builder.fail(4 * SECOND, 1L, "not the leader");
        builder.nemesis(NemesisCodec.read(9 * SECOND, "phase", Map.of("phase", "end")));
        return Progress.check(
                        new RunRecord(
                                builder.build(),
                                List.of(),
                                List.of("progress"),
                                new Expectations(List.of(), 0, 0, 5 * SECOND)))
                .verdict();
    }

    @Test
    void aClusterIsNotAccusedIfANodeThatAnswersGotNoWrite() {
        assertThat(judgeWriteRefusedBy("n1")).isInstanceOf(Verdict.Undecided.class);
        assertThat(judgeWriteRefusedBy("n2")).isInstanceOf(Verdict.Violated.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theTimeInWhichNoClientAskedAccusesNobody(boolean isAnswered) {
        HistoryBuilder builder = new HistoryBuilder();
        builder.nemesis(NemesisCodec.read(2 * SECOND, "phase", Map.of("phase", "heal")));
        builder.invoke(8 * SECOND, 0L, "write", "k", new Result.Value("a"), "n1", null);
        if (isAnswered) {
            builder.ok(8 * SECOND, 0L, new Result.Unknown());
        } else {
            builder.fail(8 * SECOND, 0L, "not the leader");
        }
        builder.nemesis(NemesisCodec.read(9 * SECOND, "phase", Map.of("phase", "end")));
        Expectations expected = new Expectations(List.of(), 0, 0, 5 * SECOND);

        Verdict verdict =
                Progress.check(new RunRecord(builder.build(), List.of(), List.of(), expected))
                        .verdict();

        assertThat(verdict).isInstanceOf(Verdict.Undecided.class);
        assertThat(verdict.sentence()).startsWith("the clients sent nothing in the 6 s after");
    }

    @Test
    void aClusterThatNeverAnswersReadsIsViolated() {
        Verdict verdict = verdict(4, false);
        assertThat(verdict).isInstanceOf(Verdict.Violated.class);
        assertThat(verdict.sentence())
                .contains("no read was answered in the 7 s after the last fault");
    }

    /// What the nodes do at the end shows what they wait for.
    @Test
    void theLastOperationsWithoutAnswerAreTheEvidence() {
        HistoryBuilder builder = new HistoryBuilder();
        builder.nemesis(new NemesisEvent.PhaseEntered(SECOND, RunPhase.HEAL));
        for (long process = 0; process < 7; process++) {
            long time = (2 + process) * SECOND;
            builder.invoke(time, process, "write", "k", new Result.Value("a"), null, null);
            builder.fail(time, process, "refused");
        }
        builder.nemesis(new NemesisEvent.PhaseEntered(9 * SECOND, RunPhase.END));
        RunRecord record =
                new RunRecord(
                        builder.build(),
                        List.of(),
                        List.of("progress"),
                        new Expectations(List.of(), 0, 0, 5 * SECOND));
        Verdict verdict = Progress.check(record).verdict();
        assertThat(verdict.sentence())
                .isEqualTo("no write was answered in the 8 s after the load had ended");
        assertThat(((Verdict.Violated) verdict).evidence())
                .singleElement()
                .satisfies(it -> assertThat(it.operations()).containsExactly(2, 3, 4, 5, 6));
    }

    @Test
    void aNodeThatStaysBehindIsViolatedUnlessItIsDown() {
        Verdict verdict = verdict(4, true, applied("n1", 3), applied("n2", 5), applied("n3", 1));
        assertThat(verdict).isInstanceOf(Verdict.Violated.class);
        assertThat(((Verdict.Violated) verdict).evidence())
                .singleElement()
                .satisfies(evidence ->
                        assertThat(evidence.sentence())
                                .contains("n1 ended at index 3, but n2 had applied index 5"));
    }

    @ParameterizedTest
    @CsvSource({
        "n1, false, add rejoins_with_data: false under members",
        "n1, true, before the end",
        "n3, false, before the end"
    })
    void theVerdictSaysIfANodeIsBehindBecauseItCouldNotBeAddedAgain(
            String removed, boolean isMember, String end) {
        HistoryBuilder builder = new HistoryBuilder();
        builder.nemesis(new MemberRequest(0, removed, MemberRequest.Role.REMOVED).toEvent());
        builder.nemesis(new MembersSeen(1, "n2", 1, List.of("n2", "n3"), List.of(), 0).toEvent());
        builder.nemesis(
                new MembersSeen(
                                2,
                                "n2",
                                1,
                                List.of("n2", "n3"),
                                isMember ? List.of("n1") : List.of(),
                                1)
                        .toEvent());

        Verdict verdict = judgeAfter(builder, 4, true, applied("n1", 3), applied("n2", 5));

        assertThat(verdict.sentence()).startsWith("n1 ended at index 3").endsWith(end);
    }

    @ParameterizedTest
    @ValueSource(strings = {"generate", "next"})
    void noReadIsDemandedOfDataThatNobodyReads(String operation) {
        HistoryBuilder builder = new HistoryBuilder();
        builder.nemesis(new NemesisEvent.PhaseEntered(SECOND, RunPhase.HEAL));
        builder.invoke(2 * SECOND, 0L, operation, "ids", new Result.Unknown(), null, null);
        builder.ok(3 * SECOND, 0L, new Result.Value(1L));
        RunRecord record =
                new RunRecord(
                        builder.build(),
                        List.of(),
                        List.of("progress"),
                        new Expectations(List.of(), 0, 0, 5 * SECOND));
        assertThat(Progress.check(record).verdict()).isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void aWorkloadWithReadsIsUndecidedIfItSendsNoneAfterHealing() {
        HistoryBuilder builder = new HistoryBuilder();
        builder.invoke(0, 0L, "get", "k1", new Result.Unknown(), null, null);
        builder.ok(1, 0L, new Result.Value(1L));
        builder.nemesis(new NemesisEvent.PhaseEntered(SECOND, RunPhase.HEAL));
        builder.invoke(2 * SECOND, 0L, "next", "k1", new Result.Unknown(), null, null);
        builder.ok(3 * SECOND, 0L, new Result.Value(2L));

        Verdict verdict = Progress.check(record(builder)).verdict();

        assertThat(verdict).isInstanceOf(Verdict.Undecided.class);
        assertThat(verdict.sentence()).contains("no read was tried");
    }

    /// A run without faults has nothing to lift, but its healing phase must show progress too.
    @Test
    void aRunWithoutFaultsIsAskedForProgressFromItsPhaseOfHealingOn() {
        HistoryBuilder builder = new HistoryBuilder();
        builder.nemesis(new NemesisEvent.PhaseEntered(SECOND, RunPhase.HEAL));
        builder.invoke(2 * SECOND, 0L, "read", "k", new Result.Unknown(), null, null);
        builder.invoke(2 * SECOND, 1L, "write", "k", new Result.Value("a"), null, null);
        builder.ok(3 * SECOND, 0L, new Result.Value(null));
        builder.ok(3 * SECOND, 1L, new Result.Unknown());
        builder.nemesis(new NemesisEvent.PhaseEntered(9 * SECOND, RunPhase.END));
        RunRecord record =
                new RunRecord(
                        builder.build(),
                        List.of(),
                        List.of("progress"),
                        new Expectations(List.of(), 0, 0, 5 * SECOND));
        assertThat(Progress.check(record).verdict()).isInstanceOf(Verdict.Valid.class);
    }

    /// If the tool was killed early, the record has a slow start and faults in force, and neither breaks a promise.
    @Test
    void aRunThatEndsBeforeAFaultIsLiftedIsUndecided() {
        HistoryBuilder builder = new HistoryBuilder();
        builder.nemesis(
                NemesisCodec.read(
                        SECOND, "kill", Map.of("phase", "strike", "nodes", List.of("n1", "n3"))));
        builder.invoke(2 * SECOND, 0L, "read", "k", new Result.Unknown(), null, null);
        builder.ok(20 * SECOND, 0L, new Result.Value(null));
        RunRecord run =
                new RunRecord(
                        builder.build(),
                        List.of(),
                        List.of("progress"),
                        new Expectations(List.of("kill"), 0, 0, 5 * SECOND));
        Verdict verdict = Progress.check(run).verdict();
        assertThat(verdict).isInstanceOf(Verdict.Undecided.class);
        assertThat(verdict.sentence()).contains("before a fault was healed");
    }

    @Test
    void aTransactionThatOnlyReadsIsARead() {
        HistoryBuilder builder = new HistoryBuilder();
        builder.nemesis(NemesisCodec.read(SECOND, "phase", Map.of("phase", "heal")));
        builder.invoke(2 * SECOND, 0L, "txn", null, steps(List.of("append", "k", "a")), null, null);
        builder.ok(2 * SECOND, 0L, steps(List.of("append", "k", "a")));
        assertThat(Progress.check(record(builder)).verdict())
                .isInstanceOf(Verdict.Undecided.class)
                .extracting(Verdict::sentence)
                .asString()
                .contains("no read was tried");
    }

    private static Result steps(List<?>... steps) {
        return new Result.Value(List.of(steps));
    }

    private static RunRecord record(HistoryBuilder builder) {
        builder.nemesis(NemesisCodec.read(9 * SECOND, "phase", Map.of("phase", "end")));
        return new RunRecord(
                builder.build(),
                List.of(),
                List.of("progress"),
                new Expectations(List.of(), 0, 0, 5 * SECOND));
    }
}
