package dev.ordeal.checker.linear;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.linear.RandomHistories.Calls;
import dev.ordeal.checker.linear.RandomHistories.Shape;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("nightly")
class SequentialTest {
    private static final int HISTORIES = Boolean.getBoolean("ordeal.nightly") ? 300_000 : 6_000;

    @ParameterizedTest
    @ValueSource(strings = {"register", "cas-register", "queue", "append-list"})
    void agreesWithTryingAllOrders(String name) {
        Model<?> model = Models.named(name).orElseThrow();
        int violated = 0;
        int late = 0;
        for (int number = 0; number < HISTORIES; number++) {
            SplittableRandom random = new SplittableRandom(53_000_000_003L + number);
            Calls calls =
                    switch (name) {
                        case "queue" ->
                                RandomHistories.container("enqueue", "dequeue", number % 2 * 2);
                        case "append-list" -> RandomHistories.appendList(0);
                        default -> RandomHistories.register(number % 2 * 2, name.startsWith("cas"));
                    };
            Shape shape =
                    new Shape(
                            2 + random.nextInt(2),
                            3 + random.nextInt(6),
                            random.nextInt(3) * 12,
                            random.nextInt(3) * 12);
            History history = RandomHistories.of(model, calls, shape, random);
            Decision decision = Sequential.decide(history, model, Bounds.defaults().start());
            boolean expected = tryAll(history, model, i -> true);
            String what = name + " history " + number + ": " + decision;
            assertThat(decision instanceof Decision.Linearizable).as(what).isEqualTo(expected);
            if (decision instanceof Decision.NotLinearizable(var sentence, int[] core)) {
                violated++;
                BitSet proof = new BitSet();
                Arrays.stream(core).forEach(proof::set);
                assertThat(tryAll(history, model, proof::get)).as(what).isFalse();
            } else if (!BruteForce.linearizable(history, model)) {
                late++;
            }
        }
        assertThat(violated).isGreaterThan(HISTORIES / 200);
        assertThat(late).as("only sequentially consistent").isGreaterThan(HISTORIES / 200);
    }

    /// Two registers that are each sequentially consistent, but not together (Lamport's example of 1979, as in Dekker's algorithm).
    @Test
    void keysAreJudgedTogether() {
        String script =
                """
                p1 write x 1   0..10  ok
                p1 read  y    20..30  ok absent
                p2 write y 1   0..10  ok
                p2 read  x    20..30  ok absent
                """;
        Model<?> register = Models.named("register").orElseThrow();
        assertThat(Sequential.decide(Script.history(script), register, Bounds.defaults().start()))
                .isInstanceOf(Decision.NotLinearizable.class);
        assertThat(
                        Sequential.decide(
                                Script.history(
                                        script.replace(
                                                "read  x    20..30  ok absent",
                                                "read  x    20..30  ok 1")),
                                register,
                                Bounds.defaults().start()))
                .isInstanceOf(Decision.Linearizable.class);
    }

    interface Must {
        boolean beIn(int operation);
    }

    /// The oracle: all orders that keep the order of each process.
    static <S> boolean tryAll(History history, Model<S> model, Must must) {
        return from(history, model, must, new BitSet(), new HashMap<>());
    }

    private static <S> boolean from(
            History history, Model<S> model, Must must, BitSet done, Map<Object, S> states) {
        boolean all = true;
        for (int i = 0; i < history.size(); i++) {
            all &= done.get(i) || !required(history, must, i);
        }
        if (all) {
            return true;
        }
        for (int i = 0; i < history.size(); i++) {
            boolean possible = history.outcome(i) != Outcome.FAILED || history.observed(i);
            for (int j = 0; j < i; j++) {
                possible &=
                        !history.process(j).equals(history.process(i))
                                || done.get(j)
                                || !required(history, must, j);
            }
            if (!possible || done.get(i)) {
                continue;
            }
            Object key = Objects.requireNonNullElse(history.key(i), "");
            S state = states.getOrDefault(key, model.initial());
            Optional<S> next = model.step(state, Call.of(history, i));
            if (next.isPresent()) {
                done.set(i);
                states.put(key, next.get());
                if (from(history, model, must, done, states)) {
                    return true;
                }
                done.clear(i);
                states.put(key, state);
            }
        }
        return false;
    }

    private static boolean required(History history, Must must, int i) {
        return (history.outcome(i) == Outcome.OK || history.observed(i)) && must.beIn(i);
    }
}
