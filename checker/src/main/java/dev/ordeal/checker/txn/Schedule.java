package dev.ordeal.checker.txn;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.txn.Promise.Looks;
import dev.ordeal.checker.txn.Promise.Time;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Carries out the transactions of a whole history one after the other, as a database would that keeps a [Promise]. If all of them
/// find their place, the promise was kept. It chooses by time and never goes back, so that it takes almost linear time; where it is stuck, another order
/// may exist.
///
/// A transaction commits when its reads show the current state, and nobody needs that state any more. Where transactions look at the state
/// before they commit, whoever still needs it looks now.
final class Schedule {
    /// The number of transactions that may wait while a later one goes on.
    private static final int WAITING = 2_000;

    /// A transaction without an answer is tried ahead of its turn until so many later ones have begun.
    private static final int EARLY = 200;

    private static final int BYTES_A_TRANSACTION = 60;

    private final Footprints footprints;
    private final Promise promise;
    private final Budget budget;
    private final History history;
    private final int size;

    /// By key: its current version, and who began to write it, or -1.
    private final int[] current;

    private final int[] writing;

    /// By version: who reads it, and how many still have to.
    private final Groups readers;

    private final int[] pending;

    /// By transaction: how many reads are done, and how many others must commit before.
    private final int[] done;

    private final int[] predecessors;
    private final Groups successors;

    /// The transactions in the order in which they are needed: a linked list, with its head behind the last one.
    private final int[] next;

    private final int[] previous;

    /// The acknowledged transactions in the order of their returns, and the first one that is not committed.
    private final int[] returned;

    private int firstReturned;

    /// Whether a transaction waits for all that returned before it began. Most databases work like that, whatever they promise.
    private boolean inTime;

    private final boolean[] committed;

    /// The transactions without an answer that began recently, and the first transaction that has not begun.
    private final List<Integer> unanswered = new ArrayList<>();

    private int begun;

    /// @param earlier transactions that are to commit before those in `later`
    Schedule(Footprints footprints, Promise promise, Ints earlier, Ints later, Budget budget) {
        this.footprints = footprints;
        this.promise = promise;
        this.budget = budget;
        history = footprints.t.history;
        size = footprints.t.size();
        budget.take((long) BYTES_A_TRANSACTION * size + 12L * footprints.t.versionCount());
        current = footprints.t.initial.toArray();
        writing = new int[current.length];
        Arrays.fill(writing, -1);
        done = new int[size];
        committed = new boolean[size];
        Ints readVersions = new Ints();
        Ints readersOf = new Ints();
        pending = new int[footprints.t.versionCount()];
        for (int i = 0; i < size; i++) {
            for (int version : footprints.reads[i]) {
                readVersions.add(version);
                readersOf.add(i);
                pending[version]++;
            }
        }
        readers = new Groups(readVersions, readersOf, footprints.t.versionCount());
        successors = successors(earlier, later);
        predecessors = new int[size];
        for (int i : successors.items) {
            predecessors[i]++;
        }
        next = new int[size + 1];
        previous = new int[size + 1];
        returned = inOrderOfReturns();
        link();
    }

    /// With the orders of writes that are known, and that of each process if it counts.
    private Groups successors(Ints earlier, Ints later) {
        Ints from = new Ints();
        Ints to = new Ints();
        for (int i = 0; i < earlier.size(); i++) {
            from.add(earlier.get(i));
            to.add(later.get(i));
        }
        addSeenTogether(from, to);
        VersionOrder order = footprints.order;
        for (int i = 0; i < order.before.size(); i++) {
            int a = footprints.writer(order.before.get(i));
            int b = footprints.writer(order.after.get(i));
            if (a >= 0 && a != b && order.committed[a]) {
                from.add(a);
                to.add(b);
            }
        }
        Map<Integer, Integer> latest = new HashMap<>();
        for (int i = 0; i < size && promise.time() == Time.PROCESS; i++) {
            Integer before = order.committed[i] ? latest.put(history.processId(i), i) : null;
            if (before != null) {
                from.add(before);
                to.add(i);
            }
        }
        return new Groups(from, to, size);
    }

