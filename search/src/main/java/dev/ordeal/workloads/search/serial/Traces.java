package dev.ordeal.workloads.search.serial;

import dev.ordeal.checker.EpisodeRecord;
import dev.ordeal.checker.serial.Purpose;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.search.serial.Footprint.Call;
import dev.ordeal.workloads.search.trace.Role;
import dev.ordeal.workloads.search.trace.RunTrace;
import dev.ordeal.workloads.search.trace.Step;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the references of a run show of its requests, and of the jobs that none of them starts.
///
/// @param requests the last request of each sequence, by the key of the first reference of that sequence
record Traces(Map<String, StrikePoints> requests, OtherJobs otherJobs) {
    /// A journal stores these components.
    ///
    /// @param ofStart the job that follows the creation of a key
    /// @param slow the first occurrence of each write that was made while no request was open, and that no other job is known to make
    record OtherJobs(Footprint ofStart, List<Call> slow) implements Serializable {
        static final OtherJobs NONE = new OtherJobs(Footprint.NONE, List.of());
    }

    /// @param planned the episodes of the plan
    static Traces of(List<Episode> planned, List<EpisodeRecord> records, RunTrace run) {
        Map<List<?>, List<EpisodeRecord>> references =
                records.stream()
                        .filter(ran -> ran.purpose().equals(Purpose.REFERENCE.label()))
                        .collect(
                                Collectors.groupingBy(
                                        ran ->
                                                SerialTry.requestsOf(planned.get(ran.number()))
                                                        .stream()
                                                        .map(Episode.Request::operation)
                                                        .toList(),
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        List<EpisodeRecord> idle = references.getOrDefault(List.of(), List.of());
        Predicate<Step> isPoll = polls(idle, run);
        Map<String, StrikePoints> requests = new LinkedHashMap<>();
        for (List<EpisodeRecord> equal : references.values()) {
            Episode.Request traced = planned.get(equal.getFirst().number()).first();
            if (traced != null) {
                requests.put(
                        equal.getFirst().key(),
                        StrikePoints.of(equal, traced.delayNanos(), run, isPoll));
            }
        }
        Footprint ofStart =
                idle.isEmpty() ? Footprint.NONE : StrikePoints.of(idle, 0, run, isPoll).footprint();
        Set<List<String>> known =
                Stream.concat(
                                Stream.of(ofStart),
                                requests.values().stream().map(StrikePoints::footprint))
                        .flatMap(footprint -> footprint.job().stream())
                        .map(Call::name)
                        .collect(Collectors.toCollection(HashSet::new));
        List<Call> slow = new ArrayList<>();
        for (Call write : writesInPauses(records, run)) {
            if (known.add(write.name())) {
                slow.add(write);
            }
        }
        return new Traces(requests, new OtherJobs(ofStart, slow));
    }

    /// What still happens in the second half of a pause after the mere creation of a key.
    private static Predicate<Step> polls(List<EpisodeRecord> idle, RunTrace run) {
        Set<List<String>> names =
                idle.stream()
                        .flatMap(one ->
                                run
                                        .between(
                                                (one.recoveryNanos() + one.readsNanos()) / 2,
                                                one.readsNanos() - 1)
                                        .steps()
                                        .stream())
                        .map(step -> List.of(step.service(), step.event()))
                        .collect(Collectors.toSet());
        return step -> names.contains(List.of(step.service(), step.event()));
    }

    private static List<Call> writesInPauses(List<EpisodeRecord> records, RunTrace run) {
        return records.stream()
                .filter(ran ->
                        List.of(Purpose.REFERENCE.label(), Purpose.LATE_READS.label())
                                .contains(ran.purpose()))
                .filter(ran -> ran.readsNanos() > ran.recoveryNanos())
                .flatMap(ran ->
                        run.between(ran.recoveryNanos() + 1, ran.readsNanos() - 1).steps().stream())
                .filter(step -> step.isCall() && step.isDecodedCall() && step.nth() == 1)
                .filter(step ->
                        step.role() == Role.WRITE || step.role() == Role.FIRST_IN_TRANSACTION)
                .map(step -> Call.of(step, List.of()))
                .toList();
    }
}
