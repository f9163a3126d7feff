package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.model.Access;
import dev.ordeal.checker.model.Bank;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.EtcdStore;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The general search, which is driven by deadlines. An operation must be placed only when its return is reached. So a
/// configuration consists of the next return, the open operations that are already done, and the state. Memory depends on the
/// concurrency of the history, not on its length.
///
/// Open required operations have *slots*, which are reused after their return; optional operations have a permanent bit each.
///
/// Seven rules leave out what cannot help:
///
/// - An operation that changes nothing is placed as soon as it fits, without alternatives. For a user's model, the search guesses which
/// these are, and [checks that][#confirmsGuesses] before it reports a violation.
/// - Of equal open operations, the one with the earliest deadline is placed first.
/// - A configuration is unnecessary if a known one used fewer optional operations, and so is an optional operation that changes
/// nothing. They are used as late as possible ([Deferred]).
/// - Optional writes are spared while an optional compare-and-set has the same effect.
/// - A state is abandoned if an operation that must return soon can never fit, and states on which no remaining operation depends
/// are merged; the [Model] says which state leads to which operation.
/// - An operation waits if it has no key in common with the one that must return now, not even by way of others ([ValuesAhead#tie]).
/// - First comes the operation that must return now, then those that make it possible, then by deadline. In a bank, the transfers that
/// lead to an open read come first ([SumsAhead]).
final class Search<S> implements Resumable {
    private static final int NEVER = Integer.MAX_VALUE;

    /// The number of returns for which goals are checked in advance, and the number of later operations that may rescue them.
    /// More would cost more than it saves.
    private static final int MAX_GOALS = 4;

    private static final int MAX_RESCUERS = 64;

    /// With more kinds of operation, finding the last one that depends on a state takes too long.
    private static final int MAX_KINDS = 512;

    /// The number of returns that are searched without uncertain operations before one of these is used.
    private static final int NEAR = 200;

    private final Part part;
    private final Model<S> model;
    private final Budget budget;
    private final Transitions<S> transitions;
    private final int n;

    /// The number of returns; level l waits for the return of `byReturn[l]`.
    private final int levels;

    private final int[] byReturn;

    /// The level of an operation's return; [#NEVER] for optional ones.
    private final int[] level;

    private final int[] kind;
    private final boolean[] pure;

    /// The kinds of operation that fit every state, and so are no goals.
    private final BitSet blindKinds = new BitSet();

    /// For each kind of operation, what it does to a register.
    private final @Nullable Access[] access;

    /// Relevant operations, by invocation; and the number of them invoked before the return of a level.
    private final int[] invoked;

    private final int[] invokedBefore;

    /// The slot of a required operation, the bit of an optional one.
    private final int[] slot;

    private final int[] occupant;
    private final int[] formerOccupant;
    private final int[] optional;
    private final int doneWords;
    private final int usedWords;

    private final boolean asksForLast;

    /// Whether a candidate is asked only at its turn whether it fits. With many kinds, the states after those that never get one would
    /// take most of the memory.
    private final boolean asksLate;

    /// The kinds of operation that are not [blind][Transitions#blind], by the last level at which one returns, in descending
    /// order: the complement of that level, and the kind.
    private final long[] dependent;

    /// For each state, the result of [#lastFor] plus one, -1 for -1, 0 if unknown.
    private int[] lastFor = new int[16];

    /// Represents all states on which no remaining operation depends: the first such state.
    private int indifferent = Transitions.NONE;

    // The current configuration.
    private int at;
    private int state;
    private int opened;
    private int openedOptional;
    private final long[] done;
    private final long[] used;

    /// What is still to be tried: configurations, each with an operation.
    private long[] untried = new long[64];

    private int untriedCount;

    /// The operations that may come next in the current configuration.
    private final int[] candidates;

    private int candidateCount;

    /// Who will read and write what, if the model says that.
    private final @Nullable ValuesAhead ahead;

    /// Which transfers lead to a read, if the model is a bank.
    private final @Nullable SumsAhead sums;

    /// For these two: the required operations that are open in the current configuration and have no place.
    private final int[] waiting;

    private int waitingCount;

    /// The postponed uses of optional operations.
    private Deferred deferred;

