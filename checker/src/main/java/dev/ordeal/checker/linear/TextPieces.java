package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.graph.Ints;
import java.util.Arrays;

/// The texts that were put or appended, in two tries. It splits a text that was read into a beginning and the suffixes that followed.
final class TextPieces {
    /// In place of an operation: the initial text.
    static final int INITIAL = -1;

    private static final int NOBODY = -2;

    /// The roots of the tries.
    private static final int BEGINNINGS = 0;

    private static final int SUFFIXES = 1;

    /// The result of [#split].
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    sealed interface Split {
        /// The text can be composed in exactly one way.
        ///
        /// @param writes the operation that wrote the beginning, and those that appended to it
        record Unique(int[] writes) implements Split {}

        record Ambiguous() implements Split {}

        record Impossible() implements Split {}
    }

    private final Budget budget;

    /// By node and character: the next node.
    private final LongIntMap children;

    /// By node: the operation whose text ends there.
    private final Ints writers = new Ints();

    private boolean allowsNoBeginning;

    /// For each prefix of the text that is split: in how many ways it can be composed, up to 2, and its last piece with its start.
    private byte[] ways = {};

    private int[] lastWriters = {};
    private int[] lastStarts = {};

    TextPieces(Budget budget) {
        this.budget = budget;
        children = new LongIntMap(budget);
        writers.add(NOBODY);
        writers.add(NOBODY);
    }

    /// Adds a text that replaces all earlier ones. Returns false if it is known.
    boolean addBeginning(String text, int writer) {
        return add(BEGINNINGS, text, writer);
    }

    /// Adds an appended text. Returns false if it is known or empty.
    boolean addSuffix(String text, int writer) {
        return !text.isEmpty() && add(SUFFIXES, text, writer);
    }

    /// Lets a text begin with a suffix, because the key is absent at first.
    void allowNoBeginning() {
        allowsNoBeginning = true;
    }

    private boolean add(int root, String text, int writer) {
        budget.steps(text.length());
        int node = root;
        for (int c = 0; c < text.length(); c++) {
            long edge = edge(node, text.charAt(c));
            node = children.get(edge);
            if (node == 0) {
                node = writers.size();
                writers.add(NOBODY);
                children.put(edge, node);
            }
        }
        boolean isNew = writers.get(node) == NOBODY;
        writers.set(node, writer);
        return isNew;
    }

    private static long edge(int node, char character) {
        return (long) node << Character.SIZE | character;
    }

    /// Finds the writes of which a text is composed. The same suffix may occur several times among them.
    Split split(String text) {
        int length = text.length();
        if (ways.length <= length) {
            budget.take(9L * (2L * length + 1 - ways.length));
            ways = new byte[2 * length + 1];
            lastWriters = new int[ways.length];
            lastStarts = new int[ways.length];
        }
        Arrays.fill(ways, 0, length + 1, (byte) 0);
        if (writers.get(BEGINNINGS) != NOBODY) {
            addWay(0, writers.get(BEGINNINGS), -1, 1);
        }
        if (allowsNoBeginning && length > 0) {
            addWay(0, INITIAL, -1, 1);
        }
        match(text, BEGINNINGS, 0);
        for (int start = 0; start < length; start++) {
            if (ways[start] > 0) {
                match(text, SUFFIXES, start);
            }
        }
        if (ways[length] != 1) {
            return ways[length] == 0 ? new Split.Impossible() : new Split.Ambiguous();
        }
        Ints reversed = new Ints();
        for (int end = length; end >= 0; end = lastStarts[end]) {
            reversed.add(lastWriters[end]);
        }
        int[] writes = new int[reversed.size()];
        Arrays.setAll(writes, w -> reversed.get(writes.length - 1 - w));
        return new Split.Unique(writes);
    }

    /// Notes every piece of a trie that the text has at this index.
    private void match(String text, int root, int start) {
        budget.step();
        int node = root;
        for (int c = start; c < text.length(); c++) {
            node = children.get(edge(node, text.charAt(c)));
            if (node == 0) {
                return;
            }
            if (writers.get(node) != NOBODY) {
                boolean isBeginning = root == BEGINNINGS;
                addWay(
                        c + 1,
                        writers.get(node),
                        isBeginning ? -1 : start,
                        isBeginning ? 1 : ways[start]);
            }
        }
    }

    private void addWay(int end, int writer, int start, int count) {
        ways[end] = (byte) Math.min(2, ways[end] + count);
        lastWriters[end] = writer;
        lastStarts[end] = start;
    }
}
