package dev.ordeal.workloads.plan;

import dev.ordeal.checker.reach.RequestedFault;
import java.util.List;

/// The entries of `--faults`, each of which has to count in the run of a plan.
///
/// @param mayAddStrikes whether the run strikes again until they do. It is not stored, so a replay adds nothing
public record FaultRequests(List<RequestedFault> entries, boolean mayAddStrikes) {
    static final FaultRequests NONE = new FaultRequests(List.of(), false);

    public FaultRequests {
        entries = List.copyOf(entries);
    }
}
