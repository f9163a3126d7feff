package dev.ordeal.workloads.workload;

import dev.ordeal.checker.Check;
import dev.ordeal.checker.model.Model;
import dev.ordeal.nemesis.docker.ContainerLauncher;
import dev.ordeal.nemesis.system.Systems;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The facet of a system that a JUnit test has put together. A plan names it `test:com.example.EtcdTest#method`, and any process with
/// the test's classes gets it by calling that method.
public interface JavaTest {

    /// Begins the name of such a system.
    String PREFIX = "test:";

    /// The property with the directory in which the tests were started. A simulation has another working directory.
    String PROJECT = "ordeal.project";

    static Path projectDirectory() {
        return Path.of(System.getProperty(PROJECT, "")).toAbsolutePath();
    }

    /// Returns the names of the parts that have different [fingerprints][#fingerprints] in two calls of a test.
    static List<String> findDifferences(Map<String, String> one, Map<String, String> other) {
        return one.keySet().stream()
                .filter(part -> other.containsKey(part) && !other.get(part).equals(one.get(part)))
                .sorted()
                .toList();
    }

    static boolean isName(String system) {
        return system.startsWith(PREFIX);
    }

    /// Empty if this is the name of another kind of system.
    ///
    /// @throws dev.ordeal.nemesis.system.InvalidSystemException if the test cannot be called
    static Optional<JavaTest> named(String system) {
        return isName(system)
                ? Systems.named(system).filter(JavaTest.class::isInstance).map(JavaTest.class::cast)
                : Optional.empty();
    }

    /// The workload of the test; empty if it uses a registered one.
    Optional<Workload> testWorkload();

    /// The test's model; empty if it has none.
    Optional<Model<?>> testModel();

    /// The check with the test's model, which replaces the workload's checks of the data; empty if it has none.
    Optional<Check> modelCheck();

    /// The checks that the test adds.
    List<Check> addedChecks();

    /// The jars and directories with which the command line can call the test.
    List<Path> testClassPath();

    /// The options with which another JVM sees the system properties of the test.
    List<String> jvmOptions();

    /// The system properties that the build has given the test.
    TestProperties buildProperties();

    /// A digest of each part of the test, by a name for the user. They are the same in every JVM that gets the same test.
    Map<String, String> fingerprints();

    /// Creates what starts the containers of a run; empty if the test leaves that to Ordeal.
    Optional<ContainerLauncher> createLauncher();
}
