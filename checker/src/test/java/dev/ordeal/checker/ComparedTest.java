package dev.ordeal.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.commit.Applied;
import dev.ordeal.checker.commit.NodeEvent;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.data.BankTotals;
import dev.ordeal.checker.data.Durability;
import dev.ordeal.checker.data.EventualSet;
import dev.ordeal.checker.data.HeldLocks;
import dev.ordeal.checker.data.LockHolders;
import dev.ordeal.checker.data.OffsetLog;
import dev.ordeal.checker.data.QueueDelivery;
import dev.ordeal.checker.data.Versions;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.NemesisEvent.LeaderSeen;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.nodes.Invariants;
import dev.ordeal.checker.nodes.MemberChanges;
import dev.ordeal.checker.nodes.NodeChecks;
import dev.ordeal.checker.nodes.NodeFailures;
import dev.ordeal.checker.nodes.RemovedNodes;
import dev.ordeal.checker.nodes.RepeatedAnswers;
import dev.ordeal.checker.nodes.TestCommands;
import dev.ordeal.checker.progress.OperationProgress;
import dev.ordeal.checker.progress.Progress;
import dev.ordeal.checker.reach.Goal;
import dev.ordeal.checker.reach.Probing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// No built-in check holds on a record that gave it nothing to compare.
final class ComparedTest {
    /// By the class that makes a valid finding: its checks, each followed by an operation that it knows.
    private static final Map<String, List<String>> ROWS =
            Map.ofEntries(
                    row("BankSnapshots", "snapshot-isolation bank", "read"),
                    row("BankTotals", BankTotals.NAME, "read"),
                    row("Durability", Durability.NAME, ""),
                    row("HeldLocks", HeldLocks.NAME, "acquire"),
                    row("EventualSet", EventualSet.NAME, "read"),
                    row("Invariants", RepeatedAnswers.NAME, "read", Invariants.NAME, ""),
                    row("LinearizableCheck", "linearizable register", "read"),
                    row("LockHolders", LockHolders.NAME, "acquire"),
                    row("NodeChecks", NodeChecks.COMMIT, "read", NodeChecks.ELECTION, "read"),
                    row("NodeFailures", NodeFailures.NAME, ""),
                    row("OffsetLog", OffsetLog.NAME, "poll"),
                    row("OperationProgress", OperationProgress.NAME, "read"),
                    row("Progress", Progress.NAME, "read"),
                    row(
                            "QueueDelivery",
                            QueueDelivery.NAME,
                            "dequeue",
                            QueueDelivery.AT_LEAST_ONCE,
                            "dequeue"),
                    row(
                            "ReadBack",
                            "set",
                            "read",
                            "list-append",
                            "read",
                            "declared-lists",
                            "read",
                            "watch",
                            "watch"),
                    row("MemberChanges", MemberChanges.NAME, "read"),
                    row("RemovedNodes", RemovedNodes.NAME, "read"),
                    row("SequentialCheck", "sequential register", "read"),
                    row("SessionGuarantees", "monotonic-reads", "read"),
                    row("StaleReadsCheck", "stale-reads register", "read"),
                    row("TestCommands", TestCommands.NAME, "test"),
                    row("TransactionCheck", "serializable list-append", ""),
                    row("Versions", Versions.REVISIONS, "read"));

    /// These only pass findings on.
    private static final Set<String> WITHOUT_ROW =
            Set.of(
                    "Assumptions",
                    "DataRules",
                    "Finding",
                    "Observations",
                    "RepeatedAnswers",
                    "VerdictJson");

    private static final Pattern MAKES_VALID =
            Pattern.compile("new (Verdict\\.)?Valid\\(|Finding\\.of\\(|extends DataRules");

    private static Map.Entry<String, List<String>> row(String type, String... checks) {
        return Map.entry(type, List.of(checks));
    }

    static Stream<Arguments> rows() {
        return new TreeMap<>(ROWS)
                .values().stream()
                        .flatMap(row ->
                                IntStream.range(0, row.size() / 2)
                                        .mapToObj(i ->
                                                Arguments.of(row.get(2 * i), row.get(2 * i + 1))));
    }

    private static HistoryInMemory newRun() {
        HistoryInMemory log = new HistoryInMemory();
        log.nemesis(
                new Goal(List.of(), Goal.Answers.READS_AND_WRITES, 1, false, Probing.NONE)
                        .toEvent(0));
        return log;
    }

