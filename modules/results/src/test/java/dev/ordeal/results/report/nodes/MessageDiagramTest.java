package dev.ordeal.results.report.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.report.ReportedRun;
import dev.ordeal.results.report.SampleRun;
import dev.ordeal.results.report.TinyRun;
import dev.ordeal.results.report.rows.TimelineRows;
import dev.ordeal.results.report.summary.Story;
import dev.ordeal.results.report.summary.StoryTest;
import dev.ordeal.results.report.text.TextReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

public final class MessageDiagramTest {
    /// Those of the tiny run, in which n1 is cut off and misses a write.
    public static final String MESSAGES =
            """
            {"sent":600000000,"arrived":600300000,"from":"n2","fromPort":40000,"to":"n3","toPort":9000,"bytes":4,"text":"idle"}
            {"sent":900100000,"arrived":900400000,"from":"ordeal","fromPort":40001,"to":"n2","toPort":8000,"bytes":8,"text":"set x v2"}
            {"sent":900200000,"arrived":900500000,"from":"ordeal","fromPort":40002,"to":"n2","toPort":8000,"bytes":5,"text":"get y"}
            {"sent":901000000,"arrived":1500300000,"from":"n2","fromPort":40003,"to":"n1","toPort":9000,"bytes":9,"trouble":"held","text":"copy x v2"}
            {"sent":901100000,"arrived":901400000,"from":"n2","fromPort":40000,"to":"n3","toPort":9000,"bytes":9,"text":"copy x v2"}
            {"sent":902000000,"arrived":902300000,"from":"n3","fromPort":9000,"to":"n2","toPort":40000,"bytes":30,"text":"<img src=x onerror=alert(1)>"}
            {"sent":903000000,"arrived":903300000,"from":"n2","fromPort":8000,"to":"ordeal","toPort":40001,"bytes":2,"text":"ok"}
            {"sent":950500000,"from":"n1","fromPort":40004,"to":"n2","toPort":9000,"bytes":0,"trouble":"dropped","text":""}
            """;

    private static final RunFacts VIRTUAL = SampleRun.facts(SampleRun.Shape.small());

    @TempDir Path folder;

    /// The tiny run with these messages.
    public static ReportedRun run(Path folder, String messages) throws IOException {
        RunDirectory directory = new RunDirectory(folder);
        Files.createDirectories(directory.nodes());
        Files.writeString(directory.messages(), messages);
        return reported(folder, VIRTUAL);
    }

    private static ReportedRun reported(Path folder, RunFacts facts) {
        return ReportedRun.in(
                new RunDirectory(folder),
                facts,
                TinyRun.history(folder),
                List.of(),
                TinyRun.judgement());
    }

    @Test
    void theTerminalDrawsTheMessagesOfTheEvidenceWithTheirAnswers() throws IOException {
        assertThat(TextReport.of(run(folder, MESSAGES)))
                .contains(
                        """
                        Messages around the evidence (6 of the 8 messages of that time)
                                     clients   n1   n2   n3
                           0.0010 s  ── #0 begins at n2: write x = v1
                           0.0035 s  ── #0 ends: ok
                           0.5000 s  ── fault 1, partition leader: n1 | n2 n3
                           0.9000 s  ── #1 begins at n2: write x = v2
                           0.9001 s  o──────────────>    │  clients→n2: set x v2
                           0.9010 s  │         ✕────o    │  n2→n1 [held by a cut until 1.5003 s]: copy x v2
                           0.9011 s  │         │    o────>  n2→n3: copy x v2
                           0.9020 s  │         │    <────o  n3→n2: <img src=x onerror=alert(1)>
                           0.9030 s  <──────────────o    │  n2→clients: ok
                           0.9040 s  ── #1 ends: ok
                           0.9500 s  ── #2 begins at n1: read x → v1
                           0.9505 s  │         o────✕    │  n1→n2 [stopped by a cut]: tries to connect
                           0.9513 s  ── #2 ends: ok
                        """);
    }

