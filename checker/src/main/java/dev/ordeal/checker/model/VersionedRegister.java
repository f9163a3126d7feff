package dev.ordeal.checker.model;

import static dev.ordeal.checker.model.OwnModel.only;

import dev.ordeal.checker.history.Result;
import java.util.List;
import java.util.Optional;

/// A register that counts its changes. Values are `[version, value]`, and those of a compare-and-set `[version, [expected, new]]`;
/// an absent version is unknown. The register is initially absent, with version 0.
///
/// @param gapless whether each change raises the version by one, as in Jepsen, or by any amount, like revisions of a whole store
@Knows(
        writes = "write",
        takes = "read",
        refusable = "cas",
        also = {Also.READ, Also.WRITE, Also.CAS},
        replies = "OWN: write cas")
public record VersionedRegister(String name, boolean gapless)
        implements OwnModel<VersionedRegister.Held> {
    /// A value and the greatest known version; exact if it belongs to this value, and not to an older one.
    public record Held(Object value, long version, boolean exact) {}

    private record Seen(Object version, Object value) {}

    @Override
    public Held initial() {
        return new Held(Absent.ABSENT, 0, true);
    }

    @Override
    public Optional<Held> step(Held state, Call call) {
        Seen seen = pair(call, call.mayHaveHappened() ? call.answer() : Absent.ABSENT);
        return switch (call.f()) {
            case "read" ->
                    call.result() instanceof Result.Unknown
                            ? Optional.of(state)
                            : only(seen.value.equals(state.value), state)
                                    .flatMap(it -> looked(it, seen.version));
            case "write" -> changed(state, seen.version, pair(call, call.argument()).value);
            case "cas" -> {
                Object change = pair(call, call.argument()).value;
                if (!(change instanceof List<?> two) || two.size() != 2) {
                    throw new IllegalArgumentException(
                            "a cas needs the value [version, [expected, new]], but has "
                                    + call.argument());
                }
                boolean matches = state.value.equals(two.get(0));
                yield call.mayHaveHappened() && matches
                        ? changed(state, seen.version, two.get(1))
                        : only(!call.mayHaveHappened() && !matches, state);
            }
            default -> throw new UnknownOperationException(this, call.f());
        };
    }

    /// Versions only rise, so a state leads to no call that reports a version which the state has passed.
    @Override
    public boolean leadsTo(Held state, Call goal) {
        return findVersion(goal).map(version -> version > state.version).orElse(true)
                || (goal.f().equals("read") && step(state, goal).isPresent());
    }

    /// Returns the version that a call has read or written, if its response says that.
    public static Optional<Long> findVersion(Call call) {
        return call.mayHaveHappened() && pair(call, call.answer()).version instanceof Long version
                ? Optional.of(version)
                : Optional.empty();
    }

    @Override
    public boolean rescues(Call call, Call goal) {
        return false;
    }

    private static Optional<Held> looked(Held state, Object version) {
        if (!(version instanceof Long number)) {
            return Optional.of(state);
        }
        return state.exact
                ? only(number == state.version, state)
                : only(number > state.version, new Held(state.value, number, true));
    }

    private Optional<Held> changed(Held state, Object version, Object value) {
        if (gapless) {
            long next = state.version + 1;
            boolean other = version instanceof Long number && number != next;
            return only(!other, new Held(value, next, true));
        }
        if (version instanceof Long number) {
            return only(number > state.version, new Held(value, number, true));
        }
        return Optional.of(new Held(value, state.version, false));
    }

    private static Seen pair(Call call, Object value) {
        if (value == Absent.ABSENT) {
            return new Seen(Absent.ABSENT, Absent.ABSENT);
        }
        if (value instanceof List<?> two && two.size() == 2) {
            Object version = Absent.visible(two.get(0));
            Optional<Long> number = Call.number(version);
            if (number.isPresent() || version == Absent.ABSENT) {
                return new Seen(number.isPresent() ? number.get() : version, two.get(1));
            }
        }
        throw new IllegalArgumentException(
                "a %s of a versioned register has the value [version, value], not %s"
                        .formatted(call.f(), value));
    }
}
