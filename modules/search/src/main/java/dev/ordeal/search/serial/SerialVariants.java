package dev.ordeal.search.serial;

import dev.ordeal.applicationchecks.serial.Purpose;
import dev.ordeal.applicationchecks.serial.RowsRead;
import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.applicationchecks.serial.SerialKeys;
import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.fault.OutsideFault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.search.trace.RunTrace;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.Episode.Request;
import dev.ordeal.workloads.plan.Scenario;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Repeats the pair of a serial finding at the calls that the program makes today, since a fix usually changes them.
public final class SerialVariants {
    /// Which request meets a fault, and at which event.
    ///
    /// @param trigger null if the fault waits for no event
    public record Moment(Operation request, @Nullable Trigger trigger) {}

    private SerialVariants() {}

    /// The keys of the tests of a plan.
    public static Map<Moment, List<String>> keysByMoment(Scenario plan) {
        return tests(plan)
                .collect(
                        Collectors.groupingBy(
                                test ->
                                        new Moment(
                                                hitBy(test).operation(),
                                                test.strike().map(Strike::trigger).orElse(null)),
                                Collectors.mapping(Episode::key, Collectors.toList())));
    }

    private static Request hitBy(Episode test) {
        Request first = test.first();
        return first == null
                ? SerialTry.requestsOf(test).getLast()
                : RequestSupply.moved(first, SerialKeys.COMMON_KEY);
    }

    private static Stream<Episode> tests(Scenario plan) {
        return plan.plan().episodes().stream()
                .filter(episode -> Purpose.TEST_LABELS.contains(episode.purpose()));
    }

    /// The plan that would confirm an anomaly at any of these calls.
    ///
    /// @param outcome of the stored plan with today's program; its references show the calls
    /// @return empty if they show no call at which to strike
    public static Optional<Scenario> of(Scenario stored, Outcome outcome) {
        Episode test = tests(stored).findFirst().orElse(null);
        if (test == null) {
            return Optional.empty();
        }
        RequestSupply supply = new RequestSupply(stored.spec());
        supply.rows.learnFrom(stored.plan().episodes().getFirst());
        // The search had met a rate limit.
        if (stored.plan().episodes().getFirst().pauseNanos() == RequestSupply.PACED_NANOS) {
            supply.slowDown();
        }
        Pairing pairing = pairing(test, supply.check);
        if (pairing.purpose() == Purpose.ALL_WORKERS) {
            // It has no trigger, so its plan fits any program.
            return Optional.of(stored);
        }
        Traces traces =
                Traces.of(
                        stored.plan().episodes(),
                        EpisodeRecord.allIn(outcome.history()),
                        RunTrace.ofApplication(outcome.trace().events(), stored.spec().services()));
        StrikePoints ofA = trace(stored, traces, pairing.then(pairing.a())).orElse(null);
        StrikePoints ofB = trace(stored, traces, pairing.then(pairing.b())).orElse(null);
        if (ofA == null || ofB == null || List.of(ofA, ofB).contains(StrikePoints.UNTRACED)) {
            return Optional.empty();
        }
        Stream.concat(
                        traces.requests().values().stream().map(StrikePoints::footprint),
                        Stream.of(traces.otherJobs().ofStart()))
                .forEach(footprint -> supply.awaitJobs(footprint.jobNanos()));
        Holds holds = new Holds(stored.spec().services(), supply.settleNanos());
        Interruptions interruptions =
                new Interruptions(
                        stored.spec().services(), stored.spec().faults(), supply.settleNanos());
        boolean areAlike =
                pairing.a().operation().f().equals(pairing.b().operation().f())
                        && ofA.holds().equals(ofB.holds());
        List<Interference> today =
                switch (pairing.purpose()) {
                    case RACE ->
                            holds.ofRace(
                                    pairing.withWholeFlows(hasWholeFlows(stored, pairing)),
                                    ofA,
                                    ofB,
                                    areAlike);
                    case RETRY -> retries(stored, pairing, ofA, interruptions);
                    case WITH_JOB -> withJob(test, pairing, ofA, holds, traces.otherJobs());
                    case REPEAT -> List.of(new Interference(pairing, false, null, 0));
                    default ->
                            interruptions
                                    .afterAcknowledgement(
                                            pairing.preparation(),
                                            pairing.a(),
                                            ofA,
                                            supply.check.stubs())
                                    .stream()
                                    .filter(fault ->
                                            fault.purpose() == pairing.purpose()
                                                    && fault.faultName()
                                                            .equals(
                                                                    test.strike()
                                                                            .orElseThrow()
                                                                            .fault()
                                                                            .text()))
                                    .toList();
                };
        List<Interference> distinct =
                List.copyOf(
                        today.stream()
                                .map(one -> one.withJobOf(ofA.footprint()))
                                .collect(
                                        Collectors.toMap(
                                                Interference::id,
                                                one -> one,
                                                (one, same) -> one,
                                                LinkedHashMap::new))
                                .values());
        return Optional.of(distinct)
                .filter(some -> !some.isEmpty())
                .map(some ->
                        stored.withEpisodes(
                                SerialTry.confirming(supply, some, /* isIrreversible= */ false)
                                        .episodes));
    }

