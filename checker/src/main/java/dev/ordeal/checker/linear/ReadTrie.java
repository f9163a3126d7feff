package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.graph.Ints;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.model.Absent;
import dev.ordeal.checker.model.AppendList;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.KeyValue;
import dev.ordeal.checker.model.ListsAndTexts;
import dev.ordeal.checker.model.Model;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A trie of the lists or texts that the reads of a part have returned, for [AppendSearch]. Its nodes are the only states that matter:
/// every other value is [#UNSEEN], and no read fits until a *reset*, which is a put or a delete.
///
/// The root is the value of a deleted key. Operations are named by their places in the part, and equal changes have the same *kind*.
final class ReadTrie {
    /// In place of a node: a value with which no read begins.
    static final int UNSEEN = -1;

    private static final int ROOT = 0;
    private static final int BYTES_PER_NODE = 20;
    private static final int BYTES_PER_KIND = 120;
    private static final int ELEMENTS_PER_STEP = 16;

    /// A kind of change.
    ///
    /// @param elements what it appends; a reset appends them to the root
    private record Change(boolean isReset, List<?> elements) {}

    private final Model<?> model;
    private final Budget budget;

    /// The numbers of the list elements or characters, from 1.
    private final Map<Object, Integer> symbols = new HashMap<>();

    /// By node and symbol: the child.
    private final LongIntMap children;

    private final Ints parents = new Ints();

    /// By node: its position in a depth-first order, the number of nodes in its subtree, and the length of its value.
    private int[] positions = {};

    private int[] sizes = {};
    private int[] depths = {};

    /// By operation: the node of a required read, and the kind of a change or -1.
    private final int[] readNodes;

    private final int[] kinds;
    private final List<Change> changes = new ArrayList<>();

    /// By kind: the symbols of its elements.
    private final List<int[]> paths = new ArrayList<>();

    private int initial;

    private ReadTrie(Part part, Model<?> model, Budget budget) {
        this.model = model;
        this.budget = budget;
        children = new LongIntMap(budget);
        parents.add(UNSEEN);
        readNodes = new int[part.size()];
        kinds = UniqueValueRegister.filled(part.size());
    }

    /// Builds the trie of a part. It is empty unless the part has appends, and otherwise only reads and resets.
    static Optional<ReadTrie> build(Part part, Model<?> model, Budget budget) {
        if (!hasAppend(part, model)) {
            return Optional.empty();
        }
        ReadTrie trie = new ReadTrie(part, model, budget);
        List<?> initial = trie.split(model.initial());
        if (initial == null || !trie.addChanges(part) || !trie.addReads(part)) {
            return Optional.empty();
        }
        trie.initial = trie.walk(ROOT, trie.toSymbols(initial));
        trie.numberSubtrees();
        return Optional.of(trie);
    }

    private static boolean hasAppend(Part part, Model<?> model) {
        if (!(model instanceof AppendList
                || model instanceof ListsAndTexts
                || model instanceof KeyValue)) {
            return false;
        }
        String append = model instanceof AppendList list ? list.append() : "append";
        return IntStream.range(0, part.size())
                .anyMatch(i -> part.history().f(part.operation(i)).equals(append));
    }

    /// Returns false if an operation is neither a read nor a known change.
    private boolean addChanges(Part part) {
        Map<Change, Integer> numbers = new HashMap<>();
        for (int i = 0; i < part.size(); i++) {
            budget.step();
            if (part.history().outcome(part.operation(i)) == Outcome.FAILED) {
                return false;
            }
            if (isRead(part.history().f(part.operation(i)))) {
                continue;
            }
            Change change = parseChange(part.call(i));
            if (change == null) {
                return false;
            }
            kinds[i] = numbers.computeIfAbsent(change, first -> changes.size());
            if (kinds[i] == changes.size()) {
                budget.take(BYTES_PER_KIND + 8L * change.elements.size());
                changes.add(change);
                paths.add(toSymbols(change.elements));
            }
        }
        return true;
    }

    private boolean isRead(String f) {
        return model instanceof AppendList list
                ? f.equals(list.read())
                : f.equals("read") || (model instanceof KeyValue && f.equals("get"));
    }

    private @Nullable Change parseChange(Call call) {
        if (model instanceof AppendList list) {
            return call.f().equals(list.append())
                    ? new Change(false, List.of(call.argument()))
                    : null;
        }
        boolean isText = model instanceof KeyValue;
        List<?> elements =
                switch (call.f()) {
                    case "append" ->
                            isText ? split(call.argument().toString()) : List.of(call.argument());
                    case "put", "write" -> isText ? split(call.argument()) : null;
                    case "delete" -> List.of();
                    default -> null;
                };
        return elements == null ? null : new Change(!call.f().equals("append"), elements);
    }

