package dev.ordeal.results.report.findings;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.linear.CoreHelpers;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Model;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jgrapht.Graph;
import org.jgrapht.Graphs;

/// Finds the longest legal order of the operations of a violation, with Porcupine's search over their
/// [precedence graph][EvidenceGraph#precedence]: place an operation whose predecessors are all placed, step the model, backtrack if it
/// refuses, and never visit the same placed operations with the same state twice.
///
/// The evidence may read values that other operations wrote. As in the checker's proof, each of these *helpers* may take effect at any
/// time after its call, or never. Sets of operations are bit sets over `operations`.
final class PrecedenceSearch<S> {
    /// The search only explains a verdict, so it gives up after a fraction of a second.
    private static final int MAX_STEPS = 500_000;

    private static final long MAX_CACHED_BITS = 200_000_000;

    /// An operation in the order, with the states around it. Helpers may have changed the state since the previous step.
    record Step<S>(int operation, S before, S after) {}

    /// @param state after the last step
    /// @param refused the operations that the graph allows next, and that the model refuses in that state
    record Order<S>(List<Step<S>> steps, S state, List<Integer> refused) {}

    private record Position<S>(BitSet placed, S state) {}

    private final History history;
    private final Model<S> model;

    /// Indexes into the history, in the order of their returns.
    private final List<Integer> operations;

    private final Graph<Integer, ?> graph;
    private final CoreHelpers<S> helpers;

    /// For each kind of helper, where its calls begin in a set of used helpers.
    private final int[] firstBits;

    private long steps;
    private long cachedBits;

    private PrecedenceSearch(History history, Model<S> model, Collection<Integer> evidence) {
        this.history = history;
        this.model = model;
        operations =
                evidence.stream().sorted(Comparator.comparingInt(history::returnRank)).toList();
        graph = EvidenceGraph.precedence(history, operations);
        helpers = new CoreHelpers<>(history, model, operations, operations.getFirst());
        firstBits = new int[helpers.kinds().size() + 1];
        for (int kind = 0; kind < helpers.kinds().size(); kind++) {
            firstBits[kind + 1] = firstBits[kind] + helpers.kinds().get(kind).invoked().size();
        }
    }

    /// Empty if the search reaches its limit.
    ///
    /// @param evidence answered operations that no order can contain together
    static <S> Optional<Order<S>> longest(
            History history, Model<S> model, Collection<Integer> evidence) {
        return new PrecedenceSearch<>(history, model, evidence).longest();
    }

