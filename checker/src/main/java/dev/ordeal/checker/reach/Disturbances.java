package dev.ordeal.checker.reach;

import dev.ordeal.checker.events.MemberRequest;
import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Incident;
import dev.ordeal.checker.history.NemesisEvent.FaultLifted;
import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.checker.history.StrikeEffects;
import dev.ordeal.checker.reach.Disturbance.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/// Reads the [disturbances][Disturbance] of a run from its strikes, the ends of its nodes, and its incidents. Whatever it cannot
/// classify is unclear, so that a new kind of fault causes no false alarm.
final class Disturbances {
    private final List<String> nodes;
    private final Recoveries recoveries;
    private final List<Disturbance> all = new ArrayList<>();

    /// Whether the record has the requests that change the members, so that [Voters] can follow them.
    private final boolean followsMembers;

    /// The nodes that returned when each strike was lifted, by its id.
    private final Map<Integer, Set<String>> returnedNodes = new HashMap<>();

    /// When the first fault began that [may leave something behind][#mayLast], such as a user's command, which may promote a node.
    long firstLastingFaultNanos = Long.MAX_VALUE;

    /// @param nodes all nodes of the cluster
    Disturbances(History history, List<String> nodes) {
        List<StrikeRecord> strikes = StrikeRecord.allIn(history.nemesis());
        this.nodes = nodes;
        this.recoveries = new Recoveries(history, strikes, nodes);
        this.followsMembers = !MemberRequest.allIn(history).isEmpty();
        history.nemesis(FaultLifted.class)
                .forEach(lift ->
                        returnedNodes
                                .computeIfAbsent(lift.fault().id(), _ -> new HashSet<>())
                                .addAll(lift.nodes()));
        strikes.forEach(this::addStrike);
        history.nemesis(NodeFailed.class).filter(NodeFailed::hasEnded).forEach(this::addEndOfNode);
        for (Incident incident : Incident.allIn(history)) {
            long toNanos = incident.kind().endsRun() ? Long.MAX_VALUE : incident.toNanos();
            all.add(Disturbance.unclear(incident.fromNanos(), toNanos));
        }
    }

    private void addStrike(StrikeRecord strike) {
        StrikeEffects effects = strike.effects();
        boolean hasUnfollowedChange =
                effects.has(StrikeEffect.CHANGES_MEMBERS)
                        && effects.has(StrikeEffect.VARIES)
                        && !followsMembers;
        if (hasUnfollowedChange || mayLast(effects)) {
            firstLastingFaultNanos = Math.min(firstLastingFaultNanos, strike.beganNanos());
            all.add(Disturbance.unclear(strike.beganNanos(), Long.MAX_VALUE));
        } else if (effects.hasAny(
                StrikeEffect.CHANGES_MEMBERS, StrikeEffect.TRANSFERS_LEADERSHIP)) {
            // A single change only decides who votes. Anything more may keep the leader from
            // serving.
            if (!effects.hasOnly(StrikeEffect.CHANGES_MEMBERS)) {
                all.add(Disturbance.unclear(strike.beganNanos(), strike.endedNanos()));
            }
        } else {
            addTransientStrike(strike);
        }
    }

    /// Whether a node may lack its data or its vote for good after such a strike, or refuse to go on until it is restarted.
    static boolean mayLast(StrikeEffects effects) {
        return (effects.has(StrikeEffect.CHANGES_MEMBERS) && effects.endsProcess())
                || effects.all().stream().anyMatch(Disturbances::mayLast);
    }

    private static boolean mayLast(StrikeEffect effect) {
        return switch (effect) {
            case REPLACES_PROGRAM,
                    FAILS_DISK,
                    FAILS_DISK_CALL,
                    DAMAGES_DATA,
                    ERASES_DATA,
                    FAILS_OUTSIDE_SERVICE,
                    UNKNOWN ->
                    true;
            case CUTS_LINKS,
                    DISTURBS_MESSAGES,
                    DELAYS_MESSAGES,
                    LOSES_MESSAGES,
                    DROPS_CONNECTIONS,
                    HOLDS_MESSAGE,
                    STALLS_THREAD,
                    PAUSES,
                    KILLS,
                    STOPS,
                    STAYS_DOWN,
                    SLOWS_DISK,
                    LOSES_UNSYNCED_DATA,
                    SHIFTS_CLOCK,
                    CHANGES_MEMBERS,
                    TRANSFERS_LEADERSHIP,
                    PROMPTS_WORK,
                    VARIES ->
                    false;
        };
    }

    private void addTransientStrike(StrikeRecord strike) {
        Set<String> returned = returnedNodes.getOrDefault(strike.fault().id(), Set.of());
        all.add(Disturbance.unclear(strike.beganNanos(), strike.inForceNanos()));
        // The nodes of a strike with several steps come and go.
        all.add(
                strike.effective() && !strike.hasSeveralSteps()
                        ? Disturbance.of(strike.effects(), strike.nodes(), strike.links(), nodes)
                                .during(strike.inForceNanos(), strike.endedNanos())
                        : Disturbance.unclear(strike.inForceNanos(), strike.endedNanos()));
        long overNanos =
                recoveries.findOverNanos(
                        strike, strike.nodes().stream().filter(returned::contains).toList());
        all.add(Disturbance.unclear(strike.endedNanos(), overNanos));
        List<String> lost =
                strike.nodes().stream().filter(node -> !returned.contains(node)).toList();
        if (!lost.isEmpty() && strike.endedNanos() != Long.MAX_VALUE) {
            all.add(Disturbance.ofNodes(Kind.DOWN, strike.endedNanos(), Long.MAX_VALUE, lost));
        }
    }

    /// A node that has ended by itself may be restarted at any time, so only its next answer shows that it runs.
    private void addEndOfNode(NodeFailed failure) {
        long backNanos = recoveries.findAnswer(failure.node(), failure.timeNanos());
        // A node that exits because it was removed is no voter, so it does not matter when it
        // starts.
        all.add(
                failure.excuse() == Excuse.MEMBER_REMOVED
                        ? Disturbance.ofNodes(
                                Kind.DOWN, failure.timeNanos(), backNanos, List.of(failure.node()))
                        : Disturbance.unclear(failure.timeNanos(), backNanos));
    }

    /// The times at which a disturbance began or ended.
    NavigableSet<Long> listChanges() {
        NavigableSet<Long> changes = new TreeSet<>();
        all.forEach(each -> changes.addAll(List.of(each.fromNanos(), each.toNanos())));
        return changes;
    }

    List<Disturbance> listInForceAt(long nanos) {
        return all.stream().filter(each -> each.isInForceAt(nanos)).toList();
    }
}
