package dev.ordeal.checker.reach;

import dev.ordeal.checker.events.UnprobedLoad;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.FaultLifted;
import dev.ordeal.checker.history.NemesisEvent.FaultSkipped;
import dev.ordeal.checker.history.NemesisEvent.LeaderSeen;
import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.history.StrikeEffect;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a run has reached of its [Goal]. A strike *counts* if the system could feel it, and the clients could have seen
/// the damage. The runner asks what is missing and tries to supply it; the judge asks again, from the record alone.
public final class Reach {
    /// How long after the end of a fault a system may need to answer again.
    public static final long FAILOVER_NANOS = 40_000_000_000L;

    /// How long a run waits for a failover of a system that has not declared whether it has one.
    public static final long UNDECLARED_FAILOVER_NANOS = 30_000_000_000L;

    /// No follower is taken to have missed its leader in less time than this.
    public static final long MIN_ISOLATION_NANOS = 500_000_000L;

    /// If so many of the last strikes of a fault, and at least half of all, had no effect, then the fault has stopped working.
    private static final int FEW_DUDS = 3;

    /// A strike, and what the clients saw of it.
    ///
    /// @param answeredAfter the nodes that answered between its end and that of the run
    /// @param gap why it does not count; null if it does
    public record JudgedStrike(
            StrikeRecord strike,
            List<String> answeredDuring,
            List<String> answeredAfter,
            @Nullable Obstacle gap) {
        public boolean counts() {
            return gap == null;
        }
    }

    private final Goal goal;
    private final History history;
    private final Calls all;
    private final Set<String> gone;
    private final List<StrikeRecord> records;
    private final List<FaultSkipped> skipped;
    private final Observation observation;
    private final HealthyTime healthyTime;
    private final LeaderEvidence leaders;
    private final List<JudgedStrike> strikes;

    /// Null until somebody asks for the mistakes, because counting them passes over the whole history.
    private @Nullable Opportunities opportunities;

    private Reach(Goal goal, History history, NavigableMap<Long, String> loggedLeaders) {
        this.goal = goal;
        this.records = StrikeRecord.allIn(history.nemesis());
        this.skipped = history.nemesis(FaultSkipped.class).toList();
        this.history = history;
        this.all = Calls.allIn(history, goal);
        Calls wholeLoad =
                all.between(
                        history.enteredNanos(RunPhase.LOAD), history.enteredNanos(RunPhase.HEAL));
        this.gone = gone(history, records, wholeLoad);
        Calls load = wholeLoad.where(call -> call.isAnswered() || !gone.contains(call.node()));
        this.observation = new Observation(goal, all, load, records);
        this.healthyTime = new HealthyTime(load, records);
        this.leaders =
                new LeaderEvidence(all, history.nemesis(LeaderSeen.class).toList(), loggedLeaders);
        this.strikes = records.stream().map(this::judge).toList();
    }

    /// Returns how long a healthy quorum may stay without service during a fault: as long as after healing, and at least as long as a
    /// slow failover takes.
    public static long computeStallLimit(long progressNanos) {
        return Math.max(progressNanos, FAILOVER_NANOS);
    }

    /// Empty if the history has no goal.
    public static Optional<Reach> of(History history) {
        return of(history, Collections.emptyNavigableMap());
    }

    /// The same with what the logs say about leaders.
    ///
    /// @param loggedLeaders the nodes that logged that they lead, by the time of that line in the history
    public static Optional<Reach> of(History history, NavigableMap<Long, String> loggedLeaders) {
        return Goal.in(history).map(goal -> new Reach(goal, history, loggedLeaders));
    }