    /// Leaves out more and more sinks of the graph, until the rest has an order. One is enough if the evidence is minimal. Knowing which
    /// operations must still fit lets the search drop most helpers at once.
    private Optional<Order<S>> longest() {
        Deque<BitSet> failed = new ArrayDeque<>(List.of(new BitSet()));
        Set<BitSet> tried = new HashSet<>();
        while (!isExhausted()) {
            BitSet leftOut = failed.remove();
            for (int last = operations.size() - 1; last >= 0; last--) {
                steps += operations.size();
                BitSet more = with(leftOut, last);
                if (containsAll(leftOut, Graphs.successorListOf(graph, operations.get(last)))
                        && tried.add(more)) {
                    Optional<Order<S>> order = orderWithout(more);
                    if (order.isPresent()) {
                        return order;
                    }
                    failed.add(more);
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Order<S>> orderWithout(BitSet leftOut) {
        Map<Position<S>, List<BitSet>> visited = new HashMap<>();
        Deque<Frame> stack = new ArrayDeque<>();
        stack.push(new Frame(new BitSet(), new BitSet(), model.initial(), List.of()));
        while (!stack.isEmpty() && !isExhausted()) {
            Frame frame = stack.element();
            if (frame.order.size() + leftOut.cardinality() == operations.size()) {
                List<Integer> refused =
                        frame.ready().stream()
                                .map(operations::get)
                                .filter(next ->
                                        model.step(frame.state, Call.of(history, next)).isEmpty())
                                .toList();
                return Optional.of(new Order<>(frame.order, frame.state, refused));
            }
            if (frame.choice == operations.size() + helpers.kinds().size()) {
                stack.pop();
            } else {
                frame.tryNextChoice(leftOut)
                        .filter(next -> isNew(next, visited))
                        .ifPresent(stack::push);
            }
        }
        return Optional.empty();
    }

    /// A position that was reached with only some of these helpers had all the same choices.
    private boolean isNew(Frame frame, Map<Position<S>, List<BitSet>> visited) {
        List<BitSet> earlier =
                visited.computeIfAbsent(
                        new Position<>(frame.placed, frame.state), key -> new ArrayList<>());
        steps += earlier.size();
        if (earlier.stream()
                .anyMatch(used -> union(used, frame.usedHelpers).equals(frame.usedHelpers))) {
            return false;
        }
        cachedBits += frame.usedHelpers.size();
        return earlier.add(frame.usedHelpers);
    }

    private boolean isExhausted() {
        return steps > MAX_STEPS || cachedBits > MAX_CACHED_BITS;
    }

    /// A configuration on the stack. Its choices are the operations, and then the kinds of helpers.
    private final class Frame {
        final BitSet placed;
        final BitSet usedHelpers;
        final S state;
        final List<Step<S>> order;
        int choice;

        Frame(BitSet placed, BitSet usedHelpers, S state, List<Step<S>> order) {
            this.placed = placed;
            this.usedHelpers = usedHelpers;
            this.state = state;
            this.order = order;
        }

        List<Integer> ready() {
            return IntStream.range(0, operations.size()).filter(this::isReady).boxed().toList();
        }

        private boolean isReady(int place) {
            return !placed.get(place)
                    && containsAll(placed, Graphs.predecessorListOf(graph, operations.get(place)));
        }

        Optional<Frame> tryNextChoice(BitSet leftOut) {
            steps++;
            int chosen = choice++;
            Optional<Frame> next =
                    chosen < operations.size()
                            ? place(chosen, leftOut)
                            : useHelper(chosen - operations.size(), leftOut);
            return next.filter(frame -> !helpers.isLost(frame.state, union(frame.placed, leftOut)));
        }

        private Optional<Frame> place(int place, BitSet leftOut) {
            if (leftOut.get(place) || !isReady(place)) {
                return Optional.empty();
            }
            int operation = operations.get(place);
            return model.step(state, Call.of(history, operation))
                    .map(after -> {
                        List<Step<S>> longer = new ArrayList<>(order);
                        longer.add(new Step<>(operation, state, after));
                        return new Frame(with(placed, place), usedHelpers, after, longer);
                    });
        }

        /// Of equal calls, the earliest unused one is as good as any.
        private Optional<Frame> useHelper(int kind, BitSet leftOut) {
            CoreHelpers.Kind helper = helpers.kinds().get(kind);
            int bit = usedHelpers.nextClearBit(firstBits[kind]);
            int firstReturn = history.returnRank(operations.get(placed.nextClearBit(0)));
            if (bit >= firstBits[kind + 1]
                    || helper.invoked().get(bit - firstBits[kind]) > firstReturn) {
                return Optional.empty();
            }
            Optional<S> after = model.step(state, helper.call());
            // The test of a new state may look at every helper.
            steps += after.isPresent() ? helpers.kinds().size() / 16 : 0;
            return after.filter(next -> helpers.isDependedOn(next, union(placed, leftOut)))
                    .map(next -> new Frame(placed, with(usedHelpers, bit), next, order));
        }
    }

    private boolean containsAll(BitSet set, List<Integer> vertices) {
        return vertices.stream().allMatch(vertex -> set.get(operations.indexOf(vertex)));
    }

    private static BitSet with(BitSet set, int bit) {
        BitSet more = (BitSet) set.clone();
        more.set(bit);
        return more;
    }

    private static BitSet union(BitSet one, BitSet other) {
        BitSet both = (BitSet) one.clone();
        both.or(other);
        return both;
    }
}
