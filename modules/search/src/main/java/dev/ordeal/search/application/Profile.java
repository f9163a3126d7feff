package dev.ordeal.search.application;

import dev.ordeal.search.trace.Role;
import java.io.Serializable;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// What the operations of an application do, as a [Survey] has seen it. A journal stores these components.
///
/// @param points for each kind of operation in the order of their times, and then those that no operation causes
/// @param takesFreshKeys whether a key that the run has not used before behaves like its own keys
/// @param backgroundWork for each kind, the last call that it always causes in each service that works in the background
/// @param lateNanos for how long after its answer a request still causes events
/// @param callers for each service on the way of the requests, the services that call it on that way
/// @param peers for each service, those with which it has exchanged any message; itself, if its nodes have
/// @param costs in system calls, so that a seed gives the same search everywhere
public record Profile(
        List<EventPoint> points,
        boolean takesFreshKeys,
        Map<String, List<Site>> backgroundWork,
        long lateNanos,
        Map<String, List<String>> callers,
        Map<String, List<String>> peers,
        Costs costs)
        implements Serializable {
    public record Costs(long ofStart, long ofRestart, long ofOperation, long ofIdleSecond)
            implements Serializable {}

    /// Whether a service syncs files, or is called in another protocol than HTTP.
    boolean holdsData(String service) {
        return hasFiles(service)
                || points.stream()
                        .anyMatch(point ->
                                point.peer().equals(service)
                                        && !point.isReply()
                                        && !point.site().event().contains(" /"));
    }

    boolean hasFiles(String service) {
        return points.stream()
                .anyMatch(point ->
                        point.service().equals(service)
                                && (point.role() == Role.SYNC || point.role() == Role.FILE));
    }

    /// Whether its clients' calls are decoded, so that a crash at each reply covers what it writes for them.
    boolean isDecodedServer(String service) {
        return points.stream()
                .anyMatch(point ->
                        point.service().equals(service)
                                && point.site().kind() == Site.Kind.REPLY
                                && !point.site().event().contains(" /"));
    }

    List<EventPoint> pointsOf(String kind) {
        return points.stream()
                .filter(point ->
                        point.operation().equals(kind)
                                && point.role() != Role.INCIDENTAL
                                && !point.needsNewClient())
                .toList();
    }

    /// The kind that changes most in a service, or else anywhere. Changes before the answer count first, because a later one may be the
    /// work of a timer that happened to follow a read.
    String busiestAt(String service, List<String> kinds) {
        Predicate<EventPoint> atService = point -> point.service().equals(service);
        Predicate<EventPoint> beforeAnswer = point -> !point.isLate();
        return kinds.stream()
                .max(
                        byChanges(atService.and(beforeAnswer))
                                .thenComparing(byChanges(atService))
                                .thenComparing(byChanges(beforeAnswer))
                                .thenComparing(byChanges(point -> true)))
                .orElseThrow();
    }

    private Comparator<String> byChanges(Predicate<EventPoint> counts) {
        return Comparator.comparingLong(kind ->
                pointsOf(kind).stream()
                        .filter(point -> point.role().changesData())
                        .filter(counts)
                        .count());
    }
}
