package dev.ordeal.workloads.session;

import dev.ordeal.checker.Check;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.nemesis.system.InvalidSystemException;
import dev.ordeal.workloads.workload.JavaTest;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What a record stores of the checks that a [JavaTest] has passed as objects: their names, and the test that has them.
///
/// @param system the name by which the test is found
/// @param needsExactValues whether no text of the history may be taken for a number, since only the test knows what its values mean
public record TestChecks(String system, List<String> names, boolean needsExactValues) {

    /// Empty unless the system is that of a test with checks or a workload of its own.
    static Optional<TestChecks> of(String system) {
        return JavaTest.named(system)
                .map(test ->
                        new TestChecks(
                                system,
                                checksOf(test).map(Check::name).toList(),
                                test.testWorkload().isPresent() || test.modelCheck().isPresent()))
                .filter(checks -> !checks.names.isEmpty());
    }

    private static Stream<Check> checksOf(JavaTest test) {
        return Stream.concat(test.modelCheck().stream(), test.addedChecks().stream());
    }

    /// Gets the checks from the test. Those that this process cannot get are undecided.
    Stream<Check> load() {
        List<Check> found;
        String problem;
        try {
            Optional<JavaTest> test = JavaTest.named(system);
            found = test.stream().flatMap(TestChecks::checksOf).toList();
            problem =
                    test.isPresent()
                            ? "which no longer has it"
                            : "whose classes are not loaded: name its class path with --plugins";
        } catch (InvalidSystemException e) {
            found = List.of();
            problem = "which cannot be called: " + e.getMessage();
        }
        return pick(found, problem);
    }

    private Stream<Check> pick(List<Check> found, String problem) {
        return names.stream()
                .map(name ->
                        found.stream()
                                .filter(check -> check.name().equals(name))
                                .findFirst()
                                .orElseGet(() -> notRun(name, problem)));
    }

    private Check notRun(String name, String problem) {
        String why = "the check %s belongs to %s, %s".formatted(name, system, problem);
        Finding finding =
                Finding.undecided(name, UndecidedReason.NOT_RUN, new Verdict.Undecided(why));
        return Check.of(name, (record, bounds) -> finding);
    }
}
