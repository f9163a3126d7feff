package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.NewJvm;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.VerdictJson;
import dev.ordeal.search.regression.RegressionFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What commands do with a record in another directory, or of another user.
final class StoredRecordIT {
    private static final String RUN =
            "run operations --system ordeal.yaml --time 2s --rate 10 --seed 1";

    @TempDir private Path folder;

    private Path project(String directory, String name, String check) throws IOException {
        Path project = Files.createDirectories(folder.toRealPath().resolve(directory));
        Files.writeString(
                project.resolve("ordeal.yaml"),
                """
                name: %s
                inherit: none
                services: {web: {start: [python3, -S, -m, http.server, "8000"], ports: {client: 8000}}}
                operations: {get: {http: GET /}}
                checks: {stock: [sh, check.sh]}
                settle: 1s
                """
                        .formatted(name));
        Files.writeString(project.resolve("check.sh"), check);
        return project;
    }

    private static String ordeal(Path directory, String line) throws Exception {
        return NewJvm.ordeal(directory, List.of(line.split(" ")));
    }

    /// A record is another user's if its marks do not fit the user's key.
    private static void giveToColleague(Path run) throws IOException {
        for (String name : List.of("checks.json", "origin.json")) {
            Path file = run.resolve(name);
            Files.writeString(
                    file, Files.readString(file).replaceAll("[0-9a-f]{64}", "0".repeat(64)));
        }
    }

    @Test
    void aViolationOutlivesACheckThatIsNotRunAndStaysWithItsProject() throws Exception {
        Path shop = project("shop", "shop", "echo sold out; exit 1");
        Path namesake = project("namesake", "shop", "exit 0");
        Path other = project("other", "other", "exit 0");
        Path run = shop.resolve("results/latest");
        assertThat(ordeal(shop, RUN)).endsWith("exit code 1");
        String story = Files.readString(run.resolve("story.txt"));

        assertThat(ordeal(namesake, "keep ../shop/results/latest own.json"))
                .contains("it tests " + shop.resolve("ordeal.yaml"));

        Files.move(shop.resolve("check.sh"), shop.resolve("moved.sh"));
        assertThat(ordeal(shop, "check results/latest"))
                .contains("stored finding")
                .endsWith("exit code 1");

        giveToColleague(run);
        Path mine = Files.writeString(folder.resolve("mine"), "my notes");
        Files.delete(run.resolve("junit.xml"));
        Files.createSymbolicLink(run.resolve("junit.xml"), mine);
        assertThat(ordeal(shop, "check results/latest"))
                .contains("is a program of another user or machine")
                .containsPattern(
                        "VIOLATED: stock: sold out[^(]*\\(stored finding: the check was not run again\\)\\nexit code 1");
        assertThat(run.resolve("story.txt")).content().contains(story.lines().toList().getLast());
        assertThat(run.resolve("report.html")).content().contains("stored finding");
        assertThat(mine).hasContent("my notes");

        assertThat(ordeal(other, "keep ../shop/results/latest wrong.json"))
                .contains("the run tested shop, but ordeal.yaml describes other")
                .endsWith("exit code 254");
        assertThat(ordeal(shop, "keep results/latest foreign.json")).endsWith("exit code 0");
        assertThat(RegressionFile.read(shop.resolve("foreign.json")).expected())
                .isEqualTo(RegressionFile.read(namesake.resolve("own.json")).expected());
    }

    @Test
    void aStoredValidFindingStaysButDoesNotPassTheCommand() throws Exception {
        Path shop = project("shop", "shop", "exit 0");
        Path run = shop.resolve("results/latest");
        assertThat(ordeal(shop, RUN)).endsWith("exit code 0");
        giveToColleague(run);

        assertThat(ordeal(shop, "check results/latest"))
                .contains("keeps its stored finding of stock, valid")
                .endsWith("exit code 2");

        assertThat(VerdictJson.read(run.resolve("verdict.json")).verdict())
                .isInstanceOf(Verdict.Valid.class);
    }
}
