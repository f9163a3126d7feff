package dev.ordeal.checker.txn;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.graph.Ints;
import dev.ordeal.checker.txn.Promise.Behind;
import dev.ordeal.checker.txn.Promise.Looks;
import dev.ordeal.checker.txn.Promise.Missing;
import dev.ordeal.checker.txn.Promise.Time;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Decides whether some order of the writes keeps a [Promise] for a few transactions.
///
/// The nodes are moments: the commit of each transaction, and each of its looks. Two rules add to what is known of their order until
/// nothing changes: a write behind a look comes before the write that the look saw of the same key; and a look comes before the writes
/// that follow the one that it saw. Of two writes that are then still unordered it tries both orders. If every two that matter are ordered without a
/// contradiction, that order explains every read. (A polygraph, Papadimitriou 1979; *PolySI*, VLDB 2023, does the same with a solver.)
///
/// Transactions outside of the given ones are ignored, with what was read of them. So *impossible* holds whatever they did.
final class OrderSearch {
    /// Why a moment comes before another: kinds of edges, beside those of [DependencyGraph].
    static final int WITHIN = 32;

    /// One of two writes of a key was complete before the other transaction began.
    static final int EXCLUSIVE = 64;

    /// The number of pairs without an order that are remembered; all their orders are tried.
    private static final int MOST_STUCK = 4;

    private final Footprints footprints;
    private final Promise promise;
    private final Budget budget;
    private final int[] members;
    private final Map<Integer, Integer> place = new HashMap<>();

    /// For each member, its first and last look. Without looks both are its commit.
    private final int[] firstLook;

    private final int[] looksEnd;
    private final int[] memberOf;
    private final int nodes;
    private final int words;

    /// What comes before each node, as a set of bits.
    private final long[] before;

    /// What is behind each look where that does not depend on the order; otherwise empty.
    private long[] causes = {};

    private final List<Read> reads = new ArrayList<>();

    /// By key: the members that write it, in the order of time.
    private final Map<Integer, int[]> writers = new TreeMap<>();

    /// Two writers of a key whose order matters.
    private final List<int[]> pairs = new ArrayList<>();

    /// For undoing: words of `before` with their old values, and the number of edges.
    private long[] oldWords = new long[64];

    private int[] changed = new int[64];
    private int changes;

    final Ints from = new Ints();
    final Ints to = new Ints();
    final Ints kind = new Ints();

    /// The versions that explain an edge, and the reader that proves it, or -1.
    final Ints tail = new Ints();

    final Ints head = new Ints();
    final Ints witness = new Ints();
    private int edges;

    /// @param updated whether nobody may write the key between what was read and the reader's own write
    private record Read(int look, int member, int key, int source, int version, boolean updated) {}

    /// The contradiction at the first one: a moment would come before itself.
    private int cycleFrom = -1;

    private int cycleTo = -1;

    /// @param members transactions in the order of time
    OrderSearch(Footprints footprints, Promise promise, int[] members, Budget budget) {
        this.footprints = footprints;
        this.promise = promise;
        this.members = members;
        this.budget = budget;
        int n = members.length;
        firstLook = new int[n];
        looksEnd = new int[n];
        int next = n;
        for (int i = 0; i < n; i++) {
            place.put(members[i], i);
            int count =
                    switch (promise.looks()) {
                        case AT_COMMIT -> 0;
                        case ONE -> 1;
                        case EACH_READ -> footprints.reads[members[i]].length;
                    };
            firstLook[i] = count == 0 ? i : next;
            looksEnd[i] = count == 0 ? i + 1 : next + count;
            next += count;
        }
        nodes = next;
        words = (nodes + 63) / 64;
        memberOf = new int[nodes];
        for (int i = 0; i < n; i++) {
            memberOf[i] = i;
            Arrays.fill(memberOf, firstLook[i], looksEnd[i], i);
        }
        budget.take(8L * nodes * words + 200L * n);
        before = new long[nodes * words];
    }

    /// Whether the rules find no contradiction. If they do, [#cycle] has it.
    boolean isConsistent() {
        return begins() && saturates();
    }

    /// Whether an order exists. Call it after [#isConsistent].
    boolean isPossible() {
        return tries();
    }

