package dev.ordeal.workloads.mutants;

import dev.ordeal.checker.reach.Mistake;
import java.util.ArrayList;
import java.util.List;

/// A generated mutant of availability. Its leader needs every node for some operations, where a majority should do.
record Hang(Affected affected, Reply reply, Onset onset) implements Flaw {
    static final String PREFIX = "hang:";

    enum Affected {
        ALL_OPERATIONS,
        CHANGES,
        READS
    }

    enum Reply {
        DECLINES,
        STAYS_SILENT
    }

    enum Onset {
        FROM_THE_START,
        AFTER_A_FAILOVER
    }

    static List<Hang> all() {
        List<Hang> hangs = new ArrayList<>();
        for (Affected affected : Affected.values()) {
            for (Reply reply : Reply.values()) {
                for (Onset onset : Onset.values()) {
                    hangs.add(new Hang(affected, reply, onset));
                }
            }
        }
        return hangs;
    }

    static Hang named(String name) {
        return all().stream().filter(hang -> hang.name().equals(name)).findFirst().orElseThrow();
    }

    boolean affects(boolean isRead, long term) {
        return (affected == Affected.ALL_OPERATIONS || isRead == (affected == Affected.READS))
                && (onset == Onset.FROM_THE_START || term > 1);
    }

    @Override
    public Mistake mistake() {
        return Mistake.STALLS_WITHOUT_NODE;
    }

    @Override
    public String faults() {
        return "partition";
    }

    @Override
    public List<String> workloads() {
        return List.of(
                "register", "kv", "append", "counter", "set", "bank", "list-append", "queue");
    }

    @Override
    public String name() {
        return "%s%s-%s-%s".formatted(PREFIX, affected, reply, onset);
    }
}
