package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.model.Model;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Wing and Gong's algorithm with Lowe's memo of (linearized operations, state), like the Go checker Porcupine. It tries the operations in
/// the order of their invocations, and takes an unknown outcome for a success until that fails. That suits other histories than the
/// order of [Search] does.
///
/// The memo holds hashes of 95 bits. After a billion configurations, the probability that two are confused is about 10^-11.
final class Porcupine implements Resumable {
    private final Part part;
    private final Budget budget;
    private final Transitions<?> transitions;

    /// Whether a read that fits is placed without alternatives, which Porcupine cannot do.
    private final boolean knowsReads;

    private final LongIntMap seen;
    private long hash;
    private long otherHash;

    /// The operations without a place, as a linked list whose head is behind the last one.
    private final int[] next;

    private final int[] previous;
    private final int head;

    /// The order so far: each operation, with the state and the first return that were current before it.
    private final int[] placed;

    private final int[] states;
    private final int[] firstReturns;
    private int length;

    /// The longest order, and how much of it is still the beginning of the current one.
    private final int[] longest;

    private int longestLength;
    private int sharedLength;
    private int furthestRank;

    private long missing;
    private int state;
    private int place;

    /// The first return among the operations that were passed over.
    private int firstReturn = History.NEVER;

    private Porcupine(Part part, Model<?> model, Budget budget, boolean knowsReads) {
        this.part = part;
        this.budget = budget;
        this.knowsReads = knowsReads;
        transitions = new Transitions<>(part, model, budget);
        seen = new LongIntMap(budget);
        head = part.size();
        budget.take(24L * head);
        next = new int[head + 1];
        previous = new int[head + 1];
        int last = head;
        for (int i = 0; i < head; i++) {
            if (part.required(i) || !isRead(i)) {
                next[last] = i;
                previous[i] = last;
                last = i;
            }
        }
        next[last] = head;
        previous[head] = last;
        placed = new int[head];
        states = new int[head];
        firstReturns = new int[head];
        longest = new int[head];
        missing = IntStream.range(0, head).filter(part::required).count();
        place = next[head];
    }

    /// Decides a part with the plain algorithm, as a baseline for comparison.
    static Decision decide(Part part, Model<?> model, Budget budget) {
        return new Porcupine(part, model, budget, /* knowsReads= */ false).finish();
    }

    static Resumable start(Part part, Model<?> model, Budget budget) {
        return new Porcupine(part, model, budget, /* knowsReads= */ true);
    }

    private boolean isRead(int i) {
        return knowsReads && transitions.readOnly(transitions.kind(i));
    }

    @Override
    public @Nullable Decision resume(long workLimit) {
        while (missing > 0) {
            if (work() >= workLimit) {
                return null;
            }
            budget.step();
            boolean hasCandidate = place != head && part.invokeRank(place) < firstReturn;
            if (!hasCandidate) {
                // The open operations cannot be explained from this state.
                furthestRank = Math.max(furthestRank, firstReturn);
            }
            if (!(hasCandidate && tryPlace()) && !backtrack()) {
                return violated();
            }
        }
        return new Decision.Linearizable(part.operations(Arrays.copyOf(placed, length)));
    }

    /// Places the current candidate or passes over it. Returns false if no other candidate is worth trying.
    private boolean tryPlace() {
        int after = transitions.next(state, transitions.kind(place));
        if (after == Transitions.NONE) {
            passOver();
            return true;
        }
        flip(place);
        if (!isNew(after)) {
            flip(place);
            // If it is a read, all that could follow here has been tried after it.
            boolean hasAlternatives = !isRead(place);
            passOver();
            return hasAlternatives;
        }
        placed[length] = place;
        states[length] = state;
        firstReturns[length++] = firstReturn;
        next[previous[place]] = next[place];
        previous[next[place]] = previous[place];
        missing -= part.required(place) ? 1 : 0;
        state = after;
        place = next[head];
        firstReturn = History.NEVER;
        return true;
    }

    private void passOver() {
        firstReturn = Math.min(firstReturn, part.returnRank(place));
        place = next[place];
    }

    /// Takes back operations up to one that has an alternative. Returns false if there is none.
    private boolean backtrack() {
        noteLongest();
        do {
            if (length == 0) {
                return false;
            }
            place = placed[--length];
            flip(place);
            next[previous[place]] = place;
            previous[next[place]] = place;
            missing += part.required(place) ? 1 : 0;
        } while (isRead(place));
        sharedLength = Math.min(sharedLength, length);
        state = states[length];
        firstReturn = firstReturns[length];
        passOver();
        return true;
    }

    private void noteLongest() {
        if (length > longestLength) {
            System.arraycopy(placed, sharedLength, longest, sharedLength, length - sharedLength);
            longestLength = length;
            sharedLength = length;
        }
    }

    private void flip(int operation) {
        hash ^= Hashes.mix(operation + 1L);
        otherHash ^= Hashes.mix(~(long) operation);
    }

    private boolean isNew(int after) {
        long stateKey = (after + 1L) << 32;
        long slot = (hash ^ Hashes.mix(stateKey)) & Long.MAX_VALUE;
        int check = (int) (otherHash ^ Hashes.mix(~stateKey)) | 1;
        transitions.addWork(Transitions.MEMO_WORK);
        if (seen.get(slot) == check) {
            return false;
        }
        seen.put(slot, check);
        return true;
    }

    /// No order gets past the furthest return, so later returns are not needed for the proof.
    private Decision violated() {
        return part.violated(
                "",
                IntStream.range(0, head).filter(i -> part.returnRank(i) <= furthestRank).toArray());
    }

    @Override
    public long work() {
        return transitions.work();
    }

    @Override
    public int furthestRank() {
        return length > longestLength ? part.invokeRank(placed[length - 1]) : furthestRank;
    }

    @Override
    public Decision.Progress progress() {
        noteLongest();
        int[] order = part.operations(Arrays.copyOf(longest, longestLength));
        return new Decision.Progress(order, List.of());
    }
}
