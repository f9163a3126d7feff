package dev.ordeal.checker.linear;

import dev.ordeal.checker.model.Bank;

/// Finds the open transfers of a bank that lead to the balances of an open read, by their [checksums][Bank#checksum]. A search would
/// otherwise notice only at the return of a read that it has passed it. This is advice on what to try first, and leaves nothing out.
final class SumsAhead {
    /// All sets of so many transfers are tried.
    private static final int MOST_TRANSFERS = 12;

    private final Transitions<?> transitions;

    /// For each kind of call; 0 before it is needed.
    private final long[] checksums;

    /// The kinds of the open transfers.
    private final int[] transfers = new int[MOST_TRANSFERS];

    /// For each set of them, as bits, its change of the checksum.
    private long[] changes = new long[1];

    /// The smallest set that leads to a read.
    private int chosen;

    SumsAhead(Transitions<?> transitions) {
        this.transitions = transitions;
        checksums = new long[transitions.kinds()];
    }

    /// Chooses the transfers for the nearest read.
    ///
    /// @param open the operations that must happen and are open, without those that have their place
    void choose(int state, int[] open, int openCount) {
        int count = 0;
        for (int o = 0; o < openCount && count < MOST_TRANSFERS; o++) {
            int kind = transitions.kind(open[o]);
            if (!transitions.readOnlyFrom(state, kind)) {
                transfers[count++] = kind;
            }
        }
        chosen = 0;
        if (count == openCount) {
            return;
        }
        int sets = 1 << count;
        changes = changes.length < sets ? new long[sets] : changes;
        for (int set = 1; set < sets; set++) {
            int first = transfers[Integer.numberOfTrailingZeros(set)];
            changes[set] = changes[set & (set - 1)] + checksum(first);
        }
        long now = ((Bank.Accounts) transitions.state(state)).checksum();
        for (int o = 0; o < openCount; o++) {
            int kind = transitions.kind(open[o]);
            if (transitions.readOnlyFrom(state, kind)) {
                chooseFor(checksum(kind) - now, sets);
            }
        }
    }

    private void chooseFor(long change, int sets) {
        for (int set = 1; set < sets; set++) {
            if (changes[set] == change
                    && (chosen == 0 || Integer.bitCount(set) < Integer.bitCount(chosen))) {
                chosen = set;
            }
        }
    }

    /// Whether a transfer of this kind was chosen.
    boolean isChosen(int kind) {
        for (int rest = chosen; rest != 0; rest &= rest - 1) {
            if (transfers[Integer.numberOfTrailingZeros(rest)] == kind) {
                return true;
            }
        }
        return false;
    }

    private long checksum(int kind) {
        if (checksums[kind] == 0) {
            checksums[kind] = Bank.checksum(transitions.call(kind));
        }
        return checksums[kind];
    }
}
