package dev.ordeal.search.regression;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.FaultInjected;
import dev.ordeal.checker.history.NemesisEvent.PhaseEntered;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.search.Try;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.workloads.plan.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A retest with a try for each variant. Most are [Variants] of the stored plan; among the first, some have [LongFaults].
final class WholeTries implements RetestPlans {
    /// One in this many variants keeps an event that the replay did not have, since it may need another leader or other times.
    private static final int VARIANTS_PER_UNMOVED = 4;

    /// One in this many variants of an application or a preemption moves a fault away from an event that still exists: a fix may only have moved the bug.
    private static final int VARIANTS_PER_MOVED = 5;

    /// Of a plan with more strikes, only the last ones are lengthened together.
    private static final int MAX_LENGTHENED = 3;

    private final Scenario stored;
    private final Roles recordedRoles;
    private final long seed;
    private final Map<Strike, List<MovedTrigger>> alternatives = new ConcurrentHashMap<>();
    private volatile @Nullable Today today;

    /// What the replay has shown.
    ///
    /// @param struckNanos by the id of a strike, when it came, in the time of the load
    private record Today(
            Variants variants,
            Try replay,
            long loadStartNanos,
            LongFaults longFaults,
            Map<Integer, Long> struckNanos) {
        /// Whether any node has the event of this trigger. That is assumed if the run was not observed.
        boolean hasEventOf(Trigger trigger) {
            List<Event> events = replay.outcome().trace().events();
            return events.isEmpty()
                    || events.stream()
                            .anyMatch(event ->
                                    event.nanos() >= loadStartNanos
                                            && event.isNamed(trigger.event()));
        }

        List<MovedTrigger> alternativesFor(Strike strike) {
            return MovedTrigger.allIn(
                    MovedTrigger.traceOf(strike, replay).between(loadStartNanos, Long.MAX_VALUE),
                    strike);
        }
    }

    WholeTries(Scenario stored, Roles recordedRoles, long seed) {
        this.stored = stored;
        this.recordedRoles = recordedRoles;
        this.seed = seed;
    }

    @Override
    public void learn(Try run) {
        if (today != null) {
            return;
        }
        History history = run.outcome().history();
        long loadStartNanos =
                history.nemesis(PhaseEntered.class)
                        .filter(entered -> entered.phase() == RunPhase.LOAD)
                        .mapToLong(PhaseEntered::timeNanos)
                        .findFirst()
                        .orElse(0);
        Scenario base =
                EpisodeTries.hasNotRecovered(history)
                        ? stored.withEpisodes(
                                stored.plan().episodes().stream()
                                        .map(EpisodeTries::withoutAwaitedEvents)
                                        .toList())
                        : stored;
        today =
                new Today(
                        new Variants(
                                base,
                                recordedRoles,
                                Roles.in(history, stored.spec().services()),
                                loadStartNanos,
                                seed),
                        run,
                        loadStartNanos,
                        LongFaults.after(run),
                        history.nemesis(FaultInjected.class)
                                .collect(
                                        Collectors.toMap(
                                                struck -> struck.fault().id(),
                                                struck -> struck.timeNanos() - loadStartNanos,
                                                Math::min)));
    }

    @Override
    public long size() {
        return today == null ? 1 : Long.MAX_VALUE;
    }

    @Override
    public boolean isFinite() {
        return false;
    }

    @Override
    public Extent extent() {
        Today known = today;
        return known == null || listLengthenable(stored).isEmpty()
                ? Extent.UNSTATED
                : new Extent(known.longFaults.limitInWords(), Optional.empty());
    }

    /// Long faults take every other try until each length has had two.
    @Override
    public Scenario plan(long index) {
        if (index == 0) {
            return stored;
        }
        Today known = Objects.requireNonNull(today);
        long shortest =
                listLengthenable(stored).stream()
                        .mapToLong(Strike::durationNanos)
                        .min()
                        .orElse(Long.MAX_VALUE);
        List<Long> lengths = known.longFaults.longerThan(shortest);
        int longTries = 2 * lengths.size();
        if (index % 2 == 0 && index / 2 <= longTries) {
            int number = (int) index / 2 - 1;
            return lengthened(
                    atTodaysCalls(known.variants.withTodaysRoles(), known, number / lengths.size()),
                    known,
                    lengths.get(number % lengths.size()),
                    number >= lengths.size());
        }
        long number = index - 1 - Math.min(longTries, index / 2);
        return atTodaysCalls(known.variants.plan(number), known, number);
    }

    private Scenario atTodaysCalls(Scenario variant, Today known, long number) {
        List<Strike> strikes = new ArrayList<>(variant.strikes());
        for (int place = 0; place < strikes.size(); place++) {
            // Variants may have changed its trigger.
            Strike original = stored.strikes().get(Math.min(place, stored.strikes().size() - 1));
            Trigger trigger = original.trigger();
            if (trigger == null
                    || trigger.inStart()
                    || trigger.inRelay()
                    || original.id() != strikes.get(place).id()) {
                continue;
            }
            boolean isGone =
                    !known.struckNanos.containsKey(original.id()) && !known.hasEventOf(trigger);
            long turn = number + place;
            boolean moves =
                    isGone
                            ? turn % VARIANTS_PER_UNMOVED != VARIANTS_PER_UNMOVED - 1
                            : (stored.isApplicationTry() || Event.isPlace(trigger.event()))
                                    && turn % VARIANTS_PER_MOVED == VARIANTS_PER_MOVED - 1;
            List<MovedTrigger> others =
                    moves
                            ? alternatives.computeIfAbsent(original, known::alternativesFor)
                            : List.of();
            if (!others.isEmpty()) {
                long earlierMoves =
                        isGone ? turn - turn / VARIANTS_PER_UNMOVED : turn / VARIANTS_PER_MOVED;
                strikes.set(
                        place,
                        strikes.get(place)
                                .triggeredBy(
                                        others.get((int) (earlierMoves % others.size()))
                                                .trigger()));
            }
        }
        return strikes.equals(variant.strikes()) ? variant : variant.withStrikes(strikes);
    }

    /// Lists the strikes but for preemptions. A race needs no timer to expire, and to hold a goroutine for minutes is slow.
    private static List<Strike> listLengthenable(Scenario plan) {
        return plan.strikes().stream()
                .filter(strike -> strike.fault() != CallFault.PREEMPT)
                .toList();
    }

    /// @param isLate whether the later operations during a fault come at its new end
    private static Scenario lengthened(Scenario variant, Today known, long nanos, boolean isLate) {
        Scenario longer = variant;
        for (Strike strike :
                listLengthenable(variant).reversed().stream().limit(MAX_LENGTHENED).toList()) {
            long delayNanos =
                    strike.trigger() == null
                            ? 0
                            : Math.max(
                                    0,
                                    known.struckNanos.getOrDefault(
                                                    strike.id(),
                                                    strike.atNanos() + LongFaults.USUAL_DELAY_NANOS)
                                            - strike.atNanos());
            longer = LongFaults.lengthened(longer, strike.id(), delayNanos, nanos, isLate);
        }
        return longer;
    }
}
