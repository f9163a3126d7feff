package dev.ordeal.junit;

import dev.ordeal.nemesis.system.SystemSource;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.workload.ListedTest;
import dev.ordeal.workloads.workload.TestSelector;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// Finds the systems that tests have put together. In a process that does not run the test, it calls the test to get its system.
public final class Instances implements SystemSource, ListedTest.Source {

    /// By name. A simulation loads the classes of tests anew for each run, and this one with them.
    private static final Map<String, Supplier<TestedSystem>> RUNNING = new ConcurrentHashMap<>();

    private static final Map<String, SystemOrdeal> RECALLED = new ConcurrentHashMap<>();

    static void add(String name, Supplier<TestedSystem> system) {
        RUNNING.put(name, system);
    }

    static void remove(String name) {
        RUNNING.remove(name);
    }

    @Override
    public Optional<TestedSystem> named(String name) {
        Supplier<TestedSystem> running = RUNNING.get(name);
        return running != null
                ? Optional.of(running.get())
                : SystemName.parse(name).map(Instances::recall).map(SystemOrdeal::createSystem);
    }

    @Override
    public List<ListedTest> list(TestSelector selector) {
        return TestRecall.list(selector);
    }

    private static synchronized SystemOrdeal recall(SystemName name) {
        SystemOrdeal test = RECALLED.get(name.toString());
        if (test == null) {
            test = TestRecall.recall(name);
            RECALLED.put(name.toString(), test);
        }
        return test;
    }
}
