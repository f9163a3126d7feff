package dev.ordeal.results.report.summary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.commit.Applied;
import dev.ordeal.checker.commit.NodeEvent;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.History;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.report.ReportedRun;
import dev.ordeal.results.report.TinyRun;
import dev.ordeal.results.report.html.HtmlReport;
import dev.ordeal.results.report.text.TextReport;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

public final class StoryTest {
    private static final long MILLI = 1_000_000;

    @TempDir Path folder;

    public static RunFacts facts(@Nullable String bug) {
        return new RunFacts(
                "register",
                "ordeal-raft",
                "sim",
                3,
                3,
                100,
                2_000 * MILLI,
                1_000 * MILLI,
                2,
                List.of("partition leader"),
                7,
                bug,
                true,
                false,
                List.of("linearizable register"),
                0,
                "2026-03-01T12:00:00+01:00",
                "./ordeal replay plan.json",
                List.of());
    }

    private static Applied applied(
            String node, int incarnation, long millis, long index, long term) {
        return new Applied(
                node,
                incarnation,
                millis * MILLI,
                new Applied.Entry(
                        index, term, "command", null, "write", "x", "v", true, null, null));
    }

    private static List<NodeStreams> nodes() {
        return List.of(
                new NodeStreams(
                        "n1",
                        List.of(applied("n1", 1, 3, 2, 1)),
                        List.of(
                                new NodeEvent.Started(1, 0, 0, null, 0, 0),
                                new NodeEvent.Role(1, 0, "leader", 1, "n1"),
                                new NodeEvent.Role(1, 1_700 * MILLI, "follower", 2, "n2")),
                        List.of()),
                new NodeStreams(
                        "n2",
                        List.of(applied("n2", 3, 2, 1, 1), applied("n2", 3, 903, 2, 2)),
                        List.of(
                                new NodeEvent.Started(3, 0, 0, null, 0, 0),
                                new NodeEvent.Role(3, MILLI, "follower", 1, "n1"),
                                new NodeEvent.Role(3, 800 * MILLI, "leader", 2, "n2")),
                        List.of()),
                new NodeStreams(
                        "n3",
                        List.of(),
                        List.of(
                                new NodeEvent.Started(1, 0, 0, null, 0, 0),
                                new NodeEvent.Role(1, 810 * MILLI, "follower", 2, "n2")),
                        List.of()));
    }

    @Test
    void tellsWhatHappenedInItsOrderAndWhatEachNodeBelieved() {
        assertThat(
                        tellStory(
                                facts("local-read"),
                                TinyRun.history(folder),
                                nodes(),
                                TinyRun.judgement()))
                .containsExactly(
                        "3 nodes, 3 clients, workload register, planted: local-read",
                        "    0.000 s  n1 leads term 1",
                        "    0.001 s  #0, process 1 at n2: write x = v1 (ok at 0.004 s)",
                        "    0.003 s  n1 recorded at index 2 in term 1: noop",
                        "    0.500 s  fault 1, partition leader: n1 | n2 n3",
                        "    0.800 s  n2 leads term 2",
                        "    0.900 s  #1, process 1 at n2: write x = v2 (ok at 0.904 s)",
                        "    0.903 s  n2 recorded at index 2 in term 2: write x = v2",
                        "    0.950 s  #2, process 0 at n1: read x → v1 (ok at 0.951 s); v1 is from #0",
                        "    0.951 s  what each node believed:",
                        "             n1: former leader of term 1 that has not stepped down, succeeded by n2 in term 2, knew index 2 (of term 1) to be committed",
                        "             n2: leader in term 2, knew index 2 (of term 2) to be committed",
                        "             n3: follower of n2 in term 2, knew of nothing that is committed",
                        "VIOLATED: key x is not linearizable");
    }

