package dev.ordeal.results.report;

import dev.ordeal.results.record.Mentions;
import dev.ordeal.results.record.RecordedExchange;
import dev.ordeal.results.record.RecordedLogs;
import dev.ordeal.results.trace.Span;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Ranks the calls of some lanes, so that the first screen has those that a reader needs. A rank is no claim about a cause.
final class CallWeights {
    /// Of the reads before a key call, so many of its table are shown.
    private static final int READS_PER_KEY = 2;

    /// From the most important to the least.
    enum Weight {
        /// An end of the window, a write of the damage, or a call that was held back.
        KEY,
        /// A call with the values of the damage, a read before a key call, or a call that failed, was repeated or lost its response.
        TOUCH,
        /// A client's request, or the end of a transaction.
        FRAME,
        WRITE,
        READ,
        /// The commands of a job queue, and requests that a proxy passes on.
        BOOKKEEPING
    }

    private final ReportedRun run;
    private final Damage damage;
    private final List<ServiceCall> marked;
    private final Map<ServiceCall, Weight> weights = new LinkedHashMap<>();

    /// @param marked the ends of the window, and the calls that were held back
    CallWeights(ReportedRun run, Damage damage, List<RequestLane> lanes, List<ServiceCall> marked) {
        this.run = run;
        this.damage = damage;
        this.marked = marked;
        for (RequestLane lane : lanes) {
            lane.calls().forEach(call -> weights.put(call, weight(call, lane)));
        }
        if (lanes.size() > 1 && damage.rows().isEmpty()) {
            lanes.forEach(this::promoteRace);
        }
    }

    Weight of(ServiceCall call) {
        return weights.getOrDefault(call, Weight.WRITE);
    }

    int size() {
        return weights.size();
    }

    /// Without rows, no values tell which calls matter. Then each request shows its counterpart of the marked calls, and what it had read
    /// before that: from the same table if it can, and else last.
    private void promoteRace(RequestLane lane) {
        List<ServiceCall> calls = lane.calls();
        for (ServiceCall mark : marked) {
            ServiceCall key =
                    Stream.of(
                                    calls.stream().filter(mark::equals),
                                    calls.stream()
                                            .filter(call -> call.request().equals(mark.request())),
                                    calls.stream().filter(call -> call.name().equals(mark.name())))
                            .flatMap(fitting -> fitting)
                            .findFirst()
                            .orElse(null);
            if (key == null) {
                continue;
            }
            promote(key, key.is(RecordedExchange::isWrite) ? Weight.KEY : Weight.TOUCH);
            List<ServiceCall> reads =
                    calls.subList(0, calls.indexOf(key)).reversed().stream()
                            .filter(call -> call.is(RecordedExchange::isRead))
                            .filter(call -> !run.isPassedOn(call))
                            .toList();
            List<ServiceCall> ofTarget =
                    reads.stream().filter(read -> read.target().equals(key.target())).toList();
            (ofTarget.isEmpty() ? reads : ofTarget)
                    .stream().limit(READS_PER_KEY).forEach(read -> promote(read, Weight.TOUCH));
        }
    }

    private void promote(ServiceCall call, Weight weight) {
        weights.merge(call, weight, (one, other) -> one.compareTo(other) < 0 ? one : other);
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
        if (marked.contains(call) || damage.writes().contains(call)) {
            return Weight.KEY;
        }
        if (call.isToDisk()) {
            return Weight.WRITE;
        }
        if (run.isPassedOn(call)) {
            return run.isFromClient(call) ? Weight.FRAME : Weight.BOOKKEEPING;
        }
        // The second request of a race has the same statements as the first.
        boolean mirrorsMark =
                marked.stream().anyMatch(mark -> mark.request().equals(call.request()));
        if (mirrorsMark || call.isUnanswered() || writesDifferingField(call)) {
            return Weight.TOUCH;
        }
        if (isBookkeeping(call, lane)) {
            return Weight.BOOKKEEPING;
        }
        if (damage.writes().isEmpty()
                ? call.is(RecordedExchange::failed) || isRepeated(call, lane)
                : damage.touches().contains(call)) {
            return Weight.TOUCH;
        }
        if (call.is(RecordedExchange::endsTransaction)) {
            return Weight.FRAME;
        }
        return call.is(exchange -> !exchange.isWrite()) ? Weight.READ : Weight.WRITE;
    }

    private boolean writesDifferingField(ServiceCall call) {
        return call.is(RecordedExchange::isWrite)
                && run.serialEpisode().stream()
                        .flatMap(episode -> episode.fieldNames().stream())
                        .anyMatch(field -> Mentions.hasWord(call.request(), field));
    }

    /// A job queue sends many Redis commands around the calls of the job itself.
    private boolean isBookkeeping(ServiceCall call, RequestLane lane) {
        return isOfJob(call)
                && isRedis(call)
                && lane.calls().stream().anyMatch(other -> isOfJob(other) && !isRedis(other));
    }

    private boolean isOfJob(ServiceCall call) {
        Span span = call.span();
        return span != null && run.traces().isOfJob(span);
    }

    private static boolean isRedis(ServiceCall call) {
        return call.is(exchange -> exchange.protocol().equals("resp"));
    }

    /// Whether the operation sent this write more than once.
    private static boolean isRepeated(ServiceCall call, RequestLane lane) {
        return !call.is(exchange -> !exchange.isWrite())
                && lane.calls().stream()
                        .anyMatch(other -> other.repeats(call) || call.repeats(other));
    }
}
