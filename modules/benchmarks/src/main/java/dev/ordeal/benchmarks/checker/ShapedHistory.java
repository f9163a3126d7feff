package dev.ordeal.benchmarks.checker;

import dev.ordeal.benchmarks.checker.Requests.Request;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.model.Absent;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Model;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// Generates the history of a [Shape]. The model itself serves the calls, each at one moment between its invocation and its return.
final class ShapedHistory {
    private static final long LATENCY_NANOS = 2_000_000;
    private static final long TIMEOUT_NANOS = 50 * LATENCY_NANOS;

    /// The stale answer is from so many changes ago for each client, or from the initial state.
    private static final int STALENESS = 20;

    private record Event(long time, int client, Runnable action) {}

    private final Shape shape;
    private final Model<Object> model;
    private final SplittableRandom random;
    private final HistoryBuilder history = new HistoryBuilder();
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(
                    Comparator.comparingLong(Event::time).thenComparingInt(Event::client));

    /// For each object, all its states so far; and for each client and object, the index of the last one that it has seen.
    private final List<List<Object>> states = new ArrayList<>();

    private final int[][] seen;
    private final long[] processes;

    /// For each object, the offset up to which each process has polled it.
    private final List<Map<Long, Integer>> polled = new ArrayList<>();

    private long now;
    private int invoked;
    private boolean owesStaleAnswer;

    ShapedHistory(Shape shape) {
        this.shape = shape;
        model = Requests.findServer(shape.subject());
        random = new SplittableRandom(shape.seed());
        for (int key = 0; key < (model.byKey() ? shape.load().keys() : 1); key++) {
            polled.add(new HashMap<>());
            states.add(new ArrayList<>(List.of(model.initial())));
        }
        seen = new int[shape.load().clients()][states.size()];
        processes = new long[seen.length];
        owesStaleAnswer = shape.hasStaleAnswer();
    }

    History generate() {
        for (int c = 0; c < processes.length; c++) {
            int client = c;
            processes[client] = client;
            schedule(client, drawHalfLatency(), () -> invoke(client));
        }
        while (!events.isEmpty()) {
            Event event = events.remove();
            now = event.time;
            event.action.run();
        }
        return history.build();
    }

    private void schedule(int client, long delay, Runnable action) {
        events.add(new Event(now + delay, client, action));
    }

    /// Log-normal, so that a few calls take several times as long as the others.
    private long drawHalfLatency() {
        return 1 + (long) (LATENCY_NANOS / 2.0 * StrictMath.exp(random.nextGaussian(-0.32, 0.8)));
    }

    private void invoke(int client) {
        if (invoked == shape.operations()) {
            return;
        }
        int object = random.nextInt(states.size());
        Request request =
                new Requests(shape, random, ++invoked, processes[client], polled.get(object))
                        .draw(states.get(object).getLast());
        String key = model.byKey() ? "k" + object : request.key();
        Result argument =
                request.argument() == null
                        ? new Result.Unknown()
                        : new Result.Value(request.argument());
        history.invoke(now, processes[client], request.f(), key, argument, null, null);
        schedule(client, drawHalfLatency(), () -> serve(client, object, key, request));
    }

    private void serve(int client, int object, @Nullable String key, Request request) {
        boolean isLost = random.nextInt(100) < shape.load().unknownPercent();
        if (isLost && random.nextBoolean()) {
            schedule(client, TIMEOUT_NANOS, () -> timeOut(client));
            return;
        }
        List<Object> past = states.get(object);
        int index = past.size() - 1;
        Optional<Object> next =
                model.step(past.get(index), createCall(key, request, past.get(index)));
        if (next.isPresent() && !next.get().equals(past.get(index))) {
            past.add(next.get());
        } else if (next.isPresent() && request.isRead()) {
            index = Math.max(seen[client][object], index - random.nextInt(shape.lag() + 1));
        }
        seen[client][object] = request.isRead() ? index : past.size() - 1;
        if (isLost) {
            schedule(client, TIMEOUT_NANOS, () -> timeOut(client));
            return;
        }
        Result answer = request.answerIn(past.get(index));
        if (owesStaleAnswer && next.isPresent() && invoked > shape.operations() * 0.8) {
            Result stale =
                    request.answerIn(past.get(Math.max(0, index - STALENESS * processes.length)));
            owesStaleAnswer = stale.equals(answer);
            answer = stale;
        }
        Optional<Result> response = next.isPresent() ? Optional.of(answer) : Optional.empty();
        schedule(client, drawHalfLatency(), () -> respond(client, request.f(), response));
    }

    private static Call createCall(@Nullable String key, Request request, Object state) {
        Result answer = request.answerIn(state);
        return new Call(
                request.f(),
                asModelValue(key),
                asModelValue(request.argument()),
                answer instanceof Result.Value(var value)
                        ? new Result.Value(asModelValue(value))
                        : answer,
                Outcome.OK);
    }

    private static Object asModelValue(@Nullable Object value) {
        return switch (value) {
            case null -> Absent.ABSENT;
            case List<?> list -> list.stream().map(ShapedHistory::asModelValue).toList();
            default -> value;
        };
    }

    /// @param response empty if the model has refused the call
    private void respond(int client, String f, Optional<Result> response) {
        if (response.isPresent()) {
            history.ok(now, processes[client], response.get());
        } else if (model.operations().stream()
                .anyMatch(kind -> kind.f().equals(f) && kind.refusalObserves())) {
            history.mismatch(now, processes[client]);
        } else {
            history.fail(now, processes[client]);
        }
        schedule(client, 1_000, () -> invoke(client));
    }

    private void timeOut(int client) {
        history.unknown(now, processes[client], "timeout");
        processes[client] += processes.length;
        schedule(client, 1_000, () -> invoke(client));
    }
}