    /// The nodes that owe no answers because they stayed down: a fault has destroyed their data, or they ended by
    /// themselves, which the check `nodes` judges.
    private static Set<String> gone(History history, List<StrikeRecord> strikes, Calls load) {
        Map<Integer, Set<String>> returned = new HashMap<>();
        history.nemesis(FaultLifted.class)
                .forEach(lift ->
                        returned.computeIfAbsent(lift.fault().id(), id -> new HashSet<>())
                                .addAll(lift.nodes()));
        Map<String, Long> gone = new HashMap<>();
        for (StrikeRecord strike : strikes) {
            if (strike.endedNanos() != Long.MAX_VALUE) {
                Set<String> back = returned.getOrDefault(strike.fault().id(), Set.of());
                strike.nodes().stream()
                        .filter(node -> !back.contains(node))
                        .forEach(node -> gone.putIfAbsent(node, strike.endedNanos()));
            }
        }
        history.nemesis(NodeFailed.class)
                .filter(failure -> failure.hasEnded() && !failure.isRoutine())
                .forEach(failure -> gone.merge(failure.node(), failure.timeNanos(), Math::max));
        gone.entrySet()
                .removeIf(since ->
                        load.since(since.getValue())
                                .any(call ->
                                        call.isServed() && call.node().equals(since.getKey())));
        return gone.keySet();
    }

    private JudgedStrike judge(StrikeRecord strike) {
        Optional<Obstacle> gap = whyNotFelt(strike).or(() -> observation.whyNot(strike));
        return new JudgedStrike(
                strike,
                observation.answering(strike.inForceNanos(), strike.endedNanos()),
                observation.answering(strike.endedNanos(), Long.MAX_VALUE),
                gap.orElse(null));
    }

    private Optional<Obstacle> whyNotFelt(StrikeRecord strike) {
        if (!strike.effective()) {
            return Optional.of(
                    Obstacle.notFelt(
                            "Ordeal measured no effect (%.200s)".formatted(strike.probe())));
        }
        if (strike.endedNanos() == Long.MAX_VALUE && !strike.links().isEmpty()) {
            return Optional.of(Obstacle.notFelt("the record ends before it was lifted"));
        }
        if (wereLinksIdle(strike)) {
            return Optional.of(
                    new Obstacle(
                            Obstacle.Cause.NOT_FELT,
                            "the nodes sent nothing over its links",
                            "if they bypass the proxies, use --cluster netns; if they rarely talk, a longer --pace"));
        }
        // A probe strikes a node that is down in order to delay its return.
        boolean wereDown =
                needsProcess(strike)
                        && !strike.fault().isForProbe()
                        && strike.nodes().stream()
                                .allMatch(node ->
                                        isDown(node, strike.beganNanos(), strike.inForceNanos()));
        return wereDown
                ? Optional.of(Obstacle.notFelt("its nodes were already down"))
                : Optional.empty();
    }

    /// Whether the strike does nothing to a node that is down.
    private static boolean needsProcess(StrikeRecord strike) {
        return strike.effects()
                .hasOnly(
                        StrikeEffect.KILLS,
                        StrikeEffect.STAYS_DOWN,
                        StrikeEffect.STOPS,
                        StrikeEffect.PAUSES);
    }

    private static boolean wereLinksIdle(StrikeRecord strike) {
        return strike.impact().traffic() == StrikeImpact.Traffic.IDLE;
    }

    private boolean isDown(String node, long fromNanos, long toNanos) {
        return records.stream()
                .anyMatch(other ->
                        other.inForceNanos() < fromNanos
                                && toNanos < other.endedNanos()
                                && other.effects().crashes()
                                && !other.hasSeveralSteps()
                                && other.nodes().contains(node));
    }

    public Goal goal() {
        return goal;
    }

    /// The strikes that were injected, in the order in which they began.
    public List<JudgedStrike> strikes() {
        return strikes;
    }

    /// For each entry of `--faults`, the number of strikes that count.
    public Map<String, Long> counted() {
        Map<String, Long> counted = new LinkedHashMap<>();
        goal.faults().forEach(fault -> counted.put(fault.name(), count(fault)));
        return counted;
    }

