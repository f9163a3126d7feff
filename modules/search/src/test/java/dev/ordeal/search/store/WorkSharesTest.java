package dev.ordeal.search.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class WorkSharesTest {
    @Test
    void eachGroupGetsItsShareOfTheWorkWhateverItsTriesCost() {
        WorkShares shares = new WorkShares();
        Map<TryGroup, Long> work = new EnumMap<>(TryGroup.class);
        long total = 0;
        while (total < 10_000_000) {
            TryGroup group = shares.select(each -> each.percent);
            long syscalls = group == TryGroup.FIRST_PASS ? 90_000 : 10_000;
            shares.assign(group);
            shares.count(group, syscalls);
            work.merge(group, syscalls, Long::sum);
            total += syscalls;
        }

        assertThat(work)
                .hasSize(5)
                .allSatisfy((group, syscalls) ->
                        assertThat(syscalls / 100_000)
                                .isBetween(group.percent - 1L, group.percent + 1L));
        assertThat(TryGroup.REACTIVE.percent + TryGroup.FOLLOW_UPS.percent).isEqualTo(56);
    }

    @Test
    void aMeasurementNamesTheGroupsThatItLeavesOut() {
        assertThat(TryGroup.parse("")).isEmpty();
        assertThat(TryGroup.parse("first-pass,probes"))
                .containsExactly(TryGroup.FIRST_PASS, TryGroup.PROBES);
    }
}