    /// Whoever saw two transactions that both wrote a key read the later write of it.
    private void addSeenTogether(Ints from, Ints to) {
        for (int i = 0; i < size; i++) {
            for (int seen : footprints.reads[i]) {
                int writer = footprints.writer(seen);
                for (int version : writer < 0 ? new int[0] : footprints.writes[writer]) {
                    budget.step();
                    for (int read : footprints.reads[i]) {
                        boolean other = read != version && footprints.writer(read) >= 0;
                        if (other && footprints.key(read) == footprints.key(version)) {
                            from.add(writer);
                            to.add(footprints.writer(read));
                        }
                    }
                }
            }
        }
    }

    private int[] inOrderOfReturns() {
        Ints all = new Ints();
        int[] transactionAt = history.operationByRank();
        for (int rank = 0; rank < transactionAt.length; rank++) {
            int i = transactionAt[rank];
            if (rank == history.returnRank(i) && footprints.order.committed[i]) {
                all.add(i);
            }
        }
        return all.toArray();
    }

    /// A transaction is needed when it returns, or when the first one that read from it does.
    private void link() {
        int[] needed = new int[size];
        Arrays.fill(needed, History.NEVER);
        for (int rank = returned.length - 1; rank >= 0; rank--) {
            int i = returned[rank];
            needed[i] = Math.min(needed[i], rank);
            for (int version : footprints.reads[i]) {
                if (footprints.writer(version) >= 0) {
                    needed[footprints.writer(version)] = rank;
                }
            }
        }
        Ints ranks = new Ints();
        Ints all = new Ints();
        for (int i = 0; i < size; i++) {
            if (footprints.order.committed[i]) {
                ranks.add(Math.min(needed[i], returned.length));
                all.add(i);
            }
        }
        int last = size;
        for (int i : new Groups(ranks, all, returned.length + 1).items) {
            next[last] = i;
            previous[i] = last;
            last = i;
        }
        next[last] = size;
        previous[size] = last;
    }

    /// The first transaction that finds no place; -1 if all do.
    int stuck() {
        while (next[size] != size) {
            inTime = true;
            int i = promise.time() == Time.REAL ? nextUnanswered() : size;
            if (i == size) {
                i = nextOne();
            }
            if (i == size && promise.time() != Time.REAL) {
                inTime = false;
                i = nextOne();
            }
            if (i == size) {
                return next[size];
            }
            unlink(i);
        }
        return -1;
    }

    /// Goes through the whole history, and returns up to so many transactions that find no place. Each is committed by force, so
    /// later ones that are stuck on its keys do not count.
    Ints allStuck(int most) {
        Ints found = new Ints();
        BitSet spoiledKeys = new BitSet();
        for (int i = stuck(); i >= 0 && found.size() < most; i = stuck()) {
            if (IntStream.concat(
                            Arrays.stream(footprints.reads[i]), Arrays.stream(footprints.writes[i]))
                    .map(footprints::key)
                    .noneMatch(spoiledKeys::get)) {
                found.add(i);
            }
            Arrays.stream(footprints.writes[i]).map(footprints::key).forEach(spoiledKeys::set);
            commit(i);
            unlink(i);
        }
        return found;
    }

    /// The last transaction that reads a version; -1 if none does.
    int lastReader(int version) {
        int end = readers.start[version + 1];
        return end == readers.start[version] ? -1 : readers.items[end - 1];
    }

    private void unlink(int i) {
        next[previous[i]] = next[i];
        previous[next[i]] = previous[i];
    }

    /// Commits a transaction without an answer as early as possible, and returns it, or the head of the list. Its first reader may
    /// come much later, when its other keys hold values that it must not replace.
    private int nextUnanswered() {
        for (; begun < size && hasBegun(begun); begun++) {
            if (footprints.order.committed[begun] && !footprints.t.ok(begun)) {
                unanswered.add(begun);
            }
        }
        unanswered.removeIf(i -> committed[i] || i < begun - EARLY);
        for (int i : unanswered) {
            if (commits(i)) {
                return i;
            }
        }
        return size;
    }

