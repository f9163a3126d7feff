package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.History;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Decides registers in which each value is written once, with compare-and-sets and unknown outcomes. Exact, without a search.
///
/// After Gibbons and Korach, *Testing shared memories* (SIAM J. Comput., 1997). Their clusters of one write and its reads become
/// *blocks* here: chains of values that compare-and-sets link. No operation of another block can be inside a block, and the order
/// inside a block is forced, except for reads of the same value. Block A must come before block B exactly if A's first return is
/// before B's last invocation. There is an order exactly if no two blocks must each come before the other. O(n log n) for sorting
/// the blocks, O(n) for everything else.
///
/// Refused compare-and-sets ("the value was not a") make the problem NP-hard. They are left out at first, which can only excuse.
/// Then a refusal is a violation if it lies strictly within the time of its expected value. Each other refusal is put at the first
/// place of the witness where it fits; if there is none, the witness is reordered around it. If that fails, the search decides.
final class UniqueValueRegister {
    /// The greatest number of compare-and-sets between two values that are listed individually.
    private static final int STEPS_TOLD = 3;

    private static final int BYTES_A_BLOCK = 40;

    private final RegisterOps ops;
    private final Budget budget;
    private final Part part;
    private final int n;

    /// The operation that writes a value, and the necessary compare-and-set that replaces it; -1 for none.
    private final int[] writer;

    private final int[] consumer;
    private final BitSet needed;

    /// For each value, its reads in the order of invocation: `reads[readsFrom[v]] … reads[readsFrom[v + 1] - 1]`.
    private final int[] readsFrom;

    private final int[] reads;

    /// A chain of values, with its operations: `order[from] … order[to - 1]`.
    ///
    /// @param firstReturn,lastInvocation ranks in the block, the first one -1 for the initial value
    /// @param returned,invoked the operations of these events
    private record Block(
            int from, int to, int firstReturn, int lastInvocation, int returned, int invoked) {}

    private final List<Block> blocks = new ArrayList<>();

    /// The operations of the blocks, each followed by the reads of the value that it writes.
    private final int[] order;

    private int ordered;

    static Decision decide(RegisterOps ops, Budget budget) {
        return new UniqueValueRegister(ops, budget).decide();
    }

    private UniqueValueRegister(RegisterOps ops, Budget budget) {
        this.ops = ops;
        this.budget = budget;
        part = ops.part;
        n = ops.n;
        budget.take(20L * n + 12L * ops.values);
        writer = filled(ops.values);
        consumer = filled(ops.values);
        needed = new BitSet(n);
        order = new int[n];
        readsFrom = new int[ops.values + 1];
        for (int i = 0; i < n; i++) {
            budget.step();
            if (ops.kind[i] == RegisterOps.READ) {
                readsFrom[ops.from[i] + 1]++;
            }
        }
        for (int v = 0; v < ops.values; v++) {
            readsFrom[v + 1] += readsFrom[v];
        }
        reads = new int[readsFrom[ops.values]];
        int[] next = readsFrom.clone();
        for (int i = 0; i < n; i++) {
            if (ops.kind[i] == RegisterOps.READ) {
                reads[next[ops.from[i]]++] = i;
            }
        }
    }

    static int[] filled(int length) {
        int[] array = new int[length];
        Arrays.fill(array, -1);
        return array;
    }

    Decision decide() {
        Decision decision = notDistinct();
        decision = decision != null ? decision : need();
        decision = decision != null ? decision : chain();
        decision = decision != null ? decision : arrange();
        return decision != null ? decision : witness();
    }

    private @Nullable Decision notDistinct() {
        for (int i = 0; i < n; i++) {
            budget.step();
            int value = ops.to[i];
            if (value < 0) {
                continue;
            }
            if (value == 0) {
                return new Decision.Unfit("the initial value is written again");
            }
            if (writer[value] >= 0) {
                Object written = RegisterRules.written(part.call(i));
                return new Decision.Unfit(
                        "the value " + Descriptions.value(written) + " is written twice");
            }
            writer[value] = i;
        }
        return null;
    }

