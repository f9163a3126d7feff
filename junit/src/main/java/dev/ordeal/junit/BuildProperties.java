package dev.ordeal.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.workloads.workload.JavaTest;
import dev.ordeal.workloads.workload.TestProperties;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The system properties that the build has given its tests, without those that tests and libraries set later.
final class BuildProperties {

    /// The properties that steer Ordeal, the build tool or the IDE, and not the test.
    private static final Pattern OF_TOOLS =
            Pattern.compile(
                    """
                    (ordeal|failsafe|idea|jacoco|jacoco-agent|sonar|gpg|style|jansi|env|junit\\.platform)\\..* | skip(Tests|ITs) | .*\\.skip
                    | it\\.test | groups | excludedGroups | argLine | forkCount | reuseForks | trimStackTrace | failIfNoTests
                    | logback\\.configurationFile | slf4j\\.internal\\.verbosity
                    """,
                    Pattern.COMMENTS);

    private static volatile Map<String, String> atStart = read();

    private BuildProperties() {}

    /// Reads them, unless an earlier session has. The initializer of this class does the work.
    static void load() {}

    /// Takes the present properties as those of the build.
    static void remember() {
        atStart = read();
    }

    static TestProperties get() {
        return TestProperties.of(atStart, JavaTest.projectDirectory());
    }

    /// Returns them with the values of secrets.
    static Map<String, String> getWithSecrets() {
        return atStart;
    }

    private static Map<String, String> read() {
        String query = System.getenv().getOrDefault(TestProperties.VARIABLE, "");
        TestProperties.NONE
                .with(decode(query, System.getenv()))
                .valuesIn(JavaTest.projectDirectory())
                .forEach(System::setProperty);
        return TestJvm.testProperties()
                .filter(OF_TOOLS.asMatchPredicate().negate())
                .collect(Collectors.toMap(name -> name, name -> System.getProperty(name, "")));
    }

    /// Returns the value of [TestProperties#VARIABLE] that sets these properties.
    static String encode(TestProperties properties) {
        return properties.with(properties.valuesIn(JavaTest.projectDirectory())).formatAsQuery();
    }

    static Map<String, String> decode(String query, Map<String, String> environment) {
        Map<String, String> properties = new HashMap<>();
        for (String entry : query.split("&", -1)) {
            String[] parts = entry.split("=", 2);
            String name = URLDecoder.decode(parts[0], UTF_8);
            String value =
                    parts.length == 2
                            ? URLDecoder.decode(parts[1], UTF_8)
                            : environment.get(TestProperties.variableOf(name));
            if (!name.isEmpty() && value != null) {
                properties.put(name, value);
            }
        }
        return properties;
    }
}