    private Memo memo;
    private final int[] stamp;
    private int stampNow;

    /// The number and the level of the furthest configuration.
    private int best;

    private int bestLevel = -1;

    /// The furthest return at which a configuration was abandoned.
    private int lostLevel = -1;

    /// Whether the model was completed from later responses, so that these are part of a proof.
    private final boolean hasHindsight;

    /// Whether operations that [seem read-only][Transitions#seemsReadOnly] are taken for reads, and those that were.
    private boolean guessesReads;

    private final BitSet guessed = new BitSet();

    /// The operations that were placed as reads on the model's word.
    private final BitSet knownReads = new BitSet();

    /// The configuration from which the current one was reached.
    private int from;

    static Decision decide(Part part, Model<?> model, Budget budget) {
        return start(part, model, budget).finish();
    }

    static Resumable start(Part part, Model<?> model, Budget budget) {
        Model<?> known = model instanceof EtcdStore store ? inHindsight(part, store) : model;
        return new Search<>(part, known, !known.equals(model), budget);
    }

    private static Model<?> inHindsight(Part part, EtcdStore store) {
        List<Call> required = new ArrayList<>();
        List<Call> others = new ArrayList<>();
        for (int i = 0; i < part.size(); i++) {
            (part.required(i) ? required : others).add(Call.of(part.history(), part.operation(i)));
        }
        return store.inHindsight(required, others);
    }

    private Search(Part part, Model<S> model, boolean hasHindsight, Budget budget) {
        this.hasHindsight = hasHindsight;
        this.part = part;
        this.model = model;
        this.budget = budget;
        transitions = new Transitions<>(part, model, budget);
        n = part.size();
        budget.take(50L * n);
        level = new int[n];
        kind = new int[n];
        slot = new int[n];
        formerOccupant = new int[n];
        boolean[] pureKind = new boolean[transitions.kinds()];
        access = new Access[transitions.kinds()];
        for (int k = 0; k < pureKind.length; k++) {
            pureKind[k] = transitions.readOnly(k);
            access[k] = transitions.access(k);
            blindKinds.set(k, transitions.blind(k));
        }
        pure = pureKind;
        long[] returns = new long[n];
        int[] events = new int[n];
        int required = 0;
        int matter = 0;
        for (int i = 0; i < n; i++) {
            budget.step();
            kind[i] = transitions.kind(i);
            level[i] = NEVER;
            if (part.required(i)) {
                returns[required++] = ((long) part.returnRank(i) << 32) | i;
            } else if (pure[kind[i]]) {
                // It may have happened, and no response can show it.
                continue;
            }
            events[matter++] = i;
        }
        Arrays.sort(returns, 0, required);
        levels = required;
        byReturn = new int[required];
        for (int l = 0; l < required; l++) {
            byReturn[l] = (int) returns[l];
            level[byReturn[l]] = l;
        }
        invoked = Arrays.copyOf(events, matter);
        invokedBefore = new int[required];
        int[] free = new int[required];
        int freeCount = 0;
        int slots = 0;
        int optionals = 0;
        int next = 0;
        for (int l = 0; l < required; l++) {
            budget.step();
            int returning = byReturn[l];
            int returnRank = part.returnRank(returning);
            while (next < matter && part.invokeRank(invoked[next]) < returnRank) {
                int i = invoked[next++];
                if (level[i] == NEVER) {
                    slot[i] = optionals++;
                } else {
                    slot[i] = freeCount > 0 ? free[--freeCount] : slots++;
                }
            }
            invokedBefore[l] = next;
            free[freeCount++] = slot[returning];
        }
        asksForLast = transitions.kinds() <= MAX_KINDS;
        dependent = asksForLast ? dependent() : new long[0];
        occupant = new int[slots];
        Arrays.fill(occupant, -1);
        optional = new int[optionals];
        doneWords = (slots + 63) / 64;
        usedWords = (optionals + 63) / 64;
        done = new long[doneWords];
        used = new long[usedWords];
        candidates = new int[slots + optionals];
        waiting = new int[slots];
        ahead = ValuesAhead.of(part, model, transitions, budget);
        sums = model instanceof Bank ? new SumsAhead(transitions) : null;
        asksLate = ahead != null || transitions.kinds() > MAX_KINDS;
        deferred = new Deferred(budget);
        memo = new Memo(doneWords, usedWords, budget);
        stamp = new int[transitions.kinds()];
        guessesReads = !Models.isBuiltIn(model) && ahead == null;
    }

