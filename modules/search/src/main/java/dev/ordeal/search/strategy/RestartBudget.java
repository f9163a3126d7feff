package dev.ordeal.search.strategy;

import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Limits the restarts of a try, and spends them first on crashes at events that the search has not tried.
public final class RestartBudget {
    private final Set<String> tried;
    private int remaining;

    /// @param tried the [crash points][#crashPoint] of earlier tries
    public RestartBudget(int restarts, Set<String> tried) {
        this.remaining = restarts;
        this.tried = new HashSet<>(tried);
    }

    /// A failed write counts, because most programs exit after one.
    public static boolean restarts(Fault fault) {
        return fault == CallFault.FAIL
                || !Collections.disjoint(
                        fault.needs(), List.of(Control.KILL, Control.POWER, Control.STOP));
    }

    /// The fault of a strike and its event; empty if it has no event, or restarts no node.
    public static Optional<String> crashPoint(Strike strike) {
        return Optional.ofNullable(strike.trigger())
                .filter(trigger -> restarts(strike.fault()))
                .map(trigger -> strike.fault().kind() + " " + trigger.text());
    }

    /// The same window with only the faults that can still be afforded.
    public Window narrow(Window window) {
        return window.narrowed(
                window.faults(fault -> price(fault, window.spec().nodes()) <= remaining),
                window.replicas());
    }

    /// Returns the strikes that can be afforded, in their order.
    public List<Strike> spend(List<Strike> strikes, int nodes) {
        List<Strike> untriedFirst = new ArrayList<>();
        List<Strike> repeated = new ArrayList<>();
        for (Strike strike : strikes) {
            (crashPoint(strike).map(tried::add).orElse(false) ? untriedFirst : repeated)
                    .add(strike);
        }
        untriedFirst.addAll(repeated);
        List<Strike> afforded = new ArrayList<>(strikes);
        for (Strike strike : untriedFirst) {
            int price = price(strike.fault(), nodes);
            if (price <= remaining) {
                remaining -= price;
            } else {
                afforded.remove(strike);
            }
        }
        return afforded;
    }

    /// How many nodes it restarts at most.
    private static int price(Fault fault, int nodes) {
        if (!restarts(fault)) {
            return 0;
        }
        if (fault == CallFault.FAIL || EventRule.hitsOne(fault) || fault.aimsAtTheLeader()) {
            return 1;
        }
        return fault.variant().startsWith("minority") ? Math.max(1, nodes / 2) : nodes;
    }
}
