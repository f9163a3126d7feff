package dev.ordeal.checker.formats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Long and many values of every kind, through every reader. The arrays behind them grow at any place.
@Tag("nightly")
class EveryReaderTest {
    @TempDir private Path directory;

    private static Object value(SplittableRandom random) {
        return switch (random.nextInt(6)) {
            case 0 -> random.nextBoolean();
            case 1 -> random.nextLong(1_000_000);
            case 2 -> List.of(random.nextLong(9), random.nextBoolean());
            case 3 -> "t" + "x".repeat(1 << random.nextInt(15));
            default -> "t" + random.nextInt(1_000);
        };
    }

    private static String edn(Object value) {
        return value instanceof String text ? '"' + text + '"' : value.toString();
    }

    @Test
    void readsWhatWasWritten() throws IOException {
        List<BiFunction<Integer, String, String>> writers =
                List.of(
                        (i, v) ->
                                "{\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"value\":%s}%n{\"process\":0,\"type\":\"ok\",\"f\":\"write\"}%n"
                                        .formatted(v),
                        (i, v) ->
                                "{:process 0 :type :invoke :f :write :value %s}%n{:process 0 :type :ok :f :write}%n"
                                        .formatted(v),
                        (i, v) -> "0\t:invoke\t:write\t%s%n0\t:ok\t:write\tnil%n".formatted(v),
                        (i, v) ->
                                "INFO jepsen.util - 0 :invoke :write %s%nINFO jepsen.util - 0 :ok :write nil%n"
                                        .formatted(v),
                        (i, v) ->
                                "{\"client\":0,\"op\":\"write\",\"value\":%s,\"start\":%s,\"end\":%s}%n"
                                        .formatted(v, 4000L * i, 4000L * i + 2000),
                        (i, v) ->
                                "{\"action\":\"call\",\"proc\":0,\"data\":{\"Op\":\"write\",\"Val\":%s}}%n{\"action\":\"return\",\"proc\":0,\"data\":{}}%n"
                                        .formatted(v));
        SplittableRandom random = new SplittableRandom(5);
        for (int round = 0; round < 30; round++) {
            List<Object> values = new ArrayList<>();
            for (int i = random.nextInt(1, 400); i > 0; i--) {
                values.add(value(random));
            }
            for (BiFunction<Integer, String, String> writer : writers) {
                StringBuilder text = new StringBuilder();
                for (int i = 0; i < values.size(); i++) {
                    text.append(writer.apply(i, edn(values.get(i))));
                }
                Path file = Files.writeString(directory.resolve("history"), text);
                assertThat(Histories.read(file).operations())
                        .extracting(Operation::argument)
                        .isEqualTo(values);
            }
        }
    }
}
