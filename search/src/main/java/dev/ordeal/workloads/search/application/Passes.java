package dev.ordeal.workloads.search.application;

import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.search.Rng;
import dev.ordeal.workloads.search.application.Experiment.Group;
import dev.ordeal.workloads.search.application.Ranking.Rank;
import dev.ordeal.workloads.search.trace.Role;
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
import java.util.TreeMap;

/// Hands out the [Experiment]s of a search try by try, and counts what has become of them. The first pass has each promising one once.
/// Later passes add the others, and repeat all in other forms.
public final class Passes {
    /// After so many episodes that did not count, an experiment leaves the first pass.
    private static final int MAX_MISSES = 2;

    /// The episodes of a try may cost this many times its start.
    private static final long STARTS_PER_TRY = 8;

    private static final int MIN_RISKY_RESTARTS = 3;
    private static final int MIN_EPISODES = 12;
    private static final int MAX_EPISODES = 100;

    /// A rough length of the faults that are long.
    private static final long SECONDS_OF_LONG_FAULT = 40;

    /// The experiments of one try.
    public record Turn(List<Experiment> experiments, boolean isOfFirstPass) {}

    /// What has become of an experiment.
    ///
    /// @param tries the episodes that reached their event, in tries with a verdict
    /// @param violations how many of those tries were violated, by this or another of their episodes
    /// @param isUnreached whether it has left the first pass without such an episode

    public record Status(
            Experiment experiment,
            boolean isOfFirstPass,
            int tries,
            int violations,
            boolean isUnreached) {}

    private static final class Counts {
        final Rank rank;
        int planned;
        int finished;
        int violated;
        int missed;

        Counts(Rank rank) {
            this.rank = rank;
        }
    }

    private final Profile profile;
    private final Ranking ranking;
    private final Share share;
    private final Set<Site> sites = new HashSet<>();
    private final Map<Experiment, Counts> all = new LinkedHashMap<>();

    /// By service, how often the system has not recovered from its restart.
    private final Map<String, Integer> endedTries = new HashMap<>();

    /// The one that has waited longest for a try comes first.
    private final List<Group> groups =
            new ArrayList<>(List.of(Group.OVERLAPS, Group.RESTARTS, Group.DELAYS, Group.POWER));

    private long spentCost;

    public Passes(
            Profile profile,
            Calibration calibration,
            RunSpec spec,
            List<Fault> allowed,
            Share share) {
        this.profile = profile;
        this.share = share;
        ranking =
                new Ranking(
                        profile,
                        Survey.kinds((DescribedWorkload) spec.workload()),
                        allowed,
                        spec.services());
        profile.points().forEach(point -> sites.add(point.site()));
        add(ranking.all(calibration.completed()));
    }

