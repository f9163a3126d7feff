package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Values;
import dev.ordeal.checker.model.Absent;
import dev.ordeal.checker.model.Access;
import dev.ordeal.checker.model.Model;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The operations of a part on a register, in arrays. Values are numbered from 0; 0 is the initial value.
final class RegisterOps {
    /// An optional operation that changes nothing and can be left out.
    static final byte SKIP = 0;

    static final byte READ = 1;
    static final byte WRITE = 2;
    static final byte CAS = 3;

    /// A refused compare-and-set: the value was not `from`.
    static final byte REFUSED = 4;

    /// A read with an unknown result. It must happen at any time in its interval.
    static final byte BLIND = 5;

    final Part part;
    final Model<?> model;
    final int n;
    final byte[] kind;

    /// The value that must be current: the result of a read, or the expected value of a compare-and-set; -1 for a write.
    final int[] from;

    /// The value that it writes, -1 for none.
    final int[] to;

    final int[] inv;
    final int[] ret;

    /// The number of values.
    final int values;

    /// Whether there are refused operations, or reads with an unknown result.
    boolean loose;

    /// The number of writes and compare-and-sets with an unknown outcome.
    int unknownWrites;

    private final LongIntMap numbers;

    /// Why the part does not consist of register operations; null if it does. Otherwise all else has no meaning.
    @Nullable String unfit;

    /// @param model with [accesses][Model#accesses]
    RegisterOps(Part part, Model<?> model, Budget budget) {
        History history = part.history();
        Values all = history.values();
        @Nullable Access[] accesses = new Access[history.names().size()];
        for (int name = 0; name < accesses.length; name++) {
            accesses[name] = model.accesses().get(String.valueOf(history.names().get(name)));
        }
        Object first = model.initial();
        int initial = first == Absent.ABSENT ? Values.ABSENT : all.find(first);
        this.part = part;
        this.model = model;
        n = part.size();
        numbers = new LongIntMap(budget);
        budget.take(17L * n);
        // A number without a value represents an initial value that never occurs.
        number(initial == Values.NONE ? Integer.MAX_VALUE : initial);
        kind = new byte[n];
        from = new int[n];
        to = new int[n];
        inv = new int[n];
        ret = new int[n];
        for (int i = 0; i < n; i++) {
            budget.step();
            int operation = part.operation(i);
            Access access = accesses[history.fId(operation)];
            unfit =
                    access == null
                            ? "there is a " + history.f(operation)
                            : unfit(access, operation);
            if (access == null || unfit != null) {
                break;
            }
            inv[i] = part.invokeRank(i);
            ret[i] = part.returnRank(i);
            from[i] = -1;
            to[i] = -1;
            int argument = Math.max(0, history.argumentId(operation));
            int result = history.resultId(operation);
            switch (access) {
                case READ -> {
                    kind[i] = !part.required(i) ? SKIP : result == Values.NONE ? BLIND : READ;
                    from[i] = kind[i] == READ ? number(result) : -1;
                }
                case WRITE -> {
                    kind[i] = WRITE;
                    to[i] = number(argument);
                }
                case CAS -> {
                    from[i] = number(all.element(argument, 0));
                    if (history.outcome(operation) != Outcome.FAILED) {
                        kind[i] = CAS;
                        to[i] = number(all.element(argument, 1));
                    } else if (part.required(i) && result != Values.NONE) {
                        // It reports the value that it found, so it is a read of that value.
                        kind[i] = READ;
                        from[i] = number(result);
                    } else {
                        kind[i] = part.required(i) ? REFUSED : SKIP;
                    }
                }
            }
            loose |= isLoose(i);
            unknownWrites += to[i] >= 0 && !part.required(i) ? 1 : 0;
        }
        values = numbers.size();
    }

    /// Makes the operations of a register that another object was reduced to. No value has a number above the size of the part.
    RegisterOps(Part part, Model<?> model, byte[] kind, int[] from, int[] to, Budget budget) {
        this.part = part;
        this.model = model;
        this.kind = kind;
        this.from = from;
        this.to = to;
        n = part.size();
        values = n + 1;
        numbers = new LongIntMap(budget);
        inv = new int[n];
        ret = new int[n];
        Arrays.setAll(inv, part::invokeRank);
        Arrays.setAll(ret, part::returnRank);
    }

    private @Nullable String unfit(Access access, int operation) {
        History history = part.history();
        int pair = history.argumentId(operation);
        if (access != Access.CAS) {
            return null;
        }
        if (!history.values().isList(pair) || history.values().listSize(pair) != 2) {
            return "a cas has no [expected, new]";
        }
        return history.outcome(operation) == Outcome.FAILED
                        && history.resultId(operation) == history.values().element(pair, 0)
                ? "a refused cas found what it expected"
                : null;
    }

    private int number(int value) {
        return numbers.number(value) - 1;
    }

    /// Whether an operation needs no certain value.
    boolean isLoose(int i) {
        return kind[i] == REFUSED || kind[i] == BLIND;
    }

    boolean required(int i) {
        return ret[i] != History.NEVER;
    }
}