    private long[] dependent() {
        int[] last = new int[transitions.kinds()];
        Arrays.fill(last, -1);
        for (int i : invoked) {
            if (!blindKinds.get(kind[i])) {
                last[kind[i]] = Math.max(last[kind[i]], Math.min(level[i], NEVER - 1));
            }
        }
        return IntStream.range(0, last.length)
                .filter(k -> last[k] >= 0)
                .mapToLong(k -> ((long) ~last[k] << 32) | k)
                .sorted()
                .toArray();
    }

    @Override
    public @Nullable Decision resume(long workLimit) {
        if (levels == 0) {
            return new Decision.Linearizable(new int[0]);
        }
        open();
        while (work() < workLimit) {
            transitions.addWork(Transitions.MEMO_WORK + occupant.length);
            if (settle()) {
                return new Decision.Linearizable(part.operations(memo.orderEndingAfter(from)));
            }
            int configuration = isLost() ? 0 : memo.add(at, state, done, used, from);
            if (configuration != 0) {
                if (at > bestLevel) {
                    bestLevel = at;
                    best = configuration;
                }
                push(configuration);
            }
            int by;
            do {
                long next = next();
                if (next < 0) {
                    return conclude();
                }
                from = (int) (next >>> 32);
                by = (int) next;
                restore(from);
                budget.step();
            } while (transitions.next(state, kind[by]) == Transitions.NONE);
            take(by);
        }
        return null;
    }

    /// Reports the violation when everything has been tried. After a wrong guess it starts again instead, and returns null.
    private @Nullable Decision conclude() {
        if (guessed.isEmpty()) {
            return violated();
        }
        // States that the hints of the model have ruled out or merged cannot be checked.
        boolean canCheck = lostLevel < 0 && indifferent == Transitions.NONE;
        if (canCheck && confirmsGuesses()) {
            return violated();
        }
        guessesReads = canCheck;
        guessed.clear();
        memo.release();
        memo = new Memo(doneWords, usedWords, budget);
        deferred = new Deferred(budget);
        Arrays.fill(done, 0);
        Arrays.fill(used, 0);
        at = 0;
        state = 0;
        from = 0;
        best = 0;
        bestLevel = -1;
        lostLevel = -1;
        return null;
    }

    /// Whether no operation that was taken for a read changes any state at which it could have been placed instead. Then every order
    /// leads through states that the search has seen. Otherwise the operation's family no longer seems read-only.
    private boolean confirmsGuesses() {
        LongIntMap checked = new LongIntMap(budget);
        for (int configuration = 1; configuration <= memo.size(); configuration++) {
            budget.step();
            at = memo.level(configuration);
            state = memo.state(configuration);
            int known = checked.size();
            if (checked.number((long) at << 32 | state) > known && hasWrongGuessHere()) {
                return false;
            }
        }
        return true;
    }

    /// Checks the open operations, and those that returned after all changes that certainly have a place were invoked.
    private boolean hasWrongGuessHere() {
        open();
        for (int i : occupant) {
            if (i >= 0 && isWrongGuess(i)) {
                return true;
            }
        }
        int lastInvocation = -1;
        for (int l = at - 1; l >= 0 && part.returnRank(byReturn[l]) > lastInvocation; l--) {
            budget.step();
            int i = byReturn[l];
            if (isWrongGuess(i)) {
                return true;
            }
            if (!guessed.get(i) && !knownReads.get(i)) {
                lastInvocation = Math.max(lastInvocation, part.invokeRank(i));
            }
        }
        return false;
    }

    private boolean isWrongGuess(int i) {
        int next = guessed.get(i) ? transitions.probe(state, kind[i]) : state;
        return next != state && next != Transitions.NONE;
    }

    /// What to try next: a configuration, and an operation; -1 if everything was tried.
    private long next() {
        while (untriedCount == 0 || !isNear((int) (untried[untriedCount - 1] >>> 32))) {
            Deferred.Use use = deferred.next();
            if (use == null) {
                return -1;
            }
            if (use.operation() != Deferred.ALL) {
                return ((long) use.configuration() << 32) | use.operation();
            }
            restore(use.configuration());
            postpone(use.configuration());
        }
        return untried[--untriedCount];
    }

