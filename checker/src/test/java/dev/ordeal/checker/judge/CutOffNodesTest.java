package dev.ordeal.checker.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.commit.Applied;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.Histories;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CutOffNodesTest {
    @TempDir Path directory;

    /// n3 cannot reach the others from 1 s to 3 s. Before, x was 1.
    private static final String CUT =
            """
            {"time":100000000,"process":0,"type":"invoke","f":"write","key":"x","value":1,"node":"n1"}
            {"time":110000000,"process":0,"type":"ok","f":"write","key":"x","value":1,"node":"n1"}
            {"time":1000000000,"process":"nemesis","type":"info","f":"partition","value":{"strike":0,"phase":"strike","fault":"partition leader","nodes":["n3"],"cut":[["n3","n1"],["n1","n3"],["n3","n2"],["n2","n3"]]}}
            {"time":1100000000,"process":1,"type":"invoke","f":"write","key":"x","value":2,"node":"n2"}
            {"time":1200000000,"process":1,"type":"ok","f":"write","key":"x","value":2,"node":"n2"}
            """;

    private static final String HEALED =
            """
            {"time":3000000000,"process":"nemesis","type":"info","f":"partition","value":{"strike":0,"phase":"heal","fault":"partition leader","nodes":["n3"]}}
            """;

    private static String read(int seconds, String node, int value) {
        String line =
                "{\"time\":%s%s,\"process\":5,\"type\":\"%s\",\"f\":\"read\",\"key\":\"x\",\"value\":%s,\"node\":\"%s\"}\n";
        return line.formatted(seconds, "100000000", "invoke", "null", node)
                + line.formatted(seconds, "200000000", "ok", value, node);
    }

    private Verdict judge(String lines) throws Exception {
        return new Judge().judge(record(lines), Bounds.defaults()).verdict();
    }

    private RunRecord record(String lines) throws Exception {
        Path file = Files.writeString(directory.resolve("history.jsonl"), lines);
        return new RunRecord(
                Histories.read(file),
                List.of(),
                List.of("linearizable register"),
                Expectations.none());
    }

    @Test
    void aHistoryThatIsJudgedWithoutItsRunNamesTheNodeToo() throws Exception {
        RunRecord run = record(CUT + read(2, "n3", 1) + HEALED + read(4, "n3", 2));
        Finding finding = new Judge().check("linearizable register", run, Bounds.defaults());
        assertThat(finding.verdict().sentence()).startsWith("cut-off node: n3 ");
    }

    @Test
    void aCutOffNodeThatAnswersComesBeforeTheStaleRead() throws Exception {
        Verdict verdict = judge(CUT + read(2, "n3", 1) + HEALED + read(4, "n3", 2));
        assertThat(verdict.sentence())
                .startsWith(
                        "cut-off node: n3 was cut off from the majority since 1.00 s, and still answered 1 read; stale read of x: ");
        assertThat(((Verdict.Violated) verdict).evidence().getFirst().kind())
                .isEqualTo("stale read");
    }

    @Test
    void ofTwoCutOffNodesTheOneWithTheWrongAnswerIsNamed() throws Exception {
        String alsoN1 =
                """
                {"time":1500000000,"process":"nemesis","type":"info","f":"partition","value":{"strike":1,"phase":"strike","fault":"partition one","cut":[["n1","n2"]]}}
                {"time":1600000000,"process":4,"type":"invoke","f":"write","key":"x","value":3,"node":"n1"}
                {"time":1700000000,"process":4,"type":"ok","f":"write","key":"x"}
                """;
        assertThat(judge(CUT + alsoN1 + read(2, "n3", 2)).sentence())
                .startsWith(
                        "1 of 3 acknowledged writes may be lost; cut-off node: n3 still answered 1 read; data loss or stale read of x");
    }

    @Test
    void aPartitionIsNoProofThatAMissedWriteHasSurvived() throws Exception {
        assertThat(judge(CUT + read(2, "n3", 1)).sentence())
                .startsWith("1 of 2 acknowledged writes may be lost; cut-off node: n3 ");
        assertThat(judge(CUT + read(2, "n3", 1) + read(3, "n1", 2)).sentence())
                .contains("; stale read of x: ")
                .doesNotContain("lost");
    }

    @Test
    void aReadOfTheLastAcknowledgedWriteIsNoSignOfALoss() throws Exception {
        String refusalAfterUnansweredWrite =
                """
                {"time":1300000000,"process":2,"type":"invoke","f":"write","key":"x","value":3,"node":"n1"}
                {"time":1400000000,"process":2,"type":"info","f":"write","key":"x","value":3}
                {"time":1500000000,"process":3,"type":"invoke","f":"cas","key":"x","value":[2,4],"node":"n1"}
                {"time":1600000000,"process":3,"type":"fail","f":"cas","key":"x","value":[2,4],"error":"mismatch","observed":true}
                """;
        Verdict verdict = judge(CUT + refusalAfterUnansweredWrite + read(2, "n2", 2));
        assertThat(verdict).isInstanceOf(Verdict.Violated.class);
        assertThat(verdict.sentence()).doesNotContain("lost", "loss");
    }

    @Test
    void aWriteThatCouldReachTheNodeMayBeLost() throws Exception {
        String mayBeLost = "1 of 2 acknowledged writes may be lost; ";
        String onlyOutgoing = CUT.replace("[\"n1\",\"n3\"],", "");
        String writerInMinority = CUT.replace("\"n2\"}", "\"n3\"}");

        assertThat(judge(onlyOutgoing + read(2, "n3", 1)).sentence()).startsWith(mayBeLost);
        assertThat(judge(CUT + HEALED + read(4, "n3", 1)).sentence()).startsWith(mayBeLost);
        assertThat(judge(writerInMinority + read(2, "n1", 1)).sentence()).startsWith(mayBeLost);
    }

    /// A write that is sent to n3 during the cut, and is acknowledged a second later.
    private static String writeAtN3(String eventBeforeAnswer) {
        return """
        {"time":1300000000,"process":2,"type":"invoke","f":"write","key":"y","value":1,"node":"n3","command":"c2-1"}
        %s{"time":2000000000,"process":2,"type":"ok","f":"write","key":"y"}
        """
                .formatted(eventBeforeAnswer);
    }

    @Test
    void aWriteThatAnotherNodeAnsweredIsNotCounted() throws Exception {
        String elsewhere =
                """
                {"time":2000000000,"process":"nemesis","type":"info","f":"answered-elsewhere","value":{"command":"c2-1","node":"n1"}}
                """;
        assertThat(
                        judge(CUT + writeAtN3(elsewhere) + read(2, "n3", 1) + read(3, "n1", 2))
                                .sentence())
                .contains("and still answered 1 read;");
        assertThat(judge(CUT + writeAtN3("") + read(2, "n3", 1) + read(3, "n1", 2)).sentence())
                .contains("and still acknowledged 1 write and answered 1 read;");
    }

    @Test
    void withoutThatEventTheNodesRecordsTellWhoAcknowledged() throws Exception {
        assertThat(judgeWithWriteAppliedByN1At(1_900_000_000)).contains("still answered 1 read;");
        assertThat(judgeWithWriteAppliedByN1At(3_500_000_000L)).contains("acknowledged 1 write");
    }

    private String judgeWithWriteAppliedByN1At(long nanos) throws Exception {
        var entry = new Applied.Entry(1, 2, "command", "c2-1", "write", "y", 1L, true, null, null);
        var n1 =
                new NodeStreams(
                        "n1", List.of(new Applied("n1", 1, nanos, entry)), List.of(), List.of());
        RunRecord run =
                new RunRecord(
                        record(CUT + writeAtN3("") + read(2, "n3", 1)).history(),
                        List.of(n1),
                        List.of(),
                        Expectations.none());
        return new Judge()
                .check("linearizable register", run, Bounds.defaults())
                .verdict()
                .sentence();
    }

    @Test
    void itIsNoViolationByItselfAndNoCauseOfOthers() throws Exception {
        assertThat(judge(CUT + read(2, "n3", 2) + HEALED)).isInstanceOf(Verdict.Valid.class);
        String later =
                judge(CUT + read(2, "n3", 2) + HEALED + read(4, "n3", 1) + read(5, "n3", 2))
                        .sentence();
        assertThat(later).startsWith("stale read of x: ");
        String other = judge(CUT + read(2, "n1", 1) + HEALED + read(4, "n1", 2)).sentence();
        assertThat(other).startsWith("stale read of x: ");
    }

    @Test
    void aCutOffNodeThatGaveTheNewerAnswerIsNotNamed() throws Exception {
        String unanswered =
                CUT.replace("\"process\":1,\"type\":\"ok\"", "\"process\":1,\"type\":\"info\"");
        Verdict verdict =
                judge(unanswered + read(2, "n3", 2) + HEALED + read(4, "n1", 1) + read(5, "n1", 2));
        assertThat(verdict.sentence()).startsWith("stale read of x: ").contains("had read 2");
    }
}
