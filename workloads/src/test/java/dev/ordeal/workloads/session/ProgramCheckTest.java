package dev.ordeal.workloads.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.applicationchecks.declared.EarlierResult;
import dev.ordeal.applicationchecks.declared.LateWork;
import dev.ordeal.checker.Check;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.VerdictJson;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.HistoryWriter;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.nemesis.system.CheckProgram;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.StoredJson;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
@Tag("landing")
final class ProgramCheckTest {
    private static final Duration LONG = Duration.ofSeconds(30);

    @TempDir private Path folder;
    private RunDirectory run;

    @BeforeEach
    void aRunHasAHistory() throws IOException {
        run = new RunDirectory(Files.createDirectory(folder.resolve("run")));
        Files.writeString(run.history(), "one line\n");
    }

    private CheckProgram program(String script) {
        return new CheckProgram("stock", List.of("sh", "-c", script, "sh"), folder, null, null);
    }

    private void store(List<CheckProgram> programs) {
        new UserChecks(
                        programs.stream().map(UserChecks.Stored::of).toList(),
                        List.of(),
                        0,
                        0,
                        true,
                        Map.of(),
                        null,
                        false,
                        null)
                .writeTo(run);
    }

    private ProgramCheck withoutPatience(CheckProgram program) {
        return new ProgramCheck(
                program,
                run.history(),
                new ProgramWait(program, Duration.ZERO, EarlierResult.NONE, false));
    }

    private static Verdict judged(Check check, Duration limit) {
        RunRecord record =
                new RunRecord(Histories.empty(), List.of(), List.of("stock"), Expectations.none());
        return check.check(record, Bounds.defaults().withTime(limit)).verdict();
    }

