package dev.ordeal.checker.data;

import dev.ordeal.checker.events.FaultPeriods;
import dev.ordeal.checker.events.FaultPeriods.Period;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisCodec;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.Foreign;
import dev.ordeal.checker.history.NemesisEvent.Own;
import dev.ordeal.checker.history.NemesisEvent.PhaseEntered;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.checker.history.StrikeEffects;
import dev.ordeal.checker.reach.Refusals;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds the evidence that a holder may have lost its lock early: that its session has ended, or that a clock fault has shortened its
/// lease. [HeldLocks] excuses a second grant only after such evidence.
final class LockLosses {
    /// A fault may take effect this long before its event is recorded.
    private static final long INJECTION_NANOS = 2_000_000_000L;

    /// A system may need this long to recover from a fault that has ended.
    private static final long RECOVERY_NANOS = 40_000_000_000L;

    private static final String CLOCK_EVENTS = "(?i).*(clock|bump|strobe|skew).*";

    /// The time from which a lock may be lost.
    ///
    /// @param evidence what the record has, in words
    record Loss(long fromNanos, String evidence) {}

    private final History history;
    private final FaultPeriods faults;

    /// Whether the history is that of a run, which has recorded all faults and their ends.
    private final boolean isRun;

    /// The events of another tool's nemesis. One of them may happen to have the name of an [Own] event.
    private final List<NemesisEvent> foreignEvents;

    /// The calls without an answer, by the times at which they ended. One that began later and ended earlier than another is left out.
    private final NavigableMap<Long, Integer> unanswered = new TreeMap<>();

    private final Map<Integer, NavigableSet<Integer>> unansweredByProcess = new HashMap<>();

    LockLosses(History history) {
        this.history = history;
        this.faults = new FaultPeriods(history);
        this.isRun = history.nemesis(PhaseEntered.class).findAny().isPresent();
        this.foreignEvents =
                isRun
                        ? List.of()
                        : history.nemesis().stream()
                                .filter(event -> event instanceof Foreign || event instanceof Own)
                                .toList();
        IntStream.range(0, history.size())
                .filter(i -> history.outcome(i) != Outcome.OK && !Refusals.isRefusal(history, i))
                .forEach(this::addUnanswered);
    }

    /// Call it in the order of the history.
    private void addUnanswered(int call) {
        if (unanswered.ceilingKey(history.endedNanos(call)) == null) {
            unanswered.put(history.endedNanos(call), call);
        }
        unansweredByProcess
                .computeIfAbsent(history.processId(call), id -> new TreeSet<>())
                .add(call);
    }

    /// Finds the first clock fault that was in force after a lock had been requested.
    Optional<Loss> findClockFault(int grant) {
        return findEarliest(
                Stream.of(
                        findFault(grant, effects -> effects.has(StrikeEffect.SHIFTS_CLOCK)),
                        findForeignEvent(CLOCK_EVENTS)));
    }

    /// Finds the first sign that the session of a holder may have ended: a fault in force, a call of the holder without an answer, or
    /// one of any client while the system [may be disturbed][#mayBeDisturbed].
    Optional<Loss> findEndOfSession(int grant) {
        Optional<Integer> ofHolder =
                Optional.ofNullable(unansweredByProcess.get(history.processId(grant)))
                        .map(calls -> calls.higher(grant));
        Optional<Integer> ofAnyClient =
                Optional.ofNullable(unanswered.ceilingEntry(history.invokedNanos(grant)))
                        .map(Map.Entry::getValue)
                        .filter(call -> mayBeDisturbed(grant));
        return findEarliest(
                Stream.of(
                        findFault(grant, effects -> !isMild(effects)),
                        findForeignEvent(".*"),
                        ofHolder.map(this::toLoss),
                        ofAnyClient.map(this::toLoss)));
    }

    /// Whether a session may end without evidence, because a fault had ended shortly before the lock was requested or a mild one was
    /// in force then, or because the history need not have all faults.
    boolean mayBeDisturbed(int grant) {
        long requestedNanos = history.invokedNanos(grant);
        return !isRun || !faults.during(requestedNanos - RECOVERY_NANOS, requestedNanos).isEmpty();
    }

    /// Whether a fault stops no node, changes no clock, and neither loses a message nor delays one for long.
    private static boolean isMild(StrikeEffects effects) {
        return effects.hasOnly(StrikeEffect.DISTURBS_MESSAGES, StrikeEffect.SLOWS_DISK);
    }

    private Optional<Loss> findFault(int grant, Predicate<StrikeEffects> counts) {
        return faults.during(history.invokedNanos(grant), Long.MAX_VALUE).stream()
                .filter(period -> counts.test(period.fault().effects()))
                .min(Comparator.comparingLong(Period::fromNanos))
                .map(period ->
                        new Loss(
                                period.fromNanos() - INJECTION_NANOS,
                                "the fault %s was in force"
                                        .formatted(period.fault().fault().fault())));
    }

    /// Such an event does not say when its fault ends.
    private Optional<Loss> findForeignEvent(String names) {
        return foreignEvents.stream()
                .filter(event -> NemesisCodec.f(event).matches(names))
                .findFirst()
                .map(event ->
                        new Loss(
                                event.timeNanos(),
                                "the nemesis had recorded " + NemesisCodec.f(event)));
    }

    private Loss toLoss(int call) {
        return new Loss(
                history.invokedNanos(call),
                "a call of process %s got no answer".formatted(history.process(call)));
    }

    private static Optional<Loss> findEarliest(Stream<Optional<Loss>> losses) {
        return losses.flatMap(Optional::stream).min(Comparator.comparingLong(Loss::fromNanos));
    }
}