    private void restore(int configuration) {
        at = memo.level(configuration);
        state = memo.state(configuration);
        memo.load(configuration, done, used);
        open();
    }

    /// Whether an alternative is so near to the furthest use of an uncertain operation that it comes first. Otherwise each such use would have the
    /// whole history before it tried in other orders.
    private boolean isNear(int configuration) {
        return deferred.isEmpty() || memo.level(configuration) + NEAR >= deferred.furthest();
    }

    /// Opens exactly the operations that are invoked before the next return.
    private void open() {
        int count = invokedBefore[at];
        while (opened > count) {
            int i = invoked[--opened];
            if (level[i] == NEVER) {
                openedOptional--;
            } else {
                occupant[slot[i]] = formerOccupant[i];
            }
        }
        while (opened < count) {
            int i = invoked[opened++];
            if (level[i] == NEVER) {
                optional[openedOptional++] = i;
            } else {
                formerOccupant[i] = occupant[slot[i]];
                occupant[slot[i]] = i;
            }
        }
    }

    private void take(int i) {
        state = canonical(transitions.next(state, kind[i]));
        long[] bits = level[i] == NEVER ? used : done;
        bits[slot[i] >> 6] |= 1L << slot[i];
        memo.placed(i);
    }

    /// The state, or the representative of all states on which no remaining operation depends.
    private int canonical(int state) {
        if (!isIndifferent(state)) {
            return state;
        }
        if (indifferent == Transitions.NONE || lastFor(state) < lastFor(indifferent)) {
            indifferent = state;
        }
        return indifferent;
    }

    private boolean isIndifferent(int state) {
        return asksForLast && lastFor(state) < at;
    }

    /// The last level at which an operation returns that depends on the state and may fit in it, or in a later one; -1 if there
    /// is none.
    private int lastFor(int state) {
        if (state >= lastFor.length) {
            budget.take(4L * Math.max(state + 1L, lastFor.length * 2L));
            lastFor = Arrays.copyOf(lastFor, Math.max(state + 1, lastFor.length * 2));
        }
        if (lastFor[state] == 0) {
            int k = 0;
            while (k < dependent.length && !transitions.leadsTo(state, (int) dependent[k])) {
                k++;
            }
            budget.steps(k);
            transitions.addWork(k);
            lastFor[state] = k == dependent.length ? -1 : 1 + ~(int) (dependent[k] >>> 32);
        }
        return Math.max(-1, lastFor[state] - 1);
    }

    private boolean isDone(int slotNumber) {
        return (done[slotNumber >> 6] & (1L << slotNumber)) != 0;
    }

    /// Whether a slot has an operation that can be placed.
    private boolean isOpen(int slotNumber) {
        return occupant[slotNumber] >= 0
                && level[occupant[slotNumber]] >= at
                && !isDone(slotNumber);
    }

    /// Passes returns whose operations are done, and places operations that fit and change nothing, as long as possible.
    /// Returns whether all returns are passed.
    private boolean settle() {
        boolean changed = true;
        while (changed) {
            budget.step();
            changed = false;
            while (isDone(slot[byReturn[at]])) {
                int s = slot[byReturn[at]];
                done[s >> 6] &= ~(1L << s);
                if (++at == levels) {
                    return true;
                }
                open();
                state = canonical(state);
            }
            for (int s = 0; s < occupant.length; s++) {
                int i = occupant[s];
                if (!isOpen(s)) {
                    continue;
                }
                boolean isRead = pure[kind[i]] || transitions.readOnlyFrom(state, kind[i]);
                boolean isGuess = !isRead && guessesReads && transitions.seemsReadOnly(kind[i]);
                if ((isRead || isGuess) && transitions.next(state, kind[i]) == state) {
                    if (guessesReads) {
                        (isGuess ? guessed : knownReads).set(i);
                    }
                    take(i);
                    changed = true;
                }
            }
        }
        return false;
    }

