package dev.ordeal.checker.linear;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.linear.RandomHistories.Shape;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import java.util.Arrays;
import java.util.BitSet;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class RegisterChangesTest {
    private static final Model<?> REGISTER = Models.named("cas-register").orElseThrow();
    private static final Engine ENGINE = Engines.register("changes", "", RegisterChanges::decide);
    private static final int HISTORIES = Boolean.getBoolean("ordeal.nightly") ? 1_000_000 : 20_000;

    @Test
    void whatChangesTooOftenHasNoOrder() {
        int violated = 0;
        for (int number = 0; number < HISTORIES; number++) {
            SplittableRandom random = new SplittableRandom(31_000_000_011L + number);
            Shape shape =
                    new Shape(2 + random.nextInt(2), 4 + random.nextInt(5), 25, random.nextInt(40));
            History history =
                    RandomHistories.of(REGISTER, RandomHistories.register(2, true), shape, random);
            for (Part part : Part.split(history, REGISTER)) {
                if (ENGINE.decide(part, REGISTER, Bounds.defaults().start())
                        instanceof Decision.NotLinearizable(String sentence, int[] core)) {
                    violated++;
                    BitSet proof = new BitSet();
                    Arrays.stream(core).forEach(proof::set);
                    assertThat(BruteForce.linearizable(history, REGISTER, proof::get))
                            .as("history %s: %s %s", number, sentence, proof)
                            .isFalse();
                }
            }
        }
        assertThat(violated).isGreaterThan(HISTORIES / 100);
    }

    /// Forty lost compare-and-sets explain forty changes of what one client reads, and not one more.
    @Test
    void manyLostCompareAndSetsAreCounted() {
        for (int changes = 40; changes <= 41; changes++) {
            StringBuilder script = new StringBuilder("p1 write - 0  0..1  ok\n");
            for (int i = 0; i < 40; i++) {
                script.append(
                        "p%s cas - %s %s  2..  unknown%n".formatted(100 + i, i % 2, 1 - i % 2));
            }
            for (int i = 0; i <= changes; i++) {
                script.append(
                        "p1 read -  %s..%s  ok %s%n".formatted(10 + 2 * i, 11 + 2 * i, i % 2));
            }
            assertThat(
                            Linearizability.check(
                                            Script.history(script.toString()),
                                            REGISTER,
                                            Bounds.defaults())
                                    .getFirst()
                                    .decision())
                    .isInstanceOf(
                            changes == 40
                                    ? Decision.Linearizable.class
                                    : Decision.NotLinearizable.class);
        }
    }
}
