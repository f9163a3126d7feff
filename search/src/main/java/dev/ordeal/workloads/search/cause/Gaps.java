package dev.ordeal.workloads.search.cause;

import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.results.record.TestedCause.Point;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.workloads.search.application.SiteEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The places to which a strike can be moved: between the messages that its service sends for a request, or between its disk calls.
///
/// ```
/// gap 0   SELECT   gap 1   INSERT   gap 2   COMMIT   gap 3
/// ```
///
/// @param original the gap in which the strike fell
record Gaps(List<Point> events, int original, Strike strike) {
    /// Empty if the strike's own event is not among these.
    ///
    /// @param ofService the events of its service from the moment at which its trigger is armed, in a run without faults
    /// @param answeredNanos when the request ended. Later events count only if the strike's is one of them
    static Optional<Gaps> of(Strike strike, List<Event> ofService, long answeredNanos) {
        Trigger trigger = Objects.requireNonNull(strike.trigger());
        Event struck =
                ofService.stream()
                        .filter(event -> event.isNamed(trigger.event()))
                        .skip(trigger.nth() - 1L)
                        .findFirst()
                        .orElse(null);
        if (struck == null || trigger.diskCalls() > 0) {
            return Optional.empty();
        }
        Set<String> decodedPeers =
                ofService.stream()
                        .filter(event -> Event.isMessage(event.decoded()))
                        .map(Event::peer)
                        .collect(Collectors.toSet());
        List<Point> events = new ArrayList<>();
        int original = 0;
        for (int i = 0; i < ofService.size(); i++) {
            Event event = ofService.get(i);
            // What has no name in a decoded protocol is a handshake or a poll.
            boolean isNoise =
                    event.decoded().isEmpty()
                            && decodedPeers.contains(event.peer())
                            && !event.kind().startsWith(Event.ANSWER);
            boolean isAlike =
                    Event.isMessage(struck.kind())
                            ? Event.isMessage(event.kind()) && !isNoise
                            : Event.isOfDisk(event.kind());
            if (event.equals(struck) && original == 0) {
                events.add(point(ofService, i));
                original = events.size();
            } else if (isAlike
                    && (event.nanos() <= answeredNanos || struck.nanos() > answeredNanos)) {
                events.add(point(ofService, i));
            }
        }
        return Optional.of(new Gaps(events, trigger.after() ? original : original - 1, strike));
    }

    private static Point point(List<Event> events, int index) {
        Event event = events.get(index);
        String name = SiteEvent.name(event);
        return new Point(
                name,
                (int)
                        events.subList(0, index + 1).stream()
                                .filter(earlier -> earlier.isNamed(name))
                                .count());
    }

    /// The nearest first.
    List<Integer> earlier() {
        return IntStream.range(0, original).boxed().toList().reversed();
    }

    /// The nearest first. A fault of a call needs a call that follows.
    List<Integer> later() {
        int last = events.size() - (strike.fault() instanceof CallFault ? 1 : 0);
        return IntStream.rangeClosed(original + 1, last).boxed().toList();
    }

    Point eventBefore(int gap) {
        return events.get(gap - 1);
    }

    Point eventAfter(int gap) {
        return events.get(gap);
    }

    /// The strike stays on its side of the event, except at both ends.
    Strike strikeIn(int gap) {
        Trigger trigger = Objects.requireNonNull(strike.trigger());
        boolean isAfter = gap == events.size() || (trigger.after() && gap > 0);
        Point event = isAfter ? eventBefore(gap) : eventAfter(gap);
        return strike.triggeredBy(
                new Trigger(
                        event.event(),
                        trigger.node(),
                        event.nth(),
                        0,
                        isAfter,
                        trigger.delayNanos(),
                        false,
                        false));
    }
}
