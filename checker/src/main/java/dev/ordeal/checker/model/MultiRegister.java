package dev.ordeal.checker.model;

import static dev.ordeal.checker.model.OwnModel.only;

import dev.ordeal.checker.history.Result;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Registers of which several are read and written at once: `write` and `read` with a map of keys and values, or `txn` with
/// a list of `["w", key, value]` and `["r", key, value]` in order. What was never written reads as absent.
@Knows(
        reads = "read",
        writes = "write txn",
        also = {Also.READ, Also.WRITE, "txn: transaction tx"},
        replies = "ENTRIES: read")
public record MultiRegister(String name, Map<Object, Object> initial)
        implements OwnModel<Map<Object, Object>> {
    public MultiRegister {
        initial = SharedMap.of(initial);
    }

    public MultiRegister(String name) {
        this(name, Map.of());
    }

    @Override
    public Optional<Model<?>> startingWith(Object value, String named) {
        if (!(value instanceof Map<?, ?> map)) {
            return Optional.empty();
        }
        Map<Object, Object> start = new HashMap<>();
        map.forEach((k, v) -> start.put(k, Absent.visible(v)));
        return Optional.of(new MultiRegister(named, Map.copyOf(start)));
    }

    @Override
    public Optional<Map<Object, Object>> step(Map<Object, Object> state, Call call) {
        return switch (call.f()) {
            case "write" -> {
                SharedMap<Object, Object> after = SharedMap.of(state);
                for (var entry : map(call, call.argument()).entrySet()) {
                    after = after.with(entry.getKey(), Absent.visible(entry.getValue()));
                }
                yield Optional.of(after);
            }
            case "read" -> {
                boolean fits =
                        !(call.result() instanceof Result.Value(Object seen))
                                || readsAll(state, map(call, seen));
                yield only(fits, state);
            }
            case "txn" -> run(state, call);
            default -> throw new UnknownOperationException(this, call.f());
        };
    }

    private Optional<Map<Object, Object>> run(Map<Object, Object> state, Call call) {
        boolean seen = call.result() instanceof Result.Value;
        Object steps = said(call);
        SharedMap<Object, Object> now = SharedMap.of(state);
        for (Object each : steps instanceof List<?> list ? list : List.of(steps)) {
            if (!(each instanceof List<?> step) || step.size() != 3) {
                throw new IllegalArgumentException(
                        "a %s needs steps [\"r\" or \"w\", key, value], but has %s"
                                .formatted(call.f(), each));
            }
            switch (String.valueOf(step.get(0))) {
                case "w", "write" -> now = now.with(step.get(1), step.get(2));
                case "r", "read" -> {
                    if (seen && !reads(now, step.get(1), step.get(2))) {
                        return Optional.empty();
                    }
                }
                default ->
                        throw new IllegalArgumentException(
                                "a step of a %s is \"r\" or \"w\", but this is %s"
                                        .formatted(call.f(), step));
            }
        }
        return Optional.of(now);
    }

    private static boolean readsAll(Map<Object, Object> state, Map<?, ?> seen) {
        for (Map.Entry<?, ?> entry : seen.entrySet()) {
            if (!reads(state, entry.getKey(), entry.getValue())) {
                return false;
            }
        }
        return true;
    }

    private static boolean reads(Map<Object, Object> state, Object key, @Nullable Object value) {
        return state.getOrDefault(key, Absent.ABSENT).equals(Absent.visible(value));
    }

    private static Map<?, ?> map(Call call, Object value) {
        if (value instanceof Map<?, ?> map) {
            return map;
        }
        throw new IllegalArgumentException(
                "a " + call.f() + " needs a map of keys and values, but has " + value);
    }

    @Override
    public Optional<Footprint> footprint(Call call) {
        Map<Object, Object> reads = new HashMap<>();
        Map<Object, Object> writes = new HashMap<>();
        boolean seen = call.result() instanceof Result.Value;
        Object steps = call.f().equals("write") ? call.argument() : said(call);
        if (steps instanceof Map<?, ?> map) {
            boolean writing = call.f().equals("write");
            map.forEach((key, value) -> (writing ? writes : reads).put(key, Absent.visible(value)));
        } else if (steps instanceof List<?> list) {
            for (Object each : list) {
                if (!(each instanceof List<?> step) || step.size() != 3) {
                    return Optional.empty();
                }
                boolean writing = String.valueOf(step.get(0)).startsWith("w");
                if (writing || !writes.containsKey(step.get(1))) {
                    (writing ? writes : reads).put(step.get(1), Absent.visible(step.get(2)));
                }
            }
        }
        return Optional.of(new Footprint(seen ? reads : Map.of(), writes));
    }

    @Override
    public Optional<Set<Object>> keys(Call call) {
        return call.f().equals("read") && call.result() instanceof Result.Unknown
                ? Optional.of(Set.of())
                : keysOf(call.f().equals("write") ? call.argument() : said(call));
    }

    /// The response, or the request if there is none.
    private static Object said(Call call) {
        return call.result() instanceof Result.Value(Object seen) ? seen : call.argument();
    }

    /// Nothing for what is neither a map nor a list of steps: a step will say so.
    private static Optional<Set<Object>> keysOf(Object value) {
        Set<@Nullable Object> keys = new LinkedHashSet<>();
        if (value instanceof Map<?, ?> map) {
            keys.addAll(map.keySet());
        } else if (value instanceof List<?> steps) {
            for (Object step : steps) {
                keys.add(step instanceof List<?> parts && parts.size() == 3 ? parts.get(1) : null);
            }
        } else {
            return Optional.empty();
        }
        return keys.contains(null) ? Optional.empty() : Optional.of(Set.copyOf(keys));
    }

    @Override
    public boolean byKey() {
        return false;
    }
}
