package dev.ordeal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Main;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What is written does not depend on the language of the user: some have other digits, a comma in numbers, or an `i` that is no `I`.
@Tag("nightly")
final class LanguageTest {
    @TempDir Path folder;

    /// What a run in a JVM of this language records and reports.
    private List<String> written(String language, String country) throws Exception {
        Path results = folder.resolve(language);
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.addAll(List.of("-Duser.language=" + language, "-Duser.country=" + country));
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.add(Main.class.getName());
        command.addAll(List.of("run", "register", "--cluster", "sim", "--seed", "3"));
        command.addAll(List.of("--time", "6s", "--faults", "partition,network"));
        command.addAll(List.of("--bug", "local-read", "--results", results.toString()));
        Path said = folder.resolve(language + ".txt");
        Process run =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(said.toFile())
                        .start();
        assertThat(run.waitFor()).as(Files.readString(said)).isEqualTo(1);
        Path latest = results.resolve("latest");
        return List.of(
                Files.readString(latest.resolve("plan.json")),
                Files.readString(latest.resolve("history.jsonl")),
                // How long the checks took differs from one run to the next.
                Files.readString(latest.resolve("verdict.json"))
                        .replaceAll("\"millis\" : [0-9]+", ""));
    }

    @Test
    void everyLanguageWritesTheSame() throws Exception {
        List<String> english = written("en", "US");
        assertThat(written("de", "DE")).containsExactlyElementsOf(english);
        assertThat(written("tr", "TR")).containsExactlyElementsOf(english);
        assertThat(written("ar", "EG")).containsExactlyElementsOf(english);
    }
}
