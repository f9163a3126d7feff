package dev.ordeal.checker.linear;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.linear.RandomHistories.Calls;
import dev.ordeal.checker.linear.RandomHistories.Shape;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import dev.ordeal.checker.model.Queue;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Compares the engines for containers with a search of all orders, on small histories with many unknown outcomes and repeated
/// values, and on their weakened parts, which occur when cores are minimized.
@Tag("nightly")
class UncertainContainersTest {
    private static final int HISTORIES =
            Integer.getInteger(
                    "ordeal.histories", Boolean.getBoolean("ordeal.nightly") ? 2_000_000 : 10_000);

    private record Source(Model<?> object, int values) {}

    @ParameterizedTest
    @CsvSource({"queue, enqueue, dequeue", "stack, push, pop", "priority-queue, insert, poll"})
    void agreeWithTryingAllOrders(String name, String adds, String takes) {
        Model<?> model = Models.named(name).orElseThrow();
        List<Engine> engines =
                Engines.SPECIAL.stream().filter(engine -> engine.knows(model)).toList();
        List<Source> sources =
                List.of(
                        new Source(model, 0),
                        new Source(model, 2),
                        new Source(new Queue("another", Queue.Discipline.PRIORITY), 0),
                        new Source(new Queue("another", Queue.Discipline.LIFO), 0),
                        new Source(new Queue("another", Queue.Discipline.FIFO), 3),
                        new Source(new Queue("another", Queue.Discipline.LIFO), 2));
        int[] decided = new int[2];
        for (int number = 0; number < HISTORIES; number++) {
            SplittableRandom random = new SplittableRandom(77_000_000_007L + number);
            Shape shape =
                    new Shape(
                            2 + random.nextInt(4),
                            3 + random.nextInt(6),
                            random.nextInt(3) * 10,
                            random.nextInt(5) * 10);
            Source source = sources.get(number % sources.size());
            Calls calls = RandomHistories.container(adds, takes, source.values);
            History history = RandomHistories.of(source.object, calls, shape, random);
            Part[] parts = Part.split(history, model);
            if (parts.length == 0) {
                continue;
            }
            BitSet must = new BitSet();
            int size = parts[0].size();
            IntStream.range(0, size).filter(i -> random.nextInt(4) > 0).forEach(must::set);
            Part weakened = parts[0].weakened(IntStream.range(0, size).toArray(), must);
            for (Part part : List.of(parts[0], weakened)) {
                BitSet required = new BitSet();
                IntStream.range(0, size)
                        .filter(part::required)
                        .forEach(i -> required.set(part.operation(i)));
                boolean expected = BruteForce.linearizable(history, model, required::get);
                for (Engine engine : engines) {
                    Decision decision = engine.decide(part, model, Bounds.defaults().start());
                    String what = engine.name() + " on " + number + ": " + decision;
                    switch (decision) {
                        case Decision.Linearizable(int[] order) -> {
                            decided[0]++;
                            assertThat(expected).as(what).isTrue();
                            if (part != weakened) {
                                assertThat(
                                                Verifier.refute(
                                                        history,
                                                        model,
                                                        List.of(order),
                                                        Bounds.defaults().start()))
                                        .as(what)
                                        .isEmpty();
                            }
                        }
                        case Decision.NotLinearizable(var sentence, int[] core) -> {
                            decided[1]++;
                            assertThat(expected).as(what).isFalse();
                            BitSet inCore = new BitSet();
                            IntStream.of(core).forEach(inCore::set);
                            assertThat(
                                            core.length > 0
                                                    && BruteForce.linearizable(
                                                            history,
                                                            model,
                                                            i -> inCore.get(i) && required.get(i)))
                                    .as(what)
                                    .isFalse();
                        }
                        case Decision.Open open -> throw new AssertionError(what);
                        case Decision.Unfit ignored -> {}
                    }
                }
            }
        }
        assertThat(decided[0]).isGreaterThan(HISTORIES / 10);
        assertThat(decided[1]).isGreaterThan(HISTORIES / 20);
    }
}
