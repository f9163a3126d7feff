package dev.ordeal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Every test is in a tier, and the lint sees every source.
final class TiersTest {
    private static final Path HOME = Path.of(System.getProperty("ordeal.home"));
    private static final Pattern SLOW_TAG =
            Pattern.compile("(?m)^ *@Tag\\(\"(nightly|docker|soak|benchmark)\"");

    /// `.ci/night` reads the tags only in files with these names, so it would miss a tag in a base class.
    @Test
    void everyClassWithATierHasTheNameOfATest() throws IOException {
        List<String> tagged = new ArrayList<>();
        for (Path root : Modules.findInEach("src/test/java")) {
            try (Stream<Path> files = Files.walk(root)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    if (SLOW_TAG.matcher(Files.readString(file)).find()) {
                        tagged.add(file.getFileName().toString());
                    }
                }
            }
        }
        assertThat(tagged).isNotEmpty().allMatch(name -> name.matches("\\w+(Test|IT)\\.java"));
    }

    @Test
    void theLintHasTheSourcesOfEveryModule() throws IOException {
        String pom = read("support/lint/pom.xml");
        for (String directory : List.of("src/main/java", "src/test/java")) {
            assertThat(Modules.findInEach(directory))
                    .isNotEmpty()
                    .allMatch(root -> pom.contains("}/" + HOME.relativize(root) + "</root>"));
        }
    }

    private static String read(String file) throws IOException {
        return Files.readString(HOME.resolve(file));
    }
}
