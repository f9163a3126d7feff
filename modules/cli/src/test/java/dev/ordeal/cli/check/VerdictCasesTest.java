package dev.ordeal.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// `ordeal check` gives each history of `suites/cases` the verdict that its row expects.
@Tag("landing")
final class VerdictCasesTest {
    private static final Path CASES = Path.of(System.getProperty("ordeal.home"), "suites/cases");
    private static final Map<Integer, String> OUTCOMES =
            Map.of(0, "valid", 1, "violated", 2, "undecided", 254, "refused");

    record Case(String file, String model, String flags, String expected) {
        boolean isCertain() {
            return !expected.endsWith("?") && !expected.startsWith("inexpressible:");
        }

        String[] arguments() {
            List<String> arguments = new ArrayList<>(List.of("check"));
            if (!model.isEmpty()) {
                arguments.addAll(List.of("--model", model));
            }
            if (!flags.isEmpty()) {
                arguments.addAll(List.of(flags.split(" +", -1)));
            }
            arguments.add(CASES.resolve(file).toString());
            return arguments.toArray(String[]::new);
        }
    }

    static List<Case> cases() throws IOException {
        List<Case> cases = new ArrayList<>();
        for (String directory : List.of("reported", "recordings", "answers", "messages")) {
            List<String> rows = Files.readAllLines(CASES.resolve(directory + "/verdicts.tsv"));
            for (String row : rows.subList(1, rows.size())) {
                String[] columns = row.split("\t", -1);
                cases.add(
                        new Case(directory + "/" + columns[0], columns[1], columns[2], columns[3]));
            }
        }
        return cases;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void hasItsVerdict(Case example) {
        assertThat(CASES.resolve(example.file())).exists();
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        int exitCode =
                VerboseOption.showingLists(Main.commandLine())
                        .setOut(writer)
                        .setErr(writer)
                        .execute(example.arguments());
        assertThat(OUTCOMES).as("%s", output).containsKey(exitCode);
        if (example.isCertain()) {
            assertThat(OUTCOMES.get(exitCode)).as("%s", output).isEqualTo(example.expected());
        }
    }
}
