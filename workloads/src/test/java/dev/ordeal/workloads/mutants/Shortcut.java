package dev.ordeal.workloads.mutants;

import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A generated mutant, whose nodes answer one form of request without the majority or the disk that it needs. [#all] is the product of
/// mistake, request, delay and node.
///
/// @param node the number of the only node that does so; 0: every node
public record Shortcut(Mistake mistake, Request request, Delay delay, int node) implements Flaw {
    /// The highest number of a node that makes a mistake alone. Each run has at least so many nodes.
    public static final int NODES = 3;

    /// The requests that a mutant answers wrongly.
    public enum Request {
        READ("read", Answer.ANY, "register kv append sus counter bank"),
        READ_OF_VALUE("read", Answer.PRESENT, "register"),
        READ_OF_ABSENT_KEY("read", Answer.ABSENT, "register append counter"),
        REFUSED_CAS("cas", Answer.REFUSAL, "register kv"),
        DEQUEUE_OF_EMPTY_QUEUE("dequeue", Answer.ABSENT, "queue"),
        READING_TRANSACTION("txn", Answer.ANY, "list-append rw-register"),
        WRITE("write", Answer.CHANGE, "register kv watch"),
        CAS("cas", Answer.CHANGE, "register kv"),
        DELETE("delete", Answer.CHANGE, "kv"),
        INCREMENT("increment", Answer.CHANGE, "counter kv"),
        APPEND("append", Answer.CHANGE, "append kv"),
        ADD("add", Answer.CHANGE, "set"),
        DECLARE("declare", Answer.CHANGE, "sus"),
        ENQUEUE("enqueue", Answer.CHANGE, "queue"),
        DEQUEUE("dequeue", Answer.CHANGE, "queue"),
        GENERATE("generate", Answer.CHANGE, "ids"),
        TRANSFER("transfer", Answer.CHANGE, "bank"),
        TRANSACTION("txn", Answer.CHANGE, "list-append rw-register");

        public final String f;
        private final Answer answer;
        private final String workloads;

        Request(String f, Answer answer, String workloads) {
            this.f = f;
            this.answer = answer;
            this.workloads = workloads;
        }

        public boolean changes() {
            return answer == Answer.CHANGE;
        }

        /// Whether an operation with this outcome at a node is such a request.
        boolean matches(Operation operation, Completion outcome) {
            boolean isOk = outcome instanceof Completion.Ok;
            boolean isAbsent =
                    outcome instanceof Completion.Ok ok
                            && ok.seen() instanceof Result.Value(var value)
                            && value == null;
            return operation.f().equals(f)
                    && switch (answer) {
                        case ANY -> operation.reads();
                        case PRESENT -> !isAbsent;
                        case ABSENT -> isAbsent;
                        case REFUSAL -> outcome instanceof Completion.Refused;
                        case CHANGE -> isOk && !isAbsent && !operation.reads();
                    };
        }
    }

    /// What a node's own state makes of a request.
    private enum Answer {
        ANY,
        PRESENT,
        ABSENT,
        REFUSAL,
        CHANGE
    }

    /// How long a node waits for the others before it answers alone, as a share of the clients' timeout.
    public enum Delay {
        NONE(0),
        /// It keeps each request waiting for a third of the timeout.
        SHORT(33),
        /// It keeps each request waiting until its client has nearly given up.
        LONG(90),
        /// It declines requests until it has been isolated for nearly a whole timeout, and then answers at once.
        SINCE_ISOLATION(90);

        private final int percent;

        Delay(int percent) {
            this.percent = percent;
        }

        public long of(long timeoutNanos) {
            return timeoutNanos / 100 * percent;
        }
    }

    /// Lists every generated mutant. A crash needs all nodes to lose a change, and has nothing to wait for.
    public static List<Shortcut> all() {
        List<Shortcut> shortcuts = new ArrayList<>();
        for (Request request : Request.values()) {
            List<Mistake> inIsolation =
                    request.changes()
                            ? List.of(Mistake.ISOLATED_WRITE, Mistake.UNREPLICATED_WRITE)
                            : List.of(Mistake.ISOLATED_READ, Mistake.DEPOSED_READ);
            for (Mistake mistake : inIsolation) {
                for (Delay delay : Delay.values()) {
                    for (int node = 0; node <= NODES; node++) {
                        shortcuts.add(new Shortcut(mistake, request, delay, node));
                    }
                }
            }
            if (request.changes()) {
                Stream.of(Mistake.UNWRITTEN_WRITE, Mistake.UNSYNCED_WRITE)
                        .forEach(mistake ->
                                shortcuts.add(new Shortcut(mistake, request, Delay.NONE, 0)));
            }
        }
        return shortcuts;
    }

    /// Draws so many of the mutants that pass a test. Each mistake takes its turn, and the same seed gives the same sample.
    public static List<Shortcut> sample(int size, long seed, Predicate<Shortcut> test) {
        List<Shortcut> shuffled = new ArrayList<>(all().stream().filter(test).toList());
        Collections.shuffle(shuffled, new SplittableRandom(seed));
        Map<Mistake, Integer> drawn = new EnumMap<>(Mistake.class);
        Map<Shortcut, Integer> turns = new HashMap<>();
        shuffled.forEach(each -> turns.put(each, drawn.merge(each.mistake, 1, Integer::sum)));
        return shuffled.stream().sorted(Comparator.comparing(turns::get)).limit(size).toList();
    }

    static Shortcut named(String name) {
        String[] parts = name.split(",", -1);
        return new Shortcut(
                Mistake.valueOf(parts[0]),
                Request.valueOf(parts[1]),
                Delay.valueOf(parts[2]),
                Integer.parseInt(parts[3]));
    }

    @Override
    public String name() {
        return "%s,%s,%s,%s".formatted(mistake, request, delay, node);
    }

    @Override
    public String faults() {
        return switch (mistake) {
            case UNWRITTEN_WRITE -> "kill";
            case UNSYNCED_WRITE -> "power";
            default -> "partition";
        };
    }

    @Override
    public List<String> workloads() {
        return List.of(request.workloads.split(" ", -1));
    }

    public boolean isOfLeader() {
        return mistake == Mistake.DEPOSED_READ || mistake == Mistake.UNREPLICATED_WRITE;
    }

    public boolean isOfFollower() {
        return mistake == Mistake.ISOLATED_READ || mistake == Mistake.ISOLATED_WRITE;
    }

    boolean isAt(NodeId id) {
        return node == 0 || id.equals(NodeId.first(node).getLast());
    }

    @Override
    public String toString() {
        return name();
    }
}
