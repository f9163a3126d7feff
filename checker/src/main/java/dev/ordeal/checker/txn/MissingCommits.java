package dev.ordeal.checker.txn;

import dev.ordeal.checker.history.RunPhase;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// Finds the committed transactions with an append that no final read of its key contains. A level that ignores real time allows
/// that, because it may order the final reads before them. But it usually means that a commit was lost.
public final class MissingCommits {
    private MissingCommits() {}

    /// Returns their numbers, ascending. A history without a final phase has none.
    public static List<Integer> findIn(Transactions transactions) {
        long finalNanos = transactions.history.enteredNanos(RunPhase.FINAL);
        BitSet readKeys = new BitSet();
        BitSet readVersions = new BitSet();
        committed(transactions)
                .filter(t -> transactions.history.invokedNanos(t) >= finalNanos)
                .flatMap(transactions::steps)
                .forEach(step -> {
                    int kind = transactions.kind.get(step);
                    if (kind == Transactions.READ || kind == Transactions.READ_LIST) {
                        readKeys.set(transactions.key.get(step));
                    }
                    if (kind == Transactions.READ_LIST) {
                        IntStream.of(transactions.list(step)).forEach(readVersions::set);
                    }
                });
        if (readKeys.isEmpty()) {
            return List.of();
        }
        IntPredicate isMissingAppend =
                step ->
                        transactions.kind.get(step) == Transactions.APPEND
                                && readKeys.get(transactions.key.get(step))
                                && !readVersions.get(transactions.version.get(step));
        return committed(transactions)
                .filter(t -> transactions.history.returnedNanos(t) < finalNanos)
                .filter(t -> transactions.steps(t).anyMatch(isMissingAppend))
                .boxed()
                .toList();
    }

    private static IntStream committed(Transactions transactions) {
        return IntStream.range(0, transactions.size()).filter(transactions::ok);
    }
}
