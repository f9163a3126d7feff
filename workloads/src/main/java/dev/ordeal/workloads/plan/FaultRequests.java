package dev.ordeal.workloads.plan;

import dev.ordeal.checker.reach.RequestedFault;
import java.util.List;

/// The entries of `--faults`, each of which has to count in the run of a plan.
///
/// @param mayAddStrikes whether the run strikes again until they do. It is not stored, so a replay adds nothing
/// @param optionalUntilNanos the time of the load after which the strikes that are not [required][RequiredStrikes] are dropped. It is
///     the user's `--time`, also after the plan was extended. 0 if the plan has no optional strikes
public record FaultRequests(
        List<RequestedFault> entries, boolean mayAddStrikes, long optionalUntilNanos) {
    static final FaultRequests NONE = new FaultRequests(List.of(), false);

    public FaultRequests {
        entries = List.copyOf(entries);
    }

    /// Creates the requests of a plan that does not divide its strikes into required and optional ones.
    public FaultRequests(List<RequestedFault> entries, boolean mayAddStrikes) {
        this(entries, mayAddStrikes, 0);
    }

    public boolean hasOptionalStrikes() {
        return optionalUntilNanos > 0;
    }
}
