package dev.ordeal.checker.reach;

import static java.util.stream.Collectors.joining;

import dev.ordeal.checker.history.History;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Collects for how long, and with how many followers, the nodes were cut off at which a mistake had opportunities.
final class IsolationCases {
    private final Probing probing;
    private final Quorum quorum;
    private final List<Outage> outages;
    private final NavigableSet<Long> roundNanos;

    /// For each mistake, how long the leader had been cut off at the last round of a probe, by the number of nodes on its side.
    private final Map<Mistake, SortedMap<Integer, Long>> ofLeader = new EnumMap<>(Mistake.class);

    /// The same for followers, by their names.
    private final Map<Mistake, Map<String, Long>> ofFollowers = new EnumMap<>(Mistake.class);

    /// The same for the cuts that left the other side without a quorum. Nobody has to serve there, so a finished probe is enough.
    private final Map<Integer, Long> ofStandoffs = new HashMap<>();

    /// @param strikes those that the system has felt
    IsolationCases(
            History history,
            Probing probing,
            Quorum quorum,
            List<StrikeRecord> strikes,
            List<Outage> outages) {
        this.probing = probing;
        this.quorum = quorum;
        this.outages = outages;
        this.roundNanos = ProbeEvents.readRoundNanos(history);
        Map<Integer, Long> probedNanos = ProbeEvents.readFinishedNanos(history);
        for (StrikeRecord strike : strikes) {
            Long finishedNanos = probedNanos.get(strike.fault().id());
            if (finishedNanos != null) {
                noteIfStandoff(strike, finishedNanos);
            }
        }
    }

    private void noteIfStandoff(StrikeRecord strike, long finishedNanos) {
        Optional.ofNullable(strike.leader())
                .flatMap(leader -> Disruption.findSideOf(leader, strike.links(), probing.nodes()))
                .map(List::size)
                .filter(size ->
                        quorum.listLeaderSides().contains(size) && !quorum.remainsWithout(size))
                .ifPresent(size ->
                        ofStandoffs.merge(
                                size, measure(strike.inForceNanos(), finishedNanos), Math::max));
    }

    /// Returns the time from a cut to the last round of its probe; 0 if the record does not say when that was sent.
    private long measure(long inForceNanos, long finishedNanos) {
        Long lastRound = roundNanos.floor(finishedNanos);
        return lastRound == null ? 0 : Math.max(0, lastRound - inForceNanos);
    }

    /// Notes an opportunity at a node that was cut off.
    void note(Mistake mistake, String node, Outage outage) {
        long nanos = measure(outage.inForceNanos(), outage.probedNanos());
        if (node.equals(outage.leader())) {
            ofLeader.computeIfAbsent(mistake, _ -> new TreeMap<>())
                    .merge(outage.disruption().victims().size(), nanos, Math::max);
        } else {
            ofFollowers
                    .computeIfAbsent(mistake, _ -> new HashMap<>())
                    .merge(node, nanos, Math::max);
        }
    }

    /// The number of different nodes at which a mistake of followers had opportunities.
    int countFollowers(Mistake mistake) {
        return ofFollowers.getOrDefault(mistake, Map.of()).size();
    }

    /// Lists the cases that a mistake of the leader lacks.
    List<Premise> listMissing(Mistake mistake) {
        Map<Integer, Long> tested = findSides(mistake);
        List<Premise> missing = new ArrayList<>();
        if (!tested.containsKey(1)) {
            missing.add(Premise.CUTS_LEADER_ALONE);
        }
        for (int size : quorum.listLeaderSides()) {
            if (!tested.containsKey(size)) {
                missing.add(
                        !quorum.isPromised() && didFailoverTimeOut(size)
                                ? Premise.MAJORITY_WRITES
                                : Premise.CUTS_LEADER_WITH_FOLLOWERS);
            }
        }
        return missing;
    }

    private boolean didFailoverTimeOut(int size) {
        return outages.stream()
                .anyMatch(outage ->
                        outage.hitsLeader()
                                && outage.disruption().victims().size() == size
                                && outage.didFailoverTimeOut());
    }

    private SortedMap<Integer, Long> findSides(Mistake mistake) {
        SortedMap<Integer, Long> sides = new TreeMap<>(ofStandoffs);
        sides.putAll(ofLeader.getOrDefault(mistake, new TreeMap<>()));
        return sides;
    }

    /// Says how far a mistake of the leader was tested, as in "alone for 60 s, with 1 follower for 8 s".
    String describeLeader(Mistake mistake) {
        return findSides(mistake).entrySet().stream()
                .filter(side -> side.getValue() > 0)
                .map(side -> describeSide(side.getKey()) + " for " + format(side.getValue()))
                .collect(joining(", "));
    }

    private static String describeSide(int size) {
        return switch (size) {
            case 1 -> "alone";
            case 2 -> "with 1 follower";
            default -> "with " + (size - 1) + " followers";
        };
    }

    /// Says how far a mistake of followers was tested. If the leader is unknown, the node with the longest cut may have been it.
    String describeFollower(Mistake mistake) {
        return ofFollowers.getOrDefault(mistake, Map.of()).values().stream()
                .sorted(Comparator.reverseOrder())
                .skip(probing.premises().contains(Premise.KNOWS_LEADER) ? 0 : 1)
                .findFirst()
                .filter(nanos -> nanos > 0)
                .map(nanos -> "cut off for " + format(nanos))
                .orElse("");
    }

    /// Formats a time in seconds. It rounds down, so that a line never claims too much.
    private static String format(long nanos) {
        long tenths = nanos / 100_000_000L;
        return tenths >= 100
                ? tenths / 10 + " s"
                : String.format(Locale.ROOT, "%.1f s", tenths / 10.0);
    }
}
