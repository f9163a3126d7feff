package dev.ordeal.workloads.triage;

import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.Arrival;
import dev.ordeal.workloads.plan.Scenario;
import java.util.ArrayList;
import java.util.List;

/// The last few strikes of a plan, moved to its beginning. Most violations need only those, but a run without the earlier ones has another
/// leader and other times. So each ending comes with several seeds, which is cheap because it is short.
final class Endings {
    private static final int SEEDS = 6;

    /// The load that stays before the first strike.
    private static final long LEAD_NANOS = 500_000_000;

    private Endings() {}

    /// The shortest first.
    static List<Scenario> of(Scenario plan) {
        List<Strike> strikes = plan.plan().strikes();
        List<Scenario> endings = new ArrayList<>();
        for (int kept = 1; kept <= Math.min(4, strikes.size() / 2); kept *= 2) {
            Scenario ending = with(plan, strikes.subList(strikes.size() - kept, strikes.size()));
            for (int more = 0; more < SEEDS; more++) {
                endings.add(ending.withSeed(plan.spec().seed() + more));
            }
        }
        return endings;
    }

    private static Scenario with(Scenario plan, List<Strike> last) {
        long cut = Math.max(0, last.getFirst().atNanos() - LEAD_NANOS);
        List<Arrival> arrivals =
                plan.plan().arrivals().stream()
                        .filter(it -> it.atNanos() >= cut)
                        .map(it ->
                                new Arrival(
                                        it.atNanos() - cut,
                                        it.slot(),
                                        it.operation(),
                                        it.retries()))
                        .toList();
        List<Strike> strikes =
                last.stream()
                        .map(it ->
                                new Strike(
                                        it.id(),
                                        it.atNanos() - cut,
                                        it.durationNanos(),
                                        it.fault(),
                                        it.choice(),
                                        it.course(),
                                        it.moment(),
                                        it.trigger()))
                        .toList();
        return plan.withArrivals(arrivals)
                .withStrikes(strikes)
                .until(plan.spec().time().toNanos() - cut);
    }
}
