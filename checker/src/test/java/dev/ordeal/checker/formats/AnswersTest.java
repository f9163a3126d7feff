package dev.ordeal.checker.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.data.KnownOperations;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Import;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The same answer means the same in event lines, operation lines and tables. The cases are in `answers.txt`.
@Tag("nightly")
final class AnswersTest {
    private static final Pattern OPTION =
            Pattern.compile(
                    "--answers (\\S+) (?:there is|it is|it was|if [^(]*\\(then) (valid|violated|undecided|no violation|not decided)");

    @TempDir private Path directory;

    static Stream<String> cases() throws IOException {
        try (InputStream in =
                Objects.requireNonNull(AnswersTest.class.getResourceAsStream("answers.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"));
        }
    }

    @ParameterizedTest
    @MethodSource("cases")
    void anAnswerMeansTheSameInEveryFormat(String line) throws IOException {
        String[] parts = line.split(" \\| ", -1);
        boolean whole =
                parts[0].matches("(sequential|serializable|snapshot-isolation|set-full) .*");
        String check = whole ? parts[0] : "linearizable " + parts[0];
        for (String text : Recorded.files(List.of(parts[1].split("; ", -1)))) {
            History history = read(text, check);
            Verdict verdict = Recorded.judge(history, check).verdict();
            String described = line + " as " + text.substring(0, 9);
            assertThat(verdict.label())
                    .as("%s: %s", described, verdict.sentence())
                    .isEqualTo(parts[2]);
            assertThatOptionsDoWhatIsSaid(verdict.sentence(), text, check);
            String printed = verdict.sentence() + history.notes();
            for (String more : List.of(parts).subList(3, parts.length)) {
                String[] rule = more.split(" => | -> ", -1);
                if (!more.contains(" -> ")) {
                    assertThat(printed).as("%s", described).contains(rule[0]);
                }
                if (rule.length > 1) {
                    assertThat(Recorded.judge(read(text, check, rule[0]), check).verdict().label())
                            .as("%s with %s", described, rule[0])
                            .isEqualTo(rule[1]);
                }
            }
        }
    }

    /// The judge tries options on the history in memory, while the user reads the file again.
    private void assertThatOptionsDoWhatIsSaid(String sentence, String text, String check)
            throws IOException {
        for (MatchResult option : OPTION.matcher(sentence).results().toList()) {
            String promised =
                    option.group(2)
                            .replace("no violation", "valid")
                            .replace("not decided", "undecided");
            assertThat(Recorded.judge(read(text, check, option.group(1)), check).verdict().label())
                    .as("%s in%n%s", option.group(), text)
                    .isEqualTo(promised);
        }
    }

