package dev.ordeal.search.guided;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.search.Search;
import dev.ordeal.search.Try;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.serial.SerialLesson;
import dev.ordeal.search.serial.SerialSearch;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/// Measures the guided search. It makes the tries of an [Exploration], without a journal, a triage or a record.
public final class FirstViolation {
    private FirstViolation() {}

    /// What a search has spent.
    ///
    /// @param tries up to and including the first violated one; empty if there is none
    public record Cost(OptionalInt tries, long syscalls) {}

    /// Searches until a try is violated.
    ///
    /// @throws ClusterException if the system does not run at all
    public static Cost measure(Space space, int maxTries) throws InterruptedException {
        GuidedPlans plans = new GuidedPlans(space);
        AtomicLong syscalls = new AtomicLong();
        AtomicBoolean isFound = new AtomicBoolean();
        new Search(space.base().cluster())
                .atMost(maxTries)
                .run(
                        plans,
                        TryResult::of,
                        result -> {
                            ExitCode counted = plans.learnWithoutTriage(result);
                            syscalls.addAndGet(result.syscalls().total());
                            isFound.set(
                                    counted == ExitCode.VIOLATED
                                            || plans.serial()
                                                    .filter(serial ->
                                                            confirms(serial, plans, syscalls))
                                                    .isPresent());
                            return !isFound.get();
                        });
        return new Cost(
                isFound.get() ? OptionalInt.of(plans.tries()) : OptionalInt.empty(),
                syscalls.get());
    }

    /// Whether one of the open anomalies is a violation.
    private static boolean confirms(SerialSearch serial, GuidedPlans plans, AtomicLong syscalls) {
        for (var turn = serial.nextConfirmation();
                turn.isPresent();
                turn = serial.nextConfirmation()) {
            Scenario plan = plans.planOf(turn.get());
            Try done = Try.of(plan, Executor.of(plan));
            syscalls.addAndGet(done.outcome().trace().syscalls().total());
            if (done.result() == ExitCode.VIOLATED) {
                return true;
            }
            serial.learnConfirmation(
                    turn.get().experiments(), SerialLesson.of(plan, done.outcome()));
        }
        return false;
    }
}