    /// Whether an operation that must return soon does not fit and never will: neither the state nor any operation before its
    /// return leads to it.
    private boolean isLost() {
        int end = Math.min(levels, at + (blindKinds.isEmpty() ? MAX_GOALS : MAX_RESCUERS));
        for (int l = at, goals = 0; l < end && goals < MAX_GOALS; l++) {
            int goal = byReturn[l];
            // If it is not invoked yet, another operation may hold its slot.
            boolean open = part.invokeRank(goal) < part.returnRank(byReturn[at]);
            if (blindKinds.get(kind[goal]) || (open && isDone(slot[goal]))) {
                continue;
            }
            goals++;
            if (transitions.neverFits(state, kind[goal]) && !isRescued(goal, invokedBefore[l])) {
                lostLevel = Math.max(lostLevel, l);
                return true;
            }
        }
        return blindKinds.isEmpty() && transitions.knowsDeadEnds() && hasLostOpenOperation();
    }

    /// Whether any open operation will never fit. If no operation resets the state, one that was skipped is lost for good, and the
    /// search would try all orders of the others until its return.
    private boolean hasLostOpenOperation() {
        for (int s = 0; s < occupant.length; s++) {
            int goal = occupant[s];
            if (isOpen(s)
                    && transitions.neverFits(state, kind[goal])
                    && !isRescued(goal, invokedBefore[level[goal]])) {
                lostLevel = Math.max(lostLevel, level[goal]);
                return true;
            }
        }
        return false;
    }

    /// @param end index of the first later operation in `invoked`
    private boolean isRescued(int goal, int end) {
        if (end - opened > MAX_RESCUERS) {
            return true;
        }
        for (int k = opened; k < end; k++) {
            if (transitions.rescues(kind[invoked[k]], kind[goal])) {
                return true;
            }
        }
        for (int s = 0; s < occupant.length; s++) {
            int i = occupant[s];
            if (isOpen(s) && i != goal && transitions.rescues(kind[i], kind[goal])) {
                return true;
            }
        }
        for (int u = 0; u < openedOptional; u++) {
            if (!isUsed(u) && transitions.rescues(kind[optional[u]], kind[goal])) {
                return true;
            }
        }
        return false;
    }

    /// Remembers what can come next in the current configuration, the best last, and postpones uncertain operations.
    private void push(int configuration) {
        chooseRequired();
        if (sums != null) {
            sums.choose(state, waiting, waitingCount);
        }
        sort(candidateCount, byReturn[at]);
        if (untriedCount + candidateCount > untried.length) {
            budget.take(8L * (untried.length + candidateCount));
            untried = Arrays.copyOf(untried, 2 * untried.length + candidateCount);
        }
        for (int c = candidateCount - 1; c >= 0; c--) {
            untried[untriedCount++] = ((long) configuration << 32) | candidates[c];
        }
        int uncertain = uncertain();
        if (uncertain < openedOptional) {
            deferred.add(uncertain, at, configuration);
        }
    }

    /// The operations that may come next and certainly happened.
    private void chooseRequired() {
        candidateCount = 0;
        stampNow++;
        waitingCount = 0;
        for (int s = 0; s < occupant.length; s++) {
            if (isOpen(s)) {
                waiting[waitingCount++] = occupant[s];
            }
        }
        if (ahead != null) {
            ahead.tie(
                    byReturn[at], waiting, waitingCount, optional, openedOptional, u -> !isUsed(u));
        }
        for (int w = 0; w < waitingCount; w++) {
            if (!pure[kind[waiting[w]]]) {
                candidate(waiting[w]);
            }
        }
        for (int u = 0; u < openedOptional && ahead != null; u++) {
            if (ahead.isNeeded(optional[u]) && !isUsed(u)) {
                candidate(optional[u]);
            }
        }
    }

    private boolean isUsed(int bit) {
        return (used[bit >> 6] & (1L << bit)) != 0;
    }

    /// The number of uncertain operations that are used.
    private int uncertain() {
        int count = 0;
        for (long word : used) {
            count += Long.bitCount(word);
        }
        return count;
    }

    /// Finds the uncertain operations that can come next in the current configuration.
    private void postpone(int configuration) {
        chooseRequired();
        int required = candidateCount;
        for (int u = 0; u < openedOptional; u++) {
            if (!isUsed(u)) {
                candidate(optional[u]);
            }
        }
        for (int c = candidateCount - 1; c >= required; c--) {
            if (!isSpared(candidates[c], required)) {
                deferred.addFirst(uncertain(), at, configuration, candidates[c]);
            }
        }
    }

