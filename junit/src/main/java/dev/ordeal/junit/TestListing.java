package dev.ordeal.junit;

import dev.ordeal.results.record.OrdealBuild;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.workloads.workload.JavaTest;
import dev.ordeal.workloads.workload.ListedTest;
import dev.ordeal.workloads.workload.ListedTest.Kind;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.opentest4j.TestAbortedException;

/// The invocation with which a build tells the command line about a test: what it runs, and its class path, directory and properties.
/// The method is called, but `run()` and `explore(…)` return at once. JUnit reports the test as skipped.
final class TestListing implements TestTemplateInvocationContext, InvocationInterceptor {
    /// In place of the number of a run: the method is called to its end.
    static final int ALL_RUNS = Integer.MAX_VALUE;

    private final SystemName name;
    private final Ordeal ordeal;
    private final Path directory;

    /// @param directory gets a file for each [ListedTest]
    TestListing(ExtensionContext context, Path directory) {
        this.name = nameAllRuns(context.getRequiredTestClass(), context.getRequiredTestMethod());
        this.ordeal = Ordeal.forRecall(name);
        this.directory = directory;
    }

    static SystemName nameAllRuns(Class<?> testClass, Method method) {
        return new SystemName(testClass.getName(), method.getName(), ALL_RUNS, null);
    }

    @Override
    public List<Extension> getAdditionalExtensions() {
        return List.of(this, new OrdealParameter(ordeal));
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<@Nullable Void> invocation,
            ReflectiveInvocationContext<Method> call,
            ExtensionContext context) {
        ordeal.instances.addAll(context.getRequiredTestInstances().getAllInstances());
        Throwable failure = null;
        try {
            if (call.getExecutable().getAnnotation(OrdealTest.class).repeatable()) {
                invocation.skip();
            } else {
                invocation.proceed();
            }
        } catch (Throwable e) {
            failure = e;
        }
        ListedTest.Module module =
                new ListedTest.Module(
                        JavaTest.projectDirectory().toString(),
                        TestJvm.classPath().stream().map(Path::toString).toList(),
                        BuildProperties.getWithSecrets());
        for (ListedTest test : describe(name, ordeal, failure, module)) {
            StoredJson.write(directory.resolve(UUID.randomUUID() + ".json"), test);
        }
        throw new TestAbortedException("the test was only listed, for the command line");
    }

    /// Describes the runs that a test method has started with this parameter.
    ///
    /// @param failure what the method threw; null: nothing
    /// @param module null if no build has called the method
    static List<ListedTest> describe(
            SystemName method,
            Ordeal ordeal,
            @Nullable Throwable failure,
            ListedTest.@Nullable Module module) {
        // What a test asserts after its runs cannot hold without them.
        boolean hasFailed =
                failure != null
                        && !(failure instanceof TestAbortedException)
                        && !(failure instanceof AssertionError && !ordeal.startedRuns.isEmpty());
        if (hasFailed || ordeal.startedRuns.isEmpty()) {
            return List.of(
                    new ListedTest(
                            new SystemName(method.testClass(), method.method(), 1, null).toString(),
                            Kind.WITHOUT_SYSTEM,
                            "",
                            hasFailed ? "it failed with " + failure : "",
                            describeBuild(module, Map.of())));
        }
        return ordeal.startedRuns.stream().map(run -> describe(run, module)).toList();
    }

    private static ListedTest describe(WrittenRun run, ListedTest.@Nullable Module module) {
        return new ListedTest(
                run.name().withSeed(null).toString(),
                run.isSearch() ? Kind.SEARCH : Kind.RUN,
                run.chosenWorkload().name(),
                run.test().isSingleUse(run.chosenCluster())
                        ? "its system can run only once: let Ordeal start the nodes, with a TestServer or an ordeal.yaml"
                        : "",
                describeBuild(module, run.test().parts.fingerprints));
    }

    private static ListedTest.@Nullable Built describeBuild(
            ListedTest.@Nullable Module module, Map<String, String> fingerprints) {
        return module == null
                ? null
                : new ListedTest.Built(OrdealBuild.CURRENT.version(), module, fingerprints);
    }
}
