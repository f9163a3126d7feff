package dev.ordeal.workloads.mutants;

import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.nemesis.client.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A generated mutant that forgets which requests it has applied, or who its members are. It runs in the [PromisingStore].
///
/// @param operation the only kind of change whose requests it forgets; empty if the loss is not about one
record Amnesia(Loss loss, String operation) implements Flaw {
    static final String PREFIX = "amnesia:";
    static final Amnesia NONE = new Amnesia(Loss.NONE, "");

    private static final Map<String, List<String>> WORKLOADS =
            new TreeMap<>(
                    Map.of(
                            Operation.WRITE, List.of("register", "kv", "watch"),
                            Operation.CAS, List.of("register", "kv"),
                            Operation.DELETE, List.of("kv"),
                            Operation.INCREMENT, List.of("counter", "kv"),
                            Operation.APPEND, List.of("append", "kv"),
                            Operation.TRANSFER, List.of("bank"),
                            Operation.ENQUEUE, List.of("queue"),
                            Operation.DEQUEUE, List.of("queue"),
                            Operation.TXN, List.of("list-append", "rw-register")));

    enum Loss {
        IGNORES_NUMBERS(Mistake.REPEAT_APPLIED, "none"),
        FORWARDS_WITHOUT_NUMBER(Mistake.REPEAT_APPLIED, "none"),
        /// It looks a request up when it arrives, and so misses one that is still in its log.
        CHECKS_ONLY_ON_ARRIVAL(Mistake.REPEAT_APPLIED, "none"),
        NEW_LEADER_DROPS_SESSIONS(Mistake.REPEAT_AFTER_FAILOVER, "partition"),
        RESTART_DROPS_SESSIONS(Mistake.REPEAT_AFTER_RESTART, "kill"),
        SNAPSHOT_DROPS_SESSIONS(Mistake.REPEAT_AFTER_SNAPSHOT, "partition"),
        SNAPSHOT_KEEPS_OLD_SESSIONS(Mistake.REPEAT_AFTER_SNAPSHOT, "partition"),
        /// It forgets that a request which it had proposed was never committed.
        REMEMBERS_LOST_REQUESTS(Mistake.REPEAT_AFTER_LOSS, "partition"),
        RESTART_LOSES_REMOVALS(Mistake.MEMBERS_LOST_IN_RESTART, "membership,kill"),
        RESTART_LOSES_ADDITIONS(Mistake.MEMBERS_LOST_IN_RESTART, "membership,kill"),

        /// It recovers its members only from its own snapshot, or only from the log after that.
        RESTART_LOSES_RECENT_CHANGES(Mistake.MEMBERS_LOST_IN_RESTART, "membership,kill"),
        RESTART_LOSES_COMPACTED_CHANGES(Mistake.MEMBERS_LOST_IN_RESTART, "membership,kill"),

        SNAPSHOT_LOSES_REMOVALS(Mistake.MEMBERS_LOST_IN_SNAPSHOT, "membership,partition"),
        SNAPSHOT_LOSES_ADDITIONS(Mistake.MEMBERS_LOST_IN_SNAPSHOT, "membership,partition"),

        // These stores are correct. They differ in their answer to a repeated request.
        NONE(null, ""),
        FAILS_REPETITIONS(null, ""),
        REFUSES_REPETITIONS(null, ""),
        IGNORES_REPETITIONS(null, "");

        final @Nullable Mistake mistake;
        private final String faults;

        Loss(@Nullable Mistake mistake, String faults) {
            this.mistake = mistake;
            this.faults = faults;
        }

        /// A second effect that follows the first at once shows only where effects add up, or a compare-and-set comes in between. A
        /// missing effect needs a read, which a queue lacks.
        private boolean mayShowIn(String operation) {
            if (this == REMEMBERS_LOST_REQUESTS) {
                return !List.of(Operation.ENQUEUE, Operation.DEQUEUE).contains(operation);
            }
            return this != CHECKS_ONLY_ON_ARRIVAL
                    || List.of(
                                    Operation.WRITE,
                                    Operation.INCREMENT,
                                    Operation.APPEND,
                                    Operation.TRANSFER,
                                    Operation.ENQUEUE)
                            .contains(operation);
        }
    }

    static List<Amnesia> all() {
        List<Amnesia> mutants = new ArrayList<>();
        for (Loss loss : Loss.values()) {
            if (loss.mistake != null && Mistake.OF_RETRIES.contains(loss.mistake)) {
                WORKLOADS.keySet().stream()
                        .filter(loss::mayShowIn)
                        .forEach(operation -> mutants.add(new Amnesia(loss, operation)));
            } else if (loss.mistake != null) {
                mutants.add(new Amnesia(loss, ""));
            }
        }
        return mutants;
    }

    static List<Amnesia> listCorrect() {
        return List.of(Loss.values()).stream()
                .filter(loss -> loss.mistake == null)
                .map(loss -> new Amnesia(loss, ""))
                .toList();
    }

    static Amnesia named(String name) {
        String[] words = name.substring(PREFIX.length()).split(":", -1);
        return new Amnesia(Loss.valueOf(words[0]), words[1]);
    }

    /// Whether it has this loss, for a change of this name.
    boolean has(Loss other, String f) {
        return loss == other && operation.equals(f);
    }

    @Override
    public @Nullable Mistake mistake() {
        return loss.mistake;
    }

    @Override
    public String faults() {
        return loss.faults;
    }

    @Override
    public List<String> workloads() {
        if (has(Loss.CHECKS_ONLY_ON_ARRIVAL, Operation.WRITE)
                || has(Loss.REMEMBERS_LOST_REQUESTS, Operation.WRITE)) {
            return List.of("register", "kv");
        }
        return WORKLOADS.getOrDefault(operation, List.of("register", "set", "bank", "queue"));
    }

    @Override
    public String name() {
        return PREFIX + loss + ":" + operation;
    }
}
