package dev.ordeal.results.report;

import dev.ordeal.results.record.Mentions;
import dev.ordeal.results.record.RecordedExchange;
import dev.ordeal.results.record.RecordedLogs;
import dev.ordeal.results.trace.Span;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Ranks the calls of some lanes, so that the first screen has those that a reader needs. A rank is no claim about a cause.
final class CallWeights {
    /// Of the reads before a key call, so many of its table are shown.
    private static final int READS_PER_KEY = 2;

    private static final int WRITES_PER_COMMIT = 3;
    private static final int MAX_KEY_WRITES = 6;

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
        /// The commands of a job queue, repeated reads and writes, and requests that a proxy passes on.
        BOOKKEEPING
    }

    private final ReportedRun run;
    private final Damage damage;
    private final List<ServiceCall> marked;
    private final Map<ServiceCall, Weight> weights = new LinkedHashMap<>();
    private final Set<ServiceCall> uncommitted = new HashSet<>();

    /// @param marked the ends of the window, and the calls that were held back
    CallWeights(ReportedRun run, Damage damage, List<RequestLane> lanes, List<ServiceCall> marked) {
        this.run = run;
        this.damage = damage;
        this.marked = marked;
        for (RequestLane lane : lanes) {
            Set<ServiceCall> informative =
                    new HashSet<>(ServiceCalls.withoutRepeatedReads(lane.calls()));
            informative.addAll(marked);
            for (ServiceCall call : lane.calls()) {
                weights.put(
                        call,
                        informative.contains(call) || lane.name().isEmpty()
                                ? weight(call, lane)
                                : Weight.BOOKKEEPING);
            }
        }
        if (damage.writes().size() > MAX_KEY_WRITES) {
            demoteRunsOfWrites(damage.writes());
        }
        if (lanes.size() > 1 && damage.rows().isEmpty()) {
            lanes.forEach(this::promoteRace);
        }
        if (run.isRace() && lanes.size() == 2) {
            lanes.forEach(this::promoteUpdates);
            lanes.forEach(this::demoteDoubtful);
            lanes.forEach(this::demoteCommits);
        }
    }

    Weight of(ServiceCall call) {
        return weights.getOrDefault(call, Weight.WRITE);
    }

    /// The key calls, and the writes for which a commit among them stands.
    List<ServiceCall> keyCalls() {
        return weights.keySet().stream()
                .filter(call -> of(call) == Weight.KEY || uncommitted.contains(call))
                .toList();
    }

    int size() {
        return weights.size();
    }

    /// Of many writes, this keeps the first, and those on both sides of the first changes from one writer to another.
    private void demoteRunsOfWrites(List<ServiceCall> writes) {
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
        writes.stream()
                .filter(write -> !kept.contains(write))
                .forEach(write -> weights.replace(write, Weight.BOOKKEEPING));
    }

    /// Without rows, no values tell which calls matter. Then each request shows its counterpart of the marked calls, and what it had read
    /// before that: from the same table if it can, and else last.
    private void promoteRace(RequestLane lane) {
        for (ServiceCall mark : marked) {
            if (mark.is(RecordedExchange::endsTransaction)) {
                promoteTransaction(mark, lane);
                continue;
            }
            ServiceCall key = counterpart(mark, lane).orElse(null);
            if (key == null) {
                continue;
            }
            promote(key, key.is(RecordedExchange::isWrite) ? Weight.KEY : Weight.TOUCH);
            List<ServiceCall> reads = readsBefore(key, lane);
            List<ServiceCall> ofTarget =
                    reads.stream().filter(read -> read.target().equals(key.target())).toList();
            (ofTarget.isEmpty() ? reads : ofTarget)
                    .stream().limit(READS_PER_KEY).forEach(read -> promote(read, Weight.TOUCH));
        }
    }

    /// A commit says nothing by itself. So this shows the first write of its transaction to each table, and of the other request the
    /// same writes, and what it read of those tables while they were not committed.
    private void promoteTransaction(ServiceCall commit, RequestLane lane) {
        Set<String> targets = new HashSet<>();
        List<ServiceCall> writes =
                commit.transactionAmong(run.calls()).stream()
                        .filter(call -> call.is(RecordedExchange::isWrite))
                        .filter(call -> targets.add(call.target()))
                        .limit(WRITES_PER_COMMIT)
                        .toList();
        for (ServiceCall write : writes) {
            counterpart(write, lane)
                    .ifPresent(own -> {
                        promote(own, Weight.TOUCH);
                        uncommitted.add(own);
                    });
            lane.calls().stream()
                    .filter(call ->
                            call.is(RecordedExchange::isRead)
                                    && call.target().equals(write.target())
                                    && call.sentNanos() > commit.sentNanos()
                                    && call.sentNanos() < commit.arrivedNanos())
                    .limit(1)
                    .forEach(read -> promote(read, Weight.TOUCH));
        }
    }

    private static Optional<ServiceCall> counterpart(ServiceCall mark, RequestLane lane) {
        List<ServiceCall> calls = lane.calls();
        return Stream.of(
                        calls.stream().filter(mark::equals),
                        calls.stream().filter(call -> call.request().equals(mark.request())),
                        calls.stream().filter(call -> call.name().equals(mark.name())))
                .flatMap(fitting -> fitting)
                .findFirst();
    }

    /// While a request waits for a lock or a held call, further calls that were guessed to be its own are mostly background work.
    private void demoteDoubtful(RequestLane lane) {
        List<ServiceCall> blocked =
                lane.calls().stream()
                        .filter(call -> !run.isPassedOn(call) && call.isSlow())
                        .toList();
        for (ServiceCall call : lane.calls()) {
            if (call.isGuess()
                    && !marked.contains(call)
                    && blocked.stream()
                            .anyMatch(waiting ->
                                    !waiting.connection().equals(call.connection())
                                            && waiting.sentNanos() < call.sentNanos()
                                            && call.sentNanos() < waiting.lastNanos())) {
                weights.put(call, Weight.BOOKKEEPING);
            }
        }
    }

    /// The end of a transaction is of no interest if none of its writes is.
    private void demoteCommits(RequestLane lane) {
        for (ServiceCall commit : lane.calls()) {
            if (of(commit) == Weight.FRAME
                    && commit.is(RecordedExchange::endsTransaction)
                    && commit.transactionAmong(lane.calls()).stream()
                            .noneMatch(call -> of(call).compareTo(Weight.TOUCH) <= 0)) {
                weights.put(commit, Weight.WRITE);
            }
        }
    }

    /// The hold may come before the write that does the damage. So this shows the later writes of a field that differs, with what their
    /// request had read of that table.
    private void promoteUpdates(RequestLane lane) {
        lane.calls().stream()
                .filter(this::writesDifferingField)
                .limit(READS_PER_KEY)
                .forEach(write -> {
                    promote(write, Weight.TOUCH);
                    readsBefore(write, lane).stream()
                            .filter(read -> read.target().equals(write.target()))
                            .limit(1)
                            .forEach(read -> promote(read, Weight.TOUCH));
                });
    }

    /// The latest first.
    private List<ServiceCall> readsBefore(ServiceCall later, RequestLane lane) {
        return lane.calls().subList(0, lane.calls().indexOf(later)).reversed().stream()
                .filter(call -> call.is(RecordedExchange::isRead) && !run.isPassedOn(call))
                .toList();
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
                !call.is(RecordedExchange::endsTransaction)
                        && marked.stream().anyMatch(mark -> mark.request().equals(call.request()));
        if (mirrorsMark || call.isUnanswered() || followsUnanswered(call, lane)) {
            return Weight.TOUCH;
        }
        // Redis clients expect this error, and then send the text of the script.
        if (isBookkeeping(call, lane) || call.response().startsWith("NOSCRIPT")) {
            return Weight.BOOKKEEPING;
        }
        if (damage.writes().isEmpty()
                ? call.is(RecordedExchange::failed) || (!run.isRace() && isRepeated(call, lane))
                : damage.touches().contains(call)) {
            return Weight.TOUCH;
        }
        if (call.is(RecordedExchange::endsTransaction)) {
            return Weight.FRAME;
        }
        return call.is(exchange -> !exchange.isWrite()) ? Weight.READ : Weight.WRITE;
    }

    /// A retry may have another id, so only its name counts.
    private static boolean followsUnanswered(ServiceCall call, RequestLane lane) {
        return lane.calls().subList(0, lane.calls().indexOf(call)).reversed().stream()
                .filter(earlier ->
                        earlier.name().equals(call.name()) && earlier.to().equals(call.to()))
                .limit(1)
                .anyMatch(ServiceCall::isUnanswered);
    }

    private boolean writesDifferingField(ServiceCall call) {
        return call.is(RecordedExchange::isWrite)
                && !run.isPassedOn(call)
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

    /// Whether the operation sent this write twice. One that recurs more often is routine, such as the renewal of a lock.
    private static boolean isRepeated(ServiceCall call, RequestLane lane) {
        return !call.is(exchange -> !exchange.isWrite())
                && lane.calls().stream()
                                .filter(other -> other.repeats(call) || call.repeats(other))
                                .count()
                        == 1;
    }
}
