package dev.ordeal.search.application;

import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Primary;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.search.Rng;
import dev.ordeal.search.application.Experiment.Group;
import dev.ordeal.search.application.Ranking.Rank;
import dev.ordeal.search.experiment.ExperimentList;
import dev.ordeal.search.experiment.ListedExperiment;
import dev.ordeal.search.experiment.ListedExperiment.Kind;
import dev.ordeal.search.experiment.ListedExperiment.State;
import dev.ordeal.search.experiment.Share;
import dev.ordeal.search.strategy.Window;
import dev.ordeal.search.trace.Role;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.workload.DescribedWorkload;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Hands out the [Experiment]s of a search try by try, and enters their results into the list. The first pass has each promising one once.
/// Later passes add the others, and repeat all in other forms.
///
/// An experiment that could not have failed stays pending, and is repeated in a form that can: with a stall that outlasts the
/// [lease][Leases] which kept its rival out, or on a system that has just started if other episodes may have kept it from its event.
public final class Passes {
    /// The episodes of a try may cost this many times its start.
    public static final long STARTS_PER_TRY = 8;

    private static final int MIN_RISKY_RESTARTS = 3;
    private static final int MIN_EPISODES = 12;
    private static final int MAX_EPISODES = 100;
    private static final int MAX_STALLS = 4;

    /// A rough length of the faults that are long.
    private static final long SECONDS_OF_LONG_FAULT = 40;

    /// The experiments of one try.
    ///
    /// @param stalls for each experiment that is repeated to outlast a lease of the application: how long its request stays stalled
    public record Turn(
            List<Experiment> experiments,
            boolean isOfFirstPass,
            Map<Experiment, Leases.Stall> stalls) {}

    /// The place of an experiment in the schedule.
    private static final class Slot {
        final String id;
        final Rank rank;

        /// In how many tries that have not ended.
        int planned;

        /// Whether the event that triggers this experiment's fault did not occur, although the experiment was the first of its try.
        boolean hasMissedAtStart;

        Slot(String id, Rank rank) {
            this.id = id;
            this.rank = rank;
        }
    }

    private final ExperimentList list;
    private final Profile profile;
    private final Ranking ranking;
    private final Share share;
    private final Services services;
    private final Leases leases;
    private final boolean choosesDurations;
    private final List<String> primaries;
    private final Set<Site> sites = new HashSet<>();
    private final Map<Experiment, Slot> all = new LinkedHashMap<>();

    /// The experiments that have run, but await a stall that outlasts a lease.
    private final Set<Experiment> uncounted = new HashSet<>();

    /// By service, how often the system has not recovered from its restart.
    private final Map<String, Integer> endedTries = new HashMap<>();

    /// The one that has waited longest for a try comes first.
    private final List<Group> groups =
            new ArrayList<>(List.of(Group.OVERLAPS, Group.RESTARTS, Group.DELAYS, Group.POWER));

    /// Without the waits of the stalls that outlast leases, which are the next.
    private long spentCost;

    private long costOfStalls;

    /// How many of those stalls are in tries that have not ended.
    private int plannedStalls;

    /// Lists the experiments of a profile.
    ///
    /// @param choosesDurations false if the user has said how long faults last
    public Passes(
            Profile profile,
            Calibration calibration,
            RunSpec spec,
            List<Fault> allowed,
            Share share,
            boolean choosesDurations,
            ExperimentList list) {
        this.list = list;
        this.profile = profile;
        this.share = share;
        this.choosesDurations = choosesDurations;
        services = spec.services();
        leases = new Leases(profile.points());
        primaries = calibration.primaries().stream().map(Primary::node).toList();
        ranking =
                new Ranking(
                        profile,
                        Survey.kinds((DescribedWorkload) spec.workload()),
                        allowed,
                        services);
        profile.points().forEach(point -> sites.add(point.site()));
        add(ranking.all(calibration));
        list.endSurvey(Kind.FAULT);
    }

    private void add(Map<Experiment, Rank> ranks) {
        ranks.forEach((experiment, rank) -> {
            if (experiment.shard(share.shards()) == share.shard()) {
                all.put(experiment, new Slot(experiment.id(), rank));
                list.add(
                        experiment.id(),
                        rank == Rank.LATER ? Kind.FURTHER_FAULT : Kind.FAULT,
                        experiment.column().words(),
                        List.of());
            }
        });
    }

