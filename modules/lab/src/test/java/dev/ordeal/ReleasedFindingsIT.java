package dev.ordeal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A user upgrades from `d66cbbef`, whose ids named neither the site of a crash nor the service that must fail.
@Tag("nightly")
final class ReleasedFindingsIT extends StoredProjectTests {
    private static final String OLD_CRASH = "9ad5f2f295";
    private static final String OLD_LOSS = "143b25097a";

    ReleasedFindingsIT() {
        super("d66cbbef");
    }

    private String ordeal(String bugs, String arguments) throws IOException, InterruptedException {
        Files.writeString(project().resolve("bugs"), bugs);
        return ordeal(arguments);
    }

    @ParameterizedTest
    @CsvSource({"stock", "fatal", "forgetful"})
    void aKeptBugIsStillThere(String bug) throws Exception {
        assertThat(ordeal(bug, "retest " + bug + ".json --tries 1"))
                .contains("VIOLATED: still there, in the replay")
                .endsWith("exit code 1");
    }

    @Test
    void onlyAKeptFindingTakesTheLevelFatalForAFailure() throws Exception {
        assertThat(
                        ordeal(
                                "fatal",
                                "run operations --system ordeal.yaml --cluster virtual --faults none --time 2s --rate 20 --seed 1"))
                .contains("Note: excused (it kept running): api wrote to its log")
                .endsWith("exit code 0");
    }

    @Test
    void aPlanMeansWhatItMeant() throws Exception {
        assertThat(ordeal("forgetful", "replay forgetful-run/plan.json"))
                .contains("VIOLATED: no order is lost");
        ReleasedPlansIT.assertSameStrikesAndOperations(
                project().resolve("results/latest"), project().resolve("forgetful-run"));
    }

    @ParameterizedTest
    @CsvSource({
        "stock, " + OLD_CRASH + ", api: AssertionError in check_stock (shop.py)",
        "forgetful, " + OLD_LOSS + ", 'lost, needs a crash of db'"
    })
    void theNextNightKnowsAFindingAndNamesItsNewId(String bug, String id, String title)
            throws Exception {
        assertThat(
                        ordeal(
                                bug,
                                "nightly suite.yaml --date 2026-12-03 --revision two --results night"))
                .contains("KNOWN " + id, "note: the id " + id, title)
                .doesNotContain("NEW")
                .endsWith("exit code 1");
    }

    @Test
    void aListedCrashHidesNoOtherWithTheSameMessageAndSurvivesAMove() throws Exception {
        Path suite = project().resolve("suite.yaml");
        Files.writeString(suite, Files.readString(suite).replace("\"kill:db\"", "none"));
        String night = "nightly suite.yaml --date 2026-12-03 --revision two --results ";
        String id = ordeal("stock", night + "first").replaceFirst("(?s).*\nNEW +(\\w+) .*", "$1");
        Files.writeString(
                suite,
                "fail_on: unlisted\nknown: {\"%s\": {issue: open, until: 2099-01-01}}\n"
                        .formatted(id),
                StandardOpenOption.APPEND);
        Path program = project().resolve("shop.py");
        Files.writeString(program, "\n\n\n" + Files.readString(program));

        assertThat(ordeal("stock", night + "moved"))
                .contains("KNOWN " + id)
                .endsWith("exit code 0");
        assertThat(ordeal("price", night + "second"))
                .containsPattern("NEW .*AssertionError in check_price")
                .endsWith("exit code 1");
    }
}
