package dev.ordeal.virtual.agent;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

/// Skips the tests that need the agent on a machine without a JDK for it.
public final class SimulatingJvm {
    private SimulatingJvm() {}

    public static void assumeInstalled() {
        assumeTrue(ChildJvm.find(System.getenv()).isPresent(), "virtual time needs a JDK 25");
    }
}
