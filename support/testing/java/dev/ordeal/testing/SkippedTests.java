package dev.ordeal.testing;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;
import org.opentest4j.TestAbortedException;

/// Prints why the tests of a class were skipped, once for each reason. Maven only counts them.
public final class SkippedTests implements TestWatcher, AfterAllCallback {
    private final Set<String> printed = ConcurrentHashMap.newKeySet();

    /// An assumption of `@BeforeAll` skips the whole class.
    @Override
    public void afterAll(ExtensionContext context) {
        context.getExecutionException()
                .filter(TestAbortedException.class::isInstance)
                .ifPresent(cause -> testAborted(context, cause));
    }

    @Override
    public void testAborted(ExtensionContext context, @Nullable Throwable cause) {
        String reason = cause == null ? "" : String.valueOf(cause.getMessage());
        String line =
                "skipped tests of %s: %s"
                        .formatted(
                                context.getRequiredTestClass().getSimpleName(),
                                reason.replaceFirst("^Assumption failed: ", ""));
        if (printed.add(line)) {
            System.out.println(line);
        }
    }
}
