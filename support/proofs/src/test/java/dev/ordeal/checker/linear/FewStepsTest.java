package dev.ordeal.checker.linear;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.linear.RandomHistories.Ask;
import dev.ordeal.checker.linear.RandomHistories.Calls;
import dev.ordeal.checker.linear.RandomHistories.Shape;
import dev.ordeal.checker.model.Bank;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Valid histories of many busy clients take a few steps for each operation.
final class FewStepsTest {
    private static final int OPERATIONS = 5_000;

    @Test
    void theTransfersBeforeAReadAreFoundAtOnce() {
        Map<String, Long> balances = new HashMap<>();
        "abcdefgh".chars().forEach(name -> balances.put(Character.toString(name), 10_000L));
        Calls calls =
                (random, number) ->
                        random.nextBoolean()
                                ? new Ask("read", null, FewStepsTest::balances)
                                : new Ask(
                                        "transfer",
                                        Map.of(
                                                "from", Character.toString('a' + random.nextInt(8)),
                                                "to", Character.toString('a' + random.nextInt(8)),
                                                "amount", random.nextLong(1, 6)));
        Bank bank = new Bank("bank", new Bank.Accounts(true, balances));
        assertThat(decide(Engines.SEARCH, bank, calls, 40))
                .isInstanceOf(Decision.Linearizable.class);
    }

    private static Object balances(Object state) {
        return new TreeMap<>(((Bank.Accounts) state).amounts());
    }

    @Test
    void transactionsOfOtherKeysAreNotTriedInAllOrders() {
        Calls calls =
                (random, number) -> {
                    long key = random.nextInt(20);
                    return random.nextBoolean()
                            ? new Ask("txn", List.of(List.of("w", key, (long) number)))
                            : new Ask("read", null, state -> RandomHistories.one(state, key));
                };
        Model<?> registers = Models.named("multi-register").orElseThrow();
        assertThat(decide(Engines.SEARCH, registers, calls, 10))
                .isInstanceOf(Decision.Linearizable.class);
    }

    @Test
    void changesAreCountedInAFewPasses() {
        Engine changes = Engines.register("changes", "", RegisterChanges::decide);
        Model<?> register = Models.named("register").orElseThrow();
        assertThat(decide(changes, register, RandomHistories.register(2, false), 100))
                .isInstanceOf(Decision.Unfit.class);
    }

    private static Decision decide(Engine engine, Model<?> model, Calls calls, long stepsEach) {
        Shape shape = new Shape(16, OPERATIONS, 0, 0);
        History history = RandomHistories.of(model, calls, shape, new SplittableRandom(1));
        Bounds bounds = Bounds.defaults().withSteps(stepsEach * OPERATIONS);
        return engine.decide(Part.whole(history), model, bounds.start());
    }
}
