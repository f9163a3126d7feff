package dev.ordeal.junit;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;

/// A seed of a test for another JVM.
///
/// @param steps the file for its steps; null if they are not needed
/// @param races whether they are looked for
/// @param explain whether the reply is to say how the threads interleaved
record Request(
        Test test,
        long seed,
        String folder,
        @Nullable String steps,
        boolean races,
        boolean explain) {
    /// A test as JUnit knows it.
    ///
    /// @param id JUnit's unique one
    /// @param classes the outermost first
    /// @param temporary the folder for its [TemporaryFolders]
    /// @param configuration of JUnit, as far as it decides how a test is run
    /// @param fields their [fingerprints][TestFingerprints] after the extensions have run, and before any `@BeforeEach`
    record Test(
            String id,
            List<String> classes,
            String method,
            String temporary,
            Map<String, String> configuration,
            Map<String, String> fields) {
        private static final String JUPITER = "[engine:junit-jupiter]";

        /// JUnit does not list the parameters that a build has set.
        private static final List<String> PASSED_ON =
                List.of(
                        "junit.jupiter.testinstance.lifecycle.default",
                        "junit.jupiter.extensions.testinstantiation.extensioncontextscope.default",
                        "junit.jupiter.extensions.autodetection.enabled",
                        "junit.jupiter.extensions.autodetection.include",
                        "junit.jupiter.extensions.autodetection.exclude");

        /// The test that an invocation, such as `seed 7`, belongs to.
        static Test of(ExtensionContext invocation, Path temporary) {
            Map<String, String> configuration = new TreeMap<>();
            for (String key : PASSED_ON) {
                invocation
                        .getConfigurationParameter(key)
                        .ifPresent(value -> configuration.put(key, value));
            }
            String id = invocation.getParent().orElseThrow().getUniqueId();
            // In a suite, the id begins with that of the suite.
            return new Test(
                    id.substring(id.lastIndexOf(JUPITER)),
                    invocation.getRequiredTestInstances().getAllInstances().stream()
                            .map(instance -> instance.getClass().getName())
                            .toList(),
                    invocation.getRequiredTestMethod().toString(),
                    temporary.toString(),
                    configuration,
                    TestFingerprints.ofFields(
                            invocation.getRequiredTestInstances().getAllInstances()));
        }
    }

    Request with(long otherSeed, String otherFolder, @Nullable String otherSteps) {
        return new Request(test, otherSeed, otherFolder, otherSteps, races, explain);
    }

    Request explaining() {
        return new Request(test, seed, folder, steps, races, true);
    }
}
