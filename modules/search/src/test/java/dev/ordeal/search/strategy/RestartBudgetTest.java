package dev.ordeal.search.strategy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Strike;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RestartBudgetTest {
    @ParameterizedTest
    @CsvSource({"kill all, 5", "power minority, 2", "kill follower, 1", "replacement one, 1"})
    void aStrikeCostsTheNodesThatItRestarts(String fault, int restarts) {
        List<Strike> strikes = List.of(new Strike(1, 0, 1_000_000, Faults.named(fault), 1));

        assertThat(new RestartBudget(restarts).spend(strikes, 5)).isEqualTo(strikes);
        assertThat(new RestartBudget(restarts - 1).spend(strikes, 5)).isEmpty();
    }
}
