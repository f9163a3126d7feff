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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares the engines for lists and watches, which reduce a history to one of a register, with trying all orders.
class RegisterTranslationTest {
    private static final int HISTORIES = Boolean.getBoolean("ordeal.nightly") ? 300_000 : 6_000;

    @Test
    void listsWithUniqueElementsAgreeWithTryingAllOrders() {
        compare(
                "kv-lists",
                AppendedLists::decide,
                (random, number) ->
                        switch (random.nextInt(7)) {
                            case 0 -> new Ask("delete", null);
                            case 1, 2, 3 -> new Ask("append", "e" + number);
                            default ->
                                    new Ask(
                                            "read",
                                            null,
                                            state -> state == Absent.ABSENT ? null : state);
                        });
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 100})
    void watchesAgreeWithTryingAllOrders(int differentValues) {
        compare(
                "watch",
                WatchedValues::decide,
                (random, number) -> {
                    int skipped = random.nextInt(3);
                    Long revision =
                            random.nextInt(4) == 0 ? Long.valueOf(1 + random.nextInt(4)) : null;
                    return switch (random.nextInt(8)) {
                        case 0, 1 ->
                                new Ask(
                                        "get",
                                        null,
                                        state ->
                                                state instanceof List<?> values && !values.isEmpty()
                                                        ? values.getLast()
                                                        : null);
                        case 2, 3, 4 ->
                                new Ask(
                                        "watch",
                                        revision,
                                        state -> ((List<?>) state).stream().skip(skipped).toList());
                        default -> new Ask("put", "v" + number % differentValues);
                    };
                });
    }

    private static void compare(String name, Engine.Algorithm engine, Calls calls) {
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
            History history = RandomHistories.of(model, calls, shape, random);
            for (Part part : Part.split(history, model)) {
                Decision decision = engine.decide(part, model, Bounds.defaults().start());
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
                            .as("the core of seed " + seed)
                            .isFalse();
                }
            }
        }
        assertThat(valid).isGreaterThan(HISTORIES / 4);
        assertThat(violated).isGreaterThan(HISTORIES / 60);
        assertThat(valid + violated).isGreaterThan(HISTORIES * 3 / 4);
    }
}