    private boolean begins() {
        Map<Integer, List<Integer>> byKey = new TreeMap<>();
        for (int i = 0; i < members.length; i++) {
            for (int version : footprints.writes[members[i]]) {
                byKey.computeIfAbsent(footprints.key(version), k -> new ArrayList<>()).add(i);
            }
        }
        byKey.forEach((key, list) ->
                writers.put(key, list.stream().mapToInt(Integer::intValue).toArray()));
        boolean possible = true;
        for (int i = 0; i < members.length && possible; i++) {
            for (int look = firstLook[i]; look < looksEnd[i] && look != i && possible; look++) {
                int next = look + 1 == looksEnd[i] ? i : look + 1;
                possible = add(look, next, WITHIN, 0, 0, -1);
            }
            possible = possible && addReads(i);
        }
        if (promise.behind() == Behind.SEEN || promise.behind() == Behind.CAUSES) {
            findCauses();
        }
        possible = possible && addTimes() && addKnown();
        if (possible) {
            findPairs();
        }
        return possible;
    }

    private boolean addReads(int i) {
        int[] versions = footprints.reads[members[i]];
        for (int r = 0; r < versions.length; r++) {
            int version = versions[r];
            int look = promise.looks() == Looks.EACH_READ ? firstLook[i] + r : firstLook[i];
            int writer = footprints.writer(version);
            int source = writer < 0 ? -1 : place.getOrDefault(writer, -2);
            if (source == -2) {
                continue;
            }
            boolean updated = promise.adjacent() && footprints.isUpdated(members[i], r);
            reads.add(new Read(look, i, footprints.key(version), source, version, updated));
            if (source >= 0 && !add(source, look, DependencyGraph.WR, version, version, -1)) {
                return false;
            }
        }
        return true;
    }

    private boolean addTimes() {
        if (promise.time() == Time.NONE) {
            return true;
        }
        var history = footprints.t.history;
        Map<Integer, Integer> latest = new HashMap<>();
        for (int i = 0; i < members.length; i++) {
            int b = members[i];
            if (promise.time() == Time.PROCESS) {
                Integer a = latest.put(history.processId(b), i);
                if (a != null && !add(a, firstLook[i], DependencyGraph.PROCESS, 0, 0, -1)) {
                    return false;
                }
                continue;
            }
            for (int a = 0; a < members.length; a++) {
                if (history.returnRank(members[a]) < history.invokeRank(b)
                        && !add(a, firstLook[i], DependencyGraph.REALTIME, 0, 0, -1)) {
                    return false;
                }
            }
        }
        return true;
    }

