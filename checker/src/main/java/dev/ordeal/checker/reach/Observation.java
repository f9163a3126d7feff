package dev.ordeal.checker.reach;

import static dev.ordeal.checker.reach.AnswerThresholds.FEW_CALLS;
import static dev.ordeal.checker.reach.AnswerThresholds.STREAK;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Decides whether the clients could have seen the damage of a strike. Silence during a fault is often correct, so
/// this looks at the answers before and after it.
final class Observation {
    /// The last calls of the load, of one kind, that did not get through.
    ///
    /// @param sinceNanos the last time at which such calls did; [Long#MIN_VALUE] if they never did
    /// @param node null if no node served them
    private record FinalSilence(long sinceNanos, Calls missed, @Nullable String node) {
        boolean hides(StrikeRecord strike) {
            int inStrike = missed.between(strike.beganNanos(), strike.endedNanos()).size();
            return sinceNanos < strike.endedNanos() && missed.size() - inStrike >= FEW_CALLS;
        }

        Obstacle toObstacle() {
            Call last = missed.last();
            String calls =
                    String.format(
                            Locale.ROOT,
                            "%s %s operations from %.1f s on%s",
                            missed.size(),
                            last.kind(),
                            missed.list().getFirst().fromNanos() / 1e9,
                            last.quotedError());
            return new Obstacle(
                    Obstacle.Cause.NOT_OBSERVED,
                    node == null
                            ? "no node served the " + calls
                            : node + " did not answer " + calls,
                    node != null && sinceNanos == Long.MIN_VALUE ? HealthyTime.ADVICE : "");
        }
    }

    private final Goal goal;
    private final Calls load;
    private final Calls servedWrites;
    private final SortedMap<String, Calls> answersByNode;
    private final List<FinalSilence> silences = new ArrayList<>();

    /// When each strike began, by the time at which it ended.
    private final NavigableMap<Long, Long> beginnings = new TreeMap<>();

    Observation(Goal goal, Calls all, Calls load, List<StrikeRecord> strikes) {
        this.goal = goal;
        this.load = load;
        this.servedWrites = all.writes().where(Call::isServed);
        this.answersByNode = all.where(Call::isAnswered).by(Call::node);
        strikes.forEach(strike -> beginnings.put(strike.endedNanos(), strike.beganNanos()));
        // An application may rightly decline one of its operations for good, for example when it is
        // sold out.
        boolean isBuiltIn = goal.answers() == Goal.Answers.READS_AND_WRITES;
        for (Calls ofKind : isBuiltIn ? load.by(Call::kind).values() : List.of(load)) {
            Calls served = ofKind.where(Call::isServed);
            long since = served.isEmpty() ? Long.MIN_VALUE : served.last().fromNanos();
            silences.add(new FinalSilence(since, ofKind.since(since + 1), null));
        }
        for (Calls ofNode : load.byNodeAndKind()) {
            long since = lastServing(ofNode.list());
            Calls missed = ofNode.since(since).where(call -> !call.isAnswered());
            // With fewer clients than nodes, some nodes get only the calls of probes, which come
            // during faults.
            boolean isOnlyProbed =
                    since == Long.MIN_VALUE
                            && goal.probing().premises().contains(Premise.PROBES_STRIKES)
                            && !missed.any(call -> !isDuringAny(strikes, call));
            if (!isOnlyProbed) {
                silences.add(new FinalSilence(since, missed, ofNode.last().node()));
            }
        }
    }

    private static boolean isDuringAny(List<StrikeRecord> strikes, Call call) {
        return strikes.stream()
                .anyMatch(strike ->
                        strike.beganNanos() <= call.toNanos()
                                && call.fromNanos() < strike.endedNanos());
    }

    /// The time of the last answer that ends a streak, or from which on most of several calls were answered.
    private static long lastServing(List<Call> calls) {
        int streak = 0;
        int answered = 0;
        for (int i = calls.size() - 1; i >= 0; i--) {
            streak = calls.get(i).isAnswered() ? streak + 1 : 0;
            answered += Math.min(streak, 1);
            if (streak == STREAK || (answered >= FEW_CALLS && 2 * answered > calls.size() - i)) {
                return calls.get(i + streak - 1).fromNanos();
            }
        }
        return Long.MIN_VALUE;
    }

    /// The nodes that answered a call which was invoked within this time.
    List<String> answering(long fromNanos, long toNanos) {
        return answersByNode.entrySet().stream()
                .filter(node -> !node.getValue().between(fromNanos, toNanos).isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    Optional<Obstacle> whyNot(StrikeRecord strike) {
        if (!goal.answers().areNeededAroundStrikes()) {
            return Optional.empty();
        }
        if (!load.between(strike.beganNanos() - 2 * goal.timeoutNanos(), strike.endedNanos())
                .any(call -> call.toNanos() >= strike.beganNanos())) {
            return Optional.of(
                    new Obstacle(
                            Obstacle.Cause.NOT_OBSERVED,
                            "no client sent an operation while it lasted",
                            "raise --rate"));
        }
        Optional<Obstacle> silence =
                silences.stream()
                        .filter(each -> each.hides(strike))
                        .findFirst()
                        .map(FinalSilence::toObstacle);
        return silence.isEmpty() && hitSilentSystem(strike)
                ? Optional.of(
                        new Obstacle(
                                Obstacle.Cause.NOT_OBSERVED,
                                "the system had not answered since an earlier fault",
                                Obstacle.SLOWER_PACE))
                : silence;
    }

    private boolean hitSilentSystem(StrikeRecord strike) {
        Map.Entry<Long, Long> previous = beginnings.floorEntry(strike.beganNanos());
        return previous != null
                && servedWrites.between(previous.getValue(), strike.endedNanos()).isEmpty()
                && load.between(previous.getValue(), strike.beganNanos())
                        .any(call -> !call.isServed());
    }
}
