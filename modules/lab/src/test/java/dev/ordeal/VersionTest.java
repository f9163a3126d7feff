package dev.ordeal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Every file that names a version of ours names the same one. `.ci/version` changes all of them.
final class VersionTest {
    private static final Path HOME = Path.of(System.getProperty("ordeal.home"));

    /// What stands behind the name of one of our libraries, in XML or as coordinates.
    private static final Pattern VERSION =
            Pattern.compile(
                    "(?:<artifactId>ordeal[\\w-]*</artifactId>\\s*<version>|<ordeal\\.version>|dev\\.ordeal:ordeal-[\\w-]+:)([\\w.-]*\\w)");

    @Test
    void allFilesNameTheSameVersion() throws IOException {
        List<String> versions = new ArrayList<>();
        for (Path file : files()) {
            for (MatchResult found : VERSION.matcher(Files.readString(file)).results().toList()) {
                versions.add(found.group(1));
            }
        }
        assertThat(versions).hasSizeGreaterThan(20).containsOnly(versions.getFirst());
    }

    private static List<Path> files() throws IOException {
        List<Path> files = new ArrayList<>();
        files.add(HOME.resolve("pom.xml"));
        files.add(HOME.resolve("README.md"));
        files.add(HOME.resolve("examples/junit/pom.xml"));
        files.add(HOME.resolve("examples/jepsen/pom.xml"));
        files.addAll(Modules.findInEach("pom.xml"));
        try (Stream<Path> pages = Files.walk(HOME.resolve("docs"))) {
            pages.filter(page -> page.toString().endsWith(".md")).forEach(files::add);
        }
        return files;
    }
}
