package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import java.util.Arrays;

/// The visited configurations of a search, packed into arrays: level, state, open operations that are done, uncertain operations
/// that are used, the previous configuration, and the operations between them. Configurations are numbered from 1.
final class Memo {
    private static final String TOO_MUCH = "it remembers more than fits into one array";

    private final int doneWords;
    private final int usedWords;
    private final int size;
    private final Budget budget;
    private int[] heads = new int[256];
    private int[] next = new int[64];
    private long[] entries;
    private int count;
    private long grownBytes;

    /// For each configuration: the previous one, and the end of its operations in `trail`.
    private long[] ways = new long[64];

    /// The operations that led to each configuration from its previous one, and last those that were placed since one was loaded.
    private int[] trail = new int[64];

    private int trailLength;

    Memo(int doneWords, int usedWords, Budget budget) {
        this.doneWords = doneWords;
        this.usedWords = usedWords;
        this.size = 1 + doneWords + usedWords;
        this.budget = budget;
        entries = new long[64 * size];
    }

    /// Adds a configuration, unless it is known, or one with fewer uncertain operations.
    /// Returns its number if it was new, otherwise 0.
    int add(int level, int state, long[] done, long[] used, int from) {
        long head = ((long) level << 32) | state;
        long hash = head;
        for (int w = 0; w < doneWords; w++) {
            hash = mix(hash ^ done[w]);
        }
        int bucket = (int) mix(hash) & (heads.length - 1);
        for (int e = heads[bucket]; e != 0; e = next[e - 1]) {
            int entry = (e - 1) * size;
            if (entries[entry] == head
                    && Arrays.equals(entries, entry + 1, entry + 1 + doneWords, done, 0, doneWords)
                    && isNoMore(entry + 1 + doneWords, used)) {
                return 0;
            }
        }
        if (count == next.length) {
            grow();
            bucket = (int) mix(hash) & (heads.length - 1);
        }
        int entry = count * size;
        entries[entry] = head;
        System.arraycopy(done, 0, entries, entry + 1, doneWords);
        System.arraycopy(used, 0, entries, entry + 1 + doneWords, usedWords);
        next[count] = heads[bucket];
        ways[count] = ((long) from << 32) | trailLength;
        heads[bucket] = ++count;
        return count;
    }

    int size() {
        return count;
    }

    /// Gives back the memory of the configurations, after which this memo must not be used.
    void release() {
        budget.giveBack(grownBytes);
    }

    int level(int configuration) {
        return (int) (entries[(configuration - 1) * size] >>> 32);
    }

    int state(int configuration) {
        return (int) entries[(configuration - 1) * size];
    }

    void load(int configuration, long[] done, long[] used) {
        trailLength = trailEnd(count);
        int entry = (configuration - 1) * size;
        System.arraycopy(entries, entry + 1, done, 0, doneWords);
        System.arraycopy(entries, entry + 1 + doneWords, used, 0, usedWords);
    }

    /// Notes an operation on the way to the next configuration.
    void placed(int operation) {
        if (trailLength == trail.length) {
            if (trailLength > Integer.MAX_VALUE / 2) {
                throw new Exhausted(TOO_MUCH);
            }
            budget.take(4L * trailLength);
            trail = Arrays.copyOf(trail, 2 * trailLength);
        }
        trail[trailLength++] = operation;
    }

    /// The operations on the way to a configuration.
    int[] orderTo(int configuration) {
        int length = 0;
        for (int c = configuration; c != 0; c = from(c)) {
            length += trailEnd(c) - trailEnd(c - 1);
        }
        int[] order = new int[length];
        for (int c = configuration; c != 0; c = from(c)) {
            int own = trailEnd(c) - trailEnd(c - 1);
            length -= own;
            System.arraycopy(trail, trailEnd(c - 1), order, length, own);
        }
        return order;
    }

    /// The same, and those that were placed since it was loaded.
    int[] orderEndingAfter(int configuration) {
        int[] before = orderTo(configuration);
        int since = trailLength - trailEnd(count);
        int[] order = Arrays.copyOf(before, before.length + since);
        System.arraycopy(trail, trailEnd(count), order, before.length, since);
        return order;
    }

    private int from(int configuration) {
        return (int) (ways[configuration - 1] >>> 32);
    }

    private int trailEnd(int configuration) {
        return configuration == 0 ? 0 : (int) ways[configuration - 1];
    }

    private boolean isNoMore(int from, long[] used) {
        for (int w = 0; w < usedWords; w++) {
            if ((entries[from + w] & ~used[w]) != 0) {
                return false;
            }
        }
        return true;
    }

    private void grow() {
        long now = 8L * (entries.length + ways.length) + 4L * (next.length + heads.length);
        if (16L * entries.length > Integer.MAX_VALUE * 8L) {
            throw new Exhausted(TOO_MUCH);
        }
        // During the copy, both arrays exist.
        budget.take(2 * now);
        entries = Arrays.copyOf(entries, entries.length * 2);
        next = Arrays.copyOf(next, next.length * 2);
        ways = Arrays.copyOf(ways, ways.length * 2);
        heads = new int[heads.length * 2];
        for (int e = 1; e <= count; e++) {
            int from = (e - 1) * size;
            long hash = entries[from];
            for (int w = 0; w < doneWords; w++) {
                hash = mix(hash ^ entries[from + 1 + w]);
            }
            int bucket = (int) mix(hash) & (heads.length - 1);
            next[e - 1] = heads[bucket];
            heads[bucket] = e;
        }
        budget.giveBack(now);
        grownBytes += now;
    }

    private static long mix(long value) {
        long mixed = value * 0x9E3779B97F4A7C15L;
        return mixed ^ (mixed >>> 31);
    }
}
