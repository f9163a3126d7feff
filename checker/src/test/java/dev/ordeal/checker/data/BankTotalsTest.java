package dev.ordeal.checker.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.Result;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class BankTotalsTest {
    private static final Map<String, Long> OPENING = Map.of("a", 10L, "b", 10L);
    private static final Map<String, Object> TRANSFER =
            Map.of("from", "a", "to", "b", "amount", 3L);

    /// A history that opens a bank, transfers money, and reads the balances.
    private static Verdict seen(@Nullable Object balances) {
        HistoryBuilder builder = new HistoryBuilder();
        operation(builder, 1, "read", new Result.Unknown(), new Result.Value(null));
        operation(builder, 2, "write", new Result.Value(OPENING), new Result.Unknown());
        operation(builder, 3, "transfer", new Result.Value(TRANSFER), new Result.Unknown());
        operation(builder, 4, "read", new Result.Unknown(), new Result.Value(balances));
        History history = builder.build();
        return new BankTotals(history, Bounds.defaults().start()).check().verdict();
    }

    private static void operation(
            HistoryBuilder builder, long at, String f, Result argument, Result result) {
        builder.invoke(10 * at, "p", f, "bank1", argument, null, null);
        builder.ok(10 * at + 5, "p", result);
    }

    @Test
    void aTransferChangesNoTotal() {
        assertThat(seen(Map.of("a", 7L, "b", 13L))).isInstanceOf(Verdict.Valid.class);
        Verdict half = seen(Map.of("a", 7L, "b", 10L));
        assertThat(half).isInstanceOf(Verdict.Violated.class);
        assertThat(half.sentence())
                .startsWith("wrong total: ")
                .contains("17 in all")
                .contains("20");
    }

    @Test
    void nobodyOwesMoney() {
        assertThat(seen(Map.of("a", -1L, "b", 21L)).sentence()).startsWith("negative balance: ");
    }

    @Test
    void aBankThatWasOpenedDoesNotVanish() {
        assertThat(seen(null)).isInstanceOf(Verdict.Violated.class);
    }
}