    /// The number of strikes of this fault that count.
    public long count(RequestedFault fault) {
        return attempts(fault).filter(Optional::isEmpty).count();
    }

    /// Finds whether the clients got too few answers while the cluster was healthy.
    ///
    /// @param standsAlone false for a run of a series or a search, whose other runs may supply the faults that it lacks
    public Optional<Gap> findSilence(boolean standsAlone) {
        boolean needsFaults = standsAlone && !goal.faults().isEmpty();
        // A search strikes nodes during their recovery on purpose.
        return healthyTime
                .gap()
                .or(() ->
                        healthyTime
                                .struckWhileSilent()
                                .filter(gap -> needsFaults || healthyTime.isMostlySilent()))
                .or(() -> needsFaults ? Optional.empty() : gapOfAllStrikes(standsAlone))
                .map(Gap.Unanswered::new);
    }

    /// Finds what further strikes and answers could still supply, while the load goes on. It counts on the final reads to show the
    /// changes that are not overwritten.
    public List<Gap> findGapsOfLoad() {
        Stream<Gap> untested =
                mistakes().stream()
                        .filter(tested -> tested.isLacking() && tested.mistake().needsStrike())
                        .map(tested -> explainLack(tested.mistake()));
        return Stream.of(
                        findSilence(/* standsAlone= */ true).stream(),
                        findMissedFaults().stream(),
                        untested)
                .flatMap(Function.identity())
                .toList();
    }

    /// Finds the requested faults of which no strike counts, or whose strikes have stopped working.
    public List<Gap> findMissedFaults() {
        Map<Obstacle, List<RequestedFault>> byObstacle = new LinkedHashMap<>();
        List<Gap> gaps = new ArrayList<>();
        List<RequestedFault> others = new ArrayList<>(goal.faults());
        // Other variants of `membership`, or an election by chance, must not hide that transfers
        // fail.
        LeaderTransfers transfers = LeaderTransfers.in(history);
        transfers
                .findGap()
                .filter(gap -> goal.faults().stream().anyMatch(transfers::areAmong))
                .ifPresent(gap -> {
                    gaps.add(gap);
                    others.remove(transfers.toEntry());
                });
        for (RequestedFault fault : others) {
            findObstacle(fault)
                    .ifPresentOrElse(
                            obstacle ->
                                    byObstacle
                                            .computeIfAbsent(obstacle, first -> new ArrayList<>())
                                            .add(fault),
                            () -> findFinalDuds(fault, records).ifPresent(gaps::add));
        }
        byObstacle.forEach((obstacle, faults) -> gaps.add(new Gap.FaultsMissed(faults, obstacle)));
        return gaps;
    }

    /// Returns a gap if the last strikes of a fault had no effect. It ignores strikes that damage data, because Ordeal withholds damage
    /// that would reach more than a minority of the replicas.
    static Optional<Gap> findFinalDuds(RequestedFault fault, List<StrikeRecord> records) {
        List<StrikeRecord> own =
                records.stream()
                        .filter(strike ->
                                fault.includes(strike.fault().kind(), strike.fault().variant()))
                        .filter(strike -> !strike.effects().has(StrikeEffect.DAMAGES_DATA))
                        .toList();
        int duds = (int) own.reversed().stream().takeWhile(strike -> !strike.effective()).count();
        return duds >= FEW_DUDS && 2 * duds >= own.size()
                ? Optional.of(new Gap.StrikesStoppedWorking(fault, duds, own.getLast().probe()))
                : Optional.empty();
    }

    /// How far the run has tested each mistake of its goal.
    public List<TestedMistake> mistakes() {
        if (UnprobedLoad.isIn(history)) {
            return Stream.concat(Mistake.OF_READS.stream(), Mistake.OF_WRITES.stream())
                    .map(mistake -> new TestedMistake(mistake, 0, Premise.CHOOSES_OPERATIONS, ""))
                    .toList();
        }
        return opportunities().toList();
    }

