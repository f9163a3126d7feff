import static org.junit.jupiter.api.Assertions.assertNull;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A project with only Ordeal's libraries has none of the files by which frameworks choose their behavior.
class UnchangedTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "org/apache/hc/client5/http/classic/HttpClient.class",
                "org/slf4j/Logger.class",
                "META-INF/services/org.slf4j.spi.SLF4JServiceProvider",
                "META-INF/services/com.fasterxml.jackson.databind.Module",
                "META-INF/services/org.junit.jupiter.api.extension.Extension",
                "META-INF/services/java.sql.Driver",
                "META-INF/resources/",
                "junit-platform.properties",
                "logback.xml"
            })
    void theClassPathLacks(String file) {
        assertNull(ClassLoader.getSystemResource(file));
    }
}
