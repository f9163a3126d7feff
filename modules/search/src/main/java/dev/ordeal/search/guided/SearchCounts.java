package dev.ordeal.search.guided;

import dev.ordeal.applicationchecks.serial.Anomaly;
import dev.ordeal.checker.Bound;
import dev.ordeal.checker.failure.FailureSite;
import dev.ordeal.search.experiment.Account;
import dev.ordeal.search.experiment.Sighting;
import dev.ordeal.search.planning.HarmlessCause;
import dev.ordeal.search.planning.Observation;
import dev.ordeal.search.planning.SearchBounds;
import dev.ordeal.virtual.world.SyscallCounter;
import dev.ordeal.workloads.session.ExitCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Counts what the tries of a search have shown.
final class SearchCounts {
    private static final int CURVE_POINTS = 20;

    private final Map<ExitCode, Integer> results = new EnumMap<>(ExitCode.class);
    private final Map<String, SearchSummary.Doubt> doubts = new LinkedHashMap<>();
    private final List<Discovery> discoveries = new ArrayList<>();

    /// The number of behaviours after each try that added some.
    private final NavigableMap<Integer, Integer> curve = new TreeMap<>(Map.of(0, 0));

    /// For each try that was undecided only because of anomalies of the serial check, their sites.
    private final List<List<FailureSite>> suspectTries = new ArrayList<>();

    /// The first bound of each kind.
    private final List<Bound> boundsOfTries = new ArrayList<>();

    private int tries;
    private long virtualNanos;
    private SyscallCounter.Counts syscalls = SyscallCounter.Counts.NONE;

    /// @param plan where the plan is, if the try is the first with its cause
    void add(Journal.Line line, Path plan) {
        Observation seen = line.lesson().observation();
        tries++;
        if (seen.has(HarmlessCause.SERIAL_STEP)
                && !seen.anomalies().isEmpty()
                && !line.isPlanUnknown()) {
            suspectTries.add(seen.anomalies().stream().map(Anomaly::site).toList());
        }
        results.merge(seen.result(), 1, Integer::sum);
        virtualNanos += seen.activeNanos();
        syscalls = syscalls.plus(line.syscalls());
        if (line.unlearnedIndex() == null && !seen.behaviours().isEmpty()) {
            curve.put(tries, behavioursAfter(tries) + seen.behaviours().size());
        }
        discoveries.addAll(line.discoveries());
        boundsOfTries.addAll(line.bounds());
        if (isDoubt(seen)) {
            doubts.merge(
                    seen.cause(),
                    new SearchSummary.Doubt(seen.cause(), seen.sentence(), 1, plan.toString()),
                    SearchSummary.Doubt::and);
        }
    }

    void add(Journal.Confirmation confirmation) {
        discoveries.addAll(confirmation.discoveries());
        Optional.ofNullable(confirmation.doubt())
                .ifPresent(doubt -> doubts.merge(doubt.cause(), doubt, SearchSummary.Doubt::and));
    }

    /// A try with anomalies is violated if one of them was confirmed, and valid if all were dismissed.
    private Map<ExitCode, Integer> results(Account account) {
        Map<FailureSite, Sighting.Status> statuses = new HashMap<>();
        account.sightings()
                .forEach(seen ->
                        statuses.merge(
                                seen.anomaly().site(),
                                seen.status(),
                                BinaryOperator.minBy(Comparator.naturalOrder())));
        Map<ExitCode, Integer> settled = new EnumMap<>(results);
        for (List<FailureSite> sites : suspectTries) {
            ExitCode result =
                    switch (Collections.min(
                            sites.stream()
                                    .map(site ->
                                            statuses.getOrDefault(
                                                    site, Sighting.Status.UNCONFIRMED))
                                    .toList())) {
                        case CONFIRMED -> ExitCode.VIOLATED;
                        case UNCONFIRMED -> ExitCode.UNDECIDED;
                        case DISMISSED -> ExitCode.VALID;
                    };
            settled.merge(ExitCode.UNDECIDED, -1, Integer::sum);
            settled.merge(result, 1, Integer::sum);
        }
        settled.values().removeIf(count -> count == 0);
        return settled;
    }

    private int behavioursAfter(int count) {
        return Objects.requireNonNull(curve.floorEntry(count)).getValue();
    }

    /// Returns the bounds of a try whose kinds no earlier try had, with the number of that try.
    List<Bound> keepNewKinds(List<Bound> bounds, int index) {
        return Bound.keepFirstOfEachKind(
                bounds.stream()
                        .filter(bound ->
                                boundsOfTries.stream()
                                        .noneMatch(seen -> seen.kind() == bound.kind()))
                        .map(bound -> bound.in("try " + index)));
    }

    boolean isFirstDoubtLike(Observation seen) {
        return isDoubt(seen) && !doubts.containsKey(seen.cause());
    }

    private static boolean isDoubt(Observation seen) {
        return seen.result() != ExitCode.VIOLATED
                && !seen.cause().isEmpty()
                && !seen.has(HarmlessCause.SERIAL_STEP);
    }

    SearchSummary summary(
            Reach reach, SearchBounds bounds, Set<String> known, boolean wasInterrupted) {
        Predicate<Discovery> isKnown =
                found -> found.signature() != null && known.contains(found.signature().id());
        List<Integer> points =
                IntStream.rangeClosed(1, CURVE_POINTS)
                        .mapToObj(
                                point -> behavioursAfter(Math.ceilDiv(tries * point, CURVE_POINTS)))
                        .toList();
        return new SearchSummary(
                results(bounds.account()),
                virtualNanos,
                points,
                reach,
                List.copyOf(doubts.values()),
                discoveries.stream().filter(isKnown.negate()).toList(),
                discoveries.stream().filter(isKnown).toList(),
                bounds,
                List.copyOf(boundsOfTries),
                syscalls,
                wasInterrupted);
    }

    long virtualNanos() {
        return virtualNanos;
    }
}
