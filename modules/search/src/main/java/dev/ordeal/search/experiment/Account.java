package dev.ordeal.search.experiment;

import dev.ordeal.applicationchecks.serial.Anomaly;
import dev.ordeal.checker.Bound;
import dev.ordeal.search.experiment.ListedExperiment.Kind;
import dev.ordeal.search.experiment.ListedExperiment.State;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An [ExperimentList] at one moment, or those of several shards together. The files of shards store these components.
///
/// @param checks the user's checks, and whether any try has evaluated them
/// @param unlisted the kinds of experiment that are missing because their survey has not run
/// @param crowds the number of tries with a crowd of requests
public record Account(
        List<ListedExperiment> experiments,
        List<Sighting> sightings,
        SortedMap<String, Boolean> checks,
        List<Kind> unlisted,
        int crowds,
        List<Remark> remarks) {
    public static final Account EMPTY =
            new Account(List.of(), List.of(), new TreeMap<>(), List.of(), 0, List.of());

    public enum Topic {
        /// A field that is not compared, because it differs between equal serial runs.
        NOISE,
        /// An anomaly that an `accept` line or the id of a known bug hides.
        HIDDEN,
        /// A request that has no call after which to interrupt it.
        NOT_INTERRUPTED,
        /// What the serial check has no experiments for.
        LEFT_OUT,
        /// Why no thread can be preempted.
        NO_PLACES,
        /// Something unusual that leaves no damage.
        NOTE
    }

    public record Remark(Topic topic, String text) {}

    /// Adds the account of another shard.
    public Account plus(Account other) {
        Map<String, ListedExperiment> byId = new LinkedHashMap<>();
        union(experiments, other.experiments)
                .forEach(experiment ->
                        byId.merge(
                                experiment.id(),
                                experiment,
                                BinaryOperator.maxBy(
                                        Comparator.comparing(ListedExperiment::state))));
        SortedMap<String, Boolean> evaluated = new TreeMap<>(checks);
        other.checks.forEach(
                (check, wasEvaluated) -> evaluated.merge(check, wasEvaluated, Boolean::logicalOr));
        return new Account(
                List.copyOf(byId.values()),
                union(sightings, other.sightings),
                evaluated,
                union(unlisted, other.unlisted),
                crowds + other.crowds,
                union(remarks, other.remarks));
    }

    private static <T> List<T> union(List<T> one, List<T> other) {
        return Stream.concat(one.stream(), other.stream()).distinct().toList();
    }

    public List<ListedExperiment> of(Kind kind) {
        return experiments.stream().filter(experiment -> experiment.kind() == kind).toList();
    }

    public List<String> remarksOn(Topic topic) {
        return remarks.stream().filter(remark -> remark.topic == topic).map(Remark::text).toList();
    }

    /// For each pair in this state, the experiment that decides it. A pair has passed only if all its experiments have.
    public List<ListedExperiment> pairs(State state) {
        Map<String, ListedExperiment> worst = new LinkedHashMap<>();
        experiments.stream()
                .filter(ListedExperiment::belongsToSerialCheck)
                .forEach(experiment ->
                        worst.merge(
                                experiment.subject(),
                                experiment,
                                BinaryOperator.maxBy(
                                        Comparator.comparing(ListedExperiment::state))));
        return worst.values().stream().filter(experiment -> experiment.state() == state).toList();
    }

    /// One sighting of each bug with this status, the gravest first.
    public List<Sighting> anomalies(Sighting.Status status) {
        Map<String, Sighting> byBug = new LinkedHashMap<>();
        sightings.forEach(seen ->
                byBug.merge(
                        seen.bug(),
                        seen,
                        BinaryOperator.minBy(Comparator.comparing(Sighting::status))));
        return byBug.values().stream()
                .filter(seen -> seen.status() == status)
                .sorted(Comparator.comparing(Sighting::anomaly, Anomaly.GRAVEST_FIRST))
                .toList();
    }

    /// Returns the bound that the experiments leave which no form could compare.
    public Optional<Bound> findBound() {
        List<ListedExperiment> left =
                experiments.stream()
                        .filter(experiment -> experiment.state() == State.NOT_COMPARABLE)
                        .toList();
        return left.stream()
                .findFirst()
                .map(first ->
                        Bound.Kind.NOT_COMPARABLE.saying(
                                "%s of %s experiments could not be compared, such as one of %s: %s"
                                        .formatted(
                                                left.size(),
                                                experiments.size(),
                                                first.subject(),
                                                first.reason())));
    }

    public List<String> unevaluatedChecks() {
        return checks.entrySet().stream()
                .filter(check -> !check.getValue())
                .map(Map.Entry::getKey)
                .toList();
    }

    /// The gravest anomaly that nothing has confirmed or explained. No search is valid with one.
    public Optional<String> openAnomaly() {
        return anomalies(Sighting.Status.UNCONFIRMED).stream()
                .findFirst()
                .map(open -> "seen, but not confirmed: " + open.sentence());
    }

    /// Why the serial check cannot have passed. Pending experiments are only a bound, as long as some were compared.
    public Optional<String> whySerialIsUndecided() {
        List<ListedExperiment> races = of(Kind.RACE);
        boolean hasNotBegun =
                unlisted.contains(Kind.RACE)
                        || (races.stream().noneMatch(ListedExperiment::hasResult)
                                && races.stream().anyMatch(race -> race.state() == State.PENDING));
        return openAnomaly()
                .or(() -> uncomparedOperation(races))
                .or(() ->
                        Optional.of(
                                        "the serial check has not compared any race yet: resume the search")
                                .filter(why -> hasNotBegun));
    }

    /// Present if none of the races of an operation is comparable.
    private static Optional<String> uncomparedOperation(List<ListedExperiment> races) {
        Set<String> comparable =
                races.stream()
                        .filter(race -> race.state() != State.NOT_COMPARABLE)
                        .flatMap(race -> race.operations().stream())
                        .collect(Collectors.toSet());
        for (ListedExperiment race : races) {
            for (String operation : race.operations()) {
                if (!comparable.contains(operation)) {
                    String line = "without: [%s]".formatted(operation);
                    String advice =
                            race.reason().contains(line)
                                    ? ""
                                    : ". To leave it out, add  " + line + "  under serial";
                    return Optional.of(
                            "serial could not compare %s with anything: %s%s"
                                    .formatted(operation, race.reason(), advice));
                }
            }
        }
        return Optional.empty();
    }
}
