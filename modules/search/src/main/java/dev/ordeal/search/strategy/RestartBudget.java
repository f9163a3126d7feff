package dev.ordeal.search.strategy;

import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.checker.history.StrikeEffects;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.AtService;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.DefinedFault;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.InjectionEffects;
import dev.ordeal.nemesis.fault.Strike;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Limits the restarts of a try.
public final class RestartBudget {
    /// Enough nodes for each built-in fault to hit some.
    private static final List<NodeId> TYPICAL_NODES = NodeId.first(5);

    /// Some faults hit a random number of nodes, so several of their courses are compared.
    private static final int DRAWS = 8;

    private int remaining;

    public RestartBudget(int restarts) {
        this.remaining = restarts;
    }

    /// Whether a fault may end a process. A failed write counts, because most programs exit after one.
    public static boolean restarts(Fault fault) {
        StrikeEffects effects = findEffects(AtService.unwrap(fault));
        return effects.endsProcess() || effects.has(StrikeEffect.FAILS_DISK_CALL);
    }

    /// Finds the effects of a typical strike. A defined fault may hit only services that those nodes lack, but it knows its effects.
    private static StrikeEffects findEffects(Fault fault) {
        if (fault instanceof DefinedFault defined) {
            return defined.effects();
        }
        return StrikeEffects.combine(
                fault.drawCourse(TYPICAL_NODES, Optional.of(TYPICAL_NODES.getFirst()), 0).stream()
                        .flatMap(course -> course.steps().stream())
                        .map(step -> InjectionEffects.of(fault, step.injection())));
    }

    /// The same window with only the faults that can still be afforded.
    public Window narrow(Window window) {
        return window.narrowed(
                window.faults(fault -> countRestarts(fault, window.spec().nodes()) <= remaining),
                window.replicas());
    }

    /// Returns the strikes that can be afforded, in their order. Those that wait for an event are paid first.
    public List<Strike> spend(List<Strike> strikes, int nodes) {
        List<Strike> afforded = new ArrayList<>(strikes);
        for (Strike strike :
                strikes.stream()
                        .sorted(Comparator.comparing(it -> it.trigger() == null))
                        .toList()) {
            int price = countRestarts(strike.fault(), nodes);
            if (price <= remaining) {
                remaining -= price;
            } else {
                afforded.remove(strike);
            }
        }
        return afforded;
    }

    /// Counts how many nodes a strike of a fault restarts at most. That is all of them if its course does not tell.
    private static int countRestarts(Fault fault, int nodes) {
        if (!restarts(fault)) {
            return 0;
        }
        Fault anywhere = AtService.unwrap(fault);
        if (anywhere instanceof DefinedFault defined && defined.disruptsOthers()) {
            return nodes;
        }
        List<NodeId> cluster = NodeId.first(nodes);
        return Course.drawMany(anywhere, cluster, Optional.of(cluster.getFirst()), 0)
                .limit(DRAWS)
                .mapToInt(course -> course.nodes().size())
                .max()
                .orElse(nodes);
    }
}