    private History read(String text, String check, String... answers) throws IOException {
        return Recorded.read(directory, text, check, answers);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    kv              | a put 5; b get > '5'
                    kv              | a put '5'; b get > 5
                    kv from 5       | b get > '5'
                    kv from {"x":5} | b get > '5'
                    queue           | a enqueue 5; b dequeue > '5'
                    set             | a add 5; b read > ['5']
                    """)
    void strictTypesKeepNumbersAndTextsApart(String model, String operations) throws IOException {
        String check = "linearizable " + model;
        Import how =
                Import.USUAL
                        .withModel(model.replaceAll(" .*", ""))
                        .withVocabulary(KnownOperations.of(check));
        // The cells of a table have no types.
        for (String text : Recorded.files(List.of(operations.split("; "))).subList(0, 2)) {
            Path file = Files.writeString(directory.resolve("history"), text);
            assertThat(List.of(how, how.withStrictTypes(true)))
                    .map(settings -> Histories.read(file, Histories.sniff(file), settings))
                    .map(history -> Recorded.judge(history, check).verdict().label())
                    .containsExactly("valid", "violated");
        }
    }

    @Test
    void noInitialValueIsAdvisedForAnObjectThatWasAbsent() throws IOException {
        String text = Recorded.files(List.of("a get > null", "b get > '0'")).getFirst();

        assertThat(
                        Recorded.judge(read(text, "linearizable kv"), "linearizable kv")
                                .verdict()
                                .sentence())
                .startsWith("phantom read")
                .doesNotContain("--initial");
    }

    @Test
    void revisionsMayBeColumnsOfTheirOwn() throws IOException {
        String text =
                """
                client,op,key,call,ret,value,result,revision,start_revision
                a,put,x,10,15,u,,71,
                a,put,x,20,25,v,,75,
                b,watch,x,30,35,,"[""v""]",,
                """
                        .strip();
        String check = "linearizable watch";
        assertThat(Recorded.judge(read(text + "72\n", check), check).verdict().label())
                .isEqualTo("valid");
        assertThat(Recorded.judge(read(text + "71\n", check), check).verdict().sentence())
                .contains("skipped");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    lock | epoch   | lock,,9; unlock,,; lock,,4      | lock.epoch=token       | violated
                    kv   | status  | put,5,200; cas,"[5,6]",409      | cas.status=409:refused | violated
                    kv   | done    | put,5,true; cas,"[5,6]",false   | cas.done=false:refused | violated
                    kv   | prev    | put,5,; cas,"[4,6]",5           | cas.prev=old           | valid
                    kv   | ok      | put,5,false; get,5,true         | put.ok=ignored         | valid
                    kv   | ok      | put,5,false; get,,true          | put.ok=ignored         | violated
                    """)
    void aSideFieldMayBeAColumn(
            String model, String column, String rows, String rule, String verdict)
            throws IOException {
        StringBuilder table = new StringBuilder("client,start,end,op,value," + column + "\n");
        int time = 0;
        for (String row : rows.split("; ", -1)) {
            time += 10;
            table.append("a,%s,%s,%s\n".formatted(time, time + 5, row));
        }
        String check = "linearizable " + model;

        Verdict open = Recorded.judge(read(table.toString(), check), check).verdict();
        assertThat(open.label()).isEqualTo("undecided");
        assertThat(open.sentence()).contains(rule);
        assertThat(Recorded.judge(read(table.toString(), check, rule), check).verdict().label())
                .isEqualTo(verdict);
    }

    @Test
    void anUnknownAnswerIsNamedWithItsLine() throws IOException {
        List<String> files = Recorded.files(List.of("a put 1", "a cas [1,2] > 'lost'"));
        List<String> lines = List.of("line 4: ", "line 2: ", "line 3: ");
        for (int i = 0; i < files.size(); i++) {
            assertThat(read(files.get(i), "linearizable kv").doubts().unclear())
                    .singleElement()
                    .asString()
                    .startsWith(lines.get(i) + "cas answered lost");
        }
    }

    @Test
    void anAnswerWithTwoMeaningsIsNamedWithItsLine() throws IOException {
        List<String> files =
                Recorded.files(List.of("a put 1", "a cas [3,4] > 412", "a cas [1,2] > 409"));
        List<String> lines = List.of("line 6: ", "line 3: ", "line 4: ");
        String check = "linearizable kv";
        for (int i = 0; i < files.size(); i++) {
            assertThat(Recorded.judge(read(files.get(i), check), check).verdict().sentence())
                    .startsWith(lines.get(i) + "the answers of cas");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"put", "put=maybe", "put=0:maybe", "put.ok=old", "put=new", "fly=ignored"})
    void aWrongRuleIsRefused(String rule) {
        assertThatThrownBy(() -> read(Recorded.of(1, "a put 1").asLine(), "linearizable kv", rule))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("--answers");
    }

