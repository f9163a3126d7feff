package dev.ordeal.results.report.requests;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.results.record.Mentions;
import dev.ordeal.results.record.RecordedExchange;
import dev.ordeal.results.record.RecordedLogs;
import dev.ordeal.results.trace.Span;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/// Ranks the calls of some lanes, so that the first screen has those that a reader needs. A rank is no claim about a cause.
final class CallWeights {
    private static final int MAX_KEY_WRITES = 6;

    /// From the most important to the least.
    enum Weight {
        /// An end of the window, a write of the damage, a call that was held back, or a call of the nearest [Conflict]s.
        KEY,
        /// A call with the values of the damage, or a call that failed, was repeated or lost its response.
        TOUCH,
        /// A client's request, or the end of a transaction.
        FRAME,
        WRITE,
        READ,
        /// The commands of a job queue, repeated reads and writes, heartbeats, and requests that a proxy passes on.
        BOOKKEEPING
    }

    private final RequestTrail trail;
    private final Damage damage;
    private final List<ServiceCall> marked;
    private final Map<ServiceCall, Weight> weights = new LinkedHashMap<>();
    private final Set<ServiceCall> keyWrites;
    private final Set<ServiceCall> conflicting;
    private final Set<ServiceCall> nearest;

    /// @param marked the ends of the window, and the calls that were held back
    CallWeights(
            RequestTrail trail,
            List<RequestLane> lanes,
            List<ServiceCall> marked,
            Conflicts conflicts) {
        this.trail = trail;
        this.damage = trail.damage();
        this.marked = marked;
        keyWrites = keyWrites(damage.writes(), marked);
        conflicting = conflicts.callsOf(conflicts.all);
        nearest = conflicts.callsOf(conflicts.nearest());
        for (RequestLane lane : lanes) {
            Set<ServiceCall> informative =
                    new HashSet<>(ServiceCalls.withoutRepeatedReads(lane.calls()));
            informative.addAll(marked);
            informative.addAll(conflicting);
            for (ServiceCall call : lane.calls()) {
                weights.put(
                        call,
                        informative.contains(call) || lane.name().isEmpty()
                                ? weight(call, lane)
                                : Weight.BOOKKEEPING);
            }
        }
    }

    Weight of(ServiceCall call) {
        return weights.getOrDefault(call, Weight.WRITE);
    }

    List<ServiceCall> keyCalls() {
        return weights.keySet().stream().filter(call -> of(call) == Weight.KEY).toList();
    }

    int size() {
        return weights.size();
    }

    /// Of many writes, these are the first, the last, and those on both sides of the first changes from one writer to another.
    private static Set<ServiceCall> keyWrites(List<ServiceCall> writes, List<ServiceCall> marked) {
        if (writes.size() <= MAX_KEY_WRITES) {
            return Set.copyOf(writes);
        }
        Set<ServiceCall> kept = new HashSet<>(marked);
        kept.add(writes.getFirst());
        for (int i = 1; i < writes.size() && kept.size() < MAX_KEY_WRITES; i++) {
            ServiceCall earlier = writes.get(i - 1);
            ServiceCall later = writes.get(i);
            if (!earlier.from().equals(later.from()) || earlier.operation() != later.operation()) {
                kept.addAll(List.of(earlier, later));
            }
        }
        kept.add(writes.getLast());
        return Collections.unmodifiableSet(kept);
    }

    /// Of calls with the same weight, those come first that are nearest to a key call, or else to the end.
    List<ServiceCall> ranked() {
        NavigableSet<Long> moments = new TreeSet<>();
        weights.forEach((call, weight) -> {
            if (weight == Weight.KEY) {
                moments.add(call.sentNanos());
            }
        });
        if (moments.isEmpty()) {
            moments.add(
                    weights.keySet().stream()
                            .mapToLong(ServiceCall::sentNanos)
                            .max()
                            .orElseThrow());
        }
        return weights.entrySet().stream()
                .sorted(
                        Map.Entry.<ServiceCall, Weight>comparingByValue()
                                .thenComparingLong(entry ->
                                        RecordedLogs.distance(moments, entry.getKey().sentNanos())))
                .map(Map.Entry::getKey)
                .toList();
    }

