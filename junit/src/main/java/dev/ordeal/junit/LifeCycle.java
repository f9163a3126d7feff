package dev.ordeal.junit;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectUniqueId;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.engine.JupiterTestEngine;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/// Lets JUnit run one test in the calling thread, with all that belongs to it: instances, methods before and after it, and extensions.
final class LifeCycle implements TestExecutionListener {
    /// The JVM of the build has decided that the test runs, and limits its real time.
    private static final Map<String, String> LEFT_TO_THE_BUILD =
            Map.of(
                    "junit.jupiter.conditions.deactivate", "*",
                    "junit.jupiter.execution.timeout.mode", "disabled");

    /// Without what the class path registers for all tests: that has seen the test in the JVM of the build.
    private static final Launcher JUPITER_ALONE =
            LauncherFactory.create(
                    LauncherConfig.builder()
                            .enableTestEngineAutoRegistration(false)
                            .enableLauncherSessionListenerAutoRegistration(false)
                            .enableLauncherDiscoveryListenerAutoRegistration(false)
                            .enablePostDiscoveryFilterAutoRegistration(false)
                            .enableTestExecutionListenerAutoRegistration(false)
                            .addTestEngines(new JupiterTestEngine())
                            .build());

    private boolean hasTested;
    private @Nullable Throwable failure;

    private LifeCycle() {}

    /// Runs a test whose classes are those of this thread's class loader.
    ///
    /// @return what failed first; null if the test passed
    static @Nullable Throwable failureOf(Request.Test test) {
        LifeCycle listener = new LifeCycle();
        JUPITER_ALONE.execute(
                LauncherDiscoveryRequestBuilder.request()
                        .selectors(selectUniqueId(test.id()))
                        .enableImplicitConfigurationParameters(false)
                        .configurationParameters(test.configuration())
                        .configurationParameters(LEFT_TO_THE_BUILD)
                        .configurationParameter(
                                "junit.jupiter.tempdir.factory.default",
                                TemporaryFolders.class.getName())
                        .configurationParameter(TemporaryFolders.PARENT, test.temporary())
                        .build(),
                listener);
        if (listener.failure == null && !listener.hasTested) {
            return new IllegalStateException("JUnit did not run " + test.id() + " in simulation");
        }
        return listener.failure;
    }

    @Override
    public void executionFinished(TestIdentifier finished, TestExecutionResult result) {
        hasTested |= finished.isTest();
        if (failure == null) {
            failure = result.getThrowable().orElse(null);
        }
    }
}