    private static Finding check(String check, HistoryInMemory log, NodeStreams... logged) {
        return new Judge()
                .check(
                        check,
                        new RunRecord(
                                log.history(),
                                List.of(),
                                List.of(check),
                                Expectations.none(),
                                RecordState.unknown(),
                                List.of(),
                                List.of(logged)),
                        Bounds.defaults());
    }

    @ParameterizedTest
    @MethodSource("rows")
    void aCheckDoesNotHoldIfNothingWasAnswered(String check, String operation) {
        HistoryInMemory log = newRun();
        if (!operation.isEmpty()) {
            log.invoke(1, 0, operation, "k", new Result.Unknown(), "n1", null, 0);
            log.info(2, 0, operation, "k", "timed out");
        }
        assertThat(new Judge().knows(check)).isTrue();
        assertThat(check(check, log))
                .matches(finding ->
                        finding.isNotExercised() || finding.undecidedReason().isPresent());
    }

    @Test
    void everyCheckHasARow() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String type = file.getFileName().toString().replace(".java", "");
                String source = Files.readString(file);
                if (MAKES_VALID.matcher(source).find() && !WITHOUT_ROW.contains(type)) {
                    assertThat(ROWS).containsKey(type);
                    assertThat(source)
                            .as("%s says what it compared", type)
                            .contains("Compared.of(");
                }
            }
        }
    }

    @Test
    void repetitionsAreCountedInTheFindingAndInItsFile() {
        HistoryInMemory log = newRun();
        log.nemesis(RepeatedAnswers.compared(1, 7));
        Finding finding = check(RepeatedAnswers.NAME, log);

        assertThat(finding.verdict().sentence()).startsWith("7 repetitions");
        assertThat(
                        VerdictJson.toJson(new Judgement(List.of(finding)))
                                .at("/findings/0/details/compared/repetition")
                                .asInt())
                .isEqualTo(7);
    }

    /// A node that logged these entries for index 1, one in each of its lives.
    private static NodeStreams logging(String node, String... entries) {
        List<Applied> applied =
                IntStream.range(0, entries.length)
                        .mapToObj(i ->
                                new Applied(
                                        node,
                                        i + 1,
                                        i,
                                        new Applied.Entry(
                                                1,
                                                0,
                                                Applied.LOGGED,
                                                null,
                                                entries[i],
                                                null,
                                                null,
                                                true,
                                                null,
                                                null)))
                        .toList();
        return new NodeStreams(node, applied, List.of(), List.of(), List.of());
    }

    private static String commit(NodeStreams... logged) {
        Verdict verdict = check(NodeChecks.COMMIT, newRun(), logged).verdict();
        return verdict.label() + ": " + verdict.sentence();
    }

    @Test
    void logsAgreeOnlyIfEntriesOfAllNodesWereCompared() {
        assertThat(commit(logging("n1", "x", "x"), logging("n2")))
                .startsWith("undecided: no two nodes");
        assertThat(commit(logging("n1", ""), logging("n2", "")))
                .startsWith("undecided: no two nodes");
        assertThat(commit(logging("n1", "x"), logging("n2", "x"), logging("n3")))
                .startsWith("undecided: no entry of n3");
        assertThat(commit(logging("n1", "x"), logging("n2", "x"), logging("proxy")))
                .startsWith("valid: the logs of 2 nodes agree on the 1 index");
        assertThat(commit(logging("n1", "x"), logging("n2", "y"), logging("n3")))
                .startsWith("violated");
    }

    @Test
    void aPatternThatMatchesOnlyOneOfTheLeadersIsUndecided() {
        HistoryInMemory log = newRun();
        log.nemesis(new LeaderSeen(1, "n2", 2));
        NodeStreams first =
                new NodeStreams(
                        "n1",
                        List.of(),
                        List.of(new NodeEvent.Role(1, 0, "leader", 1, null)),
                        List.of(),
                        List.of());

        assertThat(check(NodeChecks.ELECTION, log, first, logging("n2")).verdict())
                .isInstanceOf(Verdict.Undecided.class);
        assertThat(check(NodeChecks.ELECTION, newRun(), first, logging("n2")).verdict())
                .isInstanceOf(Verdict.Valid.class);
    }
}