    /// The observer sees the cause, and clients its consequence.
    @Test
    void tellsTheViolationOfTheVerdictAlthoughAnotherCameEarlier() {
        Finding late = TinyRun.judgement().violated().getFirst();
        Finding early =
                new Finding(
                        "commit",
                        new Verdict.Violated(
                                "a command took effect twice",
                                List.of(
                                        new Evidence(
                                                "",
                                                List.of(),
                                                List.of(
                                                        new NodeFact(
                                                                "n2",
                                                                3,
                                                                2,
                                                                2,
                                                                "applied it again",
                                                                903 * MILLI))))),
                        Map.of());
        assertThat(
                        tellStory(
                                facts(null),
                                TinyRun.history(folder),
                                nodes(),
                                new Judgement(List.of(late, early))))
                .contains("    0.951 s  what each node believed:")
                .endsWith(
                        "VIOLATED: key x is not linearizable",
                        "Also violated: a command took effect twice");
    }

    @Test
    void whatANodeWentByIsToldWhenItBegan() {
        NodeStreams node =
                new NodeStreams(
                        "n1",
                        List.of(applied("n1", 1, 903, 2, 2)),
                        List.of(
                                new NodeEvent.Started(1, 0, 0, null, 0, 0),
                                new NodeEvent.Configuration(1, 600 * MILLI, 2, 1, 1, "n1 n2")),
                        List.of());
        Evidence evidence =
                new Evidence(
                        "",
                        List.of(),
                        List.of(
                                new NodeFact("n1", 1, 2, 1, "used the members n1 n2", 600 * MILLI),
                                new NodeFact("n1", 1, 2, 2, "applied noop", 903 * MILLI)));
        Judgement violated =
                new Judgement(
                        List.of(
                                new Finding(
                                        "commit",
                                        new Verdict.Violated("cut off", List.of(evidence)),
                                        Map.of())));
        assertThat(tellStory(facts(null), TinyRun.history(folder), List.of(node), violated))
                .containsSubsequence(
                        "    0.600 s  n1 recorded at index 2 in term 1: used the members n1 n2",
                        "    0.903 s  n1 recorded at index 2 in term 2: applied noop");
    }

