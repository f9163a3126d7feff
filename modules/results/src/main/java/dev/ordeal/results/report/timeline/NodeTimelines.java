package dev.ordeal.results.report.timeline;

import dev.ordeal.checker.commit.Applied;
import dev.ordeal.checker.commit.NodeEvent;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.StrikeEffect;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The roles of a node over time, across restarts, with the times of the history.
///
/// @param events the events that the node recorded, in words
public record NodeTimelines(String node, List<Span> spans, List<Event> events) {
    public static final String DOWN = "not running";

    /// The state of a node from its last record until the fault that takes it down is in force. The record does not say when in this
    /// time the node ended: killing five containers takes a second.
    public static final String GOING_DOWN = "being stopped";

    /// A node that goes down faster than this does so when the fault is in force.
    private static final long MIN_GOING_DOWN_NANOS = 50_000_000;

    /// A period in which a node had one role in one term.
    ///
    /// @param role in Raft, [#GOING_DOWN] or [#DOWN]
    public record Span(String role, long term, int incarnation, long fromNanos, long toNanos) {}

    public record Event(long atNanos, String node, int incarnation, String text) {}

    /// Reads the roles and events of a node from its records.
    ///
    /// @param originNanos the nodes' clock at time 0 of the history
    public static NodeTimelines of(NodeStreams stream, long originNanos, Timeline timeline) {
        List<Span> spans = new ArrayList<>();
        List<Event> events = new ArrayList<>();
        long[] times = timesOfRecords(stream);
        Span open = null;
        long started = 0;
        for (NodeEvent event : stream.events()) {
            long at = event.nanos() - originNanos;
            events.add(new Event(at, stream.node(), event.incarnation(), words(event)));
            Span next = next(event, open, at);
            if (next == null) {
                continue;
            }
            boolean restarts = event instanceof NodeEvent.Started;
            if (open != null && restarts) {
                // A node cannot record its own crash. Without a fault that explains it, it ended
                // soon after its last record.
                Life life =
                        new Life(
                                stream.node(),
                                started,
                                lastRecord(times, event.nanos()) - originNanos,
                                at);
                add(
                        spans,
                        open,
                        life.findDeath(timeline, strike -> strike.effects().endsProcess())
                                .or(() ->
                                        life.findDeath(
                                                timeline,
                                                strike ->
                                                        strike.effects()
                                                                .hasOnly(StrikeEffect.FAILS_DISK)))
                                .orElse(Death.at(life.lastSeen)),
                        at);
            } else if (open != null) {
                add(spans, open, Death.at(at), at);
            }
            started = restarts ? at : started;
            open = next;
        }
        if (open != null) {
            long end = timeline.endNanos();
            Life life =
                    new Life(
                            stream.node(),
                            started,
                            lastRecord(times, Long.MAX_VALUE) - originNanos,
                            end);
            Death death =
                    life.findDeath(timeline, strike -> strike.effects().endsProcess())
                            .or(() -> life.findExit(timeline))
                            .orElse(Death.at(end));
            add(spans, open, death, end);
        }
        return new NodeTimelines(stream.node(), List.copyOf(spans), List.copyOf(events));
    }

    /// The time within which the process of a node ended.
    private record Death(long earliestNanos, long latestNanos) {
        static Death at(long nanos) {
            return new Death(nanos, nanos);
        }
    }

    /// Adds a span, and after its death that the node was down.
    private static void add(List<Span> spans, Span open, Death death, long until) {
        Death end = open.role().equals(DOWN) ? Death.at(until) : death;
        int life = open.incarnation();
        Stream.of(
                        new Span(
                                open.role(),
                                open.term(),
                                life,
                                Math.max(0, open.fromNanos()),
                                end.earliestNanos),
                        new Span(
                                GOING_DOWN,
                                0,
                                life,
                                Math.max(0, end.earliestNanos),
                                end.latestNanos),
                        new Span(DOWN, 0, life, Math.max(0, end.latestNanos), until))
                .filter(span -> span.toNanos > span.fromNanos)
                .forEach(spans::add);
    }

