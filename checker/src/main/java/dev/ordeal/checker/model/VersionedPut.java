package dev.ordeal.checker.model;

import static dev.ordeal.checker.model.OwnModel.only;

import dev.ordeal.checker.history.Result;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A key/value store whose `put` names the version that it replaces, as in the labs of MIT's course 6.5840. It succeeds only at this
/// version, and raises it by one; version 0 creates the key. A `put` that failed and observed something met another version.
///
/// Values are `[value, version]` or maps with `value` and `version`. `get` answers them, or nothing for a missing key.
@Knows(
        reads = "get",
        refusable = "put",
        also = {Also.GET, Also.PUT},
        replies = "OWN: put")
public record VersionedPut(String name) implements OwnModel<VersionedPut.Held> {
    private static final Held MISSING = new Held(Absent.ABSENT, 0);

    /// A value, and how often the key was written.
    public record Held(Object value, long version) {}

    @Override
    public Held initial() {
        return MISSING;
    }

    @Override
    public Optional<Held> step(Held state, Call call) {
        return switch (call.f()) {
            case "get" -> only(shows(state, call), state);
            case "put" -> {
                Held asked = held(call, call.argument());
                boolean matches = asked.version == state.version;
                yield call.mayHaveHappened()
                        ? only(matches, new Held(asked.value, state.version + 1))
                        : only(!matches, state);
            }
            default -> throw new UnknownOperationException(this, call.f());
        };
    }

    /// Whether a `get` could answer this. Version 0 is a missing key, whatever stands beside it.
    private static boolean shows(Held state, Call get) {
        if (!(get.result() instanceof Result.Value(Object answer))) {
            return true;
        }
        Held seen = held(get, answer);
        return seen.version == 0 ? state.version == 0 : seen.equals(state);
    }

    private static Held held(Call call, Object value) {
        if (value == Absent.ABSENT) {
            return MISSING;
        }
        if (value instanceof List<?> two
                && two.size() == 2
                && two.get(0) != null
                && two.get(1) instanceof Long version) {
            return new Held(two.get(0), version);
        }
        if (value instanceof Map<?, ?> map
                && map.get("value") != null
                && map.get("version") instanceof Long version) {
            return new Held(map.get("value"), version);
        }
        throw new IllegalArgumentException(
                "a %s of a versioned store has the value [value, version], not %s"
                        .formatted(call.f(), value));
    }

    /// Versions never fall.
    @Override
    public boolean leadsTo(Held state, Call goal) {
        return !goal.mayHaveHappened()
                || switch (goal.f()) {
                    case "get" ->
                            shows(state, goal)
                                    || (goal.result() instanceof Result.Value(Object answer)
                                            && held(goal, answer).version > state.version);
                    default -> held(goal, goal.argument()).version >= state.version;
                };
    }

    @Override
    public boolean rescues(Call call, Call goal) {
        return false;
    }
}
