package dev.ordeal.workloads.run.recording;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryLog;
import dev.ordeal.checker.history.HistoryWriter;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Responses;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.history.RunPhase;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class EventListTest {
    private static final Responses RESPONSES =
            new Responses(503, List.of(new Responses.Response(1, 1, 503)), null, 2, "", "");

    private static final List<Result> RESULTS =
            List.of(
                    new Result.Unknown(),
                    new Result.Value(null),
                    new Result.Value("日本語\n"),
                    new Result.Value(-7L),
                    new Result.Value(3),
                    new Result.Value(2.5),
                    new Result.Value(Arrays.asList(null, "a", List.of(1L))),
                    new Result.Value(Map.of("from", Map.of("amount", 5L))));

    private static Consumer<HistoryLog> drawEvent(long nanos, SplittableRandom random) {
        long process = random.nextInt(300);
        String key = random.nextBoolean() ? null : "k" + random.nextInt(1_000);
        String session = random.nextBoolean() ? null : "s" + process;
        Result result = RESULTS.get(random.nextInt(RESULTS.size()));
        long version = random.nextBoolean() ? History.NO_VERSION : random.nextLong(1L << 40);
        return switch (random.nextInt(7)) {
            case 0 -> log -> log.invoke(nanos, process, "write", key, result, "n1", session, nanos);
            case 1 -> log -> log.ok(nanos, process, "read", key, result, version);
            case 2 -> log -> log.mismatch(nanos, process, "cas", key, version);
            case 3 -> log -> log.fail(nanos, process, "write", key, "refused " + process);
            case 4 -> log -> log.info(nanos, process, "write", key, "timed out");
            case 5 -> log -> log.responded(nanos, process, RESPONSES);
            default -> log -> log.nemesis(new NemesisEvent.PhaseEntered(nanos, RunPhase.LOAD));
        };
    }

    private static List<String> linesOf(Consumer<HistoryLog> events) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        events.accept(new HistoryWriter(bytes));
        return bytes.toString(UTF_8).lines().toList();
    }

    @Test
    void packedEventsWriteTheSameHistoryAndACopyDoesNotGrow() {
        SplittableRandom random = new SplittableRandom(1);
        List<Consumer<HistoryLog>> objects = new ArrayList<>();
        EventList events = new EventList();
        for (long i = 0; i < EventList.UNPACKED_EVENTS + 5_000; i++) {
            objects.add(drawEvent(1_000 * i + random.nextInt(2_000), random));
            events.add(objects.getLast());
        }

        EventList copy = events.copy();
        objects.subList(0, 1_000).forEach(events::add);

        assertThat(linesOf(copy::writeTo))
                .isEqualTo(linesOf(log -> objects.forEach(event -> event.accept(log))));
    }
}
