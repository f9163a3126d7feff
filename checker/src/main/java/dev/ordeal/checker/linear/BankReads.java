package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.model.Bank;
import dev.ordeal.checker.model.Model;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Decides a bank from read to read. A read shows all balances, and transfers commute, so it only matters which *set* of
/// transfers lies between two reads ([TransferSets]).
///
/// The search is best-first: it goes on from the position with the most reads, and tries cheap sets at recent positions before
/// expensive ones. If overdrafts are allowed, it is exact, because transfers that sum to zero can as well follow the read.
/// Otherwise each set also needs a [CoveredOrder]. A violation is reported only if it holds with overdrafts, too; the few
/// histories in between are left to the general search.
final class BankReads {
    private static final long BASE_STEPS = 100_000_000;
    private static final long STEPS_AN_OPERATION = 2_000;
    private static final int BYTES_A_POSITION = 200;

    /// The first attempt at a position uses no transfer with an unknown outcome.
    private static final int FIRST_COST = TransferSets.UNKNOWN_COST - 1;

    /// After so many attempts without progress, it asks whether two reads alone prove a violation.
    private static final int STALLED = 200;

    private final BankOps ops;
    private final Part part;
    private final Budget budget;
    private final boolean mayOverdraw;

    /// How many reads of progress one unit of cost outweighs. It is less where unknown outcomes are frequent.
    private final double readsPerCost;

    private final PriorityQueue<Position> open =
            new PriorityQueue<>(
                    Comparator.comparingDouble((Position it) -> -promise(it))
                            .thenComparingInt(it -> it.placed.size()));
    private final Map<Placed, List<Position>> known = new HashMap<>();

    /// The read with the latest return that a position had to place next: everything before its return has an order.
    private int furthestRead = -1;

    private int attemptsSinceProgress;
    private boolean hasMetOverdraft;

    /// The first `end` operations of [BankOps#required], without those that are `skipped`.
    @SuppressWarnings("ArrayRecordComponent") // It compares the contents.
    private record Placed(int end, int[] skipped) {
        int size() {
            return end - skipped.length;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Placed it
                    && end == it.end
                    && Arrays.equals(skipped, it.skipped);
        }

        @Override
        public int hashCode() {
            return 1_000_003 * end + Arrays.hashCode(skipped);
        }
    }

    /// An order that ends with a read, or the empty one.
    private static final class Position {
        final @Nullable Position previous;

        /// The transfers since the previous position, and the read.
        final int[] step;

        final Placed placed;

        /// Indexes into [BankOps#unknown].
        final BitSet used;

        final int usedCount;
        final int reads;
        int maxCost = FIRST_COST;
        boolean isDominated;

        Position(@Nullable Position previous, int[] step, Placed placed, BitSet used) {
            this.previous = previous;
            this.step = step;
            this.placed = placed;
            this.used = used;
            usedCount = used.cardinality();
            reads = previous == null ? 0 : previous.reads + 1;
        }
    }

    private BankReads(BankOps ops, boolean mayOverdraw, Budget budget) {
        this.ops = ops;
        this.part = ops.part;
        this.mayOverdraw = mayOverdraw;
        this.budget = budget;
        double reads = Arrays.stream(ops.required).filter(ops::isRead).count();
        readsPerCost =
                Math.min(2, reads / (1 + ops.unknown.length) / (2 * TransferSets.UNKNOWN_COST));
    }

    static Decision decide(Part part, Model<?> model, Budget budget) {
        Bank bank = (Bank) model;
        BankOps ops;
        try {
            ops = new BankOps(part, bank, budget);
        } catch (IllegalArgumentException e) {
            return new Decision.Unfit(String.valueOf(e.getMessage()));
        }
        Budget own = budget.part(BASE_STEPS + STEPS_AN_OPERATION * part.size());
        try {
            Decision decision =
                    new BankReads(ops, bank.overdraft() || ops.hasIrregularBalances, own).search();
            if (decision instanceof Decision.Linearizable && ops.hasIrregularBalances) {
                return new Decision.Unfit("a balance is missing or negative");
            }
            return decision instanceof Decision.NotLinearizable && ops.ignoresWrites
                    ? new Decision.Unfit("a write has an unknown outcome")
                    : decision;
        } catch (Exhausted e) {
            // The next engine finds out whether the common bound was reached.
            return new Decision.Unfit("it takes too many steps");
        } finally {
            own.release();
        }
    }

