package dev.ordeal.checker.txn;

import static dev.ordeal.checker.txn.Transactions.READ;
import static dev.ordeal.checker.txn.Transactions.READ_LIST;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.graph.Groups;
import dev.ordeal.checker.graph.Ints;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.lag.Commits;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Finds the committed transactions that a read of a list or a register lacks.
///
/// A list must contain every append. A register shows only one version, which may have overwritten any write, except one that
/// came after it. A write came after a version if its transaction had read or written that version before, or began after the version
/// had been acknowledged or read.
public final class MissingCommits implements Commits {
    private static final int BYTES_A_VERSION = 40;

    private final Transactions t;
    private final History history;
    private final Budget budget;

    /// For each key, the versions of the transactions that did not fail, in the order of their calls.
    private final Groups versionsByKey;

    /// For each version, those that such a transaction wrote to its key right after reading or writing it.
    private final Groups replacements;

    /// For each version, the rank by which it had certainly been written.
    private final int[] writtenBy;

    private final Set<Integer> changedKeys = new LinkedHashSet<>();

    /// @throws IllegalArgumentException if two transactions wrote the same value to a key
    public MissingCommits(Transactions transactions, Budget budget) {
        if (transactions.ambiguity != null) {
            throw new IllegalArgumentException(transactions.ambiguity);
        }
        this.t = transactions;
        this.history = t.history;
        this.budget = budget;
        budget.take((long) BYTES_A_VERSION * t.versionCount());
        writtenBy = new int[t.versionCount()];
        Arrays.fill(writtenBy, History.NEVER);
        Ints keys = new Ints();
        Ints written = new Ints();
        Ints replaced = new Ints();
        Ints replacing = new Ints();
        for (int i = 0; i < t.size(); i++) {
            for (int step = t.firstStep(i); !t.failed(i) && step < t.endStep(i); step++) {
                budget.step();
                int version = t.version.get(step);
                if (hasVersion(step)) {
                    writtenBy[version] = Math.min(writtenBy[version], history.returnRank(i));
                }
                if (t.writes(step)) {
                    if (t.ok(i)) {
                        changedKeys.add(t.keyId(t.key.get(step)));
                    }
                    keys.add(t.key.get(step));
                    written.add(version);
                    for (int earlier : findVersionsKnownBefore(i, step)) {
                        replaced.add(earlier);
                        replacing.add(version);
                    }
                }
            }
        }
        versionsByKey = new Groups(keys, written, t.keyCount());
        replacements = new Groups(replaced, replacing, t.versionCount());
    }

    private boolean hasVersion(int step) {
        return t.writes(step) || t.kind.get(step) == READ;
    }

    /// Finds the versions of a step's key that its transaction has read since its previous write, and the version of that write.
    private int[] findVersionsKnownBefore(int transaction, int step) {
        Ints versions = new Ints();
        for (int earlier = step - 1; earlier >= t.firstStep(transaction); earlier--) {
            budget.step();
            if (t.key.get(earlier) == t.key.get(step) && hasVersion(earlier)) {
                versions.add(t.version.get(earlier));
                if (t.writes(earlier)) {
                    break;
                }
            }
        }
        return versions.toArray();
    }

    @Override
    public long count() {
        return IntStream.range(0, t.size())
                .filter(i -> t.ok(i) && t.steps(i).anyMatch(t::writes))
                .count();
    }

    @Override
    public Set<Integer> changedKeys() {
        return changedKeys;
    }

    /// A read after the transaction's own write may show only that write, so it does not count.
    @Override
    public List<Integer> findKeysReadBy(int operation) {
        Set<Integer> seen = new HashSet<>();
        return t.steps(operation)
                .filter(step -> seen.add(t.key.get(step)) && !t.writes(step))
                .filter(step -> !t.ok(operation) || t.kind.get(step) != Transactions.UNSEEN)
                .mapToObj(step -> t.keyId(t.key.get(step)))
                .toList();
    }

    @Override
    public List<Integer> findMissing(int read, int key) {
        int step = findFirstStep(read, key);
        int[] versions = versionsByKey.of(t.key.get(step));
        budget.steps(1L + versions.length);
        IntStream missing;
        if (t.kind.get(step) == READ_LIST) {
            Set<Integer> elements = IntStream.of(t.list(step)).boxed().collect(Collectors.toSet());
            missing = IntStream.of(versions).filter(version -> !elements.contains(version));
        } else if (mayBeCommitted(t.version.get(step))) {
            Set<Integer> later = findLaterVersions(t.version.get(step), versions);
            missing = IntStream.of(versions).filter(later::contains);
        } else {
            missing = IntStream.of(versions);
        }
        return missing.map(t.writer::get)
                .filter(t::ok)
                .filter(commit -> history.returnRank(commit) < history.invokeRank(read))
                .distinct()
                .boxed()
                .toList();
    }

    private boolean mayBeCommitted(int version) {
        int writer = t.writer.get(version);
        return writer >= 0 && !t.failed(writer);
    }

    /// Finds the versions of a register that certainly came after this one.
    ///
    /// @param versions all of its key, in the order of their calls
    private Set<Integer> findLaterVersions(int version, int[] versions) {
        Set<Integer> later = new HashSet<>();
        Deque<Integer> unvisited = new ArrayDeque<>(List.of(version));
        int newest = versions.length - 1;
        while (!unvisited.isEmpty()) {
            budget.step();
            int earlier = unvisited.remove();
            IntStream.of(replacements.of(earlier)).filter(later::add).forEach(unvisited::add);
            while (newest >= 0
                    && history.invokeRank(t.writer.get(versions[newest])) > writtenBy[earlier]) {
                if (later.add(versions[newest])) {
                    unvisited.add(versions[newest]);
                }
                newest--;
            }
        }
        // Versions in a cycle are an anomaly of isolation, and the one that was read is not lost.
        later.remove(version);
        return later;
    }

    private int findFirstStep(int transaction, int key) {
        return findSteps(transaction, key).findFirst().orElseThrow();
    }

    private IntStream findSteps(int transaction, int key) {
        return t.steps(transaction).filter(step -> t.keyId(t.key.get(step)) == key);
    }

    @Override
    public String describeChange(int commit, int key) {
        int[] writes = findSteps(commit, key).filter(t::writes).toArray();
        return "%s %s to %s"
                .formatted(
                        t.kind.get(writes[0]) == Transactions.APPEND ? "appended" : "wrote",
                        IntStream.of(writes)
                                .mapToObj(step -> t.valueName(t.version.get(step)))
                                .collect(Collectors.joining(" and ")),
                        t.keyName(t.key.get(writes[0])));
    }

    @Override
    public String describeAnswer(int read, int key) {
        int step = findFirstStep(read, key);
        return t.kind.get(step) == READ_LIST
                ? t.show(t.list(step))
                : t.valueName(t.version.get(step));
    }
}