    /// The story of a history whose last operation is the evidence.
    private List<String> story(String lines) {
        History history = TinyRun.history(folder, lines);
        Evidence last = new Evidence("", "wrong", List.of(history.size() - 1));
        Verdict violated = new Verdict.Violated("wrong", List.of(last));
        Judgement judgement = new Judgement(List.of(new Finding("own", violated, Map.of())));
        return tellStory(facts(null), history, List.of(), judgement);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    "f":"write","key":"x","value":5    | ok   | "f":"read","key":"x","value":5        | ; 5 is from #0
                    "f":"cas","key":"x","value":[4,5]  | info | "f":"cas","key":"x","value":[5,6]     | ; 5 is from #0
                    "f":"write","key":"x","value":5    | fail | "f":"read","key":"x","value":5        | ; 5 is from #0, which failed
                    "f":"write","key":"y","value":5    | ok   | "f":"read","key":"x","value":5        | ; only #0 wrote 5, and to another key
                    "f":"append","key":"x","value":5   | ok   | "f":"read","key":"x","value":[4,5]    | ; 5 is from #0
                    "f":"enqueue","key":"x","value":5  | ok   | "f":"dequeue","key":"x","value":5     | ; 5 is from #0
                    "f":"txn","value":[["w","x",5]]    | ok   | "f":"txn","value":[["r","x",5]]       | ; 5 is from #0
                    """)
    void theWriterOfAValueIsToldAlthoughItIsNoEvidence(
            String writer, String outcome, String reader, String source) {
        assertThat(story(operation(0, writer, outcome) + operation(1, reader, "ok")))
                .satisfiesExactly(
                        heading -> assertThat(heading).startsWith("3 nodes"),
                        wrote -> assertThat(wrote).contains("#0, process 0"),
                        read -> assertThat(read).endsWith(source),
                        verdict -> assertThat(verdict).startsWith("VIOLATED"));
    }

    @Test
    void eachPieceOfEvidenceNamesTheWritersThatItLacks() {
        Evidence read = new Evidence("", "wrong", List.of(1, 2));
        Verdict violated = new Verdict.Violated("wrong", List.of(read));
        Judgement judgement = new Judgement(List.of(new Finding("own", violated, Map.of())));
        assertThat(TextReport.of(facts(null), TinyRun.history(folder), List.of(), judgement))
                .contains("    v1 is from #0: write x = v1 by process 1 on n2 at 0.001 s (ok)\n");
    }

    @Test
    void whatIsAddedToACounterIsNotItsValue() {
        String add = operation(0, "\"f\":\"add\",\"value\":5", "ok");
        assertThat(story(add + operation(1, "\"f\":\"read\",\"value\":5", "ok")))
                .noneMatch(line -> line.contains("#0"));
    }

    private static String operation(int process, String fields, String outcome) {
        String line = "{\"time\":%s,\"process\":%s,\"type\":\"%s\",%s}%n";
        long nanos = (1_000 + 10L * process) * MILLI;
        return line.formatted(nanos, process, "invoke", fields)
                + line.formatted(nanos + MILLI, process, outcome, fields);
    }

    @Test
    void theLeaderOfThatTimeIsToldAmongManyEventsAlsoIfNodesRecordNothing() {
        StringBuilder lines = new StringBuilder();
        String event =
                "{\"time\":%s,\"process\":\"nemesis\",\"type\":\"info\",\"f\":\"%s\",\"value\":{%s}}%n";
        lines.append(event.formatted(MILLI, "leader", "\"leader\":\"n1\",\"term\":1"));
        lines.append(event.formatted(2 * MILLI, "leader", "\"leader\":\"n2\",\"term\":2"));
        for (int strike = 1; strike <= 20; strike++) {
            for (String phase : List.of("strike", "heal")) {
                String value =
                        "\"strike\":%s,\"phase\":\"%s\",\"fault\":\"pause one\",\"nodes\":[\"n3\"]"
                                .formatted(strike, phase);
                lines.append(event.formatted(10 * MILLI * strike, "pause", value));
            }
        }
        lines.append(operation(0, "\"f\":\"read\",\"value\":5", "ok"));
        assertThat(story(lines.toString()))
                .contains("    0.002 s  n2 is seen to lead")
                .noneMatch(line -> line.contains("n1 is seen"));
    }

    @Test
    void theTerminalTellsItAfterTheEvidence() {
        assertThat(
                        TextReport.of(
                                facts(null), TinyRun.history(folder), nodes(), TinyRun.judgement()))
                .containsSubsequence(
                        "Evidence 1",
                        "\nWhat happened\n    0.000 s  n1 leads term 1\n",
                        "\nChecks");
    }

    @Test
    void thePageTellsItToo() {
        String page =
                HtmlReport.of(
                        facts("local-read"), TinyRun.history(folder), nodes(), TinyRun.judgement());
        assertThat(page).contains("<h2>What led up to it</h2>");
        assertThat(page).contains("\n    0.500 s  fault 1, partition leader: n1 | n2 n3\n");
    }

    @Test
    void hasNothingToTellOfARunThatKeptItsPromises() {
        Judgement valid =
                new Judgement(
                        List.of(new Finding("election", new Verdict.Valid("one each"), Map.of())));
        assertThat(tellStory(facts(null), TinyRun.history(folder), nodes(), valid)).isEmpty();
        assertThat(HtmlReport.of(facts(null), TinyRun.history(folder), nodes(), valid))
                .doesNotContain("What led up to it");
    }

    private static List<String> tellStory(
            RunFacts facts, History history, List<NodeStreams> nodes, Judgement judgement) {
        return Story.linesOf(new ReportedRun(facts, history, nodes, judgement));
    }
}