    /// Adds a site that only a fault or a crowd has caused, for the later passes.
    public void add(Site site) {
        if (sites.add(site)) {
            add(ranking.atNew(site));
        }
    }

    /// Whether the first pass has experiments that no try has yet.
    public boolean hasUnplannedFirstPass() {
        return all.keySet().stream().anyMatch(this::awaitsFirstPass);
    }

    /// Whether all tries of the first pass are planned, but some have not ended.
    public boolean awaitsResultsOfFirstPass() {
        return !hasUnplannedFirstPass()
                && all.entrySet().stream()
                        .anyMatch(entry -> entry.getValue().planned > 0 && isOpen(entry.getKey()));
    }

    private boolean awaitsFirstPass(Experiment experiment) {
        // A running probe may find the lease that has locked an experiment out.
        boolean awaitsProbe =
                leases.awaitsLongerStall(experiment)
                        || (plannedStalls > 0 && needsFreshStart(experiment));
        return slot(experiment).planned == 0
                && isOpen(experiment)
                && (!awaitsProbe || isDueStall(experiment));
    }

    private boolean isDueStall(Experiment experiment) {
        return leases.findDueStall(experiment, Leases.FIRST_PROBE_NANOS).isPresent();
    }

    /// Whether it has missed its event so often that only a system which has just started is left to try.
    private boolean needsFreshStart(Experiment experiment) {
        ListedExperiment listed = listed(experiment);
        return listed.state() == State.PENDING && listed.misses() >= ExperimentList.MAX_MISSES;
    }

    /// Whether a lease could keep its rival out. A rival that needs the struck node fails however long the fault lasts.
    private boolean mayMeetLease(Experiment experiment) {
        String service = experiment.point().service();
        boolean needsStruckNode =
                experiment.column() != GridFault.LATE_MESSAGE
                        && !experiment.column().restarts()
                        && profile.callers().containsKey(service)
                        && services.named(service).nodes().size() == 1;
        return choosesDurations && Leases.interruptsCall(experiment) && !needsStruckNode;
    }

    private boolean isOpen(Experiment experiment) {
        return slot(experiment).rank != Rank.LATER && listed(experiment).state() == State.PENDING;
    }

    /// Empty if no fault is allowed.
    ///
    /// @param starts how many times its start the episodes of the try may cost
    public Optional<Turn> takeTurn(Rng rng, long starts) {
        boolean isOfFirstPass = hasUnplannedFirstPass();
        List<Experiment> queue = new ArrayList<>(all.keySet());
        // The varied stall of a later pass must not pass in place of one that outlasts a lease.
        queue.removeIf(experiment ->
                isOfFirstPass
                        ? !awaitsFirstPass(experiment)
                        : isOpen(experiment) && mayMeetLease(experiment));
        if (queue.isEmpty()) {
            return Optional.empty();
        }
        if (isOfFirstPass && queue.stream().anyMatch(this::isDueFailover)) {
            return Optional.of(
                    planTurn(queue.stream().filter(this::isDueFailover).toList(), true, Map.of()));
        }
        Optional<Turn> repetition = isOfFirstPass ? takeRepetition(queue) : takeLateStalls(queue);
        if (repetition.isPresent()) {
            return repetition;
        }
        queue.removeIf(experiment -> isOfFirstPass && needsOwnTurn(experiment));
        // The longest untested choose the group, so that short nights get to all of them in turn.
        int oldest = queue.stream().mapToInt(this::lastSearch).min().orElseThrow();
        List<Experiment> due =
                queue.stream()
                        .filter(experiment -> !isOfFirstPass || lastSearch(experiment) == oldest)
                        .toList();
        // What is left of the first pass is not worth a start for each group.
        if (!isOfFirstPass || !due.stream().allMatch(this::isLeftOver)) {
            Group group =
                    nextGroup(
                            due.stream()
                                    .filter(experiment -> !isOfFirstPass || !isLeftOver(experiment))
                                    .toList());
            queue.removeIf(experiment -> group(experiment) != group);
            boolean fillsTry =
                    queue.stream().filter(experiment -> !isLeftOver(experiment)).count()
                            >= MIN_EPISODES;
            if (isOfFirstPass && fillsTry && cost(queue) > starts / 2 * profile.costs().ofStart()) {
                queue.removeIf(this::isLeftOver);
            }
        }
        Collections.shuffle(queue, rng.random());
        queue.sort(
                Comparator.<Experiment>comparingInt(
                                experiment -> isOfFirstPass ? lastSearch(experiment) : 0)
                        .thenComparingInt(this::round)
                        .thenComparingInt(this::lastSearch)
                        .thenComparing(experiment ->
                                list.earlier.experiments().containsKey(slot(experiment).id))
                        .thenComparing(experiment -> slot(experiment).rank));
        queue.removeAll(
                queue.stream().filter(this::mayEndTry).skip(restartsPerEndedTry()).toList());
        List<Experiment> taken = new ArrayList<>(queue.subList(0, affordable(queue, starts)));
        taken.sort(
                Comparator.comparing(this::mayEndTry)
                        .thenComparing(Experiment::group)
                        .thenComparingInt(this::placeInTry));
        // A later pass spends no start on such an experiment, but gives it the first place.
        taken.stream()
                .filter(this::needsFreshStart)
                .findFirst()
                .ifPresent(missed -> {
                    taken.remove(missed);
                    taken.addFirst(missed);
                });
        return Optional.of(planTurn(taken, isOfFirstPass, Map.of()));
    }

