package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.system.Attached;
import dev.ordeal.nemesis.system.ClientSessions;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.workload.JavaTest;
import java.util.List;

/// Whether the nodes of a run may have data from before it.
public enum OldDataRisk {
    /// The nodes start empty.
    NONE,

    /// The run starts new nodes, but the user's image or start command may bring data along.
    FROM_IMAGE,

    /// The nodes were running before, so every earlier run has left its data there.
    FROM_EARLIER_RUNS;

    /// The packages of Ordeal's own adapters, which start their nodes on empty directories.
    private static final List<String> OWN_ADAPTERS =
            List.of("dev.ordeal.systems.", "dev.ordeal.descriptions.", "dev.ordeal.lab.raft.");

    public static OldDataRisk of(Scenario scenario) {
        RunSpec spec = scenario.spec();
        // Nodes that record what they apply are checked from their first entry on.
        if (spec.nodesRecordElections()) {
            return NONE;
        }
        return KnownSystems.named(spec.system()).map(OldDataRisk::of).orElse(NONE);
    }

    private static OldDataRisk of(TestedSystem system) {
        if (system instanceof Attached attached && !attached.removesItsNodes()) {
            return FROM_EARLIER_RUNS;
        }
        // Only the model of such a test knows what an empty key answers.
        if (system instanceof JavaTest test && test.modelCheck().isPresent()) {
            return NONE;
        }
        boolean isDescribed = system instanceof ClientSessions;
        return isDescribed
                        || OWN_ADAPTERS.stream().noneMatch(system.getClass().getName()::startsWith)
                ? FROM_IMAGE
                : NONE;
    }
}