    /// The times of the node's entries and events, ascending. The many entries of a replay share a time, which is listed once.
    private static long[] timesOfRecords(NodeStreams node) {
        LongStream.Builder times = LongStream.builder();
        long previous = Long.MIN_VALUE;
        for (Applied entry : node.applied()) {
            if (entry.nanos() != previous) {
                times.add(entry.nanos());
            }
            previous = entry.nanos();
        }
        node.events().forEach(event -> times.add(event.nanos()));
        return times.build().sorted().toArray();
    }

    /// The last of the times before the given one; that one itself if there is none.
    private static long lastRecord(long[] times, long beforeNanos) {
        int found = Arrays.binarySearch(times, beforeNanos - 1);
        int last = found >= 0 ? found : -found - 2;
        return last < 0 ? beforeNanos : times[last];
    }

    /// One process of a node.
    ///
    /// @param until the next start, or the end of the run
    private record Life(String node, long started, long lastSeen, long until) {
        /// A node may write a last line while the signal is being delivered.
        private static final long SIGNAL_NANOS = 100_000_000;

        /// Empty if no such fault hit the node around its last record, or later.
        Optional<Death> findDeath(Timeline timeline, Predicate<Timeline.Strike> isFatal) {
            return timeline.struck().stream()
                    .filter(isFatal)
                    .flatMap(strike ->
                            strike.stepsAt(node)
                                    .map(Timeline.Step::inForceNanos)
                                    .filter(at ->
                                            at >= Math.max(started, lastSeen - SIGNAL_NANOS)
                                                    && at <= until)
                                    .map(at -> boundDeath(at, strike.injectionNanos())))
                    .findFirst();
        }

        /// Returns the time within which a fault ended the node, which it cannot have done before the node's last record.
        ///
        /// @param tookNanos how long it took to inject the fault
        private Death boundDeath(long inForceNanos, long tookNanos) {
            long latest = Math.min(until, Math.max(inForceNanos, lastSeen + 1));
            long earliest = Math.max(inForceNanos - tookNanos, lastSeen + 1);
            return latest - earliest < MIN_GOING_DOWN_NANOS
                    ? Death.at(latest)
                    : new Death(earliest, latest);
        }

        /// Empty unless the node was found to have ended by itself after its last record.
        Optional<Death> findExit(Timeline timeline) {
            return timeline.failures().stream()
                    .filter(failure ->
                            failure.hasEnded()
                                    && failure.node().equals(node)
                                    && failure.atNanos() >= lastSeen)
                    .map(failure -> Death.at(failure.atNanos()))
                    .findFirst();
        }
    }

    private static @Nullable Span next(NodeEvent event, @Nullable Span open, long at) {
        int life = event.incarnation();
        return switch (event) {
            case NodeEvent.Started it -> new Span(NodeEvent.Role.FOLLOWER, it.term(), life, at, at);
            case NodeEvent.Role it -> new Span(it.role(), it.term(), life, at, at);
            case NodeEvent.Term it ->
                    open == null || !open.role().equals(NodeEvent.Role.FOLLOWER)
                            ? null
                            : new Span(open.role(), it.term(), life, at, at);
            case NodeEvent.Stopped ignored -> new Span(DOWN, 0, life, at, at);
            case NodeEvent.Vote ignored -> null;
            case NodeEvent.Configuration ignored -> null;
        };
    }

    private static String words(NodeEvent event) {
        return switch (event) {
            case NodeEvent.Started s -> {
                String vote = s.vote() == null ? "no vote" : "a vote for " + s.vote();
                String log = "a log up to index " + s.lastIndex() + " of term " + s.lastTerm();
                String found = vote + ", " + (s.lastIndex() == 0 ? "an empty log" : log);
                yield "started; on disk it found term " + s.term() + ", " + found;
            }
            case NodeEvent.Role r -> {
                String leader = r.leader() == null || r.leads() ? "" : ", led by " + r.leader();
                yield "became " + r.role() + " in term " + r.term() + leader;
            }
            case NodeEvent.Vote v ->
                    (v.vote() == null ? "gave no vote yet" : "voted for " + v.vote())
                            + " in term "
                            + v.term();
            case NodeEvent.Term t -> "learned of term " + t.term();
            case NodeEvent.Configuration c -> {
                String place = ", of index " + c.index() + ", term " + c.term();
                yield "used the members "
                        + c.members()
                        + (c.index() == 0 ? ", as its log begins with them" : place);
            }
            case NodeEvent.Stopped ignored -> "stopped in order";
        };
    }
}
