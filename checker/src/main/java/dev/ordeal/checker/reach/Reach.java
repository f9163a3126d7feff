package dev.ordeal.checker.reach;

import dev.ordeal.checker.api.Internal;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.FaultLifted;
import dev.ordeal.checker.history.NemesisEvent.FaultSkipped;
import dev.ordeal.checker.history.NemesisEvent.LeaderSeen;
import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.checker.history.RunPhase;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a run has reached of its [Goal]. A strike *counts* if the system could feel it, and the clients could have seen
/// the damage. The runner asks for the [#gaps] and tries to close them; the judge asks again, from the record alone.
@Internal
public final class Reach {
    /// How long after the end of a fault a system may need to answer again.
    public static final long FAILOVER_NANOS = 40_000_000_000L;

    private static final Set<String> NEED_A_PROCESS = Set.of("kill", "stop", "pause");
    private static final Set<String> END_A_PROCESS = Set.of("kill", "power");

    /// A strike, and what the clients saw of it.
    ///
    /// @param answeredAfter the nodes that answered between its end and that of the run
    /// @param gap why it does not count; null if it does
    public record JudgedStrike(
            StrikeRecord strike,
            List<String> answeredDuring,
            List<String> answeredAfter,
            @Nullable Gap gap) {
        public boolean counts() {
            return gap == null;
        }
    }

    private final Goal goal;
    private final List<StrikeRecord> records;
    private final List<FaultSkipped> skipped;
    private final Observation observation;
    private final HealthyTime healthyTime;
    private final LeaderEvidence leaders;
    private final List<JudgedStrike> strikes;

    private Reach(Goal goal, History history, NavigableMap<Long, String> loggedLeaders) {
        this.goal = goal;
        this.records = StrikeRecord.allIn(history.nemesis());
        this.skipped = history.nemesis(FaultSkipped.class).toList();
        Calls all = Calls.allIn(history, goal);
        Calls wholeLoad =
                all.between(
                        history.enteredNanos(RunPhase.LOAD), history.enteredNanos(RunPhase.HEAL));
        Set<String> gone = gone(history, records, wholeLoad);
        Calls load = wholeLoad.where(call -> call.isAnswered() || !gone.contains(call.node()));
        this.observation = new Observation(goal, all, load, records);
        this.healthyTime = new HealthyTime(load, records);
        this.leaders =
                new LeaderEvidence(all, history.nemesis(LeaderSeen.class).toList(), loggedLeaders);
        this.strikes = records.stream().map(this::judge).toList();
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
        Optional<Gap> gap =
                whyNotFelt(strike)
                        .map(why -> new Gap(Gap.Cause.NOT_FELT, why))
                        .or(() ->
                                observation
                                        .whyNot(strike)
                                        .map(why -> new Gap(Gap.Cause.NOT_OBSERVED, why)));
        return new JudgedStrike(
                strike,
                observation.answering(strike.inForceNanos(), strike.endedNanos()),
                observation.answering(strike.endedNanos(), Long.MAX_VALUE),
                gap.orElse(null));
    }

    private Optional<String> whyNotFelt(StrikeRecord strike) {
        if (!strike.effective()) {
            return Optional.of("its probe saw no effect (%.200s)".formatted(strike.probe()));
        }
        if (strike.endedNanos() == Long.MAX_VALUE && !strike.links().isEmpty()) {
            return Optional.of("the record ends before it was lifted");
        }
        if (strike.impact().traffic() == StrikeImpact.Traffic.IDLE) {
            return Optional.of(
                    "the nodes sent nothing over its links: if they rarely talk to each other, use longer faults (--pace), and if they never do, leave this fault out. If you use --cluster process, they may be bypassing its proxies: use --cluster netns");
        }
        boolean wereDown =
                NEED_A_PROCESS.contains(strike.fault().kind())
                        && strike.nodes().stream()
                                .allMatch(node ->
                                        isDown(node, strike.beganNanos(), strike.inForceNanos()));
        return wereDown ? Optional.of("its nodes were already down") : Optional.empty();
    }

    private boolean isDown(String node, long fromNanos, long toNanos) {
        return records.stream()
                .anyMatch(other ->
                        other.inForceNanos() < fromNanos
                                && toNanos < other.endedNanos()
                                && END_A_PROCESS.contains(other.fault().kind())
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

    /// What is missing if this run alone has to test all that the user asked for.
    public List<Gap> gaps() {
        if (goal.faults().isEmpty()) {
            return gapInSeries().stream().toList();
        }
        return Stream.concat(
                        gapOfLoad(/* isAlone= */ true).stream(),
                        goal.faults().stream().flatMap(fault -> gapOf(fault).stream()))
                .toList();
    }

    /// What keeps this run from contributing to a series or a search, whose other runs may supply the missing faults.
    public Optional<Gap> gapInSeries() {
        return gapOfLoad(/* isAlone= */ false).or(this::gapOfAllStrikes);
    }

    private Optional<Gap> gapOfLoad(boolean isAlone) {
        if (goal.answers() == Goal.Answers.NOT_NEEDED) {
            return Optional.empty();
        }
        // A search strikes nodes during their recovery on purpose.
        return healthyTime
                .gap()
                .or(() ->
                        healthyTime
                                .struckWhileSilent()
                                .filter(gap -> isAlone || healthyTime.isMostlySilent()));
    }

    private Optional<Gap> gapOfAllStrikes() {
        if (records.isEmpty()
                || records.stream().anyMatch(strike -> observation.whyNot(strike).isEmpty())
                || !healthyTime.isMostlySilent()) {
            return Optional.empty();
        }
        return observation
                .whyNot(records.getFirst())
                .map(why ->
                        new Gap(
                                Gap.Cause.NOT_OBSERVED,
                                "the clients could not observe any fault: " + why));
    }

    /// For each strike of this fault, why it does not count.
    private Stream<Optional<Gap>> attempts(RequestedFault fault) {
        return strikes.stream()
                .filter(judged ->
                        fault.includes(
                                judged.strike.fault().kind(), judged.strike.fault().variant()))
                .map(judged ->
                        judged.counts() && fault.atLeader()
                                ? leaders.whyMissed(judged.strike)
                                        .map(why -> new Gap(Gap.Cause.NOT_FELT, why))
                                : Optional.ofNullable(judged.gap));
    }

    private Optional<Gap> gapOf(RequestedFault fault) {
        if (attempts(fault).anyMatch(Optional::isEmpty)) {
            return Optional.empty();
        }
        // The most telling reason is the most frequent one among the strikes that got furthest.
        List<Gap> reasons = attempts(fault).flatMap(Optional::stream).toList();
        Gap best =
                reasons.stream()
                        .max(
                                Comparator.comparing(Gap::cause)
                                        .thenComparingInt(
                                                gap -> Collections.frequency(reasons, gap)))
                        .orElseGet(() -> new Gap(Gap.Cause.NOT_FELT, whyNotInjected(fault)));
        return Optional.of(new Gap(best.cause(), best.sentence(), fault));
    }

    private String whyNotInjected(RequestedFault fault) {
        return skipped.stream()
                .filter(skip -> fault.includes(skip.fault().kind(), skip.fault().variant()))
                .map(FaultSkipped::reason)
                .min(Comparator.comparing(FaultSkipped.LOAD_OVER::equals))
                .orElse("no strike was planned in so short a time");
    }
}
