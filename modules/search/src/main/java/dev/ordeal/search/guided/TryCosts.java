package dev.ordeal.search.guided;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.search.Try;
import dev.ordeal.search.planning.Space;
import dev.ordeal.virtual.world.ThreadProfile;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ProcessorTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Measures where the CPU time of a search goes. It makes the first tries of an [Exploration] one after the other, without a triage.
public final class TryCosts {
    private TryCosts() {}

    /// The CPU seconds of one try. The first three belong to the tested programs, and are estimated from a sample of their turns.
    ///
    /// @param starts in the first virtual second of each start and restart
    /// @param idleThreads in threads that woke by a timeout and found nothing to do
    /// @param load in all other work of the programs
    /// @param supervisor in the JVM that simulates the machines and runs the clients
    /// @param command in this process, which plans and judges
    public record Cost(
            boolean isSurvey,
            double starts,
            double idleThreads,
            double load,
            double supervisor,
            double command) {
        public double total() {
            return starts + idleThreads + load + supervisor + command;
        }
    }

    /// Runs this number of tries.
    ///
    /// @throws ClusterException if the system does not run at all
    public static List<Cost> measure(Space space, int tries) {
        GuidedPlans plans = new GuidedPlans(space);
        List<Cost> costs = new ArrayList<>();
        for (int index = 0; index < tries; index++) {
            ProcessorTime before = ProcessorTime.used();
            double ownBefore = readOwnSeconds();
            boolean isSurvey = plans.planner.isSurvey(index);
            Scenario plan = plans.plan(index);
            Try done = Try.of(plan, Executor.of(plan));
            plans.learnWithoutTriage(TryResult.of(plan, done));
            costs.add(
                    divide(
                            isSurvey,
                            ProcessorTime.used().since(before),
                            readOwnSeconds() - ownBefore,
                            done.outcome().trace().threads().samples()));
        }
        return costs;
    }

    private static Cost divide(
            boolean isSurvey, ProcessorTime used, double command, ThreadProfile.Samples samples) {
        // A JVM that is replaced takes the count of its programs with it, and a try that was cut
        // short has no samples.
        double programs = samples.totalNanos() == 0 ? 0 : Math.max(0, used.programSeconds());
        double secondsPerNano = programs / Math.max(1, samples.totalNanos());
        return new Cost(
                isSurvey,
                secondsPerNano * samples.startNanos(),
                secondsPerNano * samples.idleNanos(),
                secondsPerNano * samples.workNanos(),
                Math.max(0, used.seconds() - programs - command),
                command);
    }

    private static double readOwnSeconds() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toNanos()
                / 1e9;
    }
}