    private Turn planTurn(
            List<Experiment> experiments,
            boolean isOfFirstPass,
            Map<Experiment, Leases.Stall> stalls) {
        experiments.forEach(experiment -> slot(experiment).planned++);
        plannedStalls += stalls.size();
        return new Turn(experiments, isOfFirstPass, stalls);
    }

    private boolean needsOwnTurn(Experiment experiment) {
        return isDueStall(experiment) || needsFreshStart(experiment);
    }

    /// Repetitions are expensive. Long stalls wait until only leftovers remain of the first pass, and fresh starts come last.
    private Optional<Turn> takeRepetition(List<Experiment> queue) {
        if (!queue.stream()
                .allMatch(experiment -> needsOwnTurn(experiment) || isLeftOver(experiment))) {
            return Optional.empty();
        }
        return takeStalls(queue, Leases.FIRST_PROBE_NANOS, /* isOfFirstPass= */ true)
                .or(() ->
                        queue.stream().allMatch(this::needsFreshStart)
                                ? Optional.of(planTurn(List.of(queue.getFirst()), true, Map.of()))
                                : Optional.empty());
    }

    /// The longest probes, and the stalls that follow from them, may cost as much as all other episodes.
    private Optional<Turn> takeLateStalls(List<Experiment> queue) {
        return plannedStalls == 0 && spentCost >= costOfStalls + costOfWait(Leases.LAST_PROBE_NANOS)
                ? takeStalls(queue, Leases.LAST_PROBE_NANOS, /* isOfFirstPass= */ false)
                : Optional.empty();
    }

    /// A try has the due stalls of one column, because its checks only run at its end.
    private Optional<Turn> takeStalls(
            List<Experiment> queue, long probeNanos, boolean isOfFirstPass) {
        Map<Experiment, Leases.Stall> due = new LinkedHashMap<>();
        queue.forEach(experiment ->
                leases.findDueStall(experiment, probeNanos)
                        .ifPresent(stall -> due.put(experiment, stall)));
        if (due.isEmpty()) {
            return Optional.empty();
        }
        Experiment first = Collections.min(due.keySet(), Leases.PAUSES_FIRST);
        List<Experiment> taken =
                due.keySet().stream()
                        .filter(other -> other.column() == first.column())
                        // One that keeps missing needs a try of its own, too.
                        .limit(listed(first).misses() > ExperimentList.MAX_MISSES ? 1 : MAX_STALLS)
                        .toList();
        due.keySet().retainAll(taken);
        return Optional.of(planTurn(taken, isOfFirstPass, due));
    }

    /// The failover of a primary is the best-known way to lose data, so it gets the first try unless an earlier search has had it.
    private boolean isDueFailover(Experiment experiment) {
        return experiment.column() == GridFault.CUT_FROM_PEERS
                && primaries.contains(experiment.node())
                && listed(experiment).misses() == 0
                && !list.earlier.experiments().containsKey(slot(experiment).id);
    }

