package dev.ordeal.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.ordeal.cli.Main;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SystemOptionsTest {
    private static final String RUN =
            "run register --system primary-backup --cluster sim --time 1s --seed 1 ";

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir Path results;

    private int ordeal(String line) {
        return Main.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(line.split(" "));
    }

    @Test
    void chosenOptionsAreInThePlanAndInTheCommandThatRepeatsTheRun() throws IOException {
        assertThat(ordeal(RUN + "--batch 3 --results " + results)).as("%s%s", out, err).isZero();
        Scenario plan = PlanJson.read(Files.readString(results.resolve("latest/plan.json")));
        assertThat(plan.spec().options()).containsExactly(entry("batch", "3"));
        assertThat(out.toString()).contains(" --batch 3 ");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--batch 0     | --batch must be at least 1, not 0",
                "--batch many  | --batch: 'many' is not a whole number",
                "--backup hot  | --backup is not \"hot\"; choose from warm, cold",
                "--fsync off   | there is no option --fsync"
            })
    void aWrongValueIsRefused(String option, String problem) {
        assertThat(ordeal(RUN + option + " --results " + results)).isEqualTo(254);
        assertThat(err.toString()).contains(problem);
    }

    @Test
    void theListOfSystemsHasTheirOptions() {
        assertThat(ordeal("systems primary-backup")).isZero();
        assertThat(out.toString()).contains("  --batch: The changes in a message");
    }
}
