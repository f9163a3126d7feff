package dev.ordeal.results.report.advice;

import dev.ordeal.checker.Damage;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.results.report.findings.Findings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Names the claim `stale-reads` to the user of a store whose reads lag although nothing disturbs it.
public final class ClaimAdvice {
    private static final Map<String, String> CHECK_BY_WORKLOAD =
            Map.of("register", "linearizable register", "kv", "linearizable kv-lists");

    private static final Set<String> MAY_BE_STALE =
            Set.of(Damage.STALE_READ, Damage.LOSS_OR_STALE_READ);

    private ClaimAdvice() {}

    public static Optional<String> of(String workload, History history, Judgement judgement) {
        long firstFaultNanos =
                history.nemesis(NemesisEvent.FaultInjected.class)
                        .mapToLong(NemesisEvent::timeNanos)
                        .min()
                        .orElse(Long.MAX_VALUE);
        return judgement.violated().stream()
                .filter(finding -> finding.check().equals(CHECK_BY_WORKLOAD.get(workload)))
                .map(Findings::evidence)
                // No claim allows a store to lose writes.
                .filter(pieces ->
                        pieces.stream().noneMatch(piece -> piece.kind().equals(Damage.LOST_WRITE)))
                .flatMap(List::stream)
                .filter(piece -> MAY_BE_STALE.contains(piece.kind()))
                .filter(piece ->
                        piece.operations().stream()
                                .allMatch(i -> history.lastNanos(i) < firstFaultNanos))
                .findAny()
                .map(piece ->
                        "Reads missed writes without any fault. If they may be stale by design, use  claims: {%s: stale-reads}  or --claim stale-reads"
                                .formatted(workload));
    }
}