    private boolean isLeftOver(Experiment experiment) {
        return slot(experiment).rank == Rank.THIRD || listed(experiment).misses() > 0;
    }

    private Group nextGroup(List<Experiment> waiting) {
        Group next =
                waiting.stream()
                        .map(this::group)
                        .min(Comparator.comparingInt(groups::indexOf))
                        .orElseThrow();
        groups.remove(next);
        groups.add(next);
        return next;
    }

    private boolean mayEndTry(Experiment experiment) {
        return experiment.column().restarts()
                && endedTries.containsKey(experiment.point().service());
    }

    /// A try gets only as many of those restarts as it is likely to survive. Otherwise they would wait for each other, generation after
    /// generation.
    private long restartsPerEndedTry() {
        long finished =
                all.keySet().stream()
                        .filter(this::mayEndTry)
                        .mapToLong(experiment -> listed(experiment).runs())
                        .sum();
        return Math.max(
                MIN_RISKY_RESTARTS,
                finished
                        / Math.max(
                                1, endedTries.values().stream().mapToInt(Integer::intValue).sum()));
    }

    /// Servers restart after their callers, because a caller that cannot reconnect would be cured by its own restart. Those with files
    /// have most to lose, and come before the others. Broken connections often crash a program.
    private int placeInTry(Experiment experiment) {
        String service = experiment.point().service();
        if (experiment.column().restarts() && profile.holdsData(service)) {
            return profile.hasFiles(service) ? 1 : 2;
        }
        return experiment.column() == GridFault.BROKEN_CONNECTIONS ? 1 : 0;
    }

    /// A shard has too few overlaps to pay for a start of their own.
    private Group group(Experiment experiment) {
        return share.shards() > 1 && experiment.group() == Group.DELAYS
                ? Group.OVERLAPS
                : experiment.group();
    }

    /// An experiment whose event seldom comes gets fewer turns.
    private int round(Experiment experiment) {
        Slot slot = slot(experiment);
        ListedExperiment listed = listed(experiment);
        int delay =
                slot.rank != Rank.LATER ? 0 : experiment.point().role() == Role.INCIDENTAL ? 2 : 1;
        return delay
                + list.earlier.of(slot.id).passes()
                + slot.planned
                + listed.runs()
                + 2 * listed.misses();
    }

    /// How many of the first fit into a try. A small rest is no reason for another start.
    private int affordable(List<Experiment> queue, long starts) {
        long budget = starts * profile.costs().ofStart();
        boolean hasSmallRest = cost(queue) <= budget + profile.costs().ofStart();
        int count = 0;
        for (long spent = 0;
                count < Math.min(queue.size(), MAX_EPISODES)
                        && (count < MIN_EPISODES || spent < budget || hasSmallRest);
                count++) {
            spent += cost(queue.get(count));
        }
        return count;
    }

    private long costOfWait(long nanos) {
        return nanos / Window.SECOND * profile.costs().ofIdleSecond();
    }

    private long cost(List<Experiment> experiments) {
        return experiments.stream().mapToLong(this::cost).sum();
    }

    private long cost(Experiment experiment) {
        Profile.Costs costs = profile.costs();
        long requests = (3L + experiment.point().preparation().size()) * costs.ofOperation();
        return requests
                + switch (experiment.group()) {
                    case OVERLAPS -> 0;
                    // Some servers replace a process that waits for too long.
                    case DELAYS ->
                            SECONDS_OF_LONG_FAULT * costs.ofIdleSecond() + costs.ofRestart() / 8;
                    case RESTARTS, POWER -> costs.ofRestart();
                };
    }

