package dev.ordeal.checker.txn;

import dev.ordeal.checker.graph.Groups;
import java.util.ArrayList;
import java.util.List;

/// What the committed transactions read of each other, and which keys they write. A version stands for the last write of its writer to
/// the key.
final class Footprints {
    private static final int BYTES_A_TRANSACTION = 120;
    private static final int[] NONE = {};

    final VersionOrder order;
    final Transactions t;

    /// The next versions of each version, as far as they are known.
    final Groups successors;

    /// By transaction: the versions of others that it read, in the order of its steps.
    final int[][] reads;

    private final int[] firstRead;

    /// By transaction: the versions that it leaves behind.
    final int[][] writes;

    Footprints(VersionOrder order) {
        this.order = order;
        this.t = order.t;
        this.successors = order.successors();
        order.budget.take((long) BYTES_A_TRANSACTION * t.size() + 4L * t.versionCount());
        int[] last = new int[t.versionCount()];
        writes = new int[t.size()][];
        for (int i = 0; i < t.size(); i++) {
            order.budget.step();
            writes[i] = order.committed[i] ? written(i, last) : NONE;
        }
        reads = new int[t.size()][];
        firstRead = new int[t.size()];
        int r = 0;
        for (int i = 0; i < t.size(); i++) {
            int first = r;
            firstRead[i] = r;
            while (r < order.reader.size() && order.reader.get(r) == i) {
                r++;
            }
            reads[i] = r == first ? NONE : new int[r - first];
            for (int place = first; place < r; place++) {
                int version = order.read.get(place);
                reads[i][place - first] = t.writer.get(version) < 0 ? version : last[version];
            }
        }
    }

    /// The versions that a transaction leaves behind. Also notes them in `last` for all that it wrote.
    private int[] written(int i, int[] last) {
        List<Integer> kept = new ArrayList<>();
        for (int s = t.endStep(i) - 1; s >= t.firstStep(i); s--) {
            if (t.writes(s)) {
                int version = t.version.get(s);
                int key = t.key.get(s);
                int later = version;
                for (int other : kept) {
                    later = t.keyOf.get(other) == key ? other : later;
                }
                last[version] = later;
                if (later == version) {
                    kept.add(version);
                }
            }
        }
        return kept.stream().mapToInt(Integer::intValue).toArray();
    }

    /// Whether a read is the last one of its key before the transaction writes it.
    boolean isUpdated(int i, int place) {
        return order.isUpdated(firstRead[i] + place);
    }

    int writer(int version) {
        return t.writer.get(version);
    }

    int key(int version) {
        return t.keyOf.get(version);
    }

    /// The version of this key that a transaction leaves behind, or -1.
    int written(int i, int key) {
        for (int version : writes[i]) {
            if (key(version) == key) {
                return version;
            }
        }
        return -1;
    }
}
