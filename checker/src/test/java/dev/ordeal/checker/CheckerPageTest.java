package dev.ordeal.checker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compiles and runs the programs of `docs/reference/checker.md`. No other module is on the class path here.
@Tag("landing")
final class CheckerPageTest {
    private static final Pattern PROGRAM_AND_OUTPUT =
            Pattern.compile("(?s)```java (\\S+)\n(.*?)```.*?```text\n(.*?)```");

    @Test
    void theProgramsPrintWhatThePageShows(@TempDir Path folder) throws IOException {
        Path page = Path.of(System.getProperty("ordeal.home"), "docs", "reference", "checker.md");
        Matcher blocks = PROGRAM_AND_OUTPUT.matcher(Files.readString(page));
        assertThat(blocks.results().count()).isEqualTo(2);
        blocks.reset();
        while (blocks.find()) {
            checkProgram(blocks, folder);
        }
    }

    private void checkProgram(Matcher blocks, Path folder) throws IOException {
        Path program = Files.writeString(folder.resolve(blocks.group(1)), blocks.group(2));

        List<String> printed = run(program);

        List<String> shown = blocks.group(3).lines().toList();
        assertThat(printed).hasSameSizeAs(shown);
        for (int i = 0; i < shown.size(); i++) {
            assertThat(printed.get(i)).startsWith(shown.get(i).replace("…", ""));
        }
    }

    private static List<String> run(Path program) throws IOException {
        String classPath =
                System.getProperty(
                        "surefire.test.class.path", System.getProperty("java.class.path"));
        Process java =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                classPath,
                                program.toString())
                        .redirectErrorStream(true)
                        .start();
        return new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }
}
