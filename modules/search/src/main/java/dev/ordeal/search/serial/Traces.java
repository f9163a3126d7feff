package dev.ordeal.search.serial;

import dev.ordeal.applicationchecks.serial.Purpose;
import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.search.serial.Footprint.Call;
import dev.ordeal.search.trace.RequestTrace;
import dev.ordeal.search.trace.RunTrace;
import dev.ordeal.search.trace.Step;
import dev.ordeal.search.trace.SurveyTraces;
import dev.ordeal.workloads.plan.Episode;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
    /// @param writeNames the writes that create a key, and all those that were made while no request was open
    record OtherJobs(
            Footprint ofStart,
            List<Call> slow,
            List<Step.Name> writeNames,
            List<RivalWorkers> rivals)
            implements Serializable {
        static final OtherJobs NONE =
                new OtherJobs(Footprint.NONE, List.of(), List.of(), List.of());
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
        SurveyTraces traces = new SurveyTraces(planned, idle, run);
        Map<String, StrikePoints> requests = new LinkedHashMap<>();
        for (List<EpisodeRecord> equal : references.values()) {
            if (planned.get(equal.getFirst().number()).first() != null) {
                requests.put(equal.getFirst().key(), StrikePoints.of(equal, traces));
            }
        }
        Footprint ofStart =
                idle.isEmpty() ? Footprint.NONE : StrikePoints.of(idle, traces).footprint();
        Set<Step.Name> known =
                Stream.concat(
                                Stream.of(ofStart),
                                requests.values().stream().map(StrikePoints::footprint))
                        .flatMap(footprint -> footprint.job().stream())
                        .map(Call::name)
                        .collect(Collectors.toCollection(HashSet::new));
        List<RequestTrace> pauses = pauses(records, run);
        List<Step> unasked =
                pauses.stream()
                        .flatMap(pause -> pause.steps().stream())
                        .filter(Step::isDecodedWrite)
                        .toList();
        List<Call> slow = new ArrayList<>();
        for (Step write : unasked) {
            if (write.nth() == 1 && write.role().isEffect() && known.add(write.name())) {
                slow.add(Call.of(write, List.of()));
            }
        }
        Stream<Step> ofOpenings =
                idle.stream()
                        .flatMap(one ->
                                run.between(one.beginNanos(), one.requestsNanos()).steps().stream())
                        .filter(Step::isDecodedWrite);
        List<Step.Name> writeNames =
                Stream.concat(ofOpenings, unasked.stream()).map(Step::name).distinct().toList();
        List<RivalWorkers> rivals =
                pauses.stream()
                        .flatMap(pause ->
                                RivalWorkers.in(pause.keeping(step -> !traces.isPoll(step)).steps())
                                        .stream())
                        .distinct()
                        .toList();
        return new Traces(requests, new OtherJobs(ofStart, slow, writeNames, rivals));
    }

    private static List<RequestTrace> pauses(List<EpisodeRecord> records, RunTrace run) {
        return records.stream()
                .filter(ran ->
                        List.of(Purpose.REFERENCE.label(), Purpose.LATE_READS.label())
                                .contains(ran.purpose()))
                .filter(ran -> ran.readsNanos() > ran.recoveryNanos())
                .map(ran -> run.between(ran.recoveryNanos() + 1, ran.readsNanos() - 1))
                .toList();
    }
}
