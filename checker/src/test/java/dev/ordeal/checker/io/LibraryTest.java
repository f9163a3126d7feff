package dev.ordeal.checker.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LibraryTest {
    @TempDir private Path directory;

    @ParameterizedTest
    @CsvSource({
        "2.9, 2.19.0, true",
        "2.20, 2.20.0, false",
        "5.3, 5.3.1, true",
        "3.0.1, 2.9, false"
    })
    void versionsAreComparedByTheirNumbers(String version, String other, boolean isOlder) {
        assertThat(Library.isOlder(version, other)).isEqualTo(isOlder);
    }

    @ParameterizedTest
    @CsvSource({
        "2.13.4.2, 2.13.4, 'Ordeal needs com.fasterxml.jackson.core:jackson-databind 2.19.0 or newer, but this project has 2.13.4.2'",
        "2.21.1, 2.20.2, 'jackson-databind 2.21.1 needs com.fasterxml.jackson.core:jackson-core 2.21 or newer, but this project has 2.20.2'"
    })
    void theFirstUseOfJacksonNamesThePartThatIsTooOld(String databind, String core, String message)
            throws Exception {
        URL[] classPath = {
            findLocation(Json.class),
            findLocation(JsonProperty.class),
            copyJar(ObjectMapper.class, "jackson-databind-" + databind),
            copyJar(JsonFactory.class, "jackson-core-" + core)
        };
        try (var project = new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader())) {
            assertThatThrownBy(() -> Class.forName(Json.class.getName(), true, project))
                    .hasMessageStartingWith(message);
        }
    }

    /// `.ci/outside` tests the versions in that table.
    @Test
    void theManualStatesEachOldestVersion() throws IOException {
        Path page = Path.of(System.getProperty("ordeal.home"), "docs/reference/libraries.md");

        assertThat(Files.readString(page))
                .contains(
                        Stream.of(Library.values())
                                .map(each ->
                                        "| `%s` | %s |".formatted(each.coordinates, each.oldest))
                                .toList());
    }

    private static URL findLocation(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    private URL copyJar(Class<?> type, String name) throws Exception {
        Path jar = Path.of(findLocation(type).toURI());
        return Files.copy(jar, directory.resolve(name + ".jar")).toUri().toURL();
    }
}
