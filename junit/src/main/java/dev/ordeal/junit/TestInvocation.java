package dev.ordeal.junit;

import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What JUnit and the user's properties say about one invocation of a test with a whole system.
///
/// @param testClass the class of the instance, which may have inherited the method
/// @param name the qualified name of the test
/// @param replayedPlan from `-Dordeal.plan`; null: none
/// @param cluster from `-Dordeal.cluster`; null: the test's own
/// @param keeps from `-Dordeal.keep`
record TestInvocation(
        Class<?> testClass,
        Method method,
        String name,
        @Nullable Path replayedPlan,
        @Nullable String cluster,
        boolean keeps) {

    /// The directory of the test's regression files, among its resources.
    Path regressionDirectory() {
        return regressionDirectory(name);
    }

    static Path regressionDirectory(String test) {
        return Ordeal.projectFile("src/test/resources/ordeal/" + test);
    }

    /// The command that runs a stored plan with this test.
    RerunCommand replayCommand(Path plan) {
        return RerunCommand.of(testClass, method.getName()).with("ordeal.plan", plan);
    }

    /// Checks that the JVM of a simulation can call the test method, which it can only pass an [Ordeal].
    void requireCallableInSimulation() {
        TestRecall.requireNoParameters(testClass);
        for (Class<?> type : List.of(method.getParameterTypes())) {
            if (type != Ordeal.class) {
                throw new IllegalArgumentException(
                        "a simulation calls %s again in another process, where it gets no %s: let it take only the Ordeal, which has folder() for temporary files"
                                .formatted(method.getName(), type.getSimpleName()));
            }
        }
    }
}
