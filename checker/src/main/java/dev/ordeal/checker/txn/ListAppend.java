package dev.ordeal.checker.txn;

import static dev.ordeal.checker.txn.Transactions.APPEND;
import static dev.ordeal.checker.txn.Transactions.READ;
import static dev.ordeal.checker.txn.Transactions.READ_LIST;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.graph.Ints;
import dev.ordeal.checker.txn.Anomaly.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/// Infers the order of versions of lists to which transactions only append.
///
/// A read shows the order of all elements in the list. So the longest read of a key orders everything that was ever read, and every
/// other read must be a prefix of it. Committed elements that no read contains come later, in an unknown order, because the longest
/// read is a prefix of the final list. Nothing else is assumed. If every key has a final read with all elements, the order is
/// total, and the dependency graph is exactly Adya's.
///
/// If two reads contradict each other, which read uncommitted allows, neither is taken for the true one. Each orders its own
/// committed elements, and the unread elements follow the part on which all agree.
final class ListAppend extends VersionOrder {
    private static final int[] EMPTY = {};

    private final int[][] longest;
    private final int[] longestReader;
    private final boolean[] reported;

    /// For each key, the reads that are no prefix of the longest one.
    private final Map<Integer, List<int[]>> deviating = new HashMap<>();

    /// For each version, the current step when it was last seen, plus one.
    private final int[] lastSeen;

    ListAppend(Transactions transactions, Anomalies anomalies, Budget budget) {
        super(transactions, anomalies, budget);
        budget.take(12L * t.keyCount() + 5L * t.versionCount() + t.size());
        this.longest = new int[t.keyCount()][];
        this.longestReader = new int[t.keyCount()];
        this.reported = new boolean[t.versionCount()];
        this.lastSeen = new int[t.versionCount()];
        findLongestReads();
        readEveryTransaction();
        orderVersions();
    }

    private int[] seen(int step) {
        return t.kind.get(step) == READ_LIST ? t.list(step) : EMPTY;
    }

    /// What a transaction read that others had appended. Its own appends stand behind that until it commits; only then is known what comes
    /// between.
    private int[] seenOfOthers(int i, int step) {
        int[] list = seen(step);
        int end = list.length;
        for (int s = step - 1; s >= t.firstStep(i); s--) {
            if (t.kind.get(s) == APPEND && t.key.get(s) == t.key.get(step)) {
                if (end == 0 || list[end - 1] != t.version.get(s)) {
                    return list;
                }
                end--;
            }
        }
        return end == list.length ? list : Arrays.copyOf(list, end);
    }

    private boolean reads(int step) {
        return t.kind.get(step) == READ_LIST || t.kind.get(step) == READ;
    }

    private void findLongestReads() {
        Arrays.fill(longest, EMPTY);
        for (int i = 0; i < t.size(); i++) {
            budget.step();
            for (int s = t.firstStep(i); t.ok(i) && s < t.endStep(i); s++) {
                if (reads(s) && seen(s).length > longest[t.key.get(s)].length) {
                    int[] list = seenOfOthers(i, s);
                    if (list.length <= longest[t.key.get(s)].length) {
                        continue;
                    }
                    longest[t.key.get(s)] = list;
                    longestReader[t.key.get(s)] = i;
                }
            }
        }
    }

    private void readEveryTransaction() {
        for (int i = 0; i < t.size(); i++) {
            if (!t.ok(i)) {
                continue;
            }
            budget.step();
            Map<Integer, Own> own = new HashMap<>();
            for (int s = t.firstStep(i); s < t.endStep(i); s++) {
                Own mine = own.computeIfAbsent(t.key.get(s), k -> new Own());
                if (t.kind.get(s) == APPEND) {
                    mine.appended.add(t.version.get(s));
                } else if (reads(s)) {
                    int[] list = seenOfOthers(i, s);
                    if (checkElements(i, s, list)) {
                        reads(i, lastOfOthers(i, t.key.get(s), list), s);
                        if (list.length > 0 && t.writer.get(list[list.length - 1]) != i) {
                            checkIntermediate(
                                    i, s, list[list.length - 1], t.show(list), "appended");
                        }
                    }
                    checkInternal(i, s, mine);
                }
            }
        }
    }

    /// The last committed version in a list that another transaction appended, or the initial one.
    private int lastOfOthers(int i, int key, int[] list) {
        for (int p = list.length - 1; p >= 0; p--) {
            if (isCommitted(list[p]) && t.writer.get(list[p]) != i) {
                return list[p];
            }
        }
        return t.initial.get(key);
    }

    /// What a transaction itself knows about a key: its last read, and its later appends.
    private static final class Own {
        int @org.jspecify.annotations.Nullable [] before;
        Ints appended = new Ints();
    }

    /// Whether the read is a prefix of the longest one, so that it can be ordered.
    private boolean checkElements(int i, int step, int[] list) {
        int[] all = longest[t.key.get(step)];
        boolean prefix = true;
        budget.steps(list.length);
        for (int p = 0; p < list.length; p++) {
            int version = list[p];
            int writer = t.writer.get(version);
            if (prefix && all[p] != version) {
                prefix = false;
                incompatible(i, step, p);
            }
            if (writer >= 0 && !t.failed(writer)) {
                committed[writer] = true;
            }
            // An element of a prefix is checked once, in the longest read.
            if ((list.length == all.length || !prefix) && !reported[version]) {
                blame(i, step, list, p, lastSeen[version] == step + 1);
            }
            lastSeen[version] = step + 1;
        }
        if (!prefix) {
            deviating.computeIfAbsent(t.key.get(step), key -> new ArrayList<>()).add(list);
        }
        return prefix;
    }

