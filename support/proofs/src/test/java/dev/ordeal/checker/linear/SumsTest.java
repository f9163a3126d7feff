package dev.ordeal.checker.linear;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.linear.RandomHistories.Ask;
import dev.ordeal.checker.linear.RandomHistories.Calls;
import dev.ordeal.checker.linear.RandomHistories.Shape;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Counter;
import dev.ordeal.checker.model.Model;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.LongBinaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Holds the searches and proofs for states that are numbers against all orders.
@Tag("landing")
class SumsTest {
    private static final int HISTORIES =
            Integer.getInteger(
                    "ordeal.histories", Boolean.getBoolean("ordeal.nightly") ? 300_000 : 2_000);

    private static final Counter COUNTER = new Counter("counter");

    private static Budget budget() {
        return Bounds.defaults().start();
    }

    private static Calls calls(int lowestAmount) {
        return (random, number) -> {
            long amount = random.nextLong(lowestAmount, 5);
            return switch (random.nextInt(6)) {
                case 0, 1 -> new Ask("read", null, state -> state);
                case 2 -> new Ask("add-and-get", amount, state -> (Long) state + amount);
                default -> new Ask("add", amount);
            };
        };
    }

    private static History draw(Model<?> model, int lowestAmount, int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Shape shape =
                new Shape(
                        random.nextInt(1, 6),
                        random.nextInt(3, 10),
                        30 * random.nextInt(3),
                        15 * random.nextInt(3));
        return RandomHistories.of(model, calls(lowestAmount), shape, random);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -4})
    void theBeamOfCountersFindsNearlyEveryOrderAndNoWrongOne(int lowestAmount) {
        int missed = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            History history = draw(COUNTER, lowestAmount, seed);
            for (Part part : Part.split(history, COUNTER)) {
                Decision decision =
                        CounterOps.read(part, COUNTER, budget())
                                .map(ops -> new CounterBeam(part, COUNTER, ops, budget()).finish())
                                .orElse(new Decision.Unfit("an answer is no number"));
                if (decision instanceof Decision.Linearizable(int[] order)) {
                    assertThat(Verifier.refute(part, COUNTER, order, budget()))
                            .as("seed " + seed)
                            .isEmpty();
                } else {
                    assertThat(decision).as("seed " + seed).isInstanceOf(Decision.Unfit.class);
                    missed += BruteForce.linearizable(history, COUNTER) ? 1 : 0;
                }
            }
        }
        assertThat(missed).isLessThan(HISTORIES / 200);
    }

    @Test
    void theBoundsOfACounterProveManyViolations() {
        assertThat(countProved(COUNTER)).isGreaterThan(HISTORIES / 10);
    }

    @Test
    void theBoundsOfAUsersBalanceProveManyViolations() {
        assertThat(countProved(own((state, amount) -> state + amount)))
                .isGreaterThan(HISTORIES / 10);
    }

    @Test
    void anAmountThatIsSometimesIgnoredIsNoReasonToAccuse() {
        Model<Long> limited = own((state, amount) -> state + amount > 4 ? state : state + amount);

        assertThat(countProved(limited)).isGreaterThan(HISTORIES / 10);
    }

    @Test
    void modelsThatOnlyLookLikeSumsAreNotAccused() {
        assertThat(countProved(own((state, amount) -> Math.min(5, state + amount)))).isPositive();
        assertThat(countProved(own((state, amount) -> state == 3 ? 9 : state + amount)))
                .isPositive();
        assertThat(countProved(own((state, amount) -> amount))).isPositive();
    }

    @Test
    void aModelMayAssertWhatHoldsInEveryOrder() {
        Model<Long> asserting =
                Model.of(
                        "asserting",
                        0L,
                        (state, call) -> {
                            if (state < 0) {
                                throw new AssertionError("a negative balance");
                            }
                            return step(Long::sum, state, call);
                        });

        assertThat(countProved(asserting)).isGreaterThan(HISTORIES / 10);
    }

    /// A number without hints that must not fall below zero, and whose step function does not expect that it has.
    private static Model<Long> own(LongBinaryOperator change) {
        return Model.of("own", 0L, (state, call) -> step(change, state, call));
    }

    private static Optional<Long> step(LongBinaryOperator change, long state, Call call) {
        if (state < 0) {
            throw new IllegalStateException("a negative balance");
        }
        if (call.f().equals("read")) {
            return Optional.of(state).filter(call::couldAnswer);
        }
        long amount = Objects.requireNonNull(call.argument(Long.class));
        boolean fits = call.f().equals("add") || call.couldAnswer(state + amount);
        return Optional.of(change.applyAsLong(state, amount)).filter(next -> fits && next >= 0);
    }

    /// Counts the histories in which the bounds prove a violation, and checks that each has one.
    private static int countProved(Model<Long> model) {
        int proved = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            History history = draw(model, -3, seed);
            for (Part part : Part.split(history, model)) {
                if (new SumBounds(part, model, budget()).finish()
                        instanceof Decision.NotLinearizable(var sentence, int[] evidence)) {
                    proved++;
                    assertThat(BruteForce.linearizable(history, model))
                            .as("seed %s: %s", seed, sentence)
                            .isFalse();
                }
            }
        }
        return proved;
    }
}