    private double promise(Position position) {
        return position.reads
                - readsPerCost
                        * (position.maxCost + TransferSets.UNKNOWN_COST * position.usedCount);
    }

    private Decision search() {
        open.add(
                new Position(
                        null,
                        ops.hasOpening ? new int[] {0} : new int[0],
                        new Placed(0, new int[0]),
                        new BitSet()));
        while (!open.isEmpty()) {
            Position position = open.remove();
            if (position.isDominated) {
                continue;
            }
            int[] next = unplaced(position.placed);
            int due = Arrays.stream(next).filter(ops::isRead).findFirst().orElse(-1);
            if (due < 0) {
                int[] rest =
                        ordered(position, concat(next, unused(position)), i -> !part.required(i));
                if (rest != null) {
                    return witness(position, rest);
                }
                continue;
            }
            if (furthestRead < 0 || part.returnRank(due) > part.returnRank(furthestRead)) {
                furthestRead = due;
                attemptsSinceProgress = 0;
            } else if (++attemptsSinceProgress == STALLED) {
                Optional<Decision> violation = new BankWindow(ops, furthestRead).ofTwoReads(budget);
                if (violation.isPresent()) {
                    return violation.get();
                }
            }
            if (!expand(position, next)) {
                position.maxCost += (position.maxCost + 1) / 2;
                open.add(position);
            }
        }
        return withoutOrder();
    }

    private Decision withoutOrder() {
        if (hasMetOverdraft) {
            known.clear();
            budget.release();
            Decision relaxed = new BankReads(ops, true, budget).search();
            return relaxed instanceof Decision.NotLinearizable
                    ? relaxed
                    : new Decision.Unfit("an account may be overdrawn");
        }
        BankWindow window = new BankWindow(ops, furthestRead);
        return window.ofTwoReads(budget).orElseGet(window::ofAllReads);
    }

    /// The required operations without a place that began before the first such read returned, in the order of their returns.
    private int[] unplaced(Placed placed) {
        int deadline = History.NEVER;
        for (int i : placed.skipped) {
            deadline = ops.isRead(i) ? Math.min(deadline, part.returnRank(i)) : deadline;
        }
        int end = placed.end;
        for (; end < ops.required.length && part.invokeRank(ops.required[end]) < deadline; end++) {
            int i = ops.required[end];
            deadline = ops.isRead(i) ? Math.min(deadline, part.returnRank(i)) : deadline;
        }
        budget.steps(1L + end - placed.size());
        return Part.sorted(
                Arrays.stream(
                        concat(placed.skipped, Arrays.copyOfRange(ops.required, placed.end, end))),
                part::returnRank);
    }

    private int[] unused(Position position) {
        budget.steps(ops.unknown.length / 16);
        return IntStream.range(0, ops.unknown.length)
                .filter(k -> !position.used.get(k))
                .map(k -> ops.unknown[k])
                .toArray();
    }

    private long @Nullable [] balances(Position position) {
        return position.previous == null
                ? ops.start
                : ops.balances(position.step[position.step.length - 1]);
    }

    /// Adds the positions after one more read. Returns false if a higher cost may give further ones.
    private boolean expand(Position position, int[] next) {
        int[] reads = Arrays.stream(next).filter(ops::isRead).toArray();
        long[] before = balances(position);
        for (int read : reads) {
            if (part.invokeRank(read) < part.returnRank(next[0])
                    && Arrays.equals(before, ops.balances(read))) {
                // A read that fits now is never better placed later.
                add(position, new int[0], read);
                return true;
            }
        }
        boolean isFirstAttempt = position.maxCost == FIRST_COST;
        boolean isComplete = !isFirstAttempt;
        TransferSets.Next afterSet =
                before == null || !(mayOverdraw || isFirstAttempt)
                        ? TransferSets.Next.LARGER_SETS
                        : TransferSets.Next.OTHER_SETS;
        int[] pool = isFirstAttempt ? next : concat(next, unused(position));
        long[] balances = before == null ? new long[0] : before.clone();
        // The read takes effect just before some return. All that returned earlier precede it, and
        // the open transfers may.
        for (int returned = 0; returned == 0 || !ops.isRead(next[returned - 1]); returned++) {
            int now = part.returnRank(next[returned]);
            int certain = returned;
            for (int read : reads) {
                if (part.invokeRank(read) < now) {
                    isComplete &=
                            new TransferSets(
                                            ops,
                                            openTransfers(pool, certain, now),
                                            ops.surplus(balances, read),
                                            budget,
                                            set -> {
                                                add(
                                                        position,
                                                        concat(Arrays.copyOf(next, certain), set),
                                                        read);
                                                return afterSet;
                                            })
                                    .search(position.maxCost);
                }
            }
            if (before != null) {
                ops.apply(next[returned], 1, balances);
            }
        }
        return isComplete;
    }

