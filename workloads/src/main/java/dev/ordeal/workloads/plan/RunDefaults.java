package dev.ordeal.workloads.plan;

import dev.ordeal.workloads.plan.RunSpec.ClusterKind;

/// What a run has unless somebody chooses otherwise: on the command line, in a suite, and in a JUnit test.
public final class RunDefaults {
    /// Real nodes also get [SpareClients].
    public static final int CLIENTS = 15;

    /// Operations in a second, of all clients together. On real nodes, it is the highest rate that a run may choose.
    public static final int RATE = 150;

    public static final int KEYS = 10;

    /// How long a client waits for an answer.
    public static final int TIMEOUT_SECONDS = 1;

    public static final ClusterKind CLUSTER = ClusterKind.PROCESS;

    private RunDefaults() {}

    /// Whether such a run chooses the rate and the clients that its user has left open. A simulation must not depend on the
    /// machine, and test commands have a pace of their own.
    public static boolean fitsLoadToMachine(RunSpec spec) {
        return spec.cluster().isRealTime()
                && spec.workload()
                        .own()
                        .filter(own -> own.pace() != null || own.usesTemplates())
                        .isEmpty();
    }
}