    /// Splits a value into its elements or characters. Returns null if no node can stand for it, such as an empty text where that
    /// differs from a deleted key.
    private @Nullable List<?> split(Object value) {
        if (model instanceof KeyValue store) {
            if (value.equals(store.deleted())) {
                return List.of();
            }
            return value instanceof String text && !text.isEmpty()
                    ? text.chars().boxed().toList()
                    : null;
        }
        if (value == Absent.ABSENT) {
            return List.of();
        }
        return value instanceof List<?> list && (!list.isEmpty() || model instanceof AppendList)
                ? list
                : null;
    }

    /// Returns false if a required read has a result for which no node can stand.
    private boolean addReads(Part part) {
        for (int i = 0; i < part.size(); i++) {
            if (!isRead(i) || !part.required(i)) {
                continue;
            }
            List<?> elements =
                    part.call(i).result() instanceof Result.Value(Object seen) ? split(seen) : null;
            if (elements == null) {
                return false;
            }
            readNodes[i] = insert(toSymbols(elements));
        }
        return true;
    }

    private int[] toSymbols(List<?> elements) {
        budget.steps(1 + elements.size() / ELEMENTS_PER_STEP);
        int[] path = new int[elements.size()];
        int length = 0;
        for (Object element : elements) {
            path[length++] = symbols.computeIfAbsent(element, first -> symbols.size() + 1);
        }
        return path;
    }

    private int insert(int[] path) {
        int node = ROOT;
        for (int symbol : path) {
            int child = children.get(edge(node, symbol));
            if (child == 0) {
                budget.take(BYTES_PER_NODE);
                child = parents.size();
                parents.add(node);
                children.put(edge(node, symbol), child);
            }
            node = child;
        }
        return node;
    }

    private static long edge(int node, int symbol) {
        return (long) node << Integer.SIZE | symbol;
    }

    /// Computes the positions, sizes and depths. It relies on each node having a greater number than its parent.
    private void numberSubtrees() {
        sizes = new int[parents.size()];
        for (int node = sizes.length - 1; node > ROOT; node--) {
            sizes[parents.get(node)] += ++sizes[node];
        }
        sizes[ROOT]++;
        positions = new int[sizes.length];
        depths = new int[sizes.length];
        int[] lastPositions = new int[sizes.length];
        for (int node = ROOT + 1; node < sizes.length; node++) {
            int parent = parents.get(node);
            positions[node] = lastPositions[parent] + 1;
            depths[node] = depths[parent] + 1;
            lastPositions[parent] += sizes[node];
            lastPositions[node] = positions[node];
        }
    }

    private int walk(int from, int[] path) {
        int node = from;
        for (int s = 0; s < path.length && node != UNSEEN; s++) {
            int child = children.get(edge(node, path[s]));
            node = child == 0 ? UNSEEN : child;
        }
        return node;
    }

    int initial() {
        return initial;
    }

    boolean isRead(int operation) {
        return kinds[operation] < 0;
    }

    /// Returns the node of the value that a successful read has returned.
    int nodeOf(int read) {
        return readNodes[read];
    }

    /// Returns the node of this value without its last element. The root has none, and gives [#UNSEEN].
    int parent(int node) {
        return parents.get(node);
    }

    int depth(int node) {
        return depths[node];
    }

    int position(int node) {
        return positions[node];
    }

    int kind(int change) {
        return kinds[change];
    }

    /// Computes the mean number of elements or characters of the distinct appended values.
    double computeMeanAppendLength() {
        return changes.stream()
                .filter(change -> !change.isReset)
                .mapToInt(change -> change.elements.size())
                .average()
                .orElseThrow();
    }

    boolean isReset(int operation) {
        return !isRead(operation) && changes.get(kinds[operation]).isReset;
    }

    /// Returns the node of the value after an append, a put or a delete; [#UNSEEN] if no read begins with that value.
    int apply(int node, int change) {
        return walk(isReset(change) ? ROOT : node, paths.get(kinds[change]));
    }

    /// Whether the result of a successful read begins with the value of a node.
    boolean leadsTo(int node, int read) {
        if (node == UNSEEN) {
            return false;
        }
        int offset = positions[readNodes[read]] - positions[node];
        return offset >= 0 && offset < sizes[node];
    }
}