    private void incompatible(int i, int step, int position) {
        int other = longestReader[t.key.get(step)];
        String sentence =
                "%s, but T%s read %s: they differ at element %s, so neither is a prefix of the other"
                        .formatted(
                                read(i, step),
                                other,
                                t.show(longest[t.key.get(step)]),
                                position + 1);
        anomalies.add(Kind.INCOMPATIBLE_ORDER, sentence, i, other);
    }

    private String read(int i, int step) {
        return read(i, step, t.show(seen(step)));
    }

    private void blame(int i, int step, int[] list, int position, boolean again) {
        int version = list[position];
        int writer = t.writer.get(version);
        String value = t.valueName(version);
        if (!again && writer >= 0 && !t.failed(writer)) {
            return;
        }
        reported[version] = true;
        String read = read(i, step);
        if (again) {
            anomalies.add(Kind.DUPLICATE_ELEMENTS, read + ", where " + value + " stands twice", i);
        } else if (writer < 0) {
            anomalies.add(Kind.GARBAGE_READ, read + ", but nobody appended " + value, i);
        } else {
            String failed = ", but T%s, which appended %s, had failed".formatted(writer, value);
            anomalies.add(Kind.G1A, read + failed, i, writer);
            for (int p = position + 1; p < list.length; p++) {
                int later = t.writer.get(list[p]);
                if (later >= 0 && !t.failed(later)) {
                    String next = t.valueName(list[p]);
                    String key = t.keyName(t.key.get(step));
                    String sentence =
                            "T%s appended %s to %s behind %s, which T%s had appended and failed"
                                    .formatted(later, next, key, value, writer);
                    anomalies.add(Kind.DIRTY_UPDATE, sentence, later, writer);
                    return;
                }
            }
        }
    }

    private void checkInternal(int i, int step, Own mine) {
        int[] list = seen(step);
        int[] suffix = mine.appended.toArray();
        int base = list.length - suffix.length;
        boolean endsWithMine =
                base >= 0 && Arrays.equals(list, base, list.length, suffix, 0, suffix.length);
        boolean startsAsBefore =
                mine.before == null
                        || Arrays.equals(
                                list, 0, Math.max(base, 0), mine.before, 0, mine.before.length);
        if (!endsWithMine || !startsAsBefore) {
            String before = mine.before == null ? "anything" : t.show(mine.before);
            String sentence =
                    "%s, which is not %s followed by its own %s"
                            .formatted(read(i, step), before, t.show(suffix));
            anomalies.add(Kind.INTERNAL, sentence, i);
        }
        for (int version : list) {
            if (t.writer.get(version) == i && t.writingStep.get(version) > step) {
                String later = t.valueName(version) + " that it itself appended only later";
                anomalies.add(Kind.FUTURE_READ, read(i, step) + ", with " + later, i);
            }
        }
        mine.before = list;
        mine.appended = new Ints();
    }

    private void orderVersions() {
        boolean[] placed = new boolean[t.versionCount()];
        int[] last = new int[t.keyCount()];
        for (int key = 0; key < t.keyCount(); key++) {
            List<int[]> reads = new ArrayList<>();
            reads.add(keepCommitted(longest[key]));
            deviating.getOrDefault(key, List.of()).forEach(list -> reads.add(keepCommitted(list)));
            Set<List<Integer>> ordered = new HashSet<>();
            for (int[] list : reads) {
                int earlier = t.initial.get(key);
                for (int version : list) {
                    if (reads.size() == 1 || ordered.add(List.of(earlier, version))) {
                        checkOwnOrder(earlier, version);
                        order(earlier, version);
                    }
                    placed[version] = true;
                    earlier = version;
                }
            }
            last[key] = findLastUndisputed(key, reads);
        }
        for (int version = 0; version < t.versionCount(); version++) {
            budget.step();
            if (isCommitted(version) && !placed[version]) {
                order(last[t.keyOf.get(version)], version);
            }
        }
    }

    private int[] keepCommitted(int[] list) {
        budget.steps(1L + list.length);
        return IntStream.of(list).filter(this::isCommitted).distinct().toArray();
    }

    /// Finds the last version before the first place at which two of these reads differ.
    private int findLastUndisputed(int key, List<int[]> reads) {
        int[] all = Collections.max(reads, Comparator.comparingInt(list -> list.length));
        int length = all.length;
        for (int[] list : reads) {
            int place = Arrays.mismatch(list, all);
            if (place >= 0 && place < list.length) {
                length = Math.min(length, place);
            }
        }
        return length == 0 ? t.initial.get(key) : all[length - 1];
    }

    /// The dependency graph has no edges within a transaction, so the order of a transaction's own appends is checked here. If
    /// other appends are between them, the graph has a cycle.
    private void checkOwnOrder(int earlier, int later) {
        int writer = t.writer.get(later);
        if (t.writer.get(earlier) == writer
                && t.writingStep.get(earlier) > t.writingStep.get(later)) {
            String first = t.valueName(earlier);
            String key = t.keyName(t.keyOf.get(later));
            String sentence =
                    "T%s appended %s before %s, but %s was read with %s first"
                            .formatted(writer, t.valueName(later), first, key, first);
            anomalies.add(Kind.INTERNAL, sentence, writer);
        }
    }
}
