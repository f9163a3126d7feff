package dev.ordeal.workloads.run.probes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class KeyReadsTest {
    private static List<String> listKeys(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(number -> "k" + number).toList();
    }

    @Test
    void upToAThousandKeysAreAllRead() {
        assertThat(KeyReads.select(listKeys(1_000), 1)).hasSize(1_000);
    }

    @Test
    void aSampleHasTheLatestKeysAndBothEndsAndIsSpreadOverTheRest() {
        List<String> all = listKeys(20_000);

        Set<String> sample = KeyReads.select(all, 1);

        assertThat(sample).hasSize(1_000).contains("k1", "k9999");
        assertThat(sample).containsAll(all.subList(19_800, 20_000));
        for (int from = 0; from < 20_000; from += 2_000) {
            assertThat(all.subList(from, from + 2_000))
                    .filteredOn(sample::contains)
                    .hasSizeGreaterThan(40);
        }
    }
}
