package dev.ordeal.workloads.plan;

import dev.ordeal.checker.reach.RequestedFault;
import dev.ordeal.nemesis.fault.Strike;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The strikes of a plan without which its run cannot be valid:
///
/// - each strike that is [held for a probe][ProbePlan#holds],
/// - the first strike of each entry of `--faults` that has no held one, and
/// - each strike that an [Extension] has added.
///
/// All other strikes are optional. They get the time that the required ones leave.
public final class RequiredStrikes {
    /// The shortest pause after a required strike. Overlapping strikes may have left it none.
    private static final long MIN_GAP_NANOS = 150_000_000L;

    private final Scenario scenario;
    private final List<Strike> strikes;
    private final Set<Integer> ids = new HashSet<>();

    public RequiredStrikes(Scenario scenario) {
        this.scenario = scenario;
        this.strikes =
                scenario.plan().strikes().stream()
                        .sorted(Comparator.comparingLong(Strike::atNanos))
                        .toList();
        FaultRequests requests = scenario.plan().requests();
        ProbePlan probes = scenario.rules().probes();
        strikes.stream()
                .filter(strike ->
                        probes.holds(strike) || strike.atNanos() >= requests.optionalUntilNanos())
                .forEach(strike -> ids.add(strike.id()));
        requests.entries()
                .forEach(entry -> selectFor(entry).ifPresent(strike -> ids.add(strike.id())));
    }

    /// Selects the strike that is to count for an entry: a required one, or else the first that waits for no moment.
    private Optional<Strike> selectFor(RequestedFault entry) {
        return strikes.stream()
                .filter(strike -> entry.includes(strike.fault().kind(), strike.fault().variant()))
                .min(
                        Comparator.comparing((Strike strike) -> !includes(strike))
                                .thenComparing(strike -> strike.moment() != null));
    }

    public boolean includes(Strike strike) {
        return ids.contains(strike.id());
    }

    /// Returns the plan with its required strikes before the optional ones. Each keeps its duration and the pause after it. Optional
    /// strikes that overlap a required one, or no longer fit into the time, are left out.
    Scenario moveToFront() {
        if (!scenario.plan().requests().hasOptionalStrikes()) {
            return scenario;
        }
        List<Strike> foreground = strikes.stream().filter(strike -> !isBackground(strike)).toList();
        Map<Strike, Strike> moved = rescheduleForegroundStrikes(foreground);
        List<Strike> all = new ArrayList<>(moved.values());
        all.addAll(rescheduleBackgroundStrikes(moved));
        all.sort(Comparator.comparingLong(Strike::atNanos).thenComparingInt(Strike::id));
        return scenario.with(scenario.plan().withStrikes(all));
    }

    /// Returns the foreground strikes at their new times, by the planned strike.
    private Map<Strike, Strike> rescheduleForegroundStrikes(List<Strike> foreground) {
        Map<Strike, Strike> moved = new LinkedHashMap<>();
        List<Slot> slots =
                foreground.stream()
                        .filter(this::includes)
                        .map(strike -> Slot.of(strike, foreground))
                        .toList();
        long atNanos = foreground.isEmpty() ? 0 : foreground.getFirst().atNanos();
        for (Slot slot : slots) {
            moved.put(slot.strike, slot.strike.beginningAt(atNanos));
            atNanos += slot.lengthNanos;
        }
        for (Strike strike : foreground) {
            if (includes(strike) || slots.stream().anyMatch(slot -> slot.hasStartOf(strike))) {
                continue;
            }
            long shiftNanos =
                    slots.stream()
                            .filter(slot -> slot.strike.atNanos() > strike.atNanos())
                            .mapToLong(Slot::lengthNanos)
                            .sum();
            Strike later = strike.beginningAt(Math.max(atNanos, strike.atNanos() + shiftNanos));
            if (later.endNanos() <= scenario.plan().requests().optionalUntilNanos()) {
                moved.put(strike, later);
            }
        }
        return moved;
    }

    /// Returns the background strikes. They keep their times, unless they are [paired][ClockPairing] with a foreground strike that
    /// has moved. An optional one is left out if it then overlaps another of its kind.
    private List<Strike> rescheduleBackgroundStrikes(Map<Strike, Strike> movedForeground) {
        List<Strike> candidates =
                strikes.stream()
                        .filter(RequiredStrikes::isBackground)
                        .map(strike -> followPartner(strike, movedForeground))
                        .sorted(Comparator.comparing(strike -> !includes(strike)))
                        .toList();
        List<Strike> kept = new ArrayList<>();
        for (Strike strike : candidates) {
            if (includes(strike) || kept.stream().noneMatch(other -> collide(strike, other))) {
                kept.add(strike);
            }
        }
        return kept;
    }

    private static Strike followPartner(Strike strike, Map<Strike, Strike> movedForeground) {
        return movedForeground.entrySet().stream()
                .filter(partner ->
                        partner.getKey().atNanos() == strike.atNanos()
                                && partner.getKey().durationNanos() == strike.durationNanos())
                .map(partner -> strike.beginningAt(partner.getValue().atNanos()))
                .findFirst()
                .orElse(strike);
    }

    private static boolean collide(Strike first, Strike second) {
        return first.fault().kind().equals(second.fault().kind())
                && first.atNanos() < second.endNanos()
                && second.atNanos() < first.endNanos();
    }

    private static boolean isBackground(Strike strike) {
        return strike.fault().isBackground();
    }

    /// The planned time of a required strike, with the pause after it.
    private record Slot(Strike strike, long lengthNanos) {
        static Slot of(Strike strike, List<Strike> foreground) {
            long gapNanos =
                    foreground.stream()
                            .mapToLong(next -> next.atNanos() - strike.endNanos())
                            .filter(gap -> gap >= 0)
                            .min()
                            .orElse(FaultPace.RECOVERY_GAP_NANOS);
            return new Slot(strike, strike.durationNanos() + Math.max(MIN_GAP_NANOS, gapNanos));
        }

        boolean hasStartOf(Strike other) {
            return strike.atNanos() <= other.atNanos() && other.atNanos() < strike.endNanos();
        }
    }
}