    private int[] openTransfers(int[] pool, int first, int now) {
        int[] transfers = new int[pool.length - first];
        int count = 0;
        for (int k = first; k < pool.length; k++) {
            if (ops.amount[pool[k]] > 0 && part.invokeRank(pool[k]) < now) {
                transfers[count++] = pool[k];
            }
        }
        return Arrays.copyOf(transfers, count);
    }

    /// Adds a position, unless a known one has the same operations and balances with no other unknown transfers.
    private void add(Position previous, int[] transfers, int read) {
        BitSet used = previous.used;
        for (int transfer : transfers) {
            if (!part.required(transfer)) {
                used = (BitSet) used.clone();
                used.set(Arrays.binarySearch(ops.unknown, transfer));
            }
        }
        Placed placed = with(previous.placed, concat(transfers, read));
        List<Position> rivals = known.computeIfAbsent(placed, first -> new ArrayList<>(1));
        budget.steps(1L + rivals.size() + transfers.length);
        for (Position rival : rivals) {
            if (isSubset(rival.used, used) && Arrays.equals(balances(rival), ops.balances(read))) {
                return;
            }
        }
        int[] order = ordered(previous, transfers, i -> false);
        if (order == null) {
            return;
        }
        budget.take(
                BYTES_A_POSITION + 4L * (order.length + placed.skipped.length) + used.length() / 8);
        for (Position rival : rivals) {
            rival.isDominated =
                    isSubset(used, rival.used)
                            && Arrays.equals(balances(rival), ops.balances(read));
        }
        rivals.removeIf(rival -> rival.isDominated);
        rivals.add(new Position(previous, concat(order, read), placed, used));
        open.add(rivals.getLast());
    }

    private Placed with(Placed placed, int[] more) {
        Arrays.sort(more);
        int end = placed.end;
        while (end < ops.required.length && ops.required[end] <= lastRequired(more)) {
            end++;
        }
        int[] skipped = concat(placed.skipped, Arrays.copyOfRange(ops.required, placed.end, end));
        int count = 0;
        for (int i : skipped) {
            if (Arrays.binarySearch(more, i) < 0) {
                skipped[count++] = i;
            }
        }
        return new Placed(end, Arrays.copyOf(skipped, count));
    }

    private int lastRequired(int[] ascending) {
        int last = ascending.length - 1;
        while (!part.required(ascending[last])) {
            last--;
        }
        return ascending[last];
    }

    /// As [CoveredOrder#of].
    private int @Nullable [] ordered(Position position, int[] transfers, IntPredicate spare) {
        Arrays.sort(transfers);
        long[] balances = balances(position);
        if (mayOverdraw || balances == null) {
            return Arrays.stream(transfers).filter(spare.negate()).toArray();
        }
        int[] order = CoveredOrder.of(ops, balances, transfers, spare, budget);
        hasMetOverdraft |= order == null;
        return order;
    }

    private Decision witness(Position last, int[] rest) {
        Deque<int[]> steps = new ArrayDeque<>(List.of(rest));
        for (Position position = last; position != null; position = position.previous) {
            steps.addFirst(position.step);
        }
        return new Decision.Linearizable(
                steps.stream().flatMapToInt(Arrays::stream).map(part::operation).toArray());
    }

    private static boolean isSubset(BitSet some, BitSet all) {
        int k = some.nextSetBit(0);
        while (k >= 0 && all.get(k)) {
            k = some.nextSetBit(k + 1);
        }
        return k < 0;
    }

    private static int[] concat(int[] first, int... second) {
        int[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }
}
