package dev.ordeal.cli.run;

import dev.ordeal.cli.terminal.Choices;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.WrittenTest;
import dev.ordeal.workloads.workload.JavaTest;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The system and the workload of a command that does not name them.
final class SystemDefault {
    static final String DESCRIPTION = "ordeal.yaml";

    private SystemDefault() {}

    /// The built-in workloads test our own service, and everything else needs a description.
    ///
    /// @param workload null if the command names none
    static String forWorkload(@Nullable String workload) {
        return workload == null || Set.of(OwnLoad.OPERATIONS, OwnLoad.TESTS).contains(workload)
                ? DESCRIPTION
                : RunSpec.DEFAULT_SYSTEM;
    }

    /// Returns the name by which a plan with this seed refers to a system. That of a Java test has the seed if the test asks for it, and the
    /// user has not typed another.
    static String nameForSeed(String typed, long seed) {
        return JavaTest.isName(typed)
                        && !typed.contains("/seed-")
                        && Choices.system(typed) instanceof WrittenTest test
                ? test.nameForSeed(seed)
                : typed;
    }

    static String workloadOf(TestedSystem system) {
        if (system instanceof WrittenTest test) {
            return test.chosenWorkload().name();
        }
        Set<String> claimed = system.claims().levels().keySet();
        return claimed.contains(OwnLoad.OPERATIONS)
                ? OwnLoad.OPERATIONS
                : claimed.iterator().next();
    }
}
