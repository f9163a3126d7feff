package dev.ordeal.cli.run;

import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.plan.RunSpec;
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

    static String workloadOf(TestedSystem system) {
        Set<String> claimed = system.claims().levels().keySet();
        return claimed.contains(OwnLoad.OPERATIONS)
                ? OwnLoad.OPERATIONS
                : claimed.iterator().next();
    }
}
