package dev.ordeal.virtual.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The page of system calls is made from the table; `-Drewrite` writes it.
final class SystemCallPageTest {
    private static final Path PAGE = Path.of("../../docs/reference/system-calls.md");
    private static final String HEAD = "| what happens | calls |\n|---|---|\n";
    private static final String HEAD_OF_LIMITS =
            "\n## Limits\n\n| calls | limit or reason |\n|---|---|\n";

    @Test
    void thePageNamesEachCall() throws IOException {
        String page = Files.readString(PAGE);
        StringBuilder expected = new StringBuilder(page.substring(0, page.indexOf(HEAD)) + HEAD);
        new TreeMap<>(callsBy(SystemCallPageTest::treatment))
                .forEach((treatment, calls) ->
                        expected.append("| %s | %s |\n".formatted(treatment, calls)));
        expected.append(HEAD_OF_LIMITS);
        Map<String, String> limits = callsBy(Row::note);
        limits.remove("");
        limits.forEach((note, calls) -> expected.append("| %s | %s |\n".formatted(calls, note)));
        if (System.getProperty("rewrite") != null) {
            Files.writeString(PAGE, expected);
        }

        assertThat(PAGE).hasContent(expected.toString());
    }

    /// The names of the calls for each value of a column, in alphabetical order.
    private static Map<String, String> callsBy(Function<Row, String> column) {
        return Stream.of(SystemCall.values())
                .filter(call -> call != SystemCall.UNKNOWN)
                .sorted(Comparator.comparing(SystemCall::toString))
                .collect(
                        Collectors.groupingBy(
                                call -> column.apply(SystemCallTable.row(call)),
                                LinkedHashMap::new,
                                Collectors.mapping(
                                        call -> "`" + call + "`", Collectors.joining(", "))));
    }

    private static String treatment(Row row) {
        return switch (row.treatment()) {
            case Row.Simulated simulated ->
                    "simulated by `" + simulated.handlers().getSimpleName() + "`";
            case Row.Passed() -> "passed";
            case Row.NotIntercepted() -> "not intercepted";
            case Row.Refused(Errno errno, boolean isLogged) ->
                    "`" + errno + (isLogged ? "`, logged" : "`");
            case Row.RefusedByFilter(Errno errno) -> "`" + errno + "`";
        };
    }
}
