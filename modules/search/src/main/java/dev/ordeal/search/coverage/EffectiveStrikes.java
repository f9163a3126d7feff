package dev.ordeal.search.coverage;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.FaultInjected;
import dev.ordeal.checker.history.NemesisEvent.FaultProbed;
import dev.ordeal.checker.history.NemesisEvent.FaultRef;
import dev.ordeal.workloads.execute.Outcome;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides which strikes of a try took effect, for all that a search says it has tried.
public final class EffectiveStrikes {
    private EffectiveStrikes() {}

    /// Lists the strikes whose probe saw an effect. A violated try that was cut short also has those that it had no time to probe, because
    /// one of them may have caused the violation.
    public static List<FaultRef> listIn(Outcome outcome) {
        History history = outcome.history();
        Stream<FaultRef> effective =
                history.nemesis(FaultProbed.class)
                        .filter(FaultProbed::effective)
                        .map(FaultProbed::fault);
        boolean isCutViolation = outcome.cut() != null && !outcome.judgement().violated().isEmpty();
        return (isCutViolation ? Stream.concat(effective, listUnprobed(history)) : effective)
                .distinct()
                .toList();
    }

    public static Set<Integer> listIdsIn(Outcome outcome) {
        return listIn(outcome).stream()
                .map(FaultRef::id)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static Stream<FaultRef> listUnprobed(History history) {
        Set<Integer> probed =
                history.nemesis(FaultProbed.class)
                        .map(probe -> probe.fault().id())
                        .collect(Collectors.toSet());
        return history.nemesis(FaultInjected.class)
                .map(FaultInjected::fault)
                .filter(fault -> !probed.contains(fault.id()));
    }
}
