package dev.ordeal.checker.linear;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import dev.ordeal.checker.model.Queue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Holds the matching of removals with an unknown outcome against all orders, and on longer histories against the general search. The
/// histories are tight: every such removal takes effect, and some are recorded a little later than they did.
@Tag("landing")
class UnknownRemovalsTest {
    private static final int HISTORIES =
            Integer.getInteger(
                    "ordeal.histories", Boolean.getBoolean("ordeal.nightly") ? 300_000 : 2_000);

    private static final int MAX_FOR_ALL_ORDERS = 10;

    private record Event(int time, Runnable record) {}

    @ParameterizedTest
    @CsvSource({"queue, enqueue, dequeue", "stack, push, pop", "priority-queue, insert, poll"})
    void everyHistoryWithUniqueValuesIsDecidedExactly(String name, String adds, String takes) {
        Queue model = (Queue) Models.named(name).orElseThrow();
        Engine engine = Engines.named("distinct-" + name).orElseThrow();
        int violated = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Part whole = Part.whole(draw(model, adds, takes, random));
            Part part = seed % 4 == 0 ? keepRequired(whole, drawMost(whole, random)) : whole;
            switch (engine.decide(part, model, budget())) {
                // The verifier does not know that a weakened operation may happen after its return.
                case Decision.Linearizable _ when !part.equals(whole) ->
                        assertThat(hasOrder(part, model)).as("seed " + seed).isTrue();
                case Decision.Linearizable(int[] order) ->
                        assertThat(Verifier.refute(part, model, order, budget()))
                                .as("seed " + seed)
                                .isEmpty();
                case Decision.NotLinearizable(var sentence, int[] core) -> {
                    violated++;
                    assertThat(hasOrder(core.length == 0 ? part : keepRequired(part, core), model))
                            .as("seed %s: %s", seed, sentence)
                            .isFalse();
                }
                case Decision other -> throw new AssertionError("seed " + seed + ": " + other);
            }
        }
        assertThat(violated).isBetween(HISTORIES / 20, HISTORIES * 19 / 20);
    }

    private static Budget budget() {
        return Bounds.defaults().start();
    }

    private static int[] drawMost(Part part, SplittableRandom random) {
        return IntStream.range(0, part.size()).filter(i -> random.nextInt(6) > 0).toArray();
    }

    private static Part keepRequired(Part part, int[] places) {
        BitSet required = new BitSet();
        Arrays.stream(places).forEach(required::set);
        return part.weakened(IntStream.range(0, part.size()).toArray(), required);
    }

    private static boolean hasOrder(Part part, Model<?> model) {
        return part.size() <= MAX_FOR_ALL_ORDERS
                ? BruteForce.linearizable(part.history(), model, part::required)
                : Engines.SEARCH.decide(part, model, budget()) instanceof Decision.Linearizable;
    }

    /// Operation k takes effect at the time 10 k, and has a process of its own.
    private static History draw(Queue model, String adds, String takes, SplittableRandom random) {
        HistoryBuilder history = new HistoryBuilder();
        List<Event> events = new ArrayList<>();
        List<Long> content = new ArrayList<>();
        int size = random.nextInt(6, 19);
        for (int k = 0; k < size; k++) {
            long process = k;
            boolean isAdd = random.nextInt(10) < (content.isEmpty() ? 8 : 4);
            boolean isLost = !isAdd && random.nextInt(5) < 2;
            int start =
                    100
                            + 10 * k
                            - random.nextInt(1 + random.nextInt(40))
                            + (isLost ? random.nextInt(70) : 0);
            int end = Math.max(start + 1, 101 + 10 * k + random.nextInt(1 + random.nextInt(50)));
            Long added = (k * 37L + 11) % 101;
            Result argument = isAdd ? new Result.Value(added) : new Result.Unknown();
            Result answer =
                    isAdd
                            ? new Result.Unknown()
                            : new Result.Value(content.isEmpty() ? null : content.removeFirst());
            if (isAdd) {
                content.add(
                        model.discipline() == Queue.Discipline.LIFO ? 0 : content.size(), added);
            }
            if (model.discipline() == Queue.Discipline.PRIORITY) {
                content.sort(null);
            }
            String f = isAdd ? adds : takes;
            events.add(
                    new Event(
                            start,
                            () -> history.invoke(start, process, f, "x", argument, null, null)));
            events.add(
                    isLost
                            ? new Event(end, () -> history.unknown(end, process, "timeout"))
                            : new Event(end, () -> history.ok(end, process, answer)));
        }
        events.stream()
                .sorted(Comparator.comparingInt(Event::time))
                .forEach(event -> event.record.run());
        return history.build();
    }
}
