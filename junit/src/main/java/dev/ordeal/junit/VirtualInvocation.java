package dev.ordeal.junit;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;

/// The only invocation of a test in virtual time. It judges nothing: the JVM of the build does that.
final class VirtualInvocation
        implements TestTemplateInvocationContext,
                AfterTestExecutionCallback,
                LifecycleMethodExecutionExceptionHandler,
                InvocationInterceptor {
    /// The one that is due, for [OrdealExtension], which JUnit creates. Null in the JVM of the build.
    static volatile @Nullable VirtualInvocation due;

    private final Ordeal ordeal;
    private volatile boolean begun;
    private volatile boolean passed;

    VirtualInvocation(Ordeal ordeal) {
        this.ordeal = ordeal;
    }

    /// Whether a failure is that of an extension that needs the real world. In the JVM of the build, all of them let the test begin.
    boolean isOfAnExtension(Throwable failure) {
        boolean refused =
                Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                        .anyMatch(cause ->
                                String.valueOf(cause.getMessage()).contains("in virtual time"));
        return !begun || (passed && refused);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable thrown)
            throws Throwable {
        begun = true;
        throw thrown;
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<@Nullable Void> invocation,
            ReflectiveInvocationContext<Method> method,
            ExtensionContext context)
            throws Throwable {
        begun = true;
        invocation.proceed();
        passed = true;
    }

    @Override
    public String getDisplayName(int invocationIndex) {
        return "seed " + ordeal.seed();
    }

    @Override
    public List<Extension> getAdditionalExtensions() {
        return List.of(this, new OrdealParameter(ordeal));
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        if (context.getExecutionException().isEmpty()) {
            ordeal.closeChaos();
        }
    }
}
