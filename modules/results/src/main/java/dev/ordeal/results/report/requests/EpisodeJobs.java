package dev.ordeal.results.report.requests;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.results.record.Mentions;
import dev.ordeal.results.record.RecordedExchange;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// Finds the calls of the jobs in a serial episode that no trace leads to. Only one key is in use during an episode, so its time tells
/// what a shared id tells elsewhere.
final class EpisodeJobs {
    /// How long before its hold a job may have begun.
    private static final long LEAD_NANOS = 100_000_000L;

    private EpisodeJobs() {}

    /// The calls that name the key, or else the writes, each with its transaction. A read and the write that it leads to
    /// come together.
    static List<ServiceCall> of(Traffic traffic, SerialEpisode episode) {
        Operation first = episode.pair().getFirst();
        // A job that the request overtakes was held before the request was sent.
        long fromNanos =
                episode.strikes().stream()
                        .mapToLong(strike -> strike.fromNanos() - LEAD_NANOS)
                        .reduce(first.invokedNanos(), Math::min);
        List<ServiceCall> unlinked =
                traffic.calls().stream()
                        .filter(call ->
                                call.sentNanos() >= fromNanos
                                        && call.sentNanos() < episode.readsNanos())
                        .filter(call -> call.operation() < 0 && !traffic.isFromClient(call))
                        .toList();
        Predicate<ServiceCall> namesKey = call -> Mentions.hasWord(call.text(), first.key());
        Predicate<ServiceCall> isWork =
                unlinked.stream().anyMatch(namesKey)
                        ? namesKey
                        : call -> call.is(RecordedExchange::isWrite);
        Set<ServiceCall> calls = new LinkedHashSet<>();
        for (ServiceCall work : unlinked.stream().filter(isWork).toList()) {
            calls.addAll(work.transactionAmong(unlinked));
            List<ServiceCall> ofNode =
                    unlinked.stream().filter(call -> call.from().equals(work.from())).toList();
            int place = ofNode.indexOf(work);
            if (place > 0 && leadsTo(ofNode.get(place - 1), work)) {
                calls.add(ofNode.get(place - 1));
            }
            ofNode.stream()
                    .skip(place + 1L)
                    .filter(later -> leadsTo(work, later))
                    .limit(1)
                    .forEach(calls::add);
        }
        return List.copyOf(calls);
    }

    private static boolean leadsTo(ServiceCall read, ServiceCall write) {
        return read.is(RecordedExchange::isRead)
                && write.is(RecordedExchange::isWrite)
                && read.readsFrom(write);
    }
}
