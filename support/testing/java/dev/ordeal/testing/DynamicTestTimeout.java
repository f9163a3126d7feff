package dev.ordeal.testing;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;

/// Gives each test of a `@TestFactory` the default time limit. JUnit limits only the factory method itself.
public final class DynamicTestTimeout implements InvocationInterceptor {
    @Override
    public void interceptDynamicTest(
            Invocation<Void> test, DynamicTestInvocationContext unused, ExtensionContext context)
            throws Throwable {
        // The build gives it in seconds, as in "300s".
        Optional<Duration> limit =
                context.getConfigurationParameter(
                        "junit.jupiter.execution.timeout.default",
                        seconds -> Duration.parse("PT" + seconds));
        if (limit.isPresent()) {
            assertTimeoutPreemptively(limit.get(), test::proceed);
        } else {
            test.proceed();
        }
    }
}
