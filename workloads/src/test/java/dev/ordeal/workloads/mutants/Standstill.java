package dev.ordeal.workloads.mutants;

import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.workloads.workload.Workload;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A generated mutant of a store that promises to serve under partial partitions, or beside a removed node. Unless its cause says otherwise, its leader steps
/// down when it misses a majority, as with Raft's CheckQuorum.
record Standstill(Cause cause, String faults) implements Flaw {
    static final String PREFIX = "standstill:";

    enum Cause {
        NONE,

        /// Every election after the first needs the votes of all nodes.
        ELECTION_NEEDS_ALL,

        /// A leader that hears nobody keeps leading, and its heartbeats keep the others from electing.
        DEAF_LEADER_STAYS,

        /// A follower that hears both a leader and a candidate answers neither, and that leader keeps leading.
        CONTEST_BLOCKS_FOLLOWER,

        /// A leader without a majority keeps leading, and a follower that hears it refuses to vote. The other nodes
        /// then cannot elect if they need that vote.
        LOYAL_FOLLOWER_REFUSES_VOTES,

        /// A removed node keeps asking for votes, and each of its requests deposes the leader and restarts the members' timers.
        REMOVED_NODE_CAMPAIGNS
    }

    static List<Standstill> all() {
        return Stream.of(
                        withEach(
                                Cause.ELECTION_NEEDS_ALL,
                                "kill",
                                "kill:one",
                                "power",
                                "pause",
                                "partition"),
                        withEach(
                                Cause.DEAF_LEADER_STAYS,
                                "partition:one-way",
                                "partition",
                                "partition,kill,network"),
                        withEach(Cause.CONTEST_BLOCKS_FOLLOWER, "partition:bridge"),
                        withEach(Cause.LOYAL_FOLLOWER_REFUSES_VOTES, "partition:bridge"),
                        withEach(Cause.REMOVED_NODE_CAMPAIGNS, "membership:remove-one,kill"))
                .flatMap(List::stream)
                .toList();
    }

    private static List<Standstill> withEach(Cause cause, String... faults) {
        return Stream.of(faults).map(text -> new Standstill(cause, text)).toList();
    }

    static Standstill named(String name) {
        String[] words = name.substring(PREFIX.length()).split("@", 2);
        return new Standstill(Cause.valueOf(words[0]), words[1]);
    }

    boolean checksQuorum() {
        return cause == Cause.NONE || cause == Cause.ELECTION_NEEDS_ALL;
    }

    @Override
    public @Nullable Mistake mistake() {
        return switch (cause) {
            case NONE -> null;
            case ELECTION_NEEDS_ALL -> Mistake.STALLS_WITHOUT_NODE;
            case DEAF_LEADER_STAYS -> Mistake.STALLS_UNDER_ONE_WAY_CUT;
            case CONTEST_BLOCKS_FOLLOWER, LOYAL_FOLLOWER_REFUSES_VOTES ->
                    Mistake.STALLS_UNDER_BRIDGE;
            case REMOVED_NODE_CAMPAIGNS -> Mistake.STALLS_BESIDE_REMOVED_NODE;
        };
    }

    /// The store in which it runs, which makes the promise that its faults test.
    String selectSystem(boolean tellsLeader) {
        if (faults.contains("membership")) {
            return PromisingStore.BesideRemovedNodes.NAME;
        }
        return MutantStore.Resilient.NAME + (tellsLeader ? "-with-leader" : "");
    }

    @Override
    public List<String> workloads() {
        return Workload.all().stream().map(Workload::name).toList();
    }

    @Override
    public String name() {
        return PREFIX + cause + "@" + faults;
    }
}
