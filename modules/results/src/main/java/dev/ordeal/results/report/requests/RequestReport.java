package dev.ordeal.results.report.requests;

import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.report.findings.ChosenViolation;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The requests' side of a violation: the trail to the damage, and its calls side by side.
public final class RequestReport {
    private final RequestTrail trail;
    private final @Nullable RequestLanes lanes;

    public RequestReport(RequestTrail trail, ChosenViolation violation) {
        this.trail = trail;
        this.lanes = RequestLanes.of(trail, violation).orElse(null);
    }

    public RequestTrail trail() {
        return trail;
    }

    /// Empty if no calls were traced for the evidence.
    public Optional<RequestLanes> lanes() {
        return Optional.ofNullable(lanes);
    }

    /// Whether the states of the nodes explain the violation. Named services that only call each other are better explained by those calls.
    public boolean hasReplicas() {
        RunData run = trail.run();
        return !run.nodesOrLogged().isEmpty()
                || (!run.isApplication()
                        && (lanes == null
                                || run.nodeNames().stream().allMatch(ServiceCalls::isReplica)));
    }

    /// What each of two overlapping requests read that the other one wrote.
    public List<String> conflictsInWords() {
        return lanes == null ? List.of() : lanes.conflicts.sentences();
    }
}
