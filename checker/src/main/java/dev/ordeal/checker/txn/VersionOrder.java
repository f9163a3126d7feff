package dev.ordeal.checker.txn;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.graph.Groups;
import dev.ordeal.checker.graph.Ints;
import dev.ordeal.checker.txn.Anomaly.Kind;
import java.util.Arrays;

/// The known order of each key's versions, and the transactions that read a version of another transaction. [ListAppend] and
/// [ReadWriteRegister] infer them.
class VersionOrder {
    /// Version `before[i]` is installed before `after[i]`.
    final Ints before = new Ints();

    final Ints after = new Ints();

    /// Transaction `reader[i]` read version `read[i]` of another one in step `readingStep[i]`. In the order of steps.
    final Ints reader = new Ints();

    final Ints read = new Ints();
    final Ints readingStep = new Ints();

    /// For each transaction, whether it certainly committed: it said so, or its outcome is unknown but another one read its write.
    final boolean[] committed;

    final Transactions t;
    final Anomalies anomalies;
    final Budget budget;

    VersionOrder(Transactions t, Anomalies anomalies, Budget budget) {
        this.t = t;
        this.anomalies = anomalies;
        this.budget = budget;
        committed = new boolean[t.size()];
        for (int i = 0; i < committed.length; i++) {
            committed[i] = t.ok(i);
        }
    }

    /// Whether somebody wrote this version and committed it.
    final boolean isCommitted(int version) {
        return t.writer.get(version) >= 0 && committed[t.writer.get(version)];
    }

    final void reads(int transaction, int version, int step) {
        reader.add(transaction);
        read.add(version);
        readingStep.add(step);
    }

    final void order(int earlier, int later) {
        before.add(earlier);
        after.add(later);
    }

    /// The next versions of each version, as far as they are known.
    final Groups successors() {
        return new Groups(before, after, t.versionCount());
    }

    /// Whether the order of two versions is unknown: then two are next to one.
    final boolean isPartial() {
        int[] next = new int[t.versionCount()];
        Arrays.fill(next, -1);
        for (int i = 0; i < before.size(); i++) {
            int writer = t.writer.get(after.get(i));
            if (next[before.get(i)] >= 0 && next[before.get(i)] != writer) {
                return true;
            }
            next[before.get(i)] = writer;
        }
        return false;
    }

    /// `T7 read x = [1 2]`
    final String read(int i, int step, String shown) {
        return "T%s read %s = %s".formatted(i, t.keyName(t.key.get(step)), shown);
    }

    /// Reports a read of a version that its writer itself replaced.
    final void checkIntermediate(int i, int step, int version, String shown, String verb) {
        int writer = t.writer.get(version);
        for (int s = t.writingStep.get(version) + 1; writer >= 0 && s < t.endStep(writer); s++) {
            if (t.writes(s) && t.key.get(s) == t.key.get(step)) {
                String next = t.valueName(t.version.get(s));
                String sentence =
                        "%s, in the middle of T%s, which then %s %s"
                                .formatted(read(i, step, shown), writer, verb, next);
                anomalies.add(Kind.G1B, sentence, i, writer);
                return;
            }
        }
    }

    /// Whether this read is the last one of its key before the transaction writes it.
    final boolean isUpdated(int r) {
        int key = t.keyOf.get(read.get(r));
        int transaction = reader.get(r);
        int step = readingStep.get(r) + 1;
        while (step < t.endStep(transaction) && t.key.get(step) != key) {
            step++;
        }
        return step < t.endStep(transaction)
                && t.writes(step)
                && t.steps(transaction)
                        .limit(readingStep.get(r) - t.firstStep(transaction))
                        .noneMatch(earlier -> t.writes(earlier) && t.key.get(earlier) == key);
    }

    /// Finds lost updates: two committed transactions read the same version of a key and then both wrote that key. In any serial
    /// order the later one would have read the earlier one's write.
    final void findLostUpdates() {
        int[] updater = new int[t.versionCount()];
        Arrays.fill(updater, -1);
        for (int r = 0; r < read.size(); r++) {
            budget.step();
            int version = read.get(r);
            int one = reader.get(r);
            int other = updater[version];
            int key = t.keyOf.get(version);
            if (!isUpdated(r)) {
                continue;
            }
            if (other >= 0 && other != one) {
                String sentence =
                        "T%s and T%s both read %s at %s and then both wrote it"
                                .formatted(other, one, t.keyName(key), t.valueName(version));
                anomalies.add(Kind.LOST_UPDATE, sentence, other, one);
            }
            updater[version] = one;
        }
    }
}
