package dev.ordeal.checker.reach;

import dev.ordeal.checker.history.History;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Collects which nodes had to carry on alone after the crashes at which a mistake had opportunities. If all nodes return together,
/// one that has stored a write hides that the others had not.
final class CrashCases {
    private final Probing probing;
    private final Quorum quorum;
    private final Calls calls;
    private final History history;

    /// The strikes that kept nodes down.
    private final List<StrikeRecord> downtimes;

    private final Map<Mistake, Set<Outage>> crashes = new EnumMap<>(Mistake.class);

    CrashCases(
            History history,
            Probing probing,
            Quorum quorum,
            Calls calls,
            List<StrikeRecord> strikes) {
        this.history = history;
        this.probing = probing;
        this.quorum = quorum;
        this.calls = calls;
        this.downtimes = strikes.stream().filter(strike -> strike.effects().takesDown()).toList();
    }

    /// Notes an opportunity before this crash of all nodes.
    void note(Mistake mistake, Outage crash) {
        crashes.computeIfAbsent(mistake, _ -> new HashSet<>()).add(crash);
    }

    /// Lists the cases that a mistake lacks. A system that does not serve without its leader has none.
    List<Premise> listMissing(Mistake mistake) {
        if (!probing.premises().contains(Premise.HAS_REPLICAS) || !quorum.remainsWithout(1)) {
            return List.of();
        }
        Set<Premise> tested = findTested(mistake);
        List<Premise> missing = new ArrayList<>();
        if (!tested.contains(Premise.KEEPS_OLD_LEADER_DOWN) && !needsOldLeader()) {
            missing.add(Premise.KEEPS_OLD_LEADER_DOWN);
        }
        Premise ofLeader = Premise.selectLeadersCopy(mistake);
        if (probing.premises().contains(ofLeader)
                && quorum.mayOverlapInOneNode()
                && !tested.contains(ofLeader)) {
            missing.add(ofLeader);
        }
        return List.copyOf(missing);
    }

    /// Says how far a mistake was tested; empty if all nodes always returned together.
    String describe(Mistake mistake) {
        Set<Premise> tested = findTested(mistake);
        if (!tested.contains(Premise.KEEPS_OLD_LEADER_DOWN)) {
            return "";
        }
        return tested.contains(Premise.selectLeadersCopy(mistake))
                ? "on the followers' copies, and on the leader's"
                : "on the followers' copies";
    }

    private Set<Premise> findTested(Mistake mistake) {
        Set<Premise> tested = EnumSet.noneOf(Premise.class);
        for (Outage crash : crashes.getOrDefault(mistake, Set.of())) {
            String leader = ProbeEvents.findLeaderBefore(crash, history).orElse(null);
            if (leader == null) {
                continue;
            }
            for (StrikeRecord late : listLateReturns(crash)) {
                if (!didOthersWrite(crash, late)) {
                    continue;
                }
                if (late.nodes().contains(leader)) {
                    tested.add(Premise.KEEPS_OLD_LEADER_DOWN);
                } else if (leavesOnlyLeadersCopy(crash, late)) {
                    tested.add(Premise.selectLeadersCopy(mistake));
                }
            }
        }
        return tested;
    }

    /// Lists the strikes that kept nodes down when the others returned from a crash.
    private List<StrikeRecord> listLateReturns(Outage crash) {
        return downtimes.stream()
                .filter(strike ->
                        strike.inForceNanos() >= crash.inForceNanos()
                                && strike.inForceNanos() <= crash.endedNanos()
                                && strike.endedNanos() > crash.endedNanos())
                .toList();
    }

    /// Whether the nodes that returned first acknowledged a change by themselves. That settles which earlier writes survive.
    private boolean didOthersWrite(Outage crash, StrikeRecord late) {
        return calls.between(crash.inForceNanos(), late.endedNanos())
                .any(call -> call.isChange() && call.toNanos() <= late.endedNanos());
    }

    /// Whether each follower either was down while the last writes were made, or returned late.
    private boolean leavesOnlyLeadersCopy(Outage crash, StrikeRecord late) {
        Set<String> away = new HashSet<>(late.nodes());
        downtimes.stream()
                .filter(early ->
                        early.inForceNanos() < crash.beganNanos()
                                && early.endedNanos() >= crash.inForceNanos())
                .forEach(early -> away.addAll(early.nodes()));
        return away.size() == quorum.nodes() - 1;
    }

    /// Whether a system that has promised nothing else stayed silent for as long as a run waits for a failover.
    private boolean needsOldLeader() {
        return !quorum.isPromised()
                && crashes.values().stream().flatMap(Set::stream).anyMatch(this::hasStalledAfter);
    }

    private boolean hasStalledAfter(Outage crash) {
        return listLateReturns(crash).stream()
                .anyMatch(late ->
                        !didOthersWrite(crash, late)
                                && late.endedNanos() - crash.endedNanos()
                                        >= Reach.UNDECLARED_FAILOVER_NANOS);
    }
}