    private static boolean hasWholeFlows(Scenario stored, Pairing race) {
        Pairing.Sequence whole = race.wholeFlows(race.a(), race.b());
        return !whole.requests().equals(race.then(race.a(), race.b()).requests())
                && race.a().operation().f().equals(race.b().operation().f())
                && episodesWith(stored, whole).findAny().isPresent();
    }

    /// A fix often leaves a single effect, which a search would not interrupt.
    private static List<Interference> retries(
            Scenario stored, Pairing pairing, StrikePoints trace, Interruptions interruptions) {
        Stream<Interference> lostAnswers =
                tests(stored)
                        .flatMap(episode -> episode.strike().stream())
                        .flatMap(strike ->
                                strike.fault() instanceof OutsideFault(var failure, String route)
                                        ? interruptions.atRoute(pairing, failure, route, trace)
                                        : Stream.empty());
        return Stream.concat(
                        interruptions
                                .crashes(
                                        pairing,
                                        Stream.concat(
                                                        trace.crashes().stream(),
                                                        trace.holds().stream())
                                                .toList())
                                .stream(),
                        lostAnswers)
                .toList();
    }

    private static List<Interference> withJob(
            Episode test, Pairing pairing, StrikePoints trace, Holds holds, Traces.OtherJobs jobs) {
        if (test.first() != null) {
            return holds.againstOwnJob(pairing.preparation(), pairing.a(), trace);
        }
        return Objects.requireNonNull(test.disruption()).waitNanos() == Holds.SLOW_JOB_NANOS
                ? holds.ofSlowJobs(pairing.preparation(), "", pairing.a(), trace, jobs.slow())
                : holds.ofJobOfStart(pairing.a(), trace, jobs.ofStart());
    }

    private static Pairing pairing(Episode test, SerialCheck check) {
        Purpose purpose = Purpose.ofLabel(test.purpose()).orElseThrow();
        List<Request> requests = SerialTry.requestsOf(test);
        int size = requests.size();
        if (!purpose.isRace()) {
            return Pairing.single(purpose, requests.subList(0, size - 1), requests.getLast(), "");
        }
        List<Request> sequel =
                test.reads().stream()
                        .filter(sent ->
                                !check.reads().contains(sent.operation().f())
                                        && !sent.operation().f().equals(RowsRead.OPERATION)
                                        && !sent.operation()
                                                .f()
                                                .startsWith(SerialCheck.readOfStub("")))
                        .map(sent -> RequestSupply.moved(sent, SerialKeys.COMMON_KEY))
                        .toList();
        return Pairing.race(
                        requests.subList(0, size - 2), requests.get(size - 2), requests.getLast())
                .followedBy(sequel);
    }

    private static Optional<StrikePoints> trace(
            Scenario stored, Traces traces, Pairing.Sequence sequence) {
        return episodesWith(stored, sequence)
                .flatMap(episode -> Stream.ofNullable(traces.requests().get(episode.key())))
                .findFirst();
    }

    private static Stream<Episode> episodesWith(Scenario stored, Pairing.Sequence sequence) {
        List<?> wanted = new Pairing.Sequence(sequence.requests()).operations();
        return stored.plan().episodes().stream()
                .filter(episode ->
                        new Pairing.Sequence(SerialTry.requestsOf(episode))
                                .operations()
                                .equals(wanted));
    }
}
