package dev.ordeal.junit;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineTestKit;

/// Runs a test as a user has written it.
final class UserTests {
    static final String PASSED = "passed";

    private UserTests() {}

    /// Returns the message of each invocation that did not pass, or [#PASSED].
    static String run(Class<?> type, String method, Path results, Map<String, String> properties) {
        List<TestExecutionResult> ends =
                EngineTestKit.engine("junit-jupiter")
                        .configurationParameter("ordeal.folder", results.toString())
                        .configurationParameters(properties)
                        .selectors(
                                DiscoverySelectors.selectMethod(
                                        type, method, Ordeal.class.getName()))
                        .execute()
                        .testEvents()
                        .finished()
                        .map(event -> event.getRequiredPayload(TestExecutionResult.class))
                        .toList();
        String failures =
                ends.stream()
                        .flatMap(end -> end.getThrowable().stream())
                        .map(Throwable::toString)
                        .collect(Collectors.joining("\n"));
        return failures.isEmpty() && !ends.isEmpty() ? PASSED : failures;
    }
}
