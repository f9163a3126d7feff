package dev.ordeal.results.trace;

import dev.ordeal.results.record.RecordedExchange;
import dev.ordeal.results.record.RecordedExchange.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds the request that a service was working on when it made a call. A thread that serves one request at a time leaves no doubt. For an
/// event loop or a thread pool, the open requests are scored.
final class ServiceLinks {
    /// After this time, a request that is never answered only counts for the thread that is still working on it.
    private static final long ABANDONED_NANOS = 1_000_000_000;

    private static final int MAX_CANDIDATES = 64;

    // Added to the similarity of the values.
    private static final int LAST_READ_BY_THREAD = 3;
    private static final int ANSWERED_BY_THREAD = 2;
    private static final int AWAITS_ANOTHER_CALL = -5;
    private static final int ENDS_BEFORE_THE_CALL = -4;

    /// In this order if they have the same time.
    private enum Action {
        READ,
        RECEIVE,
        SEND
    }

    private record Moment(Step step, Action action, RecordedExchange exchange) {}

    private static final class Served {
        final RecordedExchange request;
        final Step read;
        final long answeredNanos;
        long waitsUntilNanos;
        private @Nullable Values values;

        Served(RecordedExchange request, Step read) {
            this.request = request;
            this.read = read;
            answeredNanos = Objects.requireNonNullElse(request.answeredNanos(), Long.MAX_VALUE);
        }

        boolean isOverAt(long nanos) {
            return nanos
                    > (answeredNanos == Long.MAX_VALUE
                            ? read.nanos() + ABANDONED_NANOS
                            : answeredNanos);
        }

        Values values() {
            if (values == null) {
                values = Values.of(request);
            }
            return values;
        }
    }

    private final Set<Integer> eventLoops = new HashSet<>();
    private final Map<Integer, Long> firstNanosByThread = new HashMap<>();
    private final Map<Integer, Long> lastNanosByThread = new HashMap<>();
    private final Map<String, List<Served>> openByService = new HashMap<>();
    private final Map<Integer, @Nullable Served> currentByThread = new HashMap<>();
    private final Map<Integer, Served> servedByCall = new HashMap<>();
    private final Map<Integer, Link> parents = new HashMap<>();

    private ServiceLinks() {}

    /// The parents, by the id of the call.
    static Map<Integer, Link> of(List<RecordedExchange> exchanges) {
        List<Moment> moments = new ArrayList<>();
        for (RecordedExchange exchange : exchanges) {
            var steps = exchange.steps();
            moments.add(new Moment(steps.sent(), Action.SEND, exchange));
            if (steps.read() != null && !exchange.isNoise()) {
                moments.add(new Moment(steps.read(), Action.READ, exchange));
            }
            if (steps.received() != null && steps.received().thread() >= 0) {
                moments.add(new Moment(steps.received(), Action.RECEIVE, exchange));
            }
        }
        moments.sort(
                Comparator.comparingLong((Moment moment) -> moment.step.nanos())
                        .thenComparing(Moment::action));
        ServiceLinks links = new ServiceLinks();
        for (Moment moment : moments) {
            links.firstNanosByThread.putIfAbsent(moment.step.thread(), moment.step.nanos());
            links.lastNanosByThread.put(moment.step.thread(), moment.step.nanos());
        }
        links.findEventLoops(moments);
        moments.forEach(links::follow);
        return links.parents;
    }

    /// Those threads that read a request while another request or a call of theirs is open, or that leave the response to another thread.
    private void findEventLoops(List<Moment> moments) {
        Map<Integer, Long> busyUntil = new HashMap<>();
        for (Moment moment : moments) {
            int thread = moment.step.thread();
            var steps = moment.exchange.steps();
            Step end = moment.action == Action.READ ? steps.answered() : steps.received();
            boolean handsOver = end != null && end.thread() != thread;
            if (moment.action == Action.READ
                    && (handsOver || busyUntil.getOrDefault(thread, 0L) > moment.step.nanos())) {
                eventLoops.add(thread);
            }
            if (end != null) {
                busyUntil.merge(thread, end.nanos(), Math::max);
            }
        }
    }

    private void follow(Moment moment) {
        RecordedExchange exchange = moment.exchange;
        switch (moment.action) {
            case READ -> {
                Served served = new Served(exchange, moment.step);
                open(exchange.to(), moment.step.nanos()).add(served);
                currentByThread.put(moment.step.thread(), served);
            }
            case RECEIVE ->
                    currentByThread.put(moment.step.thread(), servedByCall.remove(exchange.id()));
            case SEND -> send(exchange, moment.step);
        }
    }

    private List<Served> open(String service, long nanos) {
        List<Served> open = openByService.computeIfAbsent(service, name -> new ArrayList<>());
        open.removeIf(served -> served.isOverAt(nanos));
        if (open.size() > MAX_CANDIDATES) {
            open.removeFirst();
        }
        return open;
    }

    private void send(RecordedExchange call, Step sent) {
        Set<Served> candidates = new LinkedHashSet<>(open(call.from(), sent.nanos()));
        candidates.removeIf(served -> diedBefore(sent.thread(), served));
        Served current = currentByThread.get(sent.thread());
        if (current != null && current.answeredNanos >= sent.nanos()) {
            if (current.read.thread() == sent.thread() && !eventLoops.contains(sent.thread())) {
                link(call, current, false);
                return;
            }
            candidates.add(current);
        }
        if (candidates.isEmpty() || call.role() == RecordedExchange.Role.DELIVERY) {
            return;
        }
        Values values = Values.of(call);
        Served best =
                Collections.max(
                        candidates, Comparator.comparingInt(served -> score(served, call, values)));
        if (score(best, call, values) >= 0) {
            List<Served> twins =
                    candidates.stream()
                            .filter(served ->
                                    forwards(call, served.request)
                                            && Objects.equals(
                                                    call.response(), served.request.response()))
                            .toList();
            link(call, best, !twins.equals(List.of(best)));
        }
    }

    /// Whether a request was never answered, and its reader was last seen before this thread appeared, as after a restart.
    private boolean diedBefore(int thread, Served served) {
        return thread >= 0
                && served.answeredNanos == Long.MAX_VALUE
                && lastNanosByThread.getOrDefault(served.read.thread(), 0L)
                        < firstNanosByThread.getOrDefault(thread, 0L);
    }

    /// Whether a call only passes a request on, as a proxy does.
    static boolean forwards(RecordedExchange call, RecordedExchange request) {
        return call.from().equals(request.to()) && call.request().equals(request.request());
    }

    private int score(Served served, RecordedExchange call, Values values) {
        int thread = call.steps().sent().thread();
        Step answered = served.request.steps().answered();
        return served.values().similarity(values)
                + (served.equals(currentByThread.get(thread)) ? LAST_READ_BY_THREAD : 0)
                + (answered != null && answered.thread() == thread ? ANSWERED_BY_THREAD : 0)
                + (served.waitsUntilNanos > call.sentNanos() ? AWAITS_ANOTHER_CALL : 0)
                + (served.answeredNanos < Objects.requireNonNullElse(call.answeredNanos(), 0L)
                        ? ENDS_BEFORE_THE_CALL
                        : 0);
    }

    private void link(RecordedExchange call, Served parent, boolean isGuess) {
        // A parent was sent before its calls, so a damaged record cannot make a cycle.
        if (parent.request.id() < call.id()) {
            parents.put(call.id(), new Link(parent.request.id(), isGuess));
            servedByCall.put(call.id(), parent);
            parent.waitsUntilNanos = Objects.requireNonNullElse(call.receivedNanos(), 0L);
        }
    }
}
