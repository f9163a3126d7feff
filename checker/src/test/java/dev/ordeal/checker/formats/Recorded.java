package dev.ordeal.checker.formats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.data.KnownOperations;
import dev.ordeal.checker.data.Start;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Import;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One operation of a test, to be written in each format. The last four parts are JSON.
record Recorded(
        int start,
        String client,
        String f,
        String key,
        @Nullable String argument,
        @Nullable String answer,
        @Nullable String error,
        Map<String, String> others) {
    private static final Pattern OPERATION =
            Pattern.compile("(\\w+) (\\w+)(?:@(\\w+))?(?: ([^>!]+?))?(?: > (.*)| ! (.*))?");

    /// Reads `a put 1 > 0`, which is about the key x, or `a put@y 1 ! 'timeout'`.
    static Recorded of(int place, String text) {
        String[] pieces = text.replace('\'', '"').split(" \\+", -1);
        Map<String, String> others = new LinkedHashMap<>();
        Stream.of(pieces)
                .skip(1)
                .map(piece -> piece.split("=", 2))
                .forEach(field -> others.put(field[0], field[1]));
        Matcher parts = OPERATION.matcher(pieces[0]);
        assertThat(parts.matches()).as(text).isTrue();
        return new Recorded(
                10_000 * place,
                parts.group(1),
                parts.group(2),
                Objects.requireNonNullElse(parts.group(3), "x"),
                parts.group(4),
                parts.group(5),
                parts.group(6),
                others);
    }

    /// Operations, one after the other, as event lines, as operation lines and as a table.
    static List<String> files(List<String> operations) {
        List<Recorded> calls =
                IntStream.range(0, operations.size())
                        .mapToObj(i -> of(i + 1, operations.get(i)))
                        .toList();
        List<String> columns =
                calls.stream().flatMap(call -> call.others.keySet().stream()).distinct().toList();
        String header =
                "client,op,key,call,ret,value,result,error" + joined(columns, name -> "," + name);
        return List.of(
                calls.stream().map(Recorded::asEvents).collect(Collectors.joining()),
                calls.stream().map(Recorded::asLine).collect(Collectors.joining()),
                header + "\n" + joined(calls, call -> call.asRow(columns)));
    }

    /// Successful operations on one object in Jepsen's EDN, JSON, text and log, and in TiPocket's format.
    static List<String> filesOfOtherTools(List<String> operations) {
        List<Recorded> calls = operations.stream().map(text -> of(0, text)).toList();
        String json =
                joined(
                        calls,
                        call ->
                                call.asJepsen(
                                        ",{\"process\":%s,\"type\":\"%s\",\"f\":\"%s\",\"value\":%s}%n"));
        return List.of(
                edn(calls, "{:process %s :type :%s :f :%s :value %s}%n"),
                "[" + json.substring(1) + "]",
                edn(calls, "%s\t:%s\t:%s\t%s%n"),
                edn(calls, "INFO jepsen.util - %s\t:%s\t:%s\t%s%n"),
                joined(calls, Recorded::asTipocket));
    }

    private static String edn(List<Recorded> calls, String event) {
        return joined(calls, call -> call.asJepsen(event))
                .replace("\":", "\" ")
                .replace("null", "nil");
    }

    private String asJepsen(String event) {
        return event.formatted(process(), "invoke", f, argument)
                + event.formatted(process(), "ok", f, answer == null ? argument : answer);
    }

    private String asTipocket() {
        String event = "{\"action\":\"%s\",\"proc\":%s,\"data\":%s}%n";
        return event.formatted(
                        "call", process(), "{\"Op\":\"" + f + '"' + field("Value", argument) + "}")
                + event.formatted("return", process(), answer);
    }

    private int process() {
        return client.charAt(0) - 'a';
    }

    private static <T> String joined(Collection<T> parts, Function<T, String> text) {
        return parts.stream().map(text).collect(Collectors.joining());
    }

    private String otherFields() {
        return joined(others.keySet(), name -> field(name, others.get(name)));
    }

    static History read(Path directory, String text, String check, String... answers)
            throws IOException {
        Path file = Files.writeString(directory.resolve("history"), text);
        String model = check.replaceAll(" from .*", "").replaceAll(".* ", "");
        Import how = Import.USUAL.withModel(model).withVocabulary(KnownOperations.of(check));
        return Histories.read(file, Histories.sniff(file), how.withAnswers(answers));
    }

    static Finding judge(History history, String check) {
        Start start = Start.of(check, history);
        RunRecord run =
                new RunRecord(
                        start.history(), List.of(), List.of(start.check()), Expectations.none());
        return new Judge().check(start.check(), run, Bounds.defaults());
    }

    String asEvents() {
        String event =
                "{\"time\":%s,\"process\":\"%s\",\"type\":\"%s\",\"f\":\"%s\",\"key\":\"%s\"%s}%n";
        String returned =
                error == null
                        ? field("value", answer == null ? argument : answer)
                        : field("error", error);
        return event.formatted(start, client, "invoke", f, key, field("value", argument))
                + event.formatted(
                        start + 5_000,
                        client,
                        error == null ? "ok" : "fail",
                        f,
                        key,
                        returned + otherFields());
    }

    String asLine() {
        String rest = field("value", argument) + field("result", answer) + field("error", error);
        return "{\"client\":\"%s\",\"op\":\"%s\",\"key\":\"%s\",\"call\":%s,\"ret\":%s%s}%n"
                .formatted(client, f, key, start, start + 5_000, rest + otherFields());
    }

    String asRow(List<String> columns) {
        return "%s,%s,%s,%s,%s,%s,%s,%s%n"
                .formatted(
                        client,
                        f,
                        key,
                        start,
                        start + 5_000,
                        cell(argument),
                        cell(answer),
                        cell(error) + joined(columns, name -> "," + cell(others.get(name))));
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
