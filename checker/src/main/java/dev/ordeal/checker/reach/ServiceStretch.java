package dev.ordeal.checker.reach;

import dev.ordeal.checker.events.ExamBegan;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.RunPhase;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.stream.IntStream;

/// A part of the load, or of the exam after it, in which a system has promised to serve. No [Disturbance] begins or ends in it, and the [Voters] stay the same.
///
/// @param quorum the nodes that must serve
public record ServiceStretch(long fromNanos, long toNanos, HealthyQuorum quorum) {
    /// The healthy nodes are taken to know of a change of the members after a time of this length with an acknowledged write.
    private static final long MEMBERS_KNOWN_NANOS = 1_000_000_000L;

    /// Lists the stretches in the order of time. There are none if the promise needs a failover that the run has not seen.
    public static List<ServiceStretch> listAll(History history, ServicePromise promise) {
        Disturbances disturbances = new Disturbances(history, promise.nodes());
        if (!promise.isDeclared()
                && !Failovers.wereSeenBefore(disturbances.firstLastingFaultNanos, history)) {
            return List.of();
        }
        Voters voters = new Voters(promise, history.nemesis());
        RunPhase afterFaults = ExamBegan.in(history).isPresent() ? RunPhase.FINAL : RunPhase.HEAL;
        long endNanos = Math.min(history.enteredNanos(afterFaults), history.endNanos());
        long beginNanos = Math.min(history.enteredNanos(RunPhase.LOAD), endNanos);
        NavigableSet<Long> changes = disturbances.listChanges();
        changes.addAll(voters.listChanges());
        changes.addAll(List.of(beginNanos, endNanos));
        List<ServiceStretch> stretches = new ArrayList<>();
        for (long fromNanos : changes.subSet(beginNanos, endNanos)) {
            long toNanos = changes.tailSet(fromNanos, false).first();
            voters.advanceTo(fromNanos);
            List<Disturbance> inForce = disturbances.listInForceAt(fromNanos);
            if (voters.isAnyInDoubt()
                    && toNanos - fromNanos >= MEMBERS_KNOWN_NANOS
                    && hasAcknowledgedWrite(history, fromNanos, toNanos)) {
                voters.noteCalm(nodes -> inForce.stream().noneMatch(fault -> fault.affects(nodes)));
            }
            HealthyQuorum.find(promise, voters, inForce)
                    .ifPresent(quorum ->
                            stretches.add(new ServiceStretch(fromNanos, toNanos, quorum)));
        }
        return List.copyOf(stretches);
    }

    private static boolean hasAcknowledgedWrite(History history, long fromNanos, long toNanos) {
        return IntStream.range(0, history.size())
                .anyMatch(i ->
                        history.invokedNanos(i) >= fromNanos
                                && history.invokedNanos(i) < toNanos
                                && history.returnedNanos(i) <= toNanos
                                && history.outcome(i) == Outcome.OK
                                && !history.onlyReads(i)
                                && !history.f(i).startsWith(Operation.OF_CHECK));
    }

    public long lengthNanos() {
        return toNanos - fromNanos;
    }
}
