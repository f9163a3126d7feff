package dev.ordeal.junit;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;

/// The only invocation of a test in virtual time. It judges nothing: the JVM of the build does that.
record VirtualInvocation(Ordeal ordeal)
        implements TestTemplateInvocationContext, ParameterResolver, AfterTestExecutionCallback {
    /// The one that is due, for [OrdealExtension], which JUnit creates. Null in the JVM of the build.
    static volatile @Nullable VirtualInvocation due;

    @Override
    public String getDisplayName(int invocationIndex) {
        return "seed " + ordeal.seed();
    }

    @Override
    public List<Extension> getAdditionalExtensions() {
        return List.of(this);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Ordeal.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return ordeal;
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        if (context.getExecutionException().isEmpty()) {
            ordeal.chaos.forEach(Chaos::close);
        }
    }
}
