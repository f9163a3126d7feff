package dev.ordeal.results.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OrdealBuildTest {
    @ParameterizedTest
    @CsvSource({
        "365a9e97-dirty,   $Format:%H$,                              365a9e97-dirty",
        "'',               365a9e9700000000000000000000000000000000, 365a9e97",
        "${ordeal.commit}, $Format:%H$,                              unknown"
    })
    void commitComesFromGitOrFromASourceArchive(String commit, String exported, String expected) {
        Properties properties = new Properties();
        properties.putAll(Map.of("version", "1.2.3", "commit", commit, "exported", exported));

        assertThat(OrdealBuild.of(properties)).hasToString("1.2.3 (commit " + expected + ")");
    }
}
