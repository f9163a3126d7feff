package dev.ordeal.checker.linear;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.linear.RandomHistories.Ask;
import dev.ordeal.checker.linear.RandomHistories.Calls;
import dev.ordeal.checker.linear.RandomHistories.Shape;
import dev.ordeal.checker.model.Absent;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares the engine for appends with trying all orders. Some of the texts are digits, or can be composed in several ways.
class AppendedTextsTest {
    private static final int HISTORIES = Boolean.getBoolean("ordeal.nightly") ? 300_000 : 6_000;

    private static final List<List<String>> TEXTS =
            List.of(
                    List.of("a", "b", "c", "d", "e", "f", "g", "h", "i"),
                    List.of("1", "2", "12", "21", "3", "13", "4", "", "11"));

    @ParameterizedTest
    @ValueSource(strings = {"kv", "kv-append", "kv from a"})
    void agreesWithTryingAllOrders(String name) {
        Model<?> model = Models.named(name).orElseThrow();
        int valid = 0;
        int violated = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Shape shape =
                    new Shape(
                            2 + random.nextInt(3),
                            3 + random.nextInt(7),
                            random.nextInt(3) * 25,
                            random.nextInt(3) * 12);
            History history = RandomHistories.of(model, calls(TEXTS.get(seed % 2)), shape, random);
            Part part = Part.split(history, model)[0];
            Decision decision = AppendedTexts.decide(part, model, Bounds.defaults().start());
            if (decision instanceof Decision.Linearizable(int[] order)) {
                valid++;
                assertThat(Verifier.refute(part, model, order, Bounds.defaults().start()))
                        .as("seed " + seed)
                        .isEmpty();
            } else if (decision instanceof Decision.NotLinearizable(var sentence, int[] core)) {
                violated++;
                assertThat(
                                BruteForce.linearizable(
                                        history,
                                        model,
                                        i -> Arrays.stream(core).anyMatch(c -> c == i)))
                        .as("seed " + seed)
                        .isFalse();
            }
        }
        assertThat(valid).isGreaterThan(HISTORIES / 4);
        assertThat(violated).isGreaterThan(HISTORIES / 60);
    }

    private static Calls calls(List<String> texts) {
        return (random, number) ->
                switch (random.nextInt(7)) {
                    case 0 -> new Ask("put", texts.get(number));
                    case 1, 2, 3 -> new Ask("append", texts.get(number));
                    default ->
                            new Ask(
                                    "get",
                                    null,
                                    state -> state == Absent.ABSENT ? null : state.toString());
                };
    }
}