    /// Finds the writers with an unknown outcome that must have happened, because their values were seen.
    private @Nullable Decision need() {
        for (int i = 0; i < n; i++) {
            budget.step();
            if (!ops.required(i)) {
                continue;
            }
            switch (ops.kind[i]) {
                case RegisterOps.WRITE -> needed.set(i);
                case RegisterOps.READ, RegisterOps.CAS -> {
                    if (ops.kind[i] == RegisterOps.CAS) {
                        needed.set(i);
                    }
                    // If it was already necessary, the operations that it needs were found
                    // then.
                    for (int at = i, v = ops.from[i]; v != 0; ) {
                        int w = writer[v];
                        if (w < 0) {
                            return at == i
                                    ? RegisterRules.unwritten(part, i)
                                    : violated(
                                            "%s needs %s to have happened, whose expected value nobody wrote"
                                                    .formatted(words(i), words(at)),
                                            i);
                        }
                        if (needed.get(w)) {
                            break;
                        }
                        needed.set(w);
                        if (ops.kind[w] != RegisterOps.CAS) {
                            break;
                        }
                        v = ops.from[w];
                        at = w;
                    }
                }
                default -> {}
            }
        }
        return null;
    }

    /// Finds the blocks and checks each from its start.
    private @Nullable Decision chain() {
        int twice = -1;
        for (int c = 0; c < n; c++) {
            if (ops.kind[c] == RegisterOps.CAS && needed.get(c)) {
                if (consumer[ops.from[c]] < 0) {
                    consumer[ops.from[c]] = c;
                } else if (twice < 0) {
                    twice = c;
                }
            }
        }
        if (twice >= 0) {
            int other = consumer[ops.from[twice]];
            Object found = part.call(twice).expected();
            return violated(
                    "both %s and %s found the value %s, which only one can have replaced"
                            .formatted(words(other), words(twice), Descriptions.value(found)),
                    proves(other),
                    proves(twice));
        }
        BitSet chained = new BitSet(ops.values);
        Decision decision = walk(0, chained);
        for (int i = 0; i < n && decision == null; i++) {
            if (ops.kind[i] == RegisterOps.WRITE && needed.get(i)) {
                decision = walk(ops.to[i], chained);
            }
        }
        for (int c = 0; c < n && decision == null; c++) {
            if (needed.get(c) && !chained.get(ops.to[c])) {
                decision =
                        violated(
                                "%s belongs to a circle of compare-and-sets, each of which needs the value that the next one writes"
                                        .formatted(words(c)),
                                proves(c));
            }
        }
        return decision;
    }

    /// Puts the operations of a block in order, from its first value on. Each must return after all operations on earlier values
    /// were invoked.
    private @Nullable Decision walk(int first, BitSet chained) {
        budget.take(BYTES_A_BLOCK);
        int from = ordered;
        int to = from;
        for (int v = first; v >= 0; v = consumer[v] < 0 ? -1 : ops.to[consumer[v]]) {
            chained.set(v);
            if (writer[v] >= 0) {
                order[to++] = writer[v];
            }
            for (int k = readsFrom[v]; k < readsFrom[v + 1]; k++) {
                order[to++] = reads[k];
            }
        }
        budget.steps(1 + to - from);
        ordered = to;
        int returned = -1;
        int invoked = -1;
        int before = -1;
        for (int k = from; k < to; k++) {
            int i = order[k];
            boolean writes = ops.to[i] >= 0;
            before = writes ? invoked : before;
            if (before >= 0 && ops.ret[i] < ops.inv[before]) {
                return late(i, before);
            }
            returned = returned < 0 || ops.ret[i] < ops.ret[returned] ? i : returned;
            invoked = invoked < 0 || ops.inv[i] > ops.inv[invoked] ? i : invoked;
            before = writes ? invoked : before;
        }
        returned = first == 0 ? -1 : returned;
        blocks.add(
                new Block(
                        from,
                        to,
                        returned < 0 ? -1 : ops.ret[returned],
                        invoked < 0 ? -1 : ops.inv[invoked],
                        returned,
                        invoked));
        return null;
    }

