package dev.ordeal.cli.terminal;

import dev.ordeal.search.regression.Regression;
import dev.ordeal.search.regression.RegressionFile;
import dev.ordeal.workloads.session.RestoredProperties;
import dev.ordeal.workloads.session.RunOrigin;
import dev.ordeal.workloads.session.TestOrigin;
import dev.ordeal.workloads.workload.JavaTest;
import dev.ordeal.workloads.workload.TestProperties;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Prepares this JVM to call the Java test of a stored plan as its build did, and refuses a test that turns out to be another one.
public final class StoredTests {
    private StoredTests() {}

    /// Does nothing for the plans of other systems.
    ///
    /// @param file a plan in its record, or a regression file
    public static void prepare(Path file) {
        if (!RegressionFile.isOfJavaTest(file)) {
            return;
        }
        WrongArgument.ifRefused(() -> {
            Optional<TestProperties> kept = RegressionFile.readProperties(file);
            Optional<RunOrigin> origin =
                    kept.isPresent()
                            ? Optional.empty()
                            : RunOrigin.in(
                                    Objects.requireNonNull(file.toAbsolutePath().getParent()));
            Optional<TestOrigin> ownTest =
                    origin.filter(RunOrigin::belongsToUser).map(RunOrigin::test);
            String system = RegressionFile.readSystem(file);
            if (ProjectTests.needsBuild(system)) {
                ProjectTests.load(
                        system,
                        kept.or(() -> ownTest.map(TestOrigin::properties))
                                .orElse(TestProperties.NONE));
            } else {
                kept.ifPresent(RestoredProperties::restore);
                ownTest.ifPresent(StoredTests::restore);
                // This call fails with the cause if the plugins lack a part of the class path.
                var _ = Choices.system(system);
            }
            if (ownTest.isEmpty()) {
                origin.map(RunOrigin::test).ifPresent(StoredTests::requireProperties);
            }
            return file;
        });
    }

    /// Refuses a Java test that is not the one whose finding a regression file keeps. Returns the regression. A test that comes from its
    /// build may have changed, since it has been compared with what JUnit makes of it today.
    public static Regression requireKeptTest(Path file, Regression regression) {
        String system = regression.plan().spec().system();
        List<String> differences =
                JavaTest.named(system)
                        .filter(test -> !ProjectTests.needsBuild(system))
                        .map(test -> RegressionFile.findDifferences(file, test))
                        .orElse(List.of());
        WrongArgument.when(
                !differences.isEmpty(),
                "%s is not the test that found the bug of %s: it differs in %s. It has changed, or depends on a JUnit extension or a secret. Let its build retest that file; or, if the difference does not matter, remove it from fingerprints in the file",
                system,
                file,
                String.join(", ", differences));
        return regression;
    }

    /// Checks that the user has set the properties of somebody else's record. They are not restored, because one may name a program.
    private static void requireProperties(TestOrigin test) {
        List<String> unset = test.properties().findUnset();
        WrongArgument.when(
                !unset.isEmpty(),
                "the run belongs to another user or machine, and its test had the system properties %s: see its origin.json, and set them with -D",
                String.join(", ", unset));
    }

    private static void restore(TestOrigin test) {
        test.restore();
        List<String> differences = test.findDifferences();
        WrongArgument.when(
                !differences.isEmpty(),
                "%s is not the recorded test here: it differs in %s. It has changed, or depends on a JUnit extension or a secret. Run it with its build, as the line \"to replay\" of its failure shows",
                test.system(),
                String.join(", ", differences));
    }
}
