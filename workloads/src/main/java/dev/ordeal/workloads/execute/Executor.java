package dev.ordeal.workloads.execute;

import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.JudgedRun;

/// Runs plans on one kind of cluster, and judges them by their rules. It prints nothing, and several threads may use it at once.
public sealed interface Executor permits SimulatedExecutor, VirtualExecutor, RealExecutor {
    /// The executor for the cluster of a plan.
    static Executor of(Scenario plan) {
        return of(plan, new Cancellation());
    }

    /// The same, with runs that end within seconds of a cancellation.
    static Executor of(Scenario plan, Cancellation cancellation) {
        return of(plan.spec().cluster(), cancellation);
    }

    static Executor of(ClusterKind cluster, Cancellation cancellation) {
        if (cluster == ClusterKind.SIM) {
            return new SimulatedExecutor(cancellation);
        }
        return cluster.isVirtual()
                ? new VirtualExecutor(cancellation)
                : new RealExecutor(cancellation);
    }

    /// Runs a plan and leaves no record. A violation should be [recorded][#record] before it is reported, which also confirms it.
    ///
    /// @throws RuntimeException if the run could not be set up or judged
    Outcome run(Scenario plan);

    /// Runs the plan of a session, and writes its record and reports. After a cancellation it judges what was recorded until then.
    ///
    /// @throws RuntimeException if the run failed; its record is kept and contains the reason
    JudgedRun record(Session session);

    /// Whether the same plan always gives the same run.
    boolean isDeterministic();

    /// How many runs this machine should have at once. Real nodes get all of it, since their timing depends on the load.
    default int parallelism() {
        return isDeterministic() ? Runtime.getRuntime().availableProcessors() : 1;
    }
}
