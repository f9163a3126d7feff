package dev.ordeal.formats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.KnownOperations;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Start;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Import;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The same answer means the same in event lines, operation lines and tables. The cases are in `answers.txt`.
final class AnswersTest {
    private static final Pattern OPERATION =
            Pattern.compile("(\\w+) (\\w+)(?: ([^>!]+?))?(?: > (.*)| ! (.*))?");

    @TempDir private Path directory;

    /// The last three are JSON.
    private record Recorded(
            int start,
            String client,
            String f,
            @Nullable String argument,
            @Nullable String answer,
            @Nullable String error) {
        static Recorded of(int place, String text) {
            Matcher parts = OPERATION.matcher(text.replace('\'', '"'));
            assertThat(parts.matches()).as(text).isTrue();
            return new Recorded(
                    10_000 * place,
                    parts.group(1),
                    parts.group(2),
                    parts.group(3),
                    parts.group(4),
                    parts.group(5));
        }

        String asEvents() {
            String event =
                    "{\"time\":%s,\"process\":\"%s\",\"type\":\"%s\",\"f\":\"%s\",\"key\":\"x\"%s}%n";
            String returned =
                    error == null
                            ? field("value", answer == null ? argument : answer)
                            : field("error", error);
            return event.formatted(start, client, "invoke", f, field("value", argument))
                    + event.formatted(
                            start + 5_000, client, error == null ? "ok" : "fail", f, returned);
        }

        String asLine() {
            String rest =
                    field("value", argument) + field("result", answer) + field("error", error);
            return "{\"client\":\"%s\",\"op\":\"%s\",\"key\":\"x\",\"call\":%s,\"ret\":%s%s}%n"
                    .formatted(client, f, start, start + 5_000, rest);
        }

        String asRow() {
            return "%s,%s,x,%s,%s,%s,%s,%s%n"
                    .formatted(
                            client,
                            f,
                            start,
                            start + 5_000,
                            cell(argument),
                            cell(answer),
                            cell(error));
        }

        private static String field(String name, @Nullable String json) {
            return json == null ? "" : ",\"" + name + "\":" + json;
        }

        private static String cell(@Nullable String json) {
            if (json == null) {
                return "";
            }
            return json.startsWith("\"") ? json : '"' + json.replace("\"", "\"\"") + '"';
        }
    }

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
        boolean whole = parts[0].matches("(sequential|serializable|set-full) .*");
        String check = whole ? parts[0] : "linearizable " + parts[0];
        StringBuilder events = new StringBuilder();
        StringBuilder lines = new StringBuilder();
        StringBuilder table = new StringBuilder("client,op,key,call,ret,value,result,error\n");
        String[] operations = parts[1].split("; ", -1);
        for (int i = 0; i < operations.length; i++) {
            Recorded one = Recorded.of(i + 1, operations[i]);
            events.append(one.asEvents());
            lines.append(one.asLine());
            table.append(one.asRow());
        }
        for (StringBuilder text : List.of(events, lines, table)) {
            Start start = Start.of(check, read(text.toString(), check));
            RunRecord run =
                    new RunRecord(
                            start.history(),
                            List.of(),
                            List.of(start.check()),
                            Expectations.none());
            String described = line + " as " + text.substring(0, 9);
            assertThat(new Judge().check(start.check(), run, Bounds.defaults()).verdict().label())
                    .as("%s", described)
                    .isEqualTo(parts[2]);
            if (parts.length > 3) {
                assertThat(start.history().notes())
                        .as("%s", described)
                        .anyMatch(note -> note.contains(parts[3]));
            }
        }
    }

    private History read(String text, String check) throws IOException {
        Path file = Files.writeString(directory.resolve("history"), text);
        String model = check.replaceAll(" from .*", "").replaceAll(".* ", "");
        Import how = Import.USUAL.withModel(model).withVocabulary(KnownOperations.of(check));
        return Histories.read(file, Histories.sniff(file), how);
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
{"process":1,"type":"info","f":"get","error":"KeyError"}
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
}
