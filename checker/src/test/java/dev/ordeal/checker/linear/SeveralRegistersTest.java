package dev.ordeal.checker.linear;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.model.MultiRegister;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// A search that notices too late that a write replaced what somebody still reads tries ever more orders.
final class SeveralRegistersTest {
    private static final int OPERATIONS = 2_000;

    @Test
    void theStepsGrowAsTheHistoryDoes() {
        isDecided(history(6), Bounds.defaults().withSteps(20L * OPERATIONS));
    }

    @Test
    void aStateOfManyRegistersTakesLittleMemory() {
        isDecided(history(200), Bounds.defaults().withBytes(2_500L * OPERATIONS));
    }

    private static void isDecided(History history, Bounds bounds) {
        var results =
                Linearizability.check(
                        history, new MultiRegister("multi-register"), "search", bounds);
        assertThat(results)
                .singleElement()
                .extracting(Linearizability.PartResult::decision)
                .isInstanceOf(Decision.Linearizable.class);
    }

    /// Ten clients write or read two of the registers at a moment between their calls and returns.
    private static History history(int registers) {
        SplittableRandom random = new SplittableRandom(1);
        HistoryBuilder builder = new HistoryBuilder();
        Map<String, Object> state = new HashMap<>();
        List<Map<String, Object>> open = new ArrayList<>();
        List<Integer> stages = new ArrayList<>();
        for (int c = 0; c < 10; c++) {
            open.add(Map.of());
            stages.add(0);
        }
        int invoked = 0;
        for (long time = 0; invoked < OPERATIONS; time++) {
            int c = random.nextInt(10);
            boolean writes = c < 5;
            if (stages.get(c) == 0) {
                int first = random.nextInt(registers);
                int second = (first + 1 + random.nextInt(registers - 1)) % registers;
                Object value = invoked++;
                open.set(c, Map.of("k" + first, value, "k" + second, value));
                Result argument = writes ? new Result.Value(open.get(c)) : new Result.Unknown();
                builder.invoke(time, c, writes ? "write" : "read", null, argument, null, null);
            } else if (stages.get(c) == 1 && writes) {
                state.putAll(open.get(c));
            } else if (stages.get(c) == 1) {
                Map<String, Object> seen = new HashMap<>();
                open.get(c).keySet().forEach(key -> seen.put(key, state.get(key)));
                open.set(c, seen);
            } else {
                builder.ok(time, c, writes ? new Result.Unknown() : new Result.Value(open.get(c)));
            }
            stages.set(c, (stages.get(c) + 1) % 3);
        }
        return builder.build();
    }
}
