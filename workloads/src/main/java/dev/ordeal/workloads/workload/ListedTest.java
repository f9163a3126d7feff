package dev.ordeal.workloads.workload;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What a test method does, as a call of it has shown that started no node. A method has an entry for each of its calls of `run()` or
/// `explore(…)`, or else one without a system.
///
/// @param system the name of its [JavaTest], without a seed
/// @param workload its name; empty if the test has no system
/// @param refusal why only JUnit can run this test of a system; empty if the command line can too
/// @param built null if the command line has called the method itself
public record ListedTest(
        String system, Kind kind, String workload, String refusal, @Nullable Built built) {
    /// The property that makes a build list its tests instead of running them. It names the directory for their entries, which are
    /// JSON files.
    public static final String PROPERTY = "ordeal.list";

    public enum Kind {
        RUN,
        SEARCH,
        /// The test makes its own calls, and has no plan.
        WITHOUT_SYSTEM
    }

    /// How JUnit has called the test in its build.
    ///
    /// @param version of Ordeal's libraries there
    /// @param fingerprints of the test's parts, as [JavaTest#fingerprints] returns them
    public record Built(String version, Module module, Map<String, String> fingerprints) {}

    /// What a build gives the JVM for the tests of one of its modules.
    ///
    /// @param properties the system properties, including the values of secrets
    public record Module(
            String directory, List<String> classPath, Map<String, String> properties) {}

    /// Lists the tests that this JVM can load. [java.util.ServiceLoader] finds its implementation.
    public interface Source {
        /// Calls the selected test methods, without starting their runs.
        ///
        /// @param selector its class must have its whole name
        List<ListedTest> list(TestSelector selector);
    }
}