    /// Adds what was known of the order of versions before.
    private boolean addKnown() {
        for (int i = 0; i < members.length; i++) {
            for (int s = footprints.t.firstStep(members[i]);
                    s < footprints.t.endStep(members[i]);
                    s++) {
                int version = footprints.t.writes(s) ? footprints.t.version.get(s) : -1;
                for (int next : version < 0 ? new int[0] : footprints.successors.of(version)) {
                    Integer later = place.get(footprints.writer(next));
                    if (later != null
                            && later != i
                            && !follow(i, later, footprints.key(version), -1)) {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    /// So far, the graph contains only reads, and the moments of each transaction.
    private void findCauses() {
        budget.take(8L * nodes * words);
        if (promise.behind() == Behind.CAUSES) {
            causes = before.clone();
            return;
        }
        causes = new long[before.length];
        for (Read read : reads) {
            for (int look = read.look; read.source >= 0 && look < looksEnd[read.member]; look++) {
                causes[look * words + (read.source >> 6)] |= 1L << read.source;
            }
        }
    }

    private boolean isBehind(int node, int look) {
        return switch (promise.behind()) {
            case NOTHING -> false;
            case SEEN, CAUSES -> (causes[look * words + (node >> 6)] >> node & 1) != 0;
            case ORDER -> comesBefore(node, look);
        };
    }

    /// The order of two writes that nobody read does not matter, unless they exclude each other.
    private void findPairs() {
        Map<Integer, long[]> wasRead = new HashMap<>();
        for (Read read : reads) {
            if (read.source >= 0) {
                wasRead.computeIfAbsent(read.key, k -> new long[words])[read.source >> 6] |=
                        1L << read.source;
            }
        }
        writers.forEach((key, list) -> {
            long[] seen = wasRead.getOrDefault(key, new long[words]);
            for (int b = 1; b < list.length; b++) {
                for (int a = b - 1; a >= 0; a--) {
                    boolean matters =
                            promise.exclusive()
                                    || (seen[list[a] >> 6] >> list[a] & 1) != 0
                                    || (seen[list[b] >> 6] >> list[b] & 1) != 0;
                    if (matters) {
                        budget.step();
                        pairs.add(new int[] {list[a], list[b], key});
                    }
                }
            }
        });
        budget.take(40L * pairs.size());
    }

    private boolean comesBefore(int a, int b) {
        return (before[b * words + (a >> 6)] >> a & 1) != 0;
    }

    /// Adds that moment `a` comes before `b`, unless that is known; false if it is impossible.
    private boolean add(int a, int b, int why, int tailVersion, int headVersion, int reader) {
        if (comesBefore(a, b)) {
            return true;
        }
        note(a, b, why, tailVersion, headVersion, reader);
        if (comesBefore(b, a)) {
            cycleFrom = a;
            cycleTo = b;
            return false;
        }
        budget.steps(nodes);
        for (int node = 0; node < nodes; node++) {
            if ((node == b || comesBefore(b, node)) && !comesBefore(a, node)) {
                budget.steps(words);
                for (int w = 0; w < words; w++) {
                    set(node * words + w, before[a * words + w]);
                }
                set(node * words + (a >> 6), 1L << a);
            }
        }
        return true;
    }

    private void note(int a, int b, int why, int tailVersion, int headVersion, int reader) {
        if (edges < from.size()) {
            from.set(edges, a);
            to.set(edges, b);
            kind.set(edges, why);
            tail.set(edges, tailVersion);
            head.set(edges, headVersion);
            witness.set(edges, reader);
        } else {
            from.add(a);
            to.add(b);
            kind.add(why);
            tail.add(tailVersion);
            head.add(headVersion);
            witness.add(reader);
        }
        edges++;
    }

    private void set(int word, long bits) {
        long old = before[word];
        if ((old | bits) == old) {
            return;
        }
        if (changes == changed.length) {
            budget.take(12L * changes);
            changed = Arrays.copyOf(changed, 2 * changes);
            oldWords = Arrays.copyOf(oldWords, 2 * changes);
        }
        changed[changes] = word;
        oldWords[changes++] = old;
        before[word] = old | bits;
    }

    private void undo(int changesBefore, int edgesBefore) {
        while (changes > changesBefore) {
            changes--;
            before[changed[changes]] = oldWords[changes];
        }
        edges = edgesBefore;
    }

    /// Adds that member `b` wrote a key after `a`.
    private boolean follow(int a, int b, int key, int reader) {
        int start = promise.exclusive() ? firstLook[b] : b;
        if (comesBefore(a, start)) {
            return true;
        }
        int earlier = footprints.written(members[a], key);
        int later = footprints.written(members[b], key);
        int kind = promise.exclusive() ? EXCLUSIVE : DependencyGraph.WW;
        return add(a, start, kind, earlier, later, reader);
    }

    /// Follows the rules until nothing changes.
    private boolean saturates() {
        int known = -1;
        while (known != edges) {
            known = edges;
            for (Read read : reads) {
                budget.step();
                if (!saturates(read)) {
                    return false;
                }
            }
            if (promise.exclusive()) {
                for (int[] pair : pairs) {
                    budget.step();
                    if ((comesBefore(firstLook[pair[0]], pair[1])
                                    && !follow(pair[0], pair[1], pair[2], -1))
                            || (comesBefore(firstLook[pair[1]], pair[0])
                                    && !follow(pair[1], pair[0], pair[2], -1))) {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    private boolean saturates(Read read) {
        int reader = members[read.member];
        boolean updates = footprints.writes[reader].length > 0;
        boolean ordersMissing =
                promise.missing() == Missing.ORDERED
                        || (promise.missing() == Missing.ORDERED_FOR_UPDATES && updates);
        for (int other : writers.getOrDefault(read.key, new int[0])) {
            budget.step();
            if (other == read.source || other == read.member) {
                continue;
            }
            boolean missed = read.source < 0 || comesBefore(read.source, other);
            if (isBehind(other, read.look)) {
                if (missed) {
                    miss(read, other);
                    return false;
                }
                if (!follow(other, read.source, read.key, reader)) {
                    return false;
                }
            }
            if (missed && ordersMissing && !miss(read, other)) {
                return false;
            }
            if (read.updated
                    && ((missed && !follow(read.member, other, read.key, -1))
                            || (!missed
                                    && comesBefore(other, read.member)
                                    && !follow(other, read.source, read.key, reader)))) {
                return false;
            }
        }
        return true;
    }

    /// Adds that a look missed a write.
    private boolean miss(Read read, int other) {
        if (comesBefore(read.look, other)) {
            return true;
        }
        int next = footprints.written(members[other], read.key);
        return add(read.look, other, DependencyGraph.RW, read.version, next, -1);
    }

    /// Orders that were tried: those of all open pairs in a range, or of one pair.
    private record Attempt(int pair, int end, boolean swapped, int changes, int edges) {}

    /// Tries the orders of the writes that are still unordered, the order of time first: of many pairs at once, and of one after the other
    /// only where that fails.
    private boolean tries() {
        Deque<Attempt> attempts = new ArrayDeque<>();
        int next = 0;
        int count = pairs.size();
        List<int[]> stuck = new ArrayList<>();
        while (true) {
            while (next < pairs.size() && isOrdered(pairs.get(next))) {
                budget.step();
                next++;
            }
            if (next == pairs.size()) {
                return true;
            }
            int end = Math.min(next + count, pairs.size());
            boolean fits = tries(new Attempt(next, end, false, changes, edges), attempts);
            count = fits ? 2 * count : count;
            while (!fits) {
                if (attempts.isEmpty()) {
                    return false;
                }
                Attempt last = attempts.pop();
                undo(last.changes, last.edges);
                next = last.pair;
                if (!haveAnOrder(stuck)) {
                    continue; // This attempt is not to blame, so another in its place is no help.
                }
                if (last.swapped) {
                    stuck.remove(pairs.get(next));
                    stuck.addFirst(pairs.get(next));
                    stuck.subList(Math.min(stuck.size(), MOST_STUCK), stuck.size()).clear();
                }
                if (last.end - next > 1) {
                    count = (last.end - next) / 4 + 1;
                    break;
                }
                fits =
                        !last.swapped
                                && tries(
                                        new Attempt(next, next + 1, true, changes, edges),
                                        attempts);
            }
        }
    }

    private boolean tries(Attempt attempt, Deque<Attempt> attempts) {
        attempts.push(attempt);
        for (int p = attempt.pair; p < attempt.end; p++) {
            int[] pair = pairs.get(p);
            int a = attempt.swapped ? pair[1] : pair[0];
            int b = attempt.swapped ? pair[0] : pair[1];
            if (!isOrdered(pair) && !follow(a, b, pair[2], -1)) {
                return false;
            }
        }
        return saturates();
    }

    /// Whether some order of these pairs fits what is known now. It changes nothing.
    private boolean haveAnOrder(List<int[]> some) {
        boolean fits = some.isEmpty();
        for (int first = 0; first < 2 && !fits; first++) {
            int[] pair = some.getFirst();
            int changesBefore = changes;
            int edgesBefore = edges;
            fits =
                    follow(pair[first], pair[1 - first], pair[2], -1)
                            && saturates()
                            && haveAnOrder(some.subList(1, some.size()));
            undo(changesBefore, edgesBefore);
        }
        return fits;
    }

    private boolean isOrdered(int[] pair) {
        return comesBefore(pair[0], pair[1]) || comesBefore(pair[1], pair[0]);
    }

    /// The edges of the contradiction, beginning with the one that closed it.
    List<Integer> cycle() {
        int[] cameBy = new int[nodes];
        Arrays.fill(cameBy, -1);
        Deque<Integer> queue = new ArrayDeque<>(List.of(cycleTo));
        boolean[] met = new boolean[nodes];
        met[cycleTo] = true;
        while (!queue.isEmpty() && !met[cycleFrom]) {
            int node = queue.removeFirst();
            for (int e = 0; e < edges; e++) {
                if (from.get(e) == node && !met[to.get(e)]) {
                    met[to.get(e)] = true;
                    cameBy[to.get(e)] = e;
                    queue.addLast(to.get(e));
                }
            }
        }
        List<Integer> path = new ArrayList<>();
        for (int node = cycleFrom; node != cycleTo; node = from.get(path.getLast())) {
            path.add(cameBy[node]);
        }
        path.add(edges - 1);
        return path.reversed();
    }

    /// The transaction whose moment a node is.
    int transaction(int node) {
        return members[memberOf[node]];
    }
}
