package dev.ordeal.checker.model;

import static dev.ordeal.checker.model.OwnModel.only;

import java.util.Map;
import java.util.Optional;

/// A lock with a lease. `acquire` (or `lock`) and `release` (or `unlock`) name the owner as in [OwnedLock], and answer `false` if another
/// owner held the lock, or the caller did not. `refresh` (or `renew`) succeeds only for the holder. `expire` ends a lease.
/// If an `acquire` or `refresh` names its lease, as in `{"owner": "a", "lease": 7}`, an `expire` with that name ends only this lease.
///
/// @param reentrant whether the holder may acquire it again, and must then release it as often
@Knows(
        writes = "acquire lock release unlock refresh renew",
        changes = "expire",
        observes = true,
        also = {Also.ACQUIRE, Also.RELEASE, Also.REFRESH})
public record LeaseLock(String name, boolean reentrant) implements OwnModel<LeaseLock.Held> {
    /// The holder and how often it acquired the lock, [Absent#ABSENT] for nobody, the greatest known token, and the name
    /// of the current lease, which may be absent.
    public record Held(Object owner, int times, long token, Object lease) {
        public Held(Object owner, int times, long token) {
            this(owner, times, token, Absent.ABSENT);
        }
    }

    @Override
    public Held initial() {
        return new Held(Absent.ABSENT, 0, Long.MIN_VALUE);
    }

    @Override
    public Optional<Held> step(Held state, Call call) {
        Object owner = OwnedLock.owner(call);
        boolean mine = state.times > 0 && state.owner.equals(owner);
        return switch (call.f()) {
            case "acquire", "lock" ->
                    call.refused()
                            ? only(state.times > 0 && !(mine && reentrant), state)
                            : acquired(state, call, owner, mine);
            case "release", "unlock" ->
                    call.refused() ? only(!mine, state) : only(mine, released(state));
            case "refresh", "renew" ->
                    only(
                            mine != call.refused(),
                            renews(call)
                                    ? new Held(owner, state.times, state.token, lease(call))
                                    : state);
            case "expire" -> {
                Held free = new Held(Absent.ABSENT, 0, state.token);
                boolean ends =
                        !call.refused()
                                && (mine || owner == Absent.ABSENT)
                                && (lease(call) == Absent.ABSENT
                                        || lease(call).equals(state.lease));
                yield Optional.of(ends ? free : state);
            }
            default -> throw new UnknownOperationException(this, call.f());
        };
    }

    private Optional<Held> acquired(Held state, Call call, Object owner, boolean mine) {
        boolean again = mine && reentrant;
        if (state.times > 0 && !again) {
            return Optional.empty();
        }
        Optional<Long> fence = OwnedLock.fence(call);
        // The holder keeps its token, or gets a newer one.
        long least = again ? state.token : state.token + 1;
        return fence.isPresent() && fence.get() < least && state.token != Long.MIN_VALUE
                ? Optional.empty()
                : Optional.of(
                        new Held(owner, state.times + 1, fence.orElse(state.token), lease(call)));
    }

    private static Object lease(Call call) {
        return call.argument() instanceof Map<?, ?> map
                ? Absent.visible(map.get("lease"))
                : Absent.ABSENT;
    }

    /// Whether a refresh replaces the lease by one with a name.
    private static boolean renews(Call refresh) {
        return !refresh.refused() && lease(refresh) != Absent.ABSENT;
    }

    private static Held released(Held state) {
        return state.times == 1
                ? new Held(Absent.ABSENT, 0, state.token)
                : new Held(state.owner, state.times - 1, state.token, state.lease);
    }

    @Override
    public boolean readOnly(Call call) {
        return switch (call.f()) {
            case "refresh", "renew" -> !renews(call);
            case "expire" -> false;
            default -> call.refused();
        };
    }
}
