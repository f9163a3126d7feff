package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.NewJvm;
import dev.ordeal.descriptions.fetch.Commands;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Upgrades of the example tickets, with the changes in `upgrades`.
@Tag("benchmark")
@Tag("docker")
@Timeout(1800)
final class TicketsUpgradeIT {
    private static final Path HOME = Path.of(System.getProperty("ordeal.home"));
    private static final String VALID = "exit code 0";
    private static final String VIOLATED = "exit code 1";

    @TempDir private Path folder;

    private String ordeal(String line) throws Exception {
        return NewJvm.ordeal(folder, List.of((line + " --seed 1").split(" ")));
    }

    /// The fixes are only in `.env`, which the old revision lacks.
    private void changeTickets(String patch) throws IOException {
        String script =
                """
                cp -r "$1"/examples/tickets/. .
                git init -q -b main
                git add .
                git -c user.name=test -c user.email=test@example.com commit -q -m old
                git apply "$1/lab/src/test/resources/upgrades/$2.patch"
                printf 'FIXES=lock,key\\nBASE_IMAGE=%s\\n' "${ORDEAL_BASE_IMAGE:-debian:bookworm-slim}" > .env
                """;
        var _ = Commands.run(List.of("sh", "-ec", script, "sh", HOME.toString(), patch), folder);
    }

    @ParameterizedTest
    @CsvSource({
        "renamed-column, fails after the upgrade of migrate",
        "required-argument, missing 1 required positional argument"
    })
    void aBreakingChangeOfTicketsIsFound(String patch, String sentence) throws Exception {
        changeTickets(patch);

        assertThat(ordeal("explore --upgrade-from main --tries 2"))
                .contains(sentence, "It needs the upgrade")
                .endsWith(VIOLATED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"added-column", "optional-argument"})
    void itsCompatibleTwinIsValid(String patch) throws Exception {
        changeTickets(patch);

        assertThat(ordeal("explore --upgrade-from main --tries 6 --budget 25m"))
                .contains("Compared upgrades: 4 of 4 done")
                .endsWith(VALID);
    }
}
