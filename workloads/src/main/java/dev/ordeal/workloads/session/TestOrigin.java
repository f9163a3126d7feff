package dev.ordeal.workloads.session;

import dev.ordeal.workloads.workload.JavaTest;
import dev.ordeal.workloads.workload.TestProperties;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// How a [JavaTest] was run, so that the command line can call the same test, or tell that it cannot.
///
/// @param system the name by which the test is found
/// @param project the directory of its build
/// @param fingerprints of its parts. They may depend on secrets, so only the user of the run can compare them
public record TestOrigin(
        String system,
        String project,
        TestProperties properties,
        SortedMap<String, String> fingerprints) {

    /// Empty unless the system is that of a test.
    static Optional<TestOrigin> of(String system) {
        return JavaTest.named(system)
                .map(test ->
                        new TestOrigin(
                                system,
                                JavaTest.projectDirectory().toString(),
                                RestoredProperties.of(test),
                                fingerprintsOf(test)));
    }

    private static SortedMap<String, String> fingerprintsOf(JavaTest test) {
        SortedMap<String, String> prints = new TreeMap<>(test.fingerprints());
        prints.replaceAll(Fingerprints::ofSecret);
        return prints;
    }

    /// Gives this JVM the directory and the properties of the test. It must not have called the test yet.
    public void restore() {
        if (Files.isDirectory(Path.of(project))) {
            System.getProperties().putIfAbsent(JavaTest.PROJECT, project);
        }
        RestoredProperties.restore(properties);
    }

    /// Calls the test, and returns the names of the parts in which it differs from the recorded one.
    public List<String> findDifferences() {
        return JavaTest.named(system)
                .map(test -> JavaTest.findDifferences(fingerprints, fingerprintsOf(test)))
                .orElse(List.of());
    }
}