    @Test
    void aLateMessageIsShownWithWhatOvertookItAndWithItsArrival() throws IOException {
        String late =
                """
                {"sent":2000000,"arrived":940000000,"from":"n2","fromPort":40009,"to":"n1","toPort":9000,"bytes":9,"trouble":"late","text":"copy      x v1"}
                {"sent":300000000,"arrived":300300000,"from":"n3","fromPort":40007,"to":"n1","toPort":9000,"bytes":4,"text":"ping"}
                {"sent":400000000,"arrived":400300000,"from":"n3","fromPort":40007,"to":"n1","toPort":9000,"bytes":4,"text":"ping"}
                {"sent":901000000,"arrived":901300000,"from":"n2","fromPort":40003,"to":"n1","toPort":9000,"bytes":9,"text":"copy x v2"}
                {"sent":901100000,"arrived":901400000,"from":"n2","fromPort":40000,"to":"n3","toPort":9000,"bytes":9,"text":"copy x v2"}
                """;
        ReportedRun run = run(folder, late);

        assertThat(TextReport.of(run))
                .containsSubsequence(
                        "Messages around the evidence",
                        "n2→n1 [late until 0.9400 s]: copy x v1",
                        "n2→n1 [overtakes the message of 0.0020 s]: copy x v2",
                        "n2→n3: copy x v2",
                        "0.9400 s  ── n2→n1: the message of 0.0020 s arrives 938 ms late, overtaken by 3 messages to n1");
        assertThat(String.join("\n", Story.linesOf(run)))
                .containsSubsequence("n2→n1 is late: copy x v1", "arrives 938 ms late");
        assertThat(TimelineRows.of(run).rows())
                .filteredOn(row -> row.at() == 940_000_000)
                .singleElement()
                .matches(row -> row.evidence() && row.text().equals("copy x v1"));
    }

    @Test
    void aFloodOfMessagesLeavesRoomForThoseOfTheEvidence() throws IOException {
        String idle = MESSAGES.lines().findFirst().orElseThrow().replace("600", "900") + "\n";
        String text = TextReport.of(run(folder, idle.repeat(5_000) + MESSAGES.split("\n", 2)[1]));
        assertThat(text).contains("set x v2", "copy x v2", "of the 5,007 messages");
        assertThat(text.lines().filter(line -> line.endsWith("idle"))).hasSize(1);
    }

    @Test
    void aValueThatTravelsAfterTheViolationIsShown() throws IOException {
        String late =
                """
                {"sent":990000000,"arrived":990300000,"from":"n3","fromPort":40005,"to":"n1","toPort":9000,"bytes":9,"text":"late x v2"}
                """;
        assertThat(TextReport.of(run(folder, MESSAGES + late))).contains("n3→n1: late x v2");
    }

    @Test
    void itSaysIfTheRecordLacksMessagesOfThatTime() throws IOException {
        String gap = MESSAGES.replaceFirst("\n", "\n{\"leftOut\":7}\n");
        assertThat(TextReport.of(run(folder, gap)))
                .contains("the record of this long run lacks others");
    }

    @Test
    void aRecordWithoutMessagesOrWithDamagedOnesHasNoDiagram() throws IOException {
        assertThat(TextReport.of(reported(folder, VIRTUAL))).doesNotContain("Messages around");
        for (String damage :
                List.of("{\"sent\":9", "null", "{\"from\":null,\"to\":null,\"text\":null}")) {
            assertThat(TextReport.of(run(folder, MESSAGES + damage)))
                    .contains("What happened")
                    .doesNotContain("Messages around");
        }
    }

    @Test
    void theSimulatorHasItsMessagesInTheLogsOfItsNodes() throws IOException {
        Path node = Files.createDirectories(new RunDirectory(folder).node("n3"));
        String received = "0.901 s from n2: Append of term 2\n";
        String sent = "0.902 s to n2: Accepted\n";
        Files.writeString(node.resolve("node.log"), received + sent);
        Files.writeString(
                node.resolve("node.log.times"),
                "901200000 %s\n902000000 %s\n"
                        .formatted(received.length(), (received + sent).length()));
        assertThat(TextReport.of(reported(folder, StoryTest.facts(null))))
                .contains("   0.9012 s  o────>  n2→n3: Append of term 2\n");
    }
}