    /// Reports an operation that returned before a previous one of its block was invoked.
    private Decision late(int early, int late) {
        boolean sameValue = ops.kind[early] == RegisterOps.READ && ops.to[late] == ops.from[early];
        if (sameValue) {
            return RegisterRules.early(part, early, late);
        }
        String contradiction =
                ops.kind[late] == RegisterOps.READ
                        ? "returned an older value, which had already been replaced"
                        : "must have come first, because the value of that operation goes back to it through compare-and-set";
        return violated(
                "%s began %s after %s had ended, but %s"
                        .formatted(words(late), span(early, late), words(early), contradiction),
                proves(early),
                proves(late));
    }

    /// Puts the blocks in an order, or finds two that must each come before the other.
    private @Nullable Decision arrange() {
        // The block of the initial value must come first.
        blocks.sort(Comparator.comparingInt(b -> Math.min(b.firstReturn, b.lastInvocation)));
        Block latest = null;
        for (Block block : blocks) {
            budget.step();
            if (latest != null && block.firstReturn < latest.lastInvocation) {
                return conflict(block, latest);
            }
            if (latest == null || block.lastInvocation > latest.lastInvocation) {
                latest = block;
            }
        }
        return null;
    }

    private Decision conflict(Block one, Block other) {
        // Describe it as a stale read: the block that was seen first is seen again after the
        // other one.
        boolean inOrder = one.firstReturn < other.firstReturn;
        Block a = inOrder ? one : other;
        Block b = inOrder ? other : one;
        int stale = firstAfter(a, b.firstReturn);
        int replaced = a.firstReturn < 0 ? -1 : firstAfter(b, a.firstReturn);
        String again =
                "%s began %s after %s had ended"
                        .formatted(words(stale), span(b.returned, stale), words(b.returned));
        if (a.returned < 0) {
            return violated(
                    "%s, but saw the initial value as if that had not happened%s"
                            .formatted(again, made(0, valueAfter(stale))),
                    proves(stale),
                    proves(b.returned),
                    proves(replaced));
        }
        return violated(
                "%s; yet %s had ended before %s began: the first value would have to be current both before and after the second%s%s"
                        .formatted(
                                again,
                                words(a.returned),
                                words(replaced),
                                made(valueAfter(a.returned), valueAfter(stale)),
                                made(valueAfter(replaced), valueAfter(b.returned))),
                proves(a.returned),
                proves(stale),
                proves(b.returned),
                proves(replaced));
    }

    /// The value that is current right after an operation.
    private int valueAfter(int i) {
        return ops.to[i] >= 0 ? ops.to[i] : ops.from[i];
    }

    /// How one of two values in a block was made from the other, in words; empty if they are the same.
    private String made(int one, int other) {
        List<Integer> steps = new ArrayList<>();
        int v = one;
        for (; v != other && consumer[v] >= 0; v = ops.to[consumer[v]]) {
            steps.add(consumer[v]);
        }
        if (v != other) {
            return made(other, one);
        }
        return steps.isEmpty()
                ? ""
                : "; one comes from the other by "
                        + steps.stream()
                                .limit(STEPS_TOLD)
                                .map(this::words)
                                .collect(Collectors.joining(" and "))
                        + (steps.size() > STEPS_TOLD
                                ? " and %s more like it".formatted(steps.size() - STEPS_TOLD)
                                : "");
    }

    /// The first operation of a block that was invoked after this rank.
    private int firstAfter(Block block, int rank) {
        int first = block.invoked;
        for (int k = block.from; k < block.to; k++) {
            if (ops.inv[order[k]] > rank && ops.inv[order[k]] < ops.inv[first]) {
                first = order[k];
            }
        }
        return first;
    }

