package dev.ordeal.checker.txn;

import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.txn.SerialOrders.Txn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The levels as their authors define them, by trying everything. It shares no code with the checker.
///
/// By Cerone, Bernardi and Gotsman (*A framework for transactional consistency models with atomic visibility*, 2015), a history is
/// allowed if there are a total order of the transactions and, for each, a set of earlier ones that it sees, so that its reads show
/// the last write that it sees, and the axioms of the level hold. Repeatable read is Adya's (1999): some order of each key's
/// versions leaves the graph of direct dependencies without a cycle.
final class Definitions {
    enum Axiom {
        /// Whoever sees a transaction sees what that one saw.
        TRANSITIVE,
        /// Whoever sees a transaction sees everything before it.
        PREFIX,
        /// Of two transactions that write one key, the later one sees the earlier one.
        NO_CONFLICT,
        /// Everyone sees everything before it.
        TOTAL,
        /// Everyone sees what returned before it began.
        REAL_TIME,
        /// Everyone sees the earlier ones of its process.
        SESSION
    }

    private final List<Txn> history;
    private final Set<Axiom> axioms;
    private final boolean lists;

    /// In the order that is being tried.
    private final List<Integer> order = new ArrayList<>();

    /// The transactions as bits, by their places in the history: which have their place in the order, which each of these sees, and
    /// which had theirs before it.
    private int placed;

    private final int[] seen;
    private final int[] earlier;

    /// Those that each transaction must see wherever it is, and those that it must see if they come before it.
    private final int[] always;

    private final int[] ifEarlier;

    private Definitions(List<Txn> history, Set<Axiom> axioms, boolean lists) {
        this.history = history.stream().filter(t -> t.outcome() != Outcome.FAILED).toList();
        this.axioms = axioms;
        this.lists = lists;
        int n = this.history.size();
        seen = new int[n];
        earlier = new int[n];
        always = new int[n];
        ifEarlier = new int[n];
        for (int i = 0; i < n; i++) {
            for (int j = 0; j < n; j++) {
                always[i] |= mustSee(i, j) ? 1 << j : 0;
                boolean conflict =
                        written(this.history.get(i)).stream()
                                .anyMatch(written(this.history.get(j))::contains);
                boolean sees =
                        axioms.contains(Axiom.TOTAL)
                                || (axioms.contains(Axiom.NO_CONFLICT) && conflict);
                ifEarlier[i] |= sees ? 1 << j : 0;
            }
        }
    }

    private boolean mustSee(int one, int other) {
        Txn next = history.get(one);
        Txn previous = history.get(other);
        return (axioms.contains(Axiom.REAL_TIME) && previous.precedes(next))
                || (axioms.contains(Axiom.SESSION)
                        && previous.process().equals(next.process())
                        && other < one);
    }

    static boolean allow(List<Txn> history, Set<Axiom> axioms, boolean lists) {
        return new Definitions(history, axioms, lists).completes();
    }

    private boolean completes() {
        if (IntStream.range(0, history.size())
                .allMatch(i -> isIn(placed, i) || history.get(i).outcome() == Outcome.UNKNOWN)) {
            return true;
        }
        for (int next = 0; next < history.size(); next++) {
            if (isIn(placed, next) || !includes(placed, always[next])) {
                continue;
            }
            for (int sees = placed; sees >= 0; sees = sees == 0 ? -1 : (sees - 1) & placed) {
                if (holds(next, sees) && readsRightly(history.get(next), sees)) {
                    seen[next] = sees;
                    earlier[next] = placed;
                    placed |= 1 << next;
                    order.add(next);
                    boolean found = completes();
                    order.removeLast();
                    placed = earlier[next];
                    if (found) {
                        return true;
                    }
                    if (!axioms.contains(Axiom.TRANSITIVE)) {
                        // Nothing that comes later depends on what it saw.
                        break;
                    }
                }
            }
        }
        return false;
    }

    private static boolean isIn(int set, int one) {
        return (set >> one & 1) != 0;
    }

    private static boolean includes(int set, int others) {
        return (others & ~set) == 0;
    }

    private boolean holds(int next, int sees) {
        if (!includes(sees, always[next] | (ifEarlier[next] & placed))) {
            return false;
        }
        for (int i = 0; i < history.size(); i++) {
            if (isIn(sees, i)
                    && ((axioms.contains(Axiom.TRANSITIVE) && !includes(sees, seen[i]))
                            || (axioms.contains(Axiom.PREFIX) && !includes(sees, earlier[i])))) {
                return false;
            }
        }
        return true;
    }

    private static Set<Object> written(Txn txn) {
        Set<Object> keys = new HashSet<>();
        for (MicroOp step : txn.steps()) {
            if (step instanceof MicroOp.Write || step instanceof MicroOp.Append) {
                keys.add(step.key());
            }
        }
        return keys;
    }

    /// A version of a list contains all earlier ones.
    private boolean readsRightly(Txn txn, int sees) {
        Map<Object, Object> state = new HashMap<>();
        Map<Object, List<Object>> whole = new HashMap<>();
        for (int before : order) {
            boolean visible = isIn(sees, before);
            for (MicroOp step : history.get(before).steps()) {
                if (step instanceof MicroOp.Write(var key, var value) && visible) {
                    state.put(key, value);
                } else if (step instanceof MicroOp.Append(var key, var element)) {
                    whole.computeIfAbsent(key, k -> new ArrayList<>()).add(element);
                }
            }
            for (Object key : written(history.get(before))) {
                if (lists && visible) {
                    state.put(key, List.copyOf(whole.get(key)));
                }
            }
        }
        return shows(txn, state);
    }

