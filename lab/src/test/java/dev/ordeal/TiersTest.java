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

/// Every test runs in `.ci/run` or in a slice of `.ci/night`, and the lint sees every source.
final class TiersTest {
    private static final Path HOME = Path.of(System.getProperty("ordeal.home"));
    private static final Pattern CLASS_LANDS = Pattern.compile("(?m)^@Tag\\(\"(smoke|landing)\"");
    private static final Pattern PART_WAITS = Pattern.compile("@Tag\\(\"(nightly|docker)\"");

    @Test
    void aSliceNamesEachClassThatTheLandingLeavesOut() throws IOException {
        List<String> leftOut = new ArrayList<>();
        for (Path root : sourceRoots("src/test/java")) {
            try (Stream<Path> files = Files.walk(root)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    String name = file.getFileName().toString().replace(".java", "");
                    String source = Files.readString(file);
                    if (PART_WAITS.matcher(source).find()
                            || (name.endsWith("IT") && !CLASS_LANDS.matcher(source).find())) {
                        leftOut.add(name);
                    }
                }
            }
        }
        assertThat(leftOut).contains("GoIT", "RecipeTest");
        leftOut.removeAll(List.of(read(".ci/night").replaceAll("# .*", "").split("\\W+")));
        assertThat(leftOut).as("classes that need a slice of .ci/night").isEmpty();
    }

    @Test
    void theLintHasTheSourcesOfEveryModule() throws IOException {
        String pom = read("support/lint/pom.xml");
        for (String directory : List.of("src/main/java", "src/test/java")) {
            assertThat(sourceRoots(directory))
                    .isNotEmpty()
                    .allMatch(root -> pom.contains("}/" + HOME.relativize(root) + "</root>"));
        }
    }

    private static List<Path> sourceRoots(String directory) throws IOException {
        try (Stream<Path> modules = Files.list(HOME);
                Stream<Path> supporting = Files.list(HOME.resolve("support"))) {
            return Stream.concat(modules, supporting)
                    .map(module -> module.resolve(directory))
                    .filter(Files::isDirectory)
                    .toList();
        }
    }

    private static String read(String file) throws IOException {
        return Files.readString(HOME.resolve(file));
    }
}