    private Decision witness() {
        budget.take(4L * ordered);
        int[] witness = new int[ordered];
        int count = 0;
        for (Block block : blocks) {
            System.arraycopy(order, block.from, witness, count, block.to - block.from);
            count += block.to - block.from;
        }
        if (!ops.loose) {
            return new Decision.Linearizable(part.operations(witness));
        }
        LooseOperations loose = new LooseOperations(ops, witness, budget);
        for (int misfit : loose.misfits()) {
            Decision definite = definite(misfit);
            if (definite != null) {
                return definite;
            }
        }
        BitSet spares = new BitSet(n);
        IntStream.range(0, n)
                .filter(i -> ops.kind[i] == RegisterOps.WRITE && !needed.get(i))
                .forEach(spares::set);
        int misfit = loose.fit(spares);
        return misfit < 0
                ? new Decision.Linearizable(part.operations(loose.order()))
                : searchWithoutSpares(misfit);
    }

    /// Searches without the unnecessary operations with an unknown outcome, which make a search slow. If it finds no order,
    /// that has no meaning, because a refused operation may have found the value of one of them.
    private Decision searchWithoutSpares(int misfit) {
        BitSet kept = new BitSet(n);
        IntStream.range(0, n).filter(i -> ops.required(i) || needed.get(i)).forEach(kept::set);
        Part fewer = part.weakened(kept.stream().toArray(), kept);
        return Search.decide(fewer, ops.model, budget) instanceof Decision.Linearizable found
                ? found
                : new Decision.Unfit(words(misfit) + " has no place in the orders that were tried");
    }

    /// Reports a refused compare-and-set that lies strictly within the time of its expected value.
    @Nullable Decision definite(int refused) {
        budget.step();
        int v = ops.from[refused];
        if (v != 0 && (writer[v] < 0 || !needed.get(writer[v]))) {
            return null;
        }
        int fixed = v == 0 ? -1 : writer[v];
        int last = consumer[v];
        for (int k = readsFrom[v]; k < readsFrom[v + 1]; k++) {
            budget.step();
            if (fixed >= 0 && ops.ret[reads[k]] < ops.ret[fixed]) {
                fixed = reads[k];
            }
            if (last < 0 || ops.inv[reads[k]] > ops.inv[last]) {
                last = reads[k];
            }
        }
        if (last < 0
                || ops.inv[last] < ops.ret[refused]
                || (fixed >= 0 && ops.ret[fixed] > ops.inv[refused])) {
            return null;
        }
        String from =
                fixed < 0
                        ? "it was the initial value"
                        : words(fixed) + " had ended before it began";
        return violated(
                "%s cannot have found another value: %s, and %s began after it had ended"
                        .formatted(words(refused), from, words(last)),
                refused,
                fixed,
                proves(last));
    }

    private String words(int i) {
        return part.words(i);
    }

    private String span(int ended, int began) {
        History history = part.history();
        return Descriptions.span(
                history,
                history.invokedNanos(part.operation(began))
                        - history.returnedNanos(part.operation(ended)));
    }

    /// An operation that certainly happened and needs this one; this one itself if it certainly happened.
    private int proves(int i) {
        if (i < 0 || ops.required(i)) {
            return i;
        }
        for (int steps = 0, w = i; steps <= n && w >= 0; steps++) {
            int v = ops.to[w];
            if (readsFrom[v] < readsFrom[v + 1]) {
                return reads[readsFrom[v]];
            }
            w = consumer[v];
            if (w >= 0 && ops.required(w)) {
                return w;
            }
        }
        // This occurs only in a cycle of compare-and-sets with unknown outcomes; the operation
        // itself is as good.
        return i;
    }

    private Decision violated(String sentence, int... proof) {
        int[] proving = Arrays.stream(proof).filter(i -> i >= 0).sorted().distinct().toArray();
        return part.violated(sentence, proving);
    }
}
