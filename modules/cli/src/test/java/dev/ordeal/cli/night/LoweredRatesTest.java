package dev.ordeal.cli.night;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.events.Overload;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LoweredRatesTest {
    private static final List<String> WITH_RATE =
            List.of("register", "--rate", "50", "--time", "9s");

    private final LoweredRates rates = new LoweredRates();

    private static History suggesting(long rate) {
        HistoryInMemory log = new HistoryInMemory();
        log.nemesis(new Overload(80, rate).toEvent(1));
        return log.history();
    }

    @Test
    void theSuggestedRateReplacesOnlyThatOfItsCombination() {
        assertThat(rates.lower(WITH_RATE, 50, suggesting(10))).contains(10L);
        assertThat(rates.applyTo(WITH_RATE))
                .containsExactly("register", "--rate", "10", "--time", "9s");
        assertThat(rates.applyTo(List.of("append"))).containsExactly("append");

        assertThat(rates.lower(List.of("append"), 50, suggesting(7))).contains(7L);
        assertThat(rates.applyTo(List.of("append"))).containsExactly("append", "--rate", "7");
    }

    @Test
    void aRunIsNotRepeatedWithoutAnOverloadOrAtTheSameRate() {
        assertThat(rates.lower(WITH_RATE, 50, new HistoryInMemory().history())).isEmpty();
        assertThat(rates.lower(WITH_RATE, 1, suggesting(1))).isEmpty();
    }
}
