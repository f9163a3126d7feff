package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.model.Absent;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Model;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Decides a text with `put`, `append` and `get`, if each text that was read can be composed of the written ones in only one way. It is
/// exact, without a search, and linear in the size of the reads plus O(n log n).
///
/// A read then shows which put and which appends came before it, and in which order. That reduces the history to one of a
/// [UniqueValueRegister]. An append that was read is a compare-and-set from the text of its predecessor. One that nobody read is a write
/// of a value that nobody reads, because no read can follow it until the next put.
final class AppendedTexts {
    /// In place of an operation: the initial text, or that there is no predecessor.
    private static final int INITIAL = TextPieces.INITIAL;

    private static final int UNREAD = -2;

    private final Part part;
    private final Model<?> model;
    private final Budget budget;
    private final TextPieces pieces;
    private final byte[] kinds;

    /// For a read, the last write that it saw. For an append, the write that it followed, or [#UNREAD].
    private final int[] sources;

    /// For each append that was read, a read that shows its predecessor.
    private final int[] witnesses;

    /// For each write plus one, the append that followed it, or -1.
    private final int[] successors;

    private AppendedTexts(Part part, Model<?> model, Budget budget) {
        this.part = part;
        this.model = model;
        this.budget = budget;
        pieces = new TextPieces(budget);
        kinds = new byte[part.size()];
        sources = new int[part.size()];
        Arrays.fill(sources, UNREAD);
        witnesses = UniqueValueRegister.filled(part.size());
        successors = UniqueValueRegister.filled(part.size() + 1);
    }

    static Decision decide(Part part, Model<?> model, Budget budget) {
        return new AppendedTexts(part, model, budget).decide();
    }

    private Decision decide() {
        String unfit = collectPieces();
        if (unfit != null) {
            return new Decision.Unfit(unfit);
        }
        for (int i = 0; i < part.size(); i++) {
            Decision decision = kinds[i] == RegisterOps.READ ? addRead(i) : null;
            if (decision != null) {
                return decision;
            }
        }
        Decision decision = UniqueValueRegister.decide(createRegister(), budget);
        return decision instanceof Decision.NotLinearizable(var sentence, int[] core)
                ? part.violated("", addWitnesses(core))
                : decision;
    }

    /// Returns why this engine cannot decide the part, or null.
    private @Nullable String collectPieces() {
        if (model.initial() instanceof String text) {
            var _ = pieces.addBeginning(text, INITIAL);
        } else if (model.initial() == Absent.ABSENT) {
            pieces.allowNoBeginning();
        } else {
            return "the initial value is not a text";
        }
        for (int i = 0; i < part.size(); i++) {
            budget.step();
            String f = part.history().f(part.operation(i));
            if (f.equals("get") || f.equals("read")) {
                kinds[i] = part.required(i) ? RegisterOps.READ : RegisterOps.SKIP;
                continue;
            }
            kinds[i] = RegisterOps.WRITE;
            Object argument = part.call(i).argument();
            boolean isUnique =
                    switch (f) {
                        case "put", "write" ->
                                argument instanceof String text && pieces.addBeginning(text, i);
                        case "append" -> pieces.addSuffix(argument.toString(), i);
                        default -> false;
                    };
            if (!isUnique) {
                return "there is more than reading, and writing unique texts";
            }
        }
        return null;
    }

    /// Notes the order of the writes that a read shows. Returns null if that fits the earlier reads.
    private @Nullable Decision addRead(int read) {
        Call call = part.call(read);
        Object seen = call.result() instanceof Result.Value(Object value) ? value : null;
        if (seen == Absent.ABSENT && model.initial() == Absent.ABSENT) {
            sources[read] = INITIAL;
            return null;
        }
        if (!(seen instanceof String text)) {
            return new Decision.Unfit("a read did not return a text");
        }
        return switch (pieces.split(text)) {
            case TextPieces.Split.Ambiguous() ->
                    new Decision.Unfit("a text can be composed in several ways");
            case TextPieces.Split.Impossible() -> part.violated("", read);
            case TextPieces.Split.Unique(int[] writes) -> addChain(writes, read);
        };
    }

    private @Nullable Decision addChain(int[] writes, int read) {
        for (int w = 1; w < writes.length; w++) {
            int previous = writes[w - 1];
            int append = writes[w];
            if (sources[append] == previous) {
                continue;
            }
            int rival = sources[append] == UNREAD ? successors[previous + 1] : append;
            if (rival >= 0) {
                return part.violated("", IntStream.of(witnesses[rival], read).distinct().toArray());
            }
            sources[append] = previous;
            successors[previous + 1] = append;
            witnesses[append] = read;
        }
        sources[read] = writes[writes.length - 1];
        return null;
    }

    /// The value after a write has the number of its place plus one.
    private RegisterOps createRegister() {
        int[] from = new int[part.size()];
        int[] to = new int[part.size()];
        for (int i = 0; i < part.size(); i++) {
            boolean writes = kinds[i] == RegisterOps.WRITE;
            from[i] = sources[i] + 1;
            to[i] = writes ? i + 1 : -1;
            if (writes && sources[i] != UNREAD) {
                kinds[i] = RegisterOps.CAS;
            }
        }
        return new RegisterOps(part, model, kinds, from, to, budget);
    }

    /// Completes the core of the register. That takes the place of each append for granted, which only a read shows. An append that
    /// nobody read must be missing from the reads of the core, and is.
    private int[] addWitnesses(int[] core) {
        BitSet places = new BitSet();
        for (int operation : core) {
            int place = part.place(operation);
            places.set(place);
            if (witnesses[place] >= 0) {
                places.set(witnesses[place]);
            }
        }
        return places.stream().toArray();
    }
}
