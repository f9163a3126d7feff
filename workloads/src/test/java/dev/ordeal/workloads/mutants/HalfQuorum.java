package dev.ordeal.workloads.mutants;

import dev.ordeal.checker.reach.Mistake;
import java.util.List;

/// A mutant that takes half of an even number of nodes for a majority, both in elections and for commits.
record HalfQuorum(int nodes) implements Flaw {
    static final String PREFIX = "half:";

    static List<HalfQuorum> all() {
        return List.of(new HalfQuorum(4), new HalfQuorum(6));
    }

    static HalfQuorum named(String name) {
        return new HalfQuorum(Integer.parseInt(name.substring(PREFIX.length())));
    }

    @Override
    public Mistake mistake() {
        return Mistake.UNREPLICATED_WRITE;
    }

    @Override
    public String name() {
        return PREFIX + nodes;
    }

    @Override
    public String faults() {
        return "partition";
    }

    @Override
    public List<String> workloads() {
        return List.of("register", "append");
    }
}