    /// Returns the gap of a mistake that [lacks][TestedMistake#isLacking] an opportunity.
    public Gap explainLack(Mistake mistake) {
        return new Gap.NoOpportunity(mistake, opportunities().explainLack(mistake));
    }

    private Opportunities opportunities() {
        if (opportunities == null) {
            Outages outages = new Outages(history, goal.probing(), all, leaders);
            List<StrikeRecord> felt = listFeltStrikes();
            List<Outage> feltOutages = outages.findAll(felt);
            opportunities =
                    new Opportunities(
                            history,
                            goal.probing(),
                            all,
                            feltOutages,
                            outages.findAll(records.stream().filter(Reach::wereLinksIdle).toList()),
                            gone.size(),
                            newHardestCases(felt, feltOutages),
                            new ServiceOpportunities(history, goal, all, felt, leaders));
        }
        return opportunities;
    }

    private HardestCases newHardestCases(List<StrikeRecord> felt, List<Outage> outages) {
        Probing probing = goal.probing();
        Quorum quorum = Quorum.of(probing.nodes().size(), gone.size(), goal.service());
        return new HardestCases(
                probing,
                new IsolationCases(history, probing, quorum, felt, outages),
                new CrashCases(history, probing, quorum, all, felt),
                CatchUpResult.readAll(history));
    }

    /// Returns the longest time for which a minority of the nodes was cut off or paused; 0 if none was, or the run lists no mistakes.
    public long measureLongestIsolation() {
        return goal.probing().mistakes().isEmpty() ? 0 : opportunities().measureLongestIsolation();
    }

    private List<StrikeRecord> listFeltStrikes() {
        return records.stream().filter(strike -> whyNotFelt(strike).isEmpty()).toList();
    }

    private Optional<Obstacle> gapOfAllStrikes(boolean standsAlone) {
        if (records.isEmpty()
                || records.stream().anyMatch(strike -> observation.whyNot(strike).isEmpty())
                || !(healthyTime.isMostlySilent()
                        || (standsAlone && healthyTime.hasSilentNode()))) {
            return Optional.empty();
        }
        return observation
                .whyNot(records.getFirst())
                .map(why ->
                        new Obstacle(
                                Obstacle.Cause.NOT_OBSERVED,
                                "the clients could not observe any fault: " + why.problem(),
                                why.advice()));
    }

    /// For each strike of this fault, why it does not count.
    private Stream<Optional<Obstacle>> attempts(RequestedFault fault) {
        return strikes.stream()
                .filter(judged ->
                        fault.includes(
                                judged.strike.fault().kind(), judged.strike.fault().variant()))
                .map(judged ->
                        judged.counts() && fault.atLeader()
                                ? leaders.whyMissed(judged.strike).map(Obstacle::notFelt)
                                : Optional.ofNullable(judged.gap));
    }

    /// Finds why no strike of this fault counts; empty if one does.
    private Optional<Obstacle> findObstacle(RequestedFault fault) {
        if (attempts(fault).anyMatch(Optional::isEmpty)) {
            return Optional.empty();
        }
        // The most telling reason is the most frequent one among the strikes that got furthest.
        List<Obstacle> reasons = attempts(fault).flatMap(Optional::stream).toList();
        Obstacle best =
                reasons.stream()
                        .max(
                                Comparator.comparing(Obstacle::cause)
                                        .thenComparingInt(
                                                gap -> Collections.frequency(reasons, gap)))
                        .orElseGet(() -> Obstacle.notFelt(whyNotInjected(fault)));
        return Optional.of(best);
    }

    private String whyNotInjected(RequestedFault fault) {
        return skipped.stream()
                .filter(skip -> fault.includes(skip.fault().kind(), skip.fault().variant()))
                .map(FaultSkipped::reason)
                .min(Comparator.comparing(FaultSkipped.LOAD_OVER::equals))
                .orElse("the run was too short to plan one");
    }
}