    /// Whether an optional compare-and-set does now what this optional write would do. If it is needed later, the write can
    /// take its place there.
    ///
    /// @param from index of the first optional candidate
    private boolean isSpared(int i, int from) {
        if (access[kind[i]] != Access.WRITE) {
            return false;
        }
        int next = transitions.next(state, kind[i]);
        for (int c = from; c < candidateCount; c++) {
            int other = kind[candidates[c]];
            if (access[other] == Access.CAS && transitions.next(state, other) == next) {
                return true;
            }
        }
        return false;
    }

    private void candidate(int i) {
        if (ahead != null && !ahead.isTied(i)) {
            return;
        }
        int robbed = ahead == null ? -1 : robbed(ahead, i);
        if (robbed >= 0) {
            lostLevel = Math.max(lostLevel, level[robbed]);
            return;
        }
        if ((!asksLate || level[i] == NEVER) && !isUseful(i)) {
            return;
        }
        if (stamp[kind[i]] == stampNow) {
            for (int c = 0; c < candidateCount; c++) {
                if (kind[candidates[c]] == kind[i]) {
                    if (level[i] < level[candidates[c]]) {
                        candidates[c] = i;
                    }
                    return;
                }
            }
        }
        stamp[kind[i]] = stampNow;
        candidates[candidateCount++] = i;
    }

    private boolean isUseful(int i) {
        int next = transitions.next(state, kind[i]);
        return next != Transitions.NONE && !(level[i] == NEVER && isPointless(next));
    }

    /// A reader that would never find its value after this operation, or -1.
    private int robbed(ValuesAhead values, int i) {
        int next = opened < invoked.length ? invoked[opened] : n;
        return values.robbed(
                i,
                (Map<?, ?>) transitions.state(state),
                waiting,
                waitingCount,
                next,
                other -> !isUsed(slot[other]));
    }

    /// Whether an optional operation changes nothing, or nothing on which others depend.
    private boolean isPointless(int next) {
        return next == state || isIndifferent(next);
    }

    /// First the operation that must return now, then those that make it possible, then by deadline. They are few, so insertion
    /// sort is enough.
    private void sort(int count, int due) {
        for (int c = 1; c < count; c++) {
            int i = candidates[c];
            long rank = rank(i, due);
            int to = c;
            for (; to > 0 && rank(candidates[to - 1], due) > rank; to--) {
                candidates[to] = candidates[to - 1];
            }
            candidates[to] = i;
        }
    }

    private long rank(int i, int due) {
        if (sums != null) {
            return level[i] + (sums.isChosen(kind[i]) ? 0 : 1L << 40);
        }
        if (i == due) {
            return -1;
        }
        return level[i] + (helps(i, due) ? 0 : 1L << 40);
    }

    /// Whether the operation that must return now fits after this one.
    private boolean helps(int i, int due) {
        if (ahead != null) {
            return ahead.helps(i, due);
        }
        if (asksLate && transitions.next(state, kind[due]) != Transitions.NONE) {
            return false; // It needs no help.
        }
        int next = transitions.next(state, kind[i]);
        return next != Transitions.NONE && transitions.next(next, kind[due]) != Transitions.NONE;
    }

    private Decision violated() {
        if (hasHindsight) {
            return new Decision.NotLinearizable();
        }
        // No order gets past this return, so later returns are not needed for the proof.
        int[] proof = Arrays.copyOf(byReturn, Math.max(bestLevel, lostLevel) + 1);
        Arrays.sort(proof);
        return part.violated("", proof);
    }

    @Override
    public long work() {
        return transitions.work();
    }

    @Override
    public int furthestRank() {
        return bestLevel < 0 ? -1 : part.returnRank(byReturn[bestLevel]);
    }

    @Override
    public Decision.Progress progress() {
        if (best == 0) {
            return Decision.Progress.NONE;
        }
        int[] furthest = part.operations(memo.orderTo(best));
        return Furthest.progress(part, model, furthest, part.returnRank(byReturn[bestLevel]));
    }
}
