package dev.ordeal.search.planning;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.search.coverage.Features;
import dev.ordeal.search.strategy.Window;
import dev.ordeal.virtual.world.SyscallCounter;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.Scenario;
import java.io.Serializable;
import java.util.Optional;

/// What the first start of a try has cost, in system calls. CPU time would give a seed another search each time.
///
/// @param callsOfStart of all nodes, until the load began
/// @param callsPerSecond in each virtual second of the load
public record StartCost(long callsOfStart, long callsPerSecond) implements Serializable {
    /// A JVM that loads a server's libraries makes more calls than this, and a native server far fewer.
    private static final long EXPENSIVE_CALLS_PER_NODE = 3_500;

    /// A starting program loads and compiles code between its calls. In ZooKeeper, one costs as much CPU as about ten of the load.
    private static final long WEIGHT_OF_CALL_IN_START = 10;

    /// How many calls of the load cost as much as the start.
    public long inCallsOfLoad() {
        return WEIGHT_OF_CALL_IN_START * callsOfStart;
    }

    /// Empty if its nodes start cheaply.
    static Optional<StartCost> of(Scenario plan, Outcome outcome) {
        SyscallCounter.Counts calls = outcome.trace().syscalls();
        if (calls.inStart() < EXPENSIVE_CALLS_PER_NODE * plan.spec().nodes()) {
            return Optional.empty();
        }
        History history = outcome.history();
        long sinceLoadNanos = history.endNanos() - Features.phaseNanos(history, RunPhase.LOAD);
        return Optional.of(
                new StartCost(
                        calls.inStart(),
                        (calls.inLoad() + calls.afterLoad())
                                / Math.max(1, sinceLoadNanos / Window.SECOND)));
    }
}
