package dev.ordeal.checker.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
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
        RunRecord run = record(CUT + read(2, "n3", 1) + HEALED);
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
                .startsWith("cut-off node: n3 ");
    }

    @Test
    void itIsNoViolationByItselfAndNoCauseOfOthers() throws Exception {
        assertThat(judge(CUT + read(2, "n3", 2) + HEALED)).isInstanceOf(Verdict.Valid.class);
        String later = judge(CUT + read(2, "n3", 2) + HEALED + read(4, "n3", 1)).sentence();
        assertThat(later).startsWith("stale read of x: ");
        String other = judge(CUT + read(2, "n1", 1) + HEALED + read(4, "n1", 2)).sentence();
        assertThat(other).startsWith("stale read of x: ");
    }

    @Test
    void aCutOffNodeThatGaveTheNewerAnswerIsNotNamed() throws Exception {
        String unanswered =
                CUT.replace("\"process\":1,\"type\":\"ok\"", "\"process\":1,\"type\":\"info\"");
        Verdict verdict = judge(unanswered + read(2, "n3", 2) + HEALED + read(4, "n1", 1));
        assertThat(verdict.sentence()).startsWith("stale read of x: ").contains("had read 2");
    }
}
