package dev.ordeal.cli.terminal;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.workloads.plan.RunSpec;

/// The line with which a command names the system that it tests.
public final class SystemLine {
    private SystemLine() {}

    public static String of(String system) {
        return "testing "
                + Printable.line(system)
                + (system.equals(RunSpec.DEFAULT_SYSTEM) ? ", Ordeal's built-in Raft service" : "");
    }
}
