package dev.ordeal.search.experiment;

import dev.ordeal.search.experiment.ListedExperiment.Kind;
import dev.ordeal.search.experiment.ListedExperiment.State;
import dev.ordeal.search.experiment.Sighting.Status;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The only memory of what a search has done, and has left to do. Planners add experiments, choose their order and report their results.
/// No experiment is ever removed, only the placeholder of a request that had none.
///
/// ```
/// pending --> passed | not comparable | violated
///    |            ^ dismissed              ^ confirmed
///    +--anomaly--> suspected --------------+
/// ```
public final class ExperimentList {
    /// After so many attempts without a result, an experiment is not comparable.
    public static final int MAX_MISSES = 2;

    public final EarlierSearches earlier;

    /// Their states leave out the sightings, which [#get] adds.
    private final Map<String, ListedExperiment> experiments = new LinkedHashMap<>();

    /// By experiment and by bug.
    private final Map<String, Map<String, Sighting>> sightings = new LinkedHashMap<>();

    private final SortedMap<String, Boolean> checks = new TreeMap<>();
    private final Set<Kind> unlisted = EnumSet.noneOf(Kind.class);
    private final Set<Account.Remark> remarks = new LinkedHashSet<>();
    private List<Account.Remark> untried = List.of();
    private int crowds;

    /// Begins a list with the anomalies that earlier searches have left open.
    ///
    /// @param checks those that the search has to evaluate
    public ExperimentList(EarlierSearches earlier, List<String> checks) {
        this.earlier = earlier;
        checks.forEach(check -> this.checks.put(check, false));
        earlier.unconfirmed().forEach(this::see);
    }

    /// Whether an earlier search has left this anomaly open. The application may have been fixed since.
    public boolean isInherited(Sighting open) {
        return earlier.unconfirmed().stream()
                .anyMatch(seen ->
                        seen.experiment().equals(open.experiment())
                                && seen.bug().equals(open.bug()));
    }

    /// Notes that the search has experiments of these kinds, which only a survey can list.
    public void awaitSurvey(Kind... kinds) {
        unlisted.addAll(List.of(kinds));
    }

    public void endSurvey(Kind... kinds) {
        unlisted.removeAll(List.of(kinds));
    }

    /// Adds an experiment, which is pending unless an earlier search of this build has passed it.
    public void add(String id, Kind kind, String subject, List<String> operations) {
        State state = earlier.of(id).passes() > 0 ? State.PASSED : State.PENDING;
        experiments.putIfAbsent(
                id, new ListedExperiment(id, kind, subject, operations, state, "", 0, 0, 0));
    }

    /// Takes back the entry that stood for a request which could not be compared, when a later survey has found experiments for it.
    public void removePlaceholder(String id) {
        experiments.remove(id);
    }

    /// Whether an experiment of these kinds is pending, or not listed yet.
    public boolean hasPending(Kind... kinds) {
        List<Kind> wanted = List.of(kinds);
        return wanted.stream().anyMatch(unlisted::contains)
                || experiments.keySet().stream()
                        .map(this::get)
                        .anyMatch(experiment ->
                                wanted.contains(experiment.kind())
                                        && experiment.state() == State.PENDING);
    }

    public ListedExperiment get(String id) {
        ListedExperiment experiment = Objects.requireNonNull(experiments.get(id), id);
        if (!sightings.containsKey(id)) {
            return experiment;
        }
        return switch (Collections.min(sightingsOf(id).stream().map(Sighting::status).toList())) {
            case CONFIRMED -> experiment.in(State.VIOLATED, "");
            case UNCONFIRMED -> experiment.in(State.SUSPECTED, "");
            case DISMISSED -> experiment;
        };
    }

    /// Takes a run whose fault took effect, and whose result was compared with something.
    public void countRun(String id, boolean isViolated) {
        change(id, experiment -> experiment.afterRun(isViolated));
    }

    /// Takes an attempt without a result, which another attempt may still have.
    public void countMiss(String id, String why) {
        countMiss(id);
        if (get(id).runs() == 0 && get(id).misses() >= MAX_MISSES) {
            markNotComparable(id, why);
        }
    }

    /// Takes an attempt without a result that leaves the experiment pending, because it has a better form.
    public void countMiss(String id) {
        change(id, ListedExperiment::afterMiss);
    }

    public void markNotComparable(String id, String why) {
        change(id, experiment -> experiment.in(State.NOT_COMPARABLE, why));
    }

    private void change(String id, UnaryOperator<ListedExperiment> change) {
        experiments.put(id, change.apply(Objects.requireNonNull(experiments.get(id), id)));
    }

    /// Adds an anomaly, unless its experiment has shown it before.
    public void see(Sighting seen) {
        if (!sightings.getOrDefault(seen.experiment(), Map.of()).containsKey(seen.bug())) {
            update(seen);
        }
    }

    /// Adds or replaces a sighting. Its confirmation holds for all sightings of its bug, but its dismissal for no other: noise at one call may look
    /// like a real anomaly at another.
    public void update(Sighting changed) {
        Sighting confirmed =
                Stream.concat(ofBug(changed), Stream.of(changed))
                        .filter(seen -> seen.status() == Status.CONFIRMED)
                        .findFirst()
                        .orElse(null);
        put(changed);
        if (confirmed == null) {
            return;
        }
        for (Sighting open : ofBug(changed).filter(Sighting::awaitsConfirmation).toList()) {
            put(open.with(Status.CONFIRMED, ""));
            open.anomaly()
                    .damageBeyond(confirmed.anomaly())
                    .ifPresent(note -> remark(Account.Topic.NOTE, note));
        }
    }

    private void put(Sighting sighting) {
        sightings
                .computeIfAbsent(sighting.experiment(), id -> new LinkedHashMap<>())
                .put(sighting.bug(), sighting);
    }

    private Stream<Sighting> ofBug(Sighting sighting) {
        String bug = sighting.bug();
        return List.copyOf(sightings.values()).stream()
                .flatMap(byBug -> Stream.ofNullable(byBug.get(bug)));
    }

    public List<Sighting> sightings() {
        return sightings.values().stream().flatMap(byBug -> byBug.values().stream()).toList();
    }

    public List<Sighting> sightingsOf(String id) {
        return List.copyOf(sightings.getOrDefault(id, Map.of()).values());
    }

    /// Takes the checks that came to a verdict in a try.
    public void countEvaluated(Collection<String> names) {
        names.forEach(name -> checks.replace(name, true));
    }

    /// Takes a try with a crowd of requests that got a verdict. Crowds are drawn without end, so they are counted and not listed.
    public void countCrowd() {
        crowds++;
    }

    public void remark(Account.Topic topic, String text) {
        remarks.add(new Account.Remark(topic, text));
    }

    /// Replaces the list of what the serial check has no experiments for, which shrinks as the survey goes on.
    public void setUntried(List<Account.Remark> current) {
        untried = List.copyOf(current);
    }

    public Account account() {
        return new Account(
                experiments.keySet().stream().map(this::get).toList(),
                sightings(),
                new TreeMap<>(checks),
                List.copyOf(unlisted),
                crowds,
                Stream.concat(remarks.stream(), untried.stream()).toList());
    }
}
