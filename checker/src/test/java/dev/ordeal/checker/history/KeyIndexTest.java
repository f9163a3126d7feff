package dev.ordeal.checker.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class KeyIndexTest {
    @Test
    void findsTheSameOperationsAsAScan() {
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            HistoryBuilder builder = new HistoryBuilder();
            for (int process = random.nextInt(50); process > 0; process--) {
                String key = random.nextInt(5) == 0 ? null : "k" + random.nextInt(8);
                builder.invoke(0, process, "write", key, new Result.Value(process), null, null);
            }
            History history = builder.build();
            int[] keys = IntStream.range(0, history.size()).map(history::keyId).toArray();

            assertThat(history.keyIds().toArray())
                    .isEqualTo(IntStream.of(keys).distinct().sorted().toArray());
            for (int id = Values.NONE; id <= history.values().size(); id++) {
                int key = id;
                assertThat(history.operationsOnKey(key).toArray())
                        .isEqualTo(
                                IntStream.range(0, keys.length)
                                        .filter(i -> keys[i] == key)
                                        .toArray());
            }
        }
    }
}
