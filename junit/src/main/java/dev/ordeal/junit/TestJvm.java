package dev.ordeal.junit;

import dev.ordeal.workloads.workload.JavaTest;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What another JVM must know of this one to run its tests.
final class TestJvm {

    /// The property with the [fingerprints][TestFingerprints] that the test must have in a simulation.
    static final String FINGERPRINTS = "ordeal.fingerprints";

    /// The properties that every JVM sets for itself, or that the build tool has set.
    private static final Pattern OF_THE_JVM =
            Pattern.compile(
                    """
                    (java|jdk|sun|surefire|org\\.gradle)\\..* | basedir | localRepository | os\\.(name|arch|version)
                    | user\\.(name|home|dir|timezone|(language|country|region|script|variant)(\\..*)?)
                    | (file|path|line)\\.separator | (file|native|stdin|stdout|stderr)\\.encoding
                    """,
                    Pattern.COMMENTS);

    /// The properties that differ between a run and its replay, or that libraries set when they are first used.
    private static final Pattern OF_THE_INVOCATION =
            Pattern.compile(
                    "test|(maven|jna|jnidispatch|ordeal\\.(plan|keep|seeds?|cluster|hosts|ssh|project|fingerprints))\\b.*");

    private TestJvm() {}

    /// Whether Gradle has started this JVM.
    static boolean isOfGradle() {
        return System.getProperty("org.gradle.test.worker") != null;
    }

    /// Returns the user's system properties as options, in a fixed order.
    static List<String> propertyOptions() {
        return userProperties().map(TestJvm::toOption).toList();
    }

    /// Returns the options for a simulation in which a test of a system is called again.
    static List<String> optionsForSystemTests(Map<String, String> fingerprints) {
        return Stream.concat(
                        testProperties().map(TestJvm::toOption),
                        Stream.of(
                                "-D" + JavaTest.PROJECT + "=" + JavaTest.projectDirectory(),
                                "-D" + FINGERPRINTS + "=" + TestFingerprints.format(fingerprints)))
                .toList();
    }

    /// Returns the names of the user's properties that are the same for a run and its replay.
    static Stream<String> testProperties() {
        return userProperties().filter(OF_THE_INVOCATION.asMatchPredicate().negate());
    }

    private static Stream<String> userProperties() {
        return new TreeSet<>(System.getProperties().stringPropertyNames())
                .stream().filter(OF_THE_JVM.asMatchPredicate().negate());
    }

    private static String toOption(String property) {
        return "-D" + property + "=" + System.getProperty(property);
    }

    /// Returns the class path of the tests. That of Surefire's JVM is a temporary jar which only names the others.
    static List<Path> classPath() {
        String entries =
                System.getProperty(
                        "surefire.test.class.path", System.getProperty("java.class.path"));
        return Stream.of(entries.split(File.pathSeparator, -1))
                .filter(entry -> !entry.isEmpty())
                .map(entry -> Path.of(entry).toAbsolutePath())
                .filter(Files::exists)
                .toList();
    }
}