    /// Commits the first transaction that can, and returns it, or the head of the list.
    private int nextOne() {
        int i = next[size];
        for (int waiting = 0; i != size && !commits(i); waiting++) {
            budget.step();
            i = waiting == WAITING ? size : next[i];
        }
        return i;
    }

    private boolean commits(int i) {
        if (!mayLook(i, footprints.reads[i].length)) {
            return false;
        }
        boolean began = begin(i);
        Ints looking = new Ints();
        boolean fits = true;
        for (int version : footprints.writes[i]) {
            fits = fits && isFree(current[footprints.key(version)], i, looking);
        }
        if (!fits) {
            for (int r = 0; r < looking.size(); r += 2) {
                end(looking.get(r));
            }
            if (began) {
                end(i);
            }
            return false;
        }
        for (int r = 0; r < looking.size(); r += 2) {
            look(looking.get(r), looking.get(r + 1));
        }
        commit(i);
        return true;
    }

    private void commit(int i) {
        look(i, footprints.reads[i].length);
        for (int version : footprints.writes[i]) {
            current[footprints.key(version)] = version;
        }
        end(i);
        committed[i] = true;
        for (int later : successors.of(i)) {
            predecessors[later]--;
        }
    }

    /// Whether the next reads of a transaction, up to this number, show the current state.
    private boolean mayLook(int i, int upTo) {
        budget.step();
        if (predecessors[i] > 0 || (inTime && !hasBegun(i))) {
            return false;
        }
        for (int r = done[i]; r < upTo; r++) {
            int version = footprints.reads[i][r];
            if (current[footprints.key(version)] != version) {
                return false;
            }
        }
        return done[i] > 0 || !excludes() || canBegin(i);
    }

    /// Whether everything that returned before a transaction began has committed.
    private boolean hasBegun(int i) {
        while (firstReturned < returned.length && committed[returned[firstReturned]]) {
            firstReturned++;
        }
        return firstReturned == returned.length
                || history.invokeRank(i) < history.returnRank(returned[firstReturned]);
    }

    private boolean excludes() {
        return promise.exclusive() || promise.adjacent();
    }

    private boolean canBegin(int i) {
        for (int version : footprints.writes[i]) {
            int writer = writing[footprints.key(version)];
            if (writer >= 0 && writer != i) {
                return false;
            }
        }
        return true;
    }

    private boolean begin(int i) {
        if (!excludes() || done[i] > 0) {
            return false;
        }
        for (int version : footprints.writes[i]) {
            writing[footprints.key(version)] = i;
        }
        return true;
    }

    private void end(int i) {
        if (excludes()) {
            for (int version : footprints.writes[i]) {
                writing[footprints.key(version)] = -1;
            }
        }
    }

    /// Whether nobody but `i` needs this version any more, or all who do can look now. These are added to `looking`, each with the number of
    /// reads that it has then done.
    private boolean isFree(int version, int i, Ints looking) {
        int others = pending[version];
        for (int r = done[i]; r < footprints.reads[i].length; r++) {
            others -= footprints.reads[i][r] == version ? 1 : 0;
        }
        if (others == 0) {
            return true;
        }
        if (promise.looks() == Looks.AT_COMMIT) {
            return false;
        }
        for (int reader : readers.of(version)) {
            budget.step();
            int upTo = reader == i || committed[reader] ? 0 : lookFor(version, reader);
            if (upTo <= done[reader]) {
                continue;
            }
            if (!mayLook(reader, upTo)) {
                return false;
            }
            if (begin(reader)) {
                looking.add(reader);
                looking.add(upTo);
            } else {
                look(reader, upTo);
            }
        }
        return true;
    }

    /// The number of reads that a transaction has done when it has read this version for the last time.
    private int lookFor(int version, int reader) {
        int[] reads = footprints.reads[reader];
        if (promise.looks() == Looks.ONE) {
            return reads.length;
        }
        int last = reads.length;
        while (last > 0 && reads[last - 1] != version) {
            last--;
        }
        return last;
    }

    private void look(int i, int upTo) {
        for (int r = done[i]; r < upTo; r++) {
            pending[footprints.reads[i][r]]--;
        }
        done[i] = Math.max(done[i], upTo);
    }
}
