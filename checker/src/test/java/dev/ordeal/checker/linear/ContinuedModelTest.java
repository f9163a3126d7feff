package dev.ordeal.checker.linear;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.model.Absent;
import dev.ordeal.checker.model.Bank;
import dev.ordeal.checker.model.Call;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ContinuedModelTest {
    @Test
    void theFirstReadOfABankStillDeterminesItsBalances() {
        Bank bank = new Bank("bank");
        ContinuedModel<Bank.Accounts> continued = new ContinuedModel<>(bank, bank.initial());
        Map<String, Long> balances = Map.of("a", 20L, "b", 25L);
        Call read = new Call("read", "x", Absent.ABSENT, new Result.Value(balances), Outcome.OK);

        assertThat(continued.readOnly(read)).isFalse();
        assertThat(continued.step(continued.initial(), read))
                .contains(new Bank.Accounts(true, balances));
    }
}
