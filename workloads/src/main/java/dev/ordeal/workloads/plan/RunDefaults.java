package dev.ordeal.workloads.plan;

import dev.ordeal.workloads.plan.RunSpec.ClusterKind;

/// What a run has unless somebody chooses otherwise: on the command line, in a suite, and in a JUnit test.
public final class RunDefaults {
    public static final int CLIENTS = 15;

    /// Operations in a second, of all clients together.
    public static final int RATE = 150;

    public static final int KEYS = 10;

    /// How long a client waits for an answer.
    public static final int TIMEOUT_SECONDS = 1;

    public static final ClusterKind CLUSTER = ClusterKind.PROCESS;

    private RunDefaults() {}
}
