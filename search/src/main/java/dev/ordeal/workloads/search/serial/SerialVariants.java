package dev.ordeal.workloads.search.serial;

import dev.ordeal.checker.serial.Purpose;
import dev.ordeal.checker.serial.SerialKeys;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.fault.OutsideFault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.Episode.Request;
import dev.ordeal.workloads.plan.Scenario;
import java.util.ArrayList;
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
    /// @param trigger null for the fault of an outside service
    public record Moment(Operation request, @Nullable Trigger trigger) {}

    private SerialVariants() {}

    /// The keys of the races and retries of a plan.
    public static Map<Moment, List<String>> keysByMoment(Scenario plan) {
        return tests(plan)
                .collect(
                        Collectors.groupingBy(
                                test ->
                                        new Moment(
                                                common(Objects.requireNonNull(test.first()))
                                                        .operation(),
                                                test.strike().map(Strike::trigger).orElse(null)),
                                Collectors.mapping(Episode::key, Collectors.toList())));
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
        Pairing pairing = pairing(test);
        Map<String, StrikePoints> traces = SerialLesson.traces(stored, outcome);
        StrikePoints ofA = trace(stored, traces, pairing.then(pairing.a())).orElse(null);
        StrikePoints ofB = trace(stored, traces, pairing.then(pairing.b())).orElse(null);
        if (ofA == null || ofB == null || List.of(ofA, ofB).contains(StrikePoints.UNTRACED)) {
            return Optional.empty();
        }
        Interferences faults = new Interferences(stored.spec().services(), stored.spec().faults());
        List<Interference> today = new ArrayList<>();
        if (pairing.isRetry()) {
            // A fix often leaves a single effect, which a search would not interrupt.
            today.addAll(
                    faults.crashes(
                            pairing,
                            Stream.concat(ofA.crashes().stream(), ofA.holds().stream())
                                    .map(point ->
                                            new StrikePoints.Point(
                                                    point.service(), point.event(), point.nth(), 0))
                                    .distinct()
                                    .toList()));
            tests(stored)
                    .flatMap(episode -> episode.strike().stream())
                    .filter(strike -> strike.fault() instanceof OutsideFault)
                    .map(strike -> new Interference(pairing, false, strike.numbered(1), 0))
                    .distinct()
                    .forEach(today::add);
        } else {
            today.addAll(faults.holds(pairing, false, ofA, ofB.nanos()));
            if (!pairing.a().operation().f().equals(pairing.b().operation().f())
                    || !ofA.holds().equals(ofB.holds())) {
                today.addAll(faults.holds(pairing, true, ofB, ofA.nanos()));
            }
        }
        RequestSupply supply = new RequestSupply(stored.spec());
        supply.rows.learnFrom(stored.plan().episodes().getFirst());
        // The search had met a rate limit.
        if (stored.plan().episodes().getFirst().pauseNanos() == RequestSupply.PACED_NANOS) {
            supply.slowDown();
        }
        return today.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        stored.withEpisodes(
                                SerialTry.confirming(supply, today, /* isIrreversible= */ false)
                                        .episodes));
    }

    private static Pairing pairing(Episode test) {
        boolean isRetry = test.purpose().equals(Purpose.RETRY.label());
        Request first = common(Objects.requireNonNull(test.first()));
        return new Pairing(
                "",
                test.before().stream().map(SerialVariants::common).toList(),
                first,
                isRetry ? first : common(test.during().getFirst()),
                isRetry);
    }

    private static Request common(Request request) {
        return RequestSupply.moved(request, SerialKeys.COMMON_KEY);
    }

    private static Optional<StrikePoints> trace(
            Scenario stored, Map<String, StrikePoints> traces, List<Request> sequence) {
        return stored.plan().episodes().stream()
                .filter(episode ->
                        traces.containsKey(episode.key())
                                && SerialTry.sequenceOf(episode)
                                        .equals(SerialTry.operations(sequence)))
                .map(episode -> traces.get(episode.key()))
                .findFirst();
    }
}
