package dev.ordeal.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryWriter;
import dev.ordeal.checker.history.NemesisCodec;
import dev.ordeal.checker.linear.Script;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JudgeTest {
    @TempDir Path directory;

    @Test
    void aViolationOnOneKeyOutranksAllElseAndSurvivesTheFile() {
        Path file = directory.resolve("history.jsonl");
        try (HistoryWriter writer = new HistoryWriter(file)) {
            writer.invoke(1_000_000, 0, "write", "k1", "a", "n1", "c0-1");
            writer.ok(2_000_000, 0, "write", "k1", "a");
            writer.invoke(3_000_000, 1, "read", "k1", "n2", null);
            writer.ok(4_000_000, 1, "read", "k1", null);
            writer.invoke(5_000_000, 1, "read", "k2", "n2", null);
            writer.ok(6_000_000, 1, "read", "k2", null);
        }
        Judgement judgement = judge(file, List.of("linearizable register"), Expectations.none());

        assertThat(judgement.verdict()).isInstanceOf(Verdict.Violated.class);
        assertThat(judgement.verdict().exitCode()).isEqualTo(1);
        assertThat(judgement.verdict().sentence())
                .isEqualTo(
                        "1 of 1 acknowledged write may be lost; data loss or stale read of k1: n2 still answered absent, 1 ms after n1 had written a; the record cannot tell which");
        Finding finding = judgement.findings().get(1);
        assertThat(finding.details().engines()).isEqualTo(Map.of("distinct", 2));
        assertThat(((Verdict.Violated) finding.verdict()).evidence())
                .singleElement()
                .satisfies(evidence -> assertThat(evidence.operations()).containsExactly(0, 1));

        Path verdict = directory.resolve("verdict.json");
        VerdictJson.write(verdict, judgement);
        assertThat(VerdictJson.toJson(VerdictJson.read(verdict)).toString())
                .isEqualTo(VerdictJson.toJson(judgement).toString());
    }

    @Test
    void theViolationWithACommonNameComesFirst() {
        History history =
                Script.history(
                        """
                        p1 cas   a 1 2    0..100  ok
                        p1 write b 1    110..120  ok
                        p2 write b 2    130..140  ok
                        p3 read  b      150..160  ok 1
                        """);
        RunRecord run =
                new RunRecord(
                        history,
                        List.of(),
                        List.of("linearizable cas-register"),
                        Expectations.none());
        Verdict verdict = new Judge().judge(run, Bounds.defaults()).verdict();

        assertThat(verdict.sentence())
                .startsWith("1 of 3 acknowledged writes may be lost; data loss or stale read of b");
        assertThat(((Verdict.Violated) verdict).evidence())
                .extracting(Evidence::kind)
                .containsExactly("data loss or stale read", "impossible answer");
    }

    @Test
    void aRunThatTestedNothingIsUndecidedAndSaysWhy() {
        Path file = directory.resolve("history.jsonl");
        try (HistoryWriter writer = new HistoryWriter(file)) {
            writer.nemesis(NemesisCodec.read(1, "kill", Map.of("phase", "strike")));
            writer.nemesis(
                    NemesisCodec.read(2, "kill", Map.of("phase", "probe", "effective", false)));
            writer.invoke(3, 0, "write", "k1", "a", "n1", "c0-1");
            writer.fail(4, 0, "write", "k1", "refused");
        }
        Judgement judgement =
                judge(
                        file,
                        List.of("linearizable register", "nonsense"),
                        new Expectations(List.of("kill"), 10, 0, 0));

        assertThat(judgement.verdict().exitCode()).isEqualTo(2);
        assertThat(judgement.verdict().sentence())
                .isEqualTo("kill was requested, but never took effect (kill: 0 of 1 effective)");
        assertThat(String.join("; ", judgement.furtherGaps()))
                .contains(
                        "none of 1 write operations succeeded",
                        "only 1 operations completed, at least 10 are needed");
        assertThat(judgement.findings().get(2).verdict().sentence())
                .contains("no check named \"nonsense\"");
    }

    /// Every order of an empty history is valid, but that verdict would be misleading.
    @Test
    void aHistoryWithoutOperationsIsUndecided() {
        Path file = directory.resolve("history.jsonl");
        new HistoryWriter(file).close();
        Judgement judgement = judge(file, List.of("linearizable register"), Expectations.none());

        assertThat(judgement.verdict().exitCode()).isEqualTo(2);
        assertThat(judgement.verdict().sentence()).contains("no operation in the history");
    }

    @Test
    void theReasonForAnEmptyHistoryIsTheVerdictsSentence() {
        RecordState state = new RecordState(false, List.of(), List.of(), List.of("it failed"));
        RunRecord run =
                new RunRecord(Script.history(""), List.of(), List.of(), Expectations.none(), state);

        assertThat(new Judge().judge(run, Bounds.defaults()).verdict())
                .isEqualTo(new Verdict.Undecided("it failed"));
    }

    private static Judgement judge(Path file, List<String> checks, Expectations expectations) {
        return new Judge()
                .judge(
                        new RunRecord(Histories.read(file), List.of(), checks, expectations),
                        Bounds.defaults());
    }
}
