package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Register;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/// Translates the operations of a part into those of a register, and lets the engines for registers decide them. It is for models whose
/// reads show which change followed which. A change with a known predecessor then becomes a compare-and-set.
///
/// All operations are named by their places in the part. A value of the register is named by the place of the change that writes it,
/// or is [#EMPTY] or [#UNSEEN].
final class RegisterTranslation {
    /// The initial value.
    static final int EMPTY = -1;

    /// A value that no operation reads.
    static final int UNSEEN = -2;

    /// In place of a value: the operation reads or writes none.
    private static final int NONE = -3;

    private static final Model<?> REGISTER = new Register("register", (long) EMPTY);

    private final Part part;

    /// By operation: the value that it must find, and the one that it writes.
    private final int[] from;

    private final int[] to;

    /// By operation: the rank before which it must take effect; [History#NEVER] if it need not.
    private final int[] deadlines;

    /// By change: the read that shows its predecessor, and the one that sets its deadline; -1 for none.
    private final int[] orderWitnesses;

    private final int[] deadlineWitnesses;

    RegisterTranslation(Part part) {
        this.part = part;
        from = new int[part.size()];
        to = new int[part.size()];
        Arrays.fill(from, NONE);
        Arrays.fill(to, NONE);
        deadlines = IntStream.range(0, part.size()).map(part::returnRank).toArray();
        orderWitnesses = UniqueValueRegister.filled(part.size());
        deadlineWitnesses = UniqueValueRegister.filled(part.size());
    }

    void setRead(int read, int value) {
        from[read] = value;
    }

    void setWrite(int change, int value) {
        to[change] = value;
    }

    /// Notes that a read shows a change directly after a value.
    ///
    /// @return an earlier read that shows the change after another value; -1 if there is none
    int setPredecessor(int change, int value, int read) {
        if (from[change] == NONE) {
            from[change] = value;
            to[change] = change;
            orderWitnesses[change] = read;
        }
        return from[change] == value ? -1 : orderWitnesses[change];
    }

    /// Requires that a change takes effect before a read returns. The change must have been invoked by then.
    void requireBefore(int change, int read) {
        if (part.returnRank(read) < deadlines[change]) {
            deadlines[change] = part.returnRank(read);
            deadlineWitnesses[change] = read;
        }
    }

    /// Decides the operations that read or write a value. An order contains no others.
    Decision decide(Budget budget) {
        int[] places =
                IntStream.range(0, part.size())
                        .filter(i -> from[i] != NONE || to[i] != NONE)
                        .toArray();
        if (places.length == 0) {
            return new Decision.Linearizable(places);
        }
        Part[] register = {Part.whole(buildHistory(places, budget))};
        Decision decision =
                Linearizability.decided(register, 0, REGISTER, Engines.SINGLE, budget)
                        .getFirst()
                        .decision();
        return switch (decision) {
            case Decision.Linearizable(int[] order) ->
                    new Decision.Linearizable(part.operations(select(places, order)));
            case Decision.NotLinearizable(var sentence, int[] core) ->
                    part.violated("", addWitnesses(select(places, core)));
            case Decision.Open(String why, var progress) -> new Decision.Unfit(why);
            case Decision.Unfit unfit -> unfit;
        };
    }

    private static int[] select(int[] places, int[] indexes) {
        return Arrays.stream(indexes).map(k -> places[k]).toArray();
    }

    /// Builds a history in which each operation has a process of its own, and the ranks are the times.
    private History buildHistory(int[] places, Budget budget) {
        HistoryBuilder history = new HistoryBuilder();
        int[] byDeadline = Part.sorted(Arrays.stream(places), i -> deadlines[i]);
        int invoked = 0;
        for (int i : byDeadline) {
            budget.step();
            while (invoked < places.length && part.invokeRank(places[invoked]) < deadlines[i]) {
                invoke(history, places[invoked++]);
            }
            if (deadlines[i] == History.NEVER) {
                break;
            }
            if (to[i] == NONE) {
                history.returned(deadlines[i], i, (long) from[i]);
            } else {
                history.ok(deadlines[i], i);
            }
        }
        return history.build();
    }

    private void invoke(HistoryBuilder history, int i) {
        int time = part.invokeRank(i);
        if (to[i] == NONE) {
            history.invoke(time, i, "read", "x");
        } else if (from[i] == NONE) {
            history.invoke(time, i, "write", "x", (long) to[i]);
        } else {
            history.invoke(time, i, "cas", "x", List.of((long) from[i], (long) to[i]));
        }
    }

    /// Completes a core of the register with the reads from which its compare-and-sets and deadlines were derived.
    private int[] addWitnesses(int[] core) {
        BitSet complete = new BitSet();
        BitSet visited = new BitSet();
        for (int member : core) {
            complete.set(member, part.required(member));
            if (deadlineWitnesses[member] >= 0) {
                complete.set(deadlineWitnesses[member]);
            }
            for (int i = member; i >= 0 && !visited.get(i); i = from[i]) {
                visited.set(i);
                if (orderWitnesses[i] >= 0) {
                    complete.set(orderWitnesses[i]);
                }
            }
        }
        return complete.stream().toArray();
    }
}