    private Weight weight(ServiceCall call, RequestLane lane) {
        if (marked.contains(call) || keyWrites.contains(call) || nearest.contains(call)) {
            return Weight.KEY;
        }
        if (conflicting.contains(call)) {
            return Weight.TOUCH;
        }
        if (damage.writes().contains(call) || isHeartbeat(call)) {
            return Weight.BOOKKEEPING;
        }
        if (call.isToDisk()) {
            return Weight.WRITE;
        }
        if (trail.traffic().isPassedOn(call)) {
            return trail.traffic().isFromClient(call) ? Weight.FRAME : Weight.BOOKKEEPING;
        }
        // The second request of a race has the same statements as the first.
        boolean mirrorsMark =
                !call.is(RecordedExchange::endsTransaction)
                        && marked.stream().anyMatch(mark -> mark.request().equals(call.request()));
        if ((mirrorsMark && conflicting.isEmpty())
                || call.isUnanswered()
                || followsUnanswered(call, lane)) {
            return Weight.TOUCH;
        }
        // Redis clients expect this error, and then send the text of the script.
        if (isBookkeeping(call, lane) || call.response().startsWith("NOSCRIPT")) {
            return Weight.BOOKKEEPING;
        }
        if (damage.writes().isEmpty()
                ? call.is(RecordedExchange::failed) || (!trail.isRace() && isRepeated(call, lane))
                : damage.touches().contains(call)) {
            return Weight.TOUCH;
        }
        if (call.is(RecordedExchange::endsTransaction)) {
            boolean matters =
                    conflicting.isEmpty()
                            || call.transactionAmong(lane.calls()).stream()
                                    .anyMatch(conflicting::contains);
            return matters ? Weight.FRAME : Weight.WRITE;
        }
        return call.is(exchange -> !exchange.isWrite()) ? Weight.READ : Weight.WRITE;
    }

    /// Whether one replica sent this to another during an operation, without that operation's key or values.
    private boolean isHeartbeat(ServiceCall call) {
        if (call.operation() < 0
                || !ServiceCalls.isReplica(call.from())
                || !ServiceCalls.isReplica(call.to())) {
            return false;
        }
        Operation operation = trail.run().history().operation(call.operation());
        return operation.key() != null
                && !Mentions.hasWord(call.text(), operation.key())
                && !Mentions.identifies(call.text(), operation);
    }

    /// A retry may have another id, so only its name counts.
    private static boolean followsUnanswered(ServiceCall call, RequestLane lane) {
        return lane.calls().subList(0, lane.calls().indexOf(call)).reversed().stream()
                .filter(earlier ->
                        earlier.name().equals(call.name()) && earlier.to().equals(call.to()))
                .limit(1)
                .anyMatch(ServiceCall::isUnanswered);
    }

    /// A job queue sends many Redis commands around the calls of the job itself.
    private boolean isBookkeeping(ServiceCall call, RequestLane lane) {
        return isOfJob(call)
                && isRedis(call)
                && lane.calls().stream().anyMatch(other -> isOfJob(other) && !isRedis(other));
    }

    private boolean isOfJob(ServiceCall call) {
        Span span = call.span();
        return span != null && trail.run().traces().isOfJob(span);
    }

    private static boolean isRedis(ServiceCall call) {
        return call.is(exchange -> exchange.protocol().equals("resp"));
    }

    /// Whether the operation sent this write twice. One that recurs more often is routine, such as the renewal of a lock.
    private static boolean isRepeated(ServiceCall call, RequestLane lane) {
        return !call.is(exchange -> !exchange.isWrite())
                && lane.calls().stream()
                                .filter(other -> other.repeats(call) || call.repeats(other))
                                .count()
                        == 1;
    }
}