    /// Whether a transaction that begins with this state, and then sees its own writes, reads what it did.
    private static boolean shows(Txn txn, Map<Object, Object> state) {
        for (MicroOp step : txn.steps()) {
            boolean right =
                    switch (step) {
                        case MicroOp.Append(var key, var element) -> {
                            List<Object> longer = new ArrayList<>(list(state.get(key)));
                            longer.add(element);
                            state.put(key, longer);
                            yield true;
                        }
                        case MicroOp.Write(var key, var value) -> {
                            state.put(key, value);
                            yield true;
                        }
                        case MicroOp.ReadList(var key, var elements) ->
                                elements.equals(list(state.get(key)));
                        case MicroOp.ReadValue(var key, var value) ->
                                Objects.equals(value, state.get(key));
                        case MicroOp.Unseen ignored -> true;
                    };
            if (!right) {
                return false;
            }
        }
        return true;
    }

    private static List<?> list(@Nullable Object value) {
        return value == null ? List.of() : (List<?>) value;
    }

    /// Adya's levels of registers: no read of what was not committed or was replaced within its transaction (G1a, G1b), and no cycle of
    /// dependencies. That is repeatable read (G0, G1c, G2-item). For update serializability, transactions that only read may
    /// each be in a cycle if it needs two of them. A transaction that wrote a key reads its own write of it.
    static boolean allowGraph(List<Txn> history, boolean onlyUpdates) {
        List<Txn> maybe = history.stream().filter(t -> t.outcome() == Outcome.UNKNOWN).toList();
        for (int subset = 0; subset < 1 << maybe.size(); subset++) {
            List<Txn> committed = new ArrayList<>();
            for (Txn txn : history) {
                boolean chosen = maybe.contains(txn) && (subset >> maybe.indexOf(txn) & 1) != 0;
                if (txn.outcome() == Outcome.OK || chosen) {
                    committed.add(txn);
                }
            }
            Set<Object> keys = new HashSet<>();
            committed.forEach(txn -> keys.addAll(written(txn)));
            if (orders(committed, List.copyOf(keys), new HashMap<>(), onlyUpdates)) {
                return true;
            }
        }
        return false;
    }

    private static boolean orders(
            List<Txn> committed,
            List<Object> keys,
            Map<Object, List<Txn>> versions,
            boolean onlyUpdates) {
        if (keys.size() == versions.size()) {
            List<Txn> updates = committed.stream().filter(t -> !written(t).isEmpty()).toList();
            List<Txn> others = committed.stream().filter(t -> written(t).isEmpty()).toList();
            return !onlyUpdates
                    ? isWithoutCycle(committed, versions)
                    : isWithoutCycle(updates, versions)
                            && others.stream()
                                    .allMatch(reader -> {
                                        List<Txn> with = new ArrayList<>(updates);
                                        with.add(reader);
                                        return isWithoutCycle(with, versions);
                                    });
        }
        Object key = keys.get(versions.size());
        List<Txn> writers = committed.stream().filter(t -> written(t).contains(key)).toList();
        return permutes(
                writers,
                new ArrayList<>(),
                order -> {
                    versions.put(key, List.copyOf(order));
                    boolean possible = orders(committed, keys, versions, onlyUpdates);
                    versions.remove(key);
                    return possible;
                });
    }

    private static boolean permutes(List<Txn> all, List<Txn> order, Predicate<List<Txn>> test) {
        if (order.size() == all.size()) {
            return test.test(order);
        }
        for (Txn next : all) {
            if (!order.contains(next)) {
                order.add(next);
                boolean found = permutes(all, order, test);
                order.removeLast();
                if (found) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isWithoutCycle(List<Txn> committed, Map<Object, List<Txn>> versions) {
        int n = committed.size();
        boolean[][] before = new boolean[n][n];
        for (List<Txn> order : versions.values()) {
            for (int i = 1; i < order.size(); i++) {
                before[committed.indexOf(order.get(i - 1))][committed.indexOf(order.get(i))] = true;
            }
        }
        for (int i = 0; i < n; i++) {
            Map<Object, Object> own = new HashMap<>();
            for (MicroOp step : committed.get(i).steps()) {
                if (step instanceof MicroOp.Write(var key, var value)) {
                    own.put(key, value);
                } else if (step instanceof MicroOp.ReadValue(var key, var value)) {
                    if (own.containsKey(key)) {
                        if (!own.get(key).equals(value)) {
                            return false;
                        }
                        continue;
                    }
                    List<Txn> order = versions.getOrDefault(key, List.of());
                    int read = value == null ? -1 : installed(order, key, value);
                    if (value != null && read < 0) {
                        return false;
                    }
                    if (read >= 0) {
                        before[committed.indexOf(order.get(read))][i] = true;
                    }
                    if (read + 1 < order.size()) {
                        before[i][committed.indexOf(order.get(read + 1))] = true;
                    }
                }
            }
            // What a transaction does itself is no dependency.
            before[i][i] = false;
        }
        for (int via = 0; via < n; via++) {
            for (int a = 0; a < n; a++) {
                for (int b = 0; b < n; b++) {
                    before[a][b] |= before[a][via] && before[via][b];
                }
            }
        }
        return IntStream.range(0, n).noneMatch(i -> before[i][i]);
    }

    /// The place of the transaction that left this value behind, or -1.
    private static int installed(List<Txn> order, Object key, Object value) {
        for (int i = 0; i < order.size(); i++) {
            Object last = null;
            for (MicroOp step : order.get(i).steps()) {
                if (step instanceof MicroOp.Write(var written, var left) && written.equals(key)) {
                    last = left;
                }
            }
            if (value.equals(last)) {
                return i;
            }
        }
        return -1;
    }
}
