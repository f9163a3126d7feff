package dev.ordeal.virtual.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The page of system calls is made from the table; `-Drewrite` writes it.
final class SystemCallPageTest {
    private static final Path PAGE = Path.of("../docs/reference/system-calls.md");
    private static final String HEAD =
            "| call | what happens | handler | limits |\n|---|---|---|---|\n";

    @Test
    void thePageHasARowForEachCall() throws IOException {
        String page = Files.readString(PAGE);
        String rows =
                Stream.of(SystemCall.values())
                        .filter(call -> call != SystemCall.UNKNOWN)
                        .sorted(Comparator.comparing(SystemCall::toString))
                        .map(SystemCallPageTest::row)
                        .collect(Collectors.joining());
        String expected = page.substring(0, page.indexOf(HEAD)) + HEAD + rows;
        if (System.getProperty("rewrite") != null) {
            Files.writeString(PAGE, expected);
        }

        assertThat(PAGE).hasContent(expected);
    }

    private static String row(SystemCall call) {
        Row row = SystemCallTable.row(call);
        String treatment =
                switch (row.treatment()) {
                    case Row.Simulated simulated ->
                            "simulated | `" + simulated.handlers().getSimpleName() + "`";
                    case Row.Passed() -> "passed |";
                    case Row.NotIntercepted() -> "not intercepted |";
                    case Row.Refused(Errno errno, boolean isLogged) ->
                            "`" + errno + (isLogged ? "`, logged |" : "` |");
                    case Row.RefusedByFilter(Errno errno) -> "`" + errno + "` |";
                };
        return "| `%s` | %s | %s |\n".formatted(call, treatment, row.note());
    }
}
