package dev.ordeal.checker.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.checker.history.Result;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeFailuresTest {
    private static NodeFailed failure(long second, String exit, String reason) {
        return new NodeFailed(
                second * 1_000_000_000L, "n1", exit, reason, List.of("working", reason), null);
    }

    private static Finding nodes(NodeFailed... failures) {
        HistoryBuilder builder = new HistoryBuilder();
        builder.invoke(0, 0, "read", "k", new Result.Unknown(), "n1", null);
        Arrays.stream(failures).forEach(builder::nemesis);
        RunRecord record =
                new RunRecord(
                        builder.build(),
                        List.of(),
                        List.of("progress", "nodes"),
                        Expectations.none());
        return new Judge()
                .judge(record, Bounds.defaults()).findings().stream()
                        .filter(finding -> finding.check().equals("nodes"))
                        .findFirst()
                        .orElseThrow();
    }

    @Test
    void aNodeThatEndedByItselfIsAViolationWithItsLog() {
        Finding finding = nodes(failure(5, "exit code 2", "panic: index 7 of 3"));
        assertThat(finding.verdict())
                .isInstanceOfSatisfying(
                        Verdict.Violated.class,
                        violated -> {
                            assertThat(violated.sentence())
                                    .isEqualTo(
                                            "n1 ended by itself: exit code 2, panic: index 7 of 3"
                                                    + " (at 5.000 s)");
                            Evidence piece = violated.evidence().getFirst();
                            assertThat(piece.kind())
                                    .isEqualTo("a node ended by itself: panic: index N of N");
                            assertThat(piece.nodeFacts())
                                    .allMatch(fact -> fact.isLogLine())
                                    .extracting(fact -> fact.what())
                                    .containsExactly("working", "panic: index 7 of 3");
                        });
    }

    @Test
    void aFailureInALogIsAViolationToo() {
        assertThat(nodes(failure(5, "", "FATAL: no space")).verdict().sentence())
                .isEqualTo("n1 wrote to its log: FATAL: no space (at 5.000 s)");
    }

    @Test
    void eachKindOfExcusedFailureIsQuoted() {
        HistoryBuilder builder = new HistoryBuilder();
        builder.nemesis(failure(5, "exit code 2", "no space for 7").excusedBy(Excuse.DISK_FAILED));
        builder.nemesis(failure(6, "exit code 2", "no space for 8").excusedBy(Excuse.DISK_FAILED));
        builder.nemesis(failure(7, "", "FATAL bye").excusedBy(Excuse.STOPPING));
        builder.nemesis(failure(8, "", "panic: x"));

        assertThat(NodeFailures.quoteExcused(builder.build()))
                .containsExactly(
                        "excused (its disk failed): n1 ended by itself: exit code 2, no space for 7 (at 5.000 s), and 1 more like it",
                        "excused (it was being stopped): n1 wrote to its log: FATAL bye (at 7.000 s)");
    }

    /// The excuse was granted when the record was made, so a record of an earlier release keeps its verdict.
    @Test
    void whatTheRecordExcusesIsNoViolationButCounted() {
        Verdict verdict =
                nodes(failure(5, "exit code 139 (SIGSEGV)", "").excusedBy(Excuse.DISK_FAILED))
                        .verdict();
        assertThat(verdict).isInstanceOf(Verdict.Valid.class);
        assertThat(verdict.sentence())
                .isEqualTo(
                        "no node ended by itself or wrote a failure to its log, except for 1 that"
                                + " is excused");
    }

    @Test
    void theNodeThatEndedComesBeforeWhatFollowedFromIt() {
        HistoryBuilder builder = new HistoryBuilder();
        builder.nemesis(failure(5, "exit code 2", "panic: x"));
        RunRecord record =
                new RunRecord(
                        builder.build(),
                        List.of(),
                        List.of("linearizable register", "progress", "nodes"),
                        Expectations.none());
        assertThat(new Judge().judge(record, Bounds.defaults()).findings())
                .extracting(Finding::check)
                .containsExactly("assumptions", "nodes", "linearizable register", "progress");
    }
}
