package dev.ordeal.checker.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Result;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Holds the search for a lagging read, which works on the numbers of values, against its definition on operations.
final class LaggingReadTest {
    @Test
    void agreesWithTheDefinition() {
        int lagging = 0;
        for (int seed = 0; seed < 2_000; seed++) {
            History history = drawHistory(new Random(seed));
            boolean expected = Stream.of("x", "y").anyMatch(key -> hasLaggingRead(history, key));

            assertThat(new LossOrLag(history).hasLaggingRead())
                    .as("seed %s", seed)
                    .isEqualTo(expected);
            lagging += expected ? 1 : 0;
        }
        assertThat(lagging).isBetween(200, 1_800);
    }

    /// Both keys get the same few values, so that a write to one must not count for the other.
    private static History drawHistory(Random random) {
        HistoryBuilder builder = new HistoryBuilder();
        long now = 0;
        for (int process = 0; process < 24; process++) {
            String key = random.nextBoolean() ? "x" : "y";
            Result value = new Result.Value(random.nextInt(4) == 0 ? null : random.nextInt(3));
            Result none = new Result.Unknown();
            boolean reads = random.nextBoolean();
            builder.invoke(
                    now, process, reads ? "read" : "write", key, reads ? none : value, "n1", null);
            if (random.nextInt(8) > 0) {
                builder.ok(++now, process, reads && random.nextInt(8) > 0 ? value : none);
            }
            now += random.nextInt(2);
        }
        return builder.build();
    }

    private static boolean hasLaggingRead(History history, String key) {
        List<Operation> operations =
                history.operations().stream()
                        .filter(operation ->
                                Core.answered(operation) && key.equals(operation.key()))
                        .toList();
        Map<Object, Operation> writes = new HashMap<>();
        Operation previous = null;
        for (Operation operation : operations) {
            if (operation.f().equals("write")) {
                writes.put(Core.orAbsent(operation.argument()), operation);
                continue;
            }
            Operation write = Core.seen(operation).map(writes::get).orElse(null);
            if (write != null
                    && previous != null
                    && precedes(write, previous)
                    && precedes(previous, operation)) {
                Object seen = Core.seen(previous).orElse(null);
                Operation source = writes.get(seen);
                if (source == null ? Core.orAbsent(null).equals(seen) : precedes(source, write)) {
                    return true;
                }
            }
            previous = operation;
        }
        return false;
    }

    private static boolean precedes(Operation one, Operation other) {
        return one.returnedNanos() < other.invokedNanos();
    }
}