    private Verdict judged(String script) {
        return judged(withoutPatience(program(script)), LONG);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "echo reading; echo all sold once        | valid     | stock: all sold once",
                "exit 0                                  | valid     | stock holds",
                "echo sold twice; echo; exit 1           | violated  | stock: sold twice",
                "echo nothing was sold; exit 2           | undecided | stock: nothing was sold",
                "cat $1; exit 1                          | violated  | stock: one line",
                "pwd >&2; echo fine                      | valid     | stock: fine",
                "printf '<b>\\033[2J'; exit 1            | violated  | stock: <b>\\u001b[2J"
            })
    void theExitCodeIsTheVerdictAndTheLastLineItsSentence(
            String script, String verdict, String sentence) {
        assertThat(judged(script).label()).isEqualTo(verdict);
        assertThat(judged(script).sentence()).isEqualTo(sentence);
    }

    /// Python, Java and others end with 1, too, when a program fails.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "echo reading; echo 'KeyError: x' >&2; exit 1 | ended with exit code 1: KeyError:"
                        + " x",
                "exit 1                                       | ended with exit code 1: it printed"
                        + " no sentence",
                "exit 2                                       | ended with exit code 2: it printed"
                        + " no sentence",
                "echo sold twice; exit 7                      | ended with exit code 7"
            })
    void aProgramThatFailsDecidesNothing(String script, String sentence) {
        assertThat(judged(script))
                .isInstanceOf(Verdict.Undecided.class)
                .extracting(Verdict::sentence)
                .asString()
                .contains(sentence);
    }

    @Test
    void aProgramThatDoesNotEndIsEnded() throws IOException {
        Path pid = folder.resolve("pid");
        ProgramCheck check =
                withoutPatience(
                        program("echo $$ > pid.new; mv pid.new pid; exec tail -f /dev/null"));
        Verdict verdict = judged(check, Duration.ofSeconds(2));
        assertThat(verdict.sentence()).contains("took longer than 2 s");
        long number = Long.parseLong(Files.readString(pid).strip());
        assertThat(ProcessHandle.of(number).filter(ProcessHandle::isAlive)).isEmpty();
    }

    @Test
    void aProgramThatIsNotThereDecidesNothing() {
        CheckProgram program =
                new CheckProgram("stock", List.of("no-such-program"), folder, null, null);
        Verdict verdict = judged(withoutPatience(program), LONG);
        assertThat(verdict).isInstanceOf(Verdict.Undecided.class);
        assertThat(verdict.sentence()).contains("stock (no-such-program)");
    }

    @Test
    void aRecordRemembersItsPrograms() {
        store(List.of(program("echo sold twice; exit 1")));
        assertThat(UserChecks.of(run))
                .singleElement()
                .satisfies(check ->
                        assertThat(judged(check, LONG).sentence()).isEqualTo("stock: sold twice"));
    }

    /// Otherwise whoever sends a record could run programs where it is judged.
    @Test
    void aProgramThatSomebodyElseHasNamedIsNotRun() throws IOException {
        store(List.of(program("echo fine")));
        Path file = run.path().resolve("checks.json");
        Files.writeString(file, Files.readString(file).replace("echo fine", "touch here"));
        assertThat(UserChecks.of(run))
                .singleElement()
                .satisfies(check ->
                        assertThat(judged(check, LONG).sentence())
                                .contains("is a program of another user or machine"));
        assertThat(folder.resolve("here")).doesNotExist();
    }

    @Test
    void aCheckNamesOperationsByEitherOfTheirLines() throws IOException {
        try (HistoryWriter history = new HistoryWriter(run.history())) {
            history.invoke(1, 0, "order", "k1", "api-1", null);
            history.invoke(2, 1, "order", "k1", "api-2", null);
            history.info(3, 1, "order", "k1", "late");
            history.ok(4, 0, "order", "k1");
            history.invoke(5, 0, "order", "k1", "api-1", null);
        }
        Files.writeString(
                folder.resolve("found"),
                """
                {"sentence": "sold twice", "kind": "twice", "operations": [3, 4]}
                {"sentence": "lost", "operations": [2, 99]}
                """);
        RunRecord record =
                new RunRecord(
                        Histories.readWritten(run.history()),
                        List.of(),
                        List.of("stock"),
                        Expectations.none());
        Check check = withoutPatience(program("cat found; echo deprecated >&2; exit 1"));
        assertThat(((Verdict.Violated) check.check(record, Bounds.defaults()).verdict()).evidence())
                .containsExactly(
                        new Evidence("twice", "stock: sold twice", List.of(0, 2)),
                        new Evidence(
                                "stock",
                                "stock: lost (no line of an operation has the index 99)",
                                List.of(1)));
        assertThat(judged("cat found")).isInstanceOf(Verdict.Undecided.class);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    1   | undecided | undecided | order 7 has no payment
                    120 | violated  | violated  | order 7 has no payment
                    1   | undecided | violated  | no payment for the double room
                    120 | violated  | violated  | no payment for the double room
                    1   | undecided | undecided | {"sentence": "credited 0 times", "operations": [0, 6]}
                    1   | undecided | violated  | {"sentence": "credited 2 times", "operations": [0, 6]}
                    1   | undecided | violated  | {"sentence": "was 3", "kind": "stale", "operations": [0, 6]}
                    1   | undecided | violated  | {"sentence": "overdrawn", "operations": [0, 2]}
                    1   | undecided | undecided | {"sentence": "these are lost", "operations": [0, 2]}
                    1   | violated  | violated  | {"sentence": "lost", "wait": false, "operations": [0, 6]}
                    1   | undecided | undecided | {"sentence": "stale index", "wait": true}
                    """)
    void wordsDecideOnlyInOlderRecords(
            int waitedSeconds, String label, String inOlderRecord, String output)
            throws IOException {
        Finding finding = found(waitedSeconds, output, null, EarlierResult.NONE, false);
        assertThat(finding.verdict().label()).isEqualTo(label);
        assertThat(LateWork.pending(List.of(finding)).isPresent())
                .isEqualTo(label.equals("undecided"));
        assertThat(found(waitedSeconds, output, null, EarlierResult.NONE, true).verdict().label())
                .isEqualTo(inOlderRecord);

        VerdictJson.write(run.verdict(), new Judgement(List.of(finding)));
        assertThat(VerdictJson.read(run.verdict()).findings()).containsExactly(finding);
    }

    /// The columns are `wait:`, the output at the first read and after two minutes, and the result. No output is a pass.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                          | no single room | ''             | valid     | holds
                          | no double room | ''             | undecided | sh], wait: true}
                    true  | no double room | ''             | valid     | holds
                          | no double room | no double room | violated  | (after waiting 2 min)
                          | ''             | no single room | violated  | sh], wait: false}
                    true  | ''             | no single room | violated  | sh], wait: false}
                    false | ''             | no single room | valid     | does not wait
                    false | ''             | paid twice     | undecided | "wait": false
                    false | ''             | {"sentence": "paid twice", "wait": false} | violated | paid twice
                    """)
    void bothReadsCount(
            @Nullable Boolean waits, String first, String later, String label, String words)
            throws IOException {
        EarlierResult earlier =
                EarlierResult.NONE.then(found(1, first, waits, EarlierResult.NONE, false));
        Verdict verdict = found(120, later, waits, earlier, false).verdict();
        assertThat(verdict.label()).isEqualTo(label);
        assertThat(verdict.sentence()).contains(words);
    }

    @Test
    void aProgramThatDoesNotWaitIsViolatedAtOnce() throws IOException {
        assertThat(found(1, "no payment", false, EarlierResult.NONE, false).verdict().label())
                .isEqualTo("violated");
    }

    private Finding found(
            int waitedSeconds,
            String output,
            @Nullable Boolean waits,
            EarlierResult earlier,
            boolean decidesByWords)
            throws IOException {
        Files.delete(run.history());
        long end = 10 + Duration.ofSeconds(waitedSeconds).toNanos();
        try (HistoryWriter history = new HistoryWriter(run.history())) {
            history.invoke(1, 0, "order", "k1", "api", null);
            history.ok(2, 0, "order", "k1");
            history.invoke(3, 0, "order", "k1", "api", null);
            history.ok(4, 0, "order", "k1");
            history.nemesis(new NemesisEvent.PhaseEntered(5, RunPhase.HEAL));
            history.nemesis(new NemesisEvent.PhaseEntered(end, RunPhase.FINAL));
            history.invoke(end + 1, 0, "list", "k1", "api", null);
            history.ok(end + 2, 0, "list", "k1");
        }
        Files.writeString(folder.resolve("found"), output);
        RunRecord record =
                new RunRecord(
                        Histories.readWritten(run.history()),
                        List.of(),
                        List.of("stock"),
                        Expectations.none());
        CheckProgram program =
                new CheckProgram(
                        "stock",
                        program("cat found; test ! -s found").command(),
                        folder,
                        waits,
                        null);
        ProgramWait time = new ProgramWait(program, Duration.ofMinutes(2), earlier, decidesByWords);
        return new ProgramCheck(program, run.history(), time).check(record, Bounds.defaults());
    }

    @Test
    void theWordsOfAProgramGiveNoReasonForBeingUndecided() {
        Finding finding =
                new Finding(
                        "stock",
                        new Verdict.Undecided("stock had nothing to check: it was not asked"),
                        Map.of());
        assertThat(finding.undecidedReason()).contains(UndecidedReason.OTHER);
    }

    @Test
    void aCrashIsCalledThatAndHasALog() {
        Path log = run.path().resolve("check-stock.log");
        assertThat(
                        judged(
                                        "printf 'TypeError: x\\n  at check.js:3\\nNode.js v20\\n' >&2; exit 1")
                                .sentence())
                .endsWith("crashed: it ended with exit code 1: TypeError: x (see " + log + ")");
        assertThat(log).content().contains("at check.js:3");
    }

    /// Up to 0.6.0, `checks.json` could ask for a second attempt on a history with strings in place of objects.
    @Test
    void aStoredCheckThatCrashesIsRunOnceAndIsUndecided() throws IOException {
        store(List.of(program("echo attempt >> attempts; echo TypeError >&2; exit 1")));
        Path file = run.path().resolve("checks.json");
        var checks = (ObjectNode) StoredJson.JSON.readTree(file.toFile());
        checks.withObject("/programs/0/oldForm").putArray("newerKeys");
        Files.writeString(file, checks.toString());

        Verdict verdict = judged(UserChecks.of(run).getFirst(), LONG);

        assertThat(verdict).isInstanceOf(Verdict.Undecided.class);
        assertThat(verdict.sentence()).contains("crashed: it ended with exit code 1: TypeError");
        assertThat(folder.resolve("attempts")).hasContent("attempt");
    }

    @Test
    void aCheckDoesNotReachTheUsersOwnStack() throws IOException {
        try (ServerSocket stack = new ServerSocket(0, 9, InetAddress.getLoopbackAddress())) {
            int port = stack.getLocalPort();
            CheckProgram program =
                    program(
                            "bash -c ': < /dev/tcp/127.0.0.1/%s' && echo connected"
                                    .formatted(port));
            assertThat(judged(withoutPatience(program), LONG)).isInstanceOf(Verdict.Valid.class);

            store(List.of(program.withStackPorts(List.of(port))));

            assertThat(judged(UserChecks.of(run).getFirst(), LONG))
                    .isInstanceOf(Verdict.Undecided.class);
        }
        assertThat(
                        judged(
                                        withoutPatience(
                                                program("echo $COMPOSE_PROJECT_NAME")
                                                        .withStackPorts(List.of())),
                                        LONG)
                                .sentence())
                .endsWith("ordeal-check");
    }
}
