package dev.ordeal.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that the common form of `check`, which does not use picocli, gives the same output as [CheckCommand].
final class UsualCheckTest {
    private static final String GOOD =
            """
            {"time":4000,"process":0,"type":"invoke","f":"write","key":"x","value":1}
            {"time":5000,"process":0,"type":"ok","f":"write","key":"x"}
            {"time":6000,"process":1,"type":"invoke","f":"read","key":"x"}
            {"time":7000,"process":1,"type":"ok","f":"read","key":"x","value":1}
            """;

    @TempDir Path folder;

    @BeforeEach
    void histories() throws IOException {
        Files.writeString(folder.resolve("good"), GOOD);
        Files.writeString(
                folder.resolve("stale"), GOOD.replace("\"value\":1}\n", "\"value\":2}\n"));
        Files.writeString(
                folder.resolve("transactions"),
                """
                {"time":4000,"process":0,"type":"invoke","f":"txn","value":[["w","x",1]]}
                {"time":5000,"process":0,"type":"ok","f":"txn","value":[["w","x",1]]}
                {"time":6000,"process":1,"type":"invoke","f":"txn","value":[["r","x",null]]}
                {"time":7000,"process":1,"type":"ok","f":"txn","value":[["r","x",null]]}
                """);
        Files.writeString(folder.resolve("broken"), "{\"type\":\n");
    }

    private List<String> words(String arguments) {
        return List.of(arguments.replace("@", folder + "/").split(" "));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "check @good --model register",
                "check @stale --model register",
                "check --model register @broken",
                "check --model register @good @stale @broken",
                "check @ --model register",
                "check @good --model queue",
                "check @stale --consistency sequential --model register",
                "check @transactions --model rw-register",
                "check @transactions --model rw-register --consistency snapshot-isolation",
                "check @transactions --model list-append --json",
                "check @stale --json --model cas-register"
            })
    void givesTheSameResultAsCheckCommand(String arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        StringWriter expected = new StringWriter();
        StringWriter problems = new StringWriter();
        int exitCode =
                VerboseOption.showingLists(Main.commandLine())
                        .setOut(new PrintWriter(expected, true))
                        .setErr(new PrintWriter(problems, true))
                        .execute(words(arguments).toArray(String[]::new));
        assertThat(
                        UsualCheck.of(words(arguments))
                                .orElseThrow()
                                .answer(new PrintWriter(out, true), new PrintWriter(err, true)))
                .isEqualTo(exitCode);
        assertThat(withoutTimes(out)).isEqualTo(withoutTimes(expected));
        assertThat(err).hasToString(problems.toString());
        assertThat(out + "" + err).isNotBlank();
    }

    private static String withoutTimes(StringWriter text) {
        return text.toString()
                .replaceAll("(?m) +\\d+$", "")
                .replaceAll("\"\\w*[mM]illis\":[\\d.]+", "")
                .replaceAll(" +", " ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run register",
                "check @good",
                "check --model register",
                "check @good --model registre",
                "check @good --model semaphore",
                "check @missing --model register",
                "check @good --model register --engine search",
                "check @good --model",
                "check @good --model register --consistency serializable",
                "check @good --model rw-register --consistency sequential",
                "check - --model register",
                "check . --model register"
            })
    void leavesOtherFormsToCheckCommand(String arguments) {
        assertThat(UsualCheck.of(words(arguments))).isEmpty();
    }

    @Test
    void leavesAnEmptyCommandLineToMain() {
        assertThat(UsualCheck.of(List.of())).isEmpty();
    }
}
