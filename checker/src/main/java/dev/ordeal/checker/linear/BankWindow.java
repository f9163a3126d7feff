package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.history.History;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The evidence against a bank: the last good read, the acknowledged transfers since, and the read that does not fit.
///
/// It is not a core. A core must hold even if all other operations happened at any later time, and old transfers would then explain
/// any balance. A window leaves them where the history has them. [BankProof] verifies it.
final class BankWindow {
    private static final long MAX_STEPS = 1_000_000;
    private static final int MAX_NAMED = 6;

    private final BankOps ops;
    private final Part part;
    private final int wrongRead;

    /// The last read that returned before the wrong one began; -1 if there is none.
    private final int goodRead;

    /// The required operations that may lie between the two reads.
    private final int[] between;

    /// The transfers that must lie there, and those that may.
    private final int[] certain;

    private final int[] possible;

    /// The balances after the certain transfers; null if no earlier balances are known.
    private final long @Nullable [] expected;

    BankWindow(BankOps ops, int wrongRead) {
        this.ops = ops;
        this.part = ops.part;
        this.wrongRead = wrongRead;
        int good = wrongRead;
        while (good >= 0 && !(ops.isRead(good) && precedes(good, wrongRead))) {
            good--;
        }
        goodRead = good;
        between = Arrays.stream(ops.required).filter(this::mayBeBetween).toArray();
        certain =
                Arrays.stream(between).filter(i -> ops.amount[i] > 0 && mustBeBetween(i)).toArray();
        possible =
                IntStream.concat(Arrays.stream(between), Arrays.stream(ops.unknown))
                        .filter(i -> ops.amount[i] > 0 && mayBeBetween(i) && !mustBeBetween(i))
                        .toArray();
        long[] before = goodRead < 0 ? ops.start : ops.balances(goodRead);
        expected = before == null ? null : afterCertainTransfers(before);
    }

    private long[] afterCertainTransfers(long[] before) {
        long[] balances = before.clone();
        Arrays.stream(certain).forEach(transfer -> ops.apply(transfer, 1, balances));
        return balances;
    }

    private boolean precedes(int one, int other) {
        return part.returnRank(one) < part.invokeRank(other);
    }

    private boolean mayBeBetween(int i) {
        return !precedes(wrongRead, i) && (goodRead < 0 || !precedes(i, goodRead));
    }

    private boolean mustBeBetween(int i) {
        return precedes(i, wrongRead) && (goodRead < 0 || precedes(goodRead, i));
    }

    /// The violation, if a short search shows that no transfers lead from one read to the other.
    Optional<Decision> ofTwoReads(Budget budget) {
        if (expected == null) {
            return Optional.empty();
        }
        try {
            // The limit on the cost also bounds the recursion.
            if (!new TransferSets(
                            ops,
                            possible,
                            ops.surplus(expected, wrongRead),
                            budget.part(MAX_STEPS),
                            set -> TransferSets.Next.STOP)
                    .search(1_000)) {
                return Optional.empty();
            }
        } catch (Exhausted e) {
            return Optional.empty();
        }
        return Optional.of(violation(i -> !ops.isRead(i) || i == goodRead || i == wrongRead, ""));
    }

    /// The violation, for a caller that has found no order up to the wrong read.
    Decision ofAllReads() {
        return violation(i -> true, " and also fits the other reads");
    }

    private Decision violation(IntPredicate isShown, String condition) {
        IntStream opening = goodRead < 0 && ops.hasOpening ? IntStream.of(0) : IntStream.empty();
        int[] shown = IntStream.concat(opening, Arrays.stream(between).filter(isShown)).toArray();
        if (expected == null) {
            return part.violated(
                    "no transfers fit both %s and the reads that overlap it"
                            .formatted(part.words(wrongRead)),
                    shown);
        }
        String sentence =
                goodRead < 0
                        ? "the bank began with " + text(Objects.requireNonNull(ops.start))
                        : read(goodRead);
        if (certain.length > 0) {
            List<String> transfers =
                    Arrays.stream(certain)
                            .mapToObj(i ->
                                    "%s from %s to %s"
                                            .formatted(
                                                    ops.amount[i],
                                                    ops.accounts.get(ops.from[i]),
                                                    ops.accounts.get(ops.to[i])))
                            .toList();
            sentence +=
                    ", then %s succeeded (%s), which gives %s"
                            .formatted(
                                    Plural.plain(certain.length, "transfer"),
                                    Descriptions.firstOf(transfers, MAX_NAMED, ", "),
                                    text(expected));
        }
        sentence += ", but then " + read(wrongRead);
        if (possible.length > 0) {
            sentence +=
                    "; no choice among %s explains that%s"
                            .formatted(
                                    Plural.plain(
                                            possible.length, "concurrent or unanswered transfer"),
                                    condition);
        }
        return part.violated(sentence, shown);
    }

    private String read(int i) {
        History history = part.history();
        int operation = part.operation(i);
        return "process %s read %s"
                .formatted(
                        history.process(operation),
                        Descriptions.value(history.values().get(history.resultId(operation))));
    }

    private String text(long[] balances) {
        Map<String, Long> byAccount = new TreeMap<>();
        for (int account = 0; account < balances.length; account++) {
            byAccount.put(ops.accounts.get(account), balances[account]);
        }
        return Descriptions.value(byAccount);
    }
}
