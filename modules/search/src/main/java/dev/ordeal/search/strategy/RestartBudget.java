package dev.ordeal.search.strategy;

import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/// Limits the restarts of a try.
public final class RestartBudget {
    private int remaining;

    public RestartBudget(int restarts) {
        this.remaining = restarts;
    }

    /// A failed write counts, because most programs exit after one.
    public static boolean restarts(Fault fault) {
        return fault == CallFault.FAIL
                || !Collections.disjoint(
                        fault.needs(), List.of(Control.KILL, Control.POWER, Control.STOP));
    }

    /// The same window with only the faults that can still be afforded.
    public Window narrow(Window window) {
        return window.narrowed(
                window.faults(fault -> price(fault, window.spec().nodes()) <= remaining),
                window.replicas());
    }

    /// Returns the strikes that can be afforded, in their order. Those that wait for an event are paid first.
    public List<Strike> spend(List<Strike> strikes, int nodes) {
        List<Strike> afforded = new ArrayList<>(strikes);
        for (Strike strike :
                strikes.stream()
                        .sorted(Comparator.comparing(it -> it.trigger() == null))
                        .toList()) {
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