    private void add(Map<Experiment, Rank> ranks) {
        ranks.forEach((experiment, rank) -> {
            if (experiment.shard(share.shards()) == share.shard()) {
                all.put(experiment, new Counts(rank));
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
                        .anyMatch(entry ->
                                entry.getValue().planned > 0
                                        && isOpen(entry.getKey(), entry.getValue()));
    }

    private boolean awaitsFirstPass(Experiment experiment) {
        Counts counts = counts(experiment);
        return counts.planned == 0 && isOpen(experiment, counts);
    }

    private boolean isOpen(Experiment experiment, Counts counts) {
        return counts.rank != Rank.LATER
                && counts.finished + earlier(experiment) == 0
                && counts.missed < MAX_MISSES;
    }

    /// Empty if no fault is allowed.
    public Optional<Turn> takeTurn(Rng rng) {
        boolean isOfFirstPass = hasUnplannedFirstPass();
        List<Experiment> queue = new ArrayList<>(all.keySet());
        queue.removeIf(experiment -> isOfFirstPass && !awaitsFirstPass(experiment));
        if (queue.isEmpty()) {
            return Optional.empty();
        }
        // What is left of the first pass is not worth a start for each group.
        if (!isOfFirstPass || !queue.stream().allMatch(this::isLeftOver)) {
            Group group =
                    nextGroup(
                            queue.stream()
                                    .filter(experiment -> !isOfFirstPass || !isLeftOver(experiment))
                                    .toList());
            queue.removeIf(experiment -> group(experiment) != group);
            boolean fillsTry =
                    queue.stream().filter(experiment -> !isLeftOver(experiment)).count()
                            >= MIN_EPISODES;
            if (isOfFirstPass
                    && fillsTry
                    && cost(queue) > STARTS_PER_TRY / 2 * profile.costs().ofStart()) {
                queue.removeIf(this::isLeftOver);
            }
        }
        Collections.shuffle(queue, rng.random());
        queue.sort(
                Comparator.comparingInt(this::round)
                        .thenComparing(experiment -> share.earlier().containsKey(experiment.id()))
                        .thenComparing(experiment -> counts(experiment).rank));
        queue.removeAll(
                queue.stream().filter(this::mayEndTry).skip(restartsPerEndedTry()).toList());
        List<Experiment> taken = new ArrayList<>(queue.subList(0, affordable(queue)));
        taken.forEach(experiment -> counts(experiment).planned++);
        taken.sort(
                Comparator.comparing(this::mayEndTry)
                        .thenComparing(Experiment::group)
                        .thenComparingInt(this::placeInTry));
        return Optional.of(new Turn(taken, isOfFirstPass));
    }

    private boolean isLeftOver(Experiment experiment) {
        return counts(experiment).rank == Rank.THIRD || counts(experiment).missed > 0;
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
                        .mapToLong(experiment -> counts(experiment).finished)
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
        Counts counts = counts(experiment);
        int delay =
                counts.rank != Rank.LATER
                        ? 0
                        : experiment.point().role() == Role.INCIDENTAL ? 2 : 1;
        return delay + earlier(experiment) + counts.planned + counts.finished + 2 * counts.missed;
    }

    /// How many of the first fit into a try. A small rest is no reason for another start.
    private int affordable(List<Experiment> queue) {
        long budget = STARTS_PER_TRY * profile.costs().ofStart();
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
        if (!results.earlyEnd().isEmpty()) {
            Experiment last = turn.experiments.get(results.begun() - 1);
            if (last.column().restarts()) {
                endedTries.merge(last.point().service(), 1, Integer::sum);
            }
        }
        for (int number = 0; number < turn.experiments.size(); number++) {
            Counts counts = counts(turn.experiments.get(number));
            counts.planned--;
            if (hasVerdict && results.reached().contains(number)) {
                counts.finished++;
                counts.violated += isViolated ? 1 : 0;
            } else if (number < Math.max(1, results.begun())) {
                counts.missed++;
            }
        }
    }

    /// What the tries with episodes have cost so far, with their starts. It is an estimate, in system calls.
    public long spentCost() {
        return spentCost;
    }

    /// The same for the rest of the first pass, in which each group needs a start of its own.
    public long remainingCost() {
        List<Experiment> open =
                all.keySet().stream()
                        .filter(experiment -> isOpen(experiment, counts(experiment)))
                        .toList();
        return cost(open)
                + open.stream().map(this::group).distinct().count() * profile.costs().ofStart();
    }

    public List<Status> statuses() {
        List<Status> statuses = new ArrayList<>();
        all.forEach((experiment, counts) ->
                statuses.add(
                        new Status(
                                experiment,
                                counts.rank != Rank.LATER && earlier(experiment) == 0,
                                counts.finished,
                                counts.violated,
                                counts.finished == 0 && counts.missed >= MAX_MISSES)));
        return statuses;
    }

    /// What a later search needs as [Share#earlier].
    public Map<String, Integer> finishedCounts() {
        Map<String, Integer> finished = new TreeMap<>(share.earlier());
        all.forEach((experiment, counts) ->
                finished.merge(experiment.id(), counts.finished, Integer::sum));
        return finished;
    }

    private int earlier(Experiment experiment) {
        return share.earlier().getOrDefault(experiment.id(), 0);
    }

    private Counts counts(Experiment experiment) {
        return Objects.requireNonNull(all.get(experiment));
    }
}
