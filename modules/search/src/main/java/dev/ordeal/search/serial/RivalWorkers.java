package dev.ordeal.search.serial;

import dev.ordeal.applicationchecks.serial.Purpose;
import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.search.trace.RunTrace;
import dev.ordeal.search.trace.Step;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.Episode.Disruption;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Two workers of one service have made the same write at the same time, although the requests came one by one. They may have taken the
/// same job, and then the references are not serial. A journal stores these components.
///
/// Such a request is also compared with references in which all workers but one are paused. Ordinary references keep all workers, because
/// a broker may hand a job to a paused one.
///
/// @param areThreads whether both run on one node, so that neither can be paused alone
record RivalWorkers(Step.Name write, boolean areThreads) implements Serializable {
    /// Workers that take turns with the jobs of successive requests are further apart.
    private static final long MAX_DISTANCE_NANOS = 1_000_000_000L;

    /// Finds them among the steps of one pause.
    static List<RivalWorkers> in(List<Step> steps) {
        Map<Integer, Long> transactionEnds = new HashMap<>();
        steps.stream()
                .filter(Step::isCall)
                .forEach(call -> transactionEnds.put(call.access().transaction(), call.nanos()));
        Map<Step.Name, Step> lastWrites = new HashMap<>();
        List<RivalWorkers> found = new ArrayList<>();
        for (Step write : steps.stream().filter(Step::isDecodedWrite).toList()) {
            Step earlier = lastWrites.put(write.name(), write);
            if (earlier == null || write.nanos() - earlier.nanos() > MAX_DISTANCE_NANOS) {
                continue;
            }
            int transaction = earlier.access().transaction();
            if (!earlier.source().machine().equals(write.source().machine())) {
                found.add(new RivalWorkers(write.name(), false));
            } else if (transaction != 0
                    && transaction != write.access().transaction()
                    && transactionEnds.getOrDefault(transaction, 0L) > write.nanos()) {
                found.add(new RivalWorkers(write.name(), true));
            }
        }
        return found;
    }

    /// Pauses all nodes of a service but its first.
    static Disruption pauseOthers(Service service, long nanos) {
        List<NodeId> others = service.nodes().subList(1, service.nodes().size());
        return new Disruption(
                new Strike(1, 0, nanos, Faults.named("pause one"), 1)
                        .resolved(0, Course.of(new Injection.Paused(new TreeSet<>(others)))),
                0,
                false);
    }

    /// Says so if a paused worker went on with a job after its pause. What it also writes after a reference without requests is a poll.
    static Optional<String> whyNotSerial(
            List<Episode> planned, List<EpisodeRecord> ran, RunTrace run) {
        List<Step.Name> afterRequests = new ArrayList<>();
        Set<Step.Name> polls = new HashSet<>();
        for (EpisodeRecord episode : ran) {
            Episode plan = planned.get(episode.number());
            Course pause = plan.strike().map(Strike::course).orElse(null);
            if (pause != null && episode.purpose().equals(Purpose.REFERENCE.label())) {
                run.between(episode.recoveryNanos(), episode.readsNanos() - 1).steps().stream()
                        .filter(step ->
                                step.isDecodedWrite()
                                        && pause.nodes()
                                                .contains(new NodeId(step.source().machine())))
                        .map(Step::name)
                        .forEach(
                                SerialTry.requestsOf(plan).isEmpty()
                                        ? polls::add
                                        : afterRequests::add);
            }
        }
        return afterRequests.stream()
                .filter(write -> !polls.contains(write))
                .findFirst()
                .map(write ->
                        "its jobs may not finish while only one node of %s runs, so they were not compared one at a time"
                                .formatted(write.service()));
    }
}
