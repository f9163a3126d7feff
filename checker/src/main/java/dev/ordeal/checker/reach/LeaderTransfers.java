package dev.ordeal.checker.reach;

import dev.ordeal.checker.events.MemberRequest;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.FaultRef;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.checker.linear.Plural;
import java.util.List;
import java.util.Optional;

/// The transfers of leadership that were requested while no other fault was in force. Only these show whether transfers work: another
/// fault may prevent a transfer, or cause an election that its target wins by chance.
public record LeaderTransfers(List<StrikeRecord> undisturbed) {
    public LeaderTransfers {
        undisturbed = List.copyOf(undisturbed);
    }

    public static LeaderTransfers in(History history) {
        List<MemberRequest> requests =
                MemberRequest.allIn(history).stream()
                        .filter(request -> request.role() == MemberRequest.Role.LEADER)
                        .toList();
        List<StrikeRecord> strikes =
                requests.isEmpty() ? List.of() : StrikeRecord.allIn(history.nemesis());
        return new LeaderTransfers(
                strikes.stream()
                        .filter(strike -> strike.effects().has(StrikeEffect.TRANSFERS_LEADERSHIP))
                        .filter(strike ->
                                requests.stream().anyMatch(request -> isOf(strike, request)))
                        .filter(strike ->
                                strikes.stream().noneMatch(other -> disturbs(other, strike)))
                        .toList());
    }

    /// Returns the entry of `--faults` that stands for these transfers alone. There must be one.
    RequestedFault toEntry() {
        FaultRef fault = undisturbed.getFirst().fault();
        return new RequestedFault(
                fault.kind() + ":" + fault.variant(),
                fault.kind(),
                List.of(fault.variant()),
                false);
    }

    /// Whether this entry of `--faults` has asked for one of these transfers.
    boolean areAmong(RequestedFault entry) {
        return undisturbed.stream()
                .anyMatch(
                        strike -> entry.includes(strike.fault().kind(), strike.fault().variant()));
    }

    /// Whether a request was made for this strike. There is none if its target was elected before a leader could be asked.
    private static boolean isOf(StrikeRecord transfer, MemberRequest request) {
        return transfer.nodes().contains(request.node())
                && transfer.beganNanos() <= request.timeNanos()
                && request.timeNanos() <= transfer.inForceNanos();
    }

    private static boolean disturbs(StrikeRecord other, StrikeRecord transfer) {
        return !other.equals(transfer)
                && other.beganNanos() <= transfer.inForceNanos()
                && (transfer.beganNanos() < other.endedNanos()
                        || other.effects().has(StrikeEffect.STAYS_DOWN));
    }

    public boolean hasAnyChangedLeader() {
        return undisturbed.stream().anyMatch(StrikeRecord::effective);
    }

    /// Returns the gap of a run in which there were such transfers, and none has changed the leader.
    Optional<Gap> findGap() {
        if (undisturbed.isEmpty() || hasAnyChangedLeader()) {
            return Optional.empty();
        }
        String problem =
                "in %s without another fault, the target did not become the leader"
                        .formatted(Plural.plain(undisturbed.size(), "transfer"));
        return Optional.of(
                new Gap.FaultsMissed(
                        List.of(toEntry()),
                        new Obstacle(
                                Obstacle.Cause.NOT_FELT,
                                problem,
                                "read the leader's log, and check the request")));
    }
}