    /// Takes the results of a try. An episode that did not begin is planned again, as if it never had been.
    ///
    /// @param hasVerdict whether the try is valid or violated
    public void learn(Turn turn, EpisodeResults results, boolean hasVerdict, boolean isViolated) {
        spentCost += profile.costs().ofStart() + cost(turn.experiments.subList(0, results.begun()));
        plannedStalls -= turn.stalls.size();
        turn.stalls.values().forEach(stall -> costOfStalls += costOfWait(stall.nanos()));
        if (!results.earlyEnd().isEmpty()) {
            Experiment last = turn.experiments.get(results.begun() - 1);
            if (last.column().restarts()) {
                endedTries.merge(last.point().service(), 1, Integer::sum);
            }
        }
        for (int number = 0; number < turn.experiments.size(); number++) {
            Experiment experiment = turn.experiments.get(number);
            slot(experiment).planned--;
            boolean isReached = results.reached().contains(number);
            if (isReached) {
                learnLease(turn, experiment, results.rivalsOf(number));
            }
            if (isReached && hasVerdict) {
                countRun(experiment, turn.isOfFirstPass, isViolated);
            } else if (isReached
                    && !turn.stalls.containsKey(experiment)
                    && leases.awaitsLongerStall(experiment)) {
                // Its own lock may have refused all requests of the try. Its stall is still to
                // come.
                list.countMiss(slot(experiment).id);
            } else if (number < Math.max(1, results.begun())) {
                // Any other episode may have cost the try its verdict.
                boolean isAtStart = hasVerdict ? number == 0 : turn.experiments.size() == 1;
                countMiss(experiment, isAtStart, hasVerdict);
            }
        }
        // No stall within reach lets the rivals of these in, so their short runs count.
        List<Experiment> settled =
                uncounted.stream().filter(other -> !leases.awaitsLongerStall(other)).toList();
        settled.forEach(uncounted::remove);
        settled.forEach(experiment -> list.countRun(slot(experiment).id, /* isViolated= */ false));
    }

    private void learnLease(
            Turn turn, Experiment experiment, Optional<EpisodeResults.Rivals> rivals) {
        Optional<Leases.Stall> stall = Optional.ofNullable(turn.stalls.get(experiment));
        if (mayMeetLease(experiment) && (turn.isOfFirstPass || stall.isPresent())) {
            rivals.ifPresentOrElse(
                    measured -> leases.learn(experiment, stall, measured),
                    () -> leases.forget(experiment));
        }
    }

    private void countRun(Experiment experiment, boolean isOfFirstPass, boolean isViolated) {
        if (isOfFirstPass && !isViolated && leases.awaitsLongerStall(experiment)) {
            uncounted.add(experiment);
            return;
        }
        uncounted.remove(experiment);
        list.countRun(slot(experiment).id, isViolated);
        if (isViolated) {
            leases.forget(experiment);
        }
    }

    private void countMiss(Experiment experiment, boolean isAtStart, boolean hasVerdict) {
        Slot slot = slot(experiment);
        slot.hasMissedAtStart |= isAtStart;
        if (mayMeetLease(experiment) && isOpen(experiment)) {
            leases.noteMiss(experiment);
        }
        if (slot.hasMissedAtStart) {
            list.countMiss(
                    slot.id,
                    hasVerdict
                            ? "its request did not reach the point of the fault"
                            : "its try got no verdict");
        } else {
            list.countMiss(slot.id);
        }
        if (slot.hasMissedAtStart && listed(experiment).misses() >= ExperimentList.MAX_MISSES) {
            uncounted.remove(experiment);
            leases.forget(experiment);
        }
    }

    /// What the tries with episodes have cost so far. It is an estimate, in starts of the system.
    public double spentCost() {
        return inStarts(spentCost + costOfStalls);
    }

    /// The same for the rest of the first pass, in which each group needs a start of its own.
    public double remainingCost() {
        List<Experiment> open = all.keySet().stream().filter(this::isOpen).toList();
        long stalls =
                open.stream()
                        .flatMap(experiment ->
                                leases.findDueStall(experiment, Leases.FIRST_PROBE_NANOS).stream())
                        .mapToLong(stall -> costOfWait(stall.nanos()))
                        .sum();
        return inStarts(cost(open) + stalls)
                + open.stream().map(this::group).distinct().count()
                + open.stream().filter(this::needsFreshStart).count();
    }

    private double inStarts(long systemCalls) {
        return (double) systemCalls / Math.max(1, profile.costs().ofStart());
    }

    public List<Experiment> experiments() {
        return List.copyOf(all.keySet());
    }

    public ListedExperiment listed(Experiment experiment) {
        return list.get(slot(experiment).id);
    }

    private int lastSearch(Experiment experiment) {
        return list.earlier.of(slot(experiment).id).lastSearch();
    }

    private Slot slot(Experiment experiment) {
        return Objects.requireNonNull(all.get(experiment));
    }
}
