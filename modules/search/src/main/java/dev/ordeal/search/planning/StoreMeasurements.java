package dev.ordeal.search.planning;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.search.coverage.RoundResults;
import dev.ordeal.search.coverage.Transfers;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.Scenario;
import java.io.Serializable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a try has shown about a store. All of it is null for an application. A journal stores these components.
///
/// @param startCost null if the nodes start cheaply
/// @param transfers null if the try had none
/// @param survey null for tries with drawn faults
/// @param rounds null unless the try belongs to the first pass
public record StoreMeasurements(
        @Nullable StartCost startCost,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Transfers transfers,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable SurveyFacts survey,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable RoundResults rounds)
        implements Serializable {
    public static final StoreMeasurements NONE = new StoreMeasurements(null, null, null, null);

    static StoreMeasurements of(Scenario plan, Outcome outcome) {
        return plan.isApplicationTry()
                ? NONE
                : new StoreMeasurements(
                        StartCost.of(plan, outcome).orElse(null),
                        findTransfers(plan, outcome),
                        SurveyFacts.measure(plan, outcome).orElse(null),
                        RoundResults.read(plan, outcome).orElse(null));
    }

    private static @Nullable Transfers findTransfers(Scenario plan, Outcome outcome) {
        List<String> lines =
                Systems.named(plan.spec().system())
                        .map(system -> Explorable.of(system).transferLines())
                        .orElse(List.of());
        Transfers found = Transfers.find(outcome.history(), outcome.trace().events(), lines);
        return found.equals(Transfers.NONE) ? null : found;
    }
}