    @Test
    void aSecondReadingHasTheSameClockSkewAndLeavesOutTheSame() throws IOException {
        String text =
                Recorded.files(List.of("a put 1", "b get > 2", "a cas [1,2] > 0", "a nap"))
                        .getFirst();
        History history = read(text, "linearizable kv").without(List.of("nap"));
        assertThat(Recorded.judge(history, "linearizable kv").verdict().label())
                .isEqualTo("violated");
        assertThat(
                        Recorded.judge(history.withClockSkew(6_000), "linearizable kv")
                                .verdict()
                                .label())
                .isEqualTo("undecided");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void blanksAroundCellsCountOnlyInQuotes(String lineEnd) throws IOException {
        String table =
                String.join(
                        lineEnd,
                        "op, value, result, start, end",
                        "put, 5 , ok, 1, 2",
                        "put, \" a,b \" , ok, 3, 4",
                        "get, , , 5, 6",
                        "");
        History history = read(table, "linearizable kv");
        assertThat(history.operations())
                .extracting(Operation::argument)
                .containsExactly(5L, " a,b ", null);
        assertThat(history.operation(2).result()).isEqualTo(new Result.Value(null));
    }

    @Test
    void anEventLineMayHaveAResultAndAStatus() throws IOException {
        String lines =
"""
{"process":0,"type":"invoke","f":"put","value":{"n":1}}
{"process":0,"type":"ok","f":"put","value":{"n":1},"status":503}
{"process":1,"type":"invoke","f":"get"}
{"process":1,"type":"ok","f":"get","result":"a","status":200}
{"process":1,"type":"invoke","f":"get"}
{"process":1,"type":"fail","f":"get","error":"KeyError"}
""";
        History history = read(lines, "linearizable kv");
        assertThat(history.outcome(0)).isEqualTo(Outcome.UNKNOWN);
        assertThat(history.operationByRank()).containsExactly(0, 1, 1, 2, 2);
        assertThat(history.operation(1).result()).isEqualTo(new Result.Value("a"));
        assertThat(history.operation(2).result()).isEqualTo(new Result.Value(null));
    }

    @Test
    void aDeleteKeepsItsNameIfTheUserSaysSo() throws IOException {
        Path file =
                Files.writeString(
                        directory.resolve("history"), Recorded.of(1, "a delete > false").asLine());
        Import how =
                Import.USUAL
                        .withModel("kv")
                        .withVocabulary(KnownOperations.of("linearizable kv"))
                        .withOperations(List.of("delete=delete"));
        assertThat(Histories.read(file, Histories.sniff(file), how).f(0)).isEqualTo("delete");
    }

    @Test
    void aLineThatDidNotAcquireHasTheNoteAboutRefusals() throws IOException {
        String line = Recorded.of(1, "a lock").asLine().replace("}", ",\"acquired\":false}");
        assertThat(read(line, "linearizable mutex").notes())
                .anyMatch(note -> note.contains("lease-lock"));
        assertThat(read(line, "linearizable lease-lock").notes())
                .noneMatch(note -> note.contains("lease-lock"));
    }

    @Test
    void anEventThatFailsIsNotTheAnswerFalse() throws IOException {
        String lines =
"""
{"process":0,"type":"invoke","f":"add","value":1}
{"process":0,"type":"fail","f":"add","error":"mismatch"}
""";
        assertThat(read(lines, "linearizable set").outcome(0)).isEqualTo(Outcome.FAILED);
    }

    @ParameterizedTest
    @CsvSource({"412, violated", "409, undecided", "400, valid"})
    void theStatusOfAFailedCasIsRead(int status, String verdict) throws IOException {
        String lines =
                """
                {"process":0,"type":"invoke","f":"cas","value":[null,1]}
                {"process":0,"type":"fail","f":"cas","value":[null,1],"status":%s}
                {"process":0,"type":"invoke","f":"get"}
                {"process":0,"type":"ok","f":"get","value":null}
                """
                        .formatted(status);

        assertThat(
                        Recorded.judge(read(lines, "linearizable kv"), "linearizable kv")
                                .verdict()
                                .label())
                .isEqualTo(verdict);
    }

    @Test
    void aCommentEndsWithCr() throws IOException {
        String edn =
                "; one read\r{:process 0, :type :invoke, :f :read} ; of x\r{:process 0, :type :ok, :f :read, :value 1}\r";
        assertThat(read(edn, "linearizable kv").outcome(0)).isEqualTo(Outcome.OK);
    }
}
