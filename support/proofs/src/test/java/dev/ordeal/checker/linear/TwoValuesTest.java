package dev.ordeal.checker.linear;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.data.RotatingWindow;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.linear.RandomHistories.Shape;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class TwoValuesTest {
    private static final RotatingWindow WINDOW =
            RotatingWindow.of("registers of two values", 2_000_000, 40_000);
    private static final List<Model<?>> REGISTERS =
            List.of(
                    Models.named("cas-register").orElseThrow(),
                    Models.named("cas-register from 0").orElseThrow());

    @Test
    void decidesAsTrialOfAllOrdersDoes() {
        int valid = 0;
        int violated = 0;
        for (int number : WINDOW.numbers().toArray()) {
            SplittableRandom random = new SplittableRandom(47_000_000_003L + number);
            Model<?> register = REGISTERS.get(number % 2);
            Shape shape =
                    new Shape(2 + random.nextInt(4), 3 + random.nextInt(6), 25, random.nextInt(40));
            History history =
                    RandomHistories.of(register, RandomHistories.register(2, true), shape, random);
            for (Part part : Part.split(history, register)) {
                Decision decision =
                        Engines.SEARCH.decide(part, register, Bounds.defaults().start());
                boolean expected = BruteForce.linearizable(history, register, i -> true);
                if (decision instanceof Decision.Linearizable(int[] order)) {
                    valid++;
                    assertThat(expected).as("history %s", number).isTrue();
                    assertThat(
                                    Verifier.refute(
                                            history,
                                            register,
                                            List.of(order),
                                            Bounds.defaults().start()))
                            .as("history %s", number)
                            .isEmpty();
                } else if (decision instanceof Decision.NotLinearizable) {
                    violated++;
                    assertThat(expected)
                            .as("history %s: %s", number, history.operations())
                            .isFalse();
                }
            }
        }
        assertThat(valid).isGreaterThan(WINDOW.size() / 10);
        assertThat(violated).isGreaterThan(WINDOW.size() / 10);
    }
}
