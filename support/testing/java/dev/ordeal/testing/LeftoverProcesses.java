package dev.ordeal.testing;

import static org.junit.platform.commons.support.AnnotationSupport.findAnnotatedMethods;
import static org.junit.platform.commons.support.HierarchyTraversalMode.TOP_DOWN;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Ends the processes that tests leave running: those of a failed test at once, and all others with their class. The tests of a class
/// with `@AfterAll` may share a cluster, so all of their processes end with the class.
///
/// A process does not tell which thread started it. So while other tests run in this JVM, the last of them ends the processes.
public final class LeftoverProcesses
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
    private int runningClasses;
    private int runningTests;
    private boolean testFailed;
    private Set<ProcessHandle> beforeTests = Set.of();

    @Override
    public synchronized void beforeAll(ExtensionContext context) {
        runningClasses++;
    }

    @Override
    public synchronized void beforeEach(ExtensionContext context) {
        if (runningTests++ == 0) {
            beforeTests = StartedProcesses.find();
            testFailed = false;
        }
    }

    @Override
    public synchronized void afterEach(ExtensionContext context) {
        testFailed |= context.getExecutionException().isPresent() && !hasAfterAll(context);
        if (--runningTests == 0 && testFailed) {
            Set<ProcessHandle> leftovers = new HashSet<>(StartedProcesses.find());
            leftovers.removeAll(beforeTests);
            StartedProcesses.end(leftovers);
        }
    }

    private static boolean hasAfterAll(ExtensionContext context) {
        return !findAnnotatedMethods(context.getRequiredTestClass(), AfterAll.class, TOP_DOWN)
                .isEmpty();
    }

    @Override
    public synchronized void afterAll(ExtensionContext context) {
        if (--runningClasses == 0) {
            StartedProcesses.end(StartedProcesses.find());
        }
    }
}
