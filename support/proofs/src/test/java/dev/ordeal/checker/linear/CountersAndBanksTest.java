package dev.ordeal.checker.linear;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.data.RotatingWindow;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.linear.RandomHistories.Ask;
import dev.ordeal.checker.linear.RandomHistories.Calls;
import dev.ordeal.checker.linear.RandomHistories.Shape;
import dev.ordeal.checker.model.Bank;
import dev.ordeal.checker.model.Counter;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Holds the engines of counters and banks, and the verifiers of their proofs, against all orders. Few accounts with little money
/// make equal sums and overdrafts frequent. Longer histories are compared with the general search.
@Tag("landing")
class CountersAndBanksTest {
    private static final RotatingWindow WINDOW =
            RotatingWindow.of("random histories of each counter and bank", 100_000, 3_000);
    private static final String BALANCES = " from {\"a\":2,\"b\":1,\"c\":2}";
    private static final int MAX_FOR_ALL_ORDERS = 9;

    private static Model<?> model(String name) {
        return Models.named(name).orElseThrow();
    }

    private static History history(Model<?> object, Calls calls, int number) {
        SplittableRandom random = new SplittableRandom(number);
        int size =
                number % 10 == 0
                        ? random.nextInt(10, 30)
                        : random.nextInt(4, MAX_FOR_ALL_ORDERS + 1);
        return RandomHistories.of(
                object,
                calls,
                new Shape(
                        random.nextInt(1, 6), size, 20 * random.nextInt(3), 15 * random.nextInt(3)),
                random);
    }

    private static Budget budget() {
        return Bounds.defaults().start();
    }

    private static boolean hasOrder(Part part, Model<?> model) {
        return part.history().size() <= MAX_FOR_ALL_ORDERS
                ? BruteForce.linearizable(part.history(), model)
                : Engines.SEARCH.decide(part, model, budget()) instanceof Decision.Linearizable;
    }

    /// @param proves the verifier of the engine's evidence
    private static void compare(
            String engine,
            Model<?> object,
            Model<?> model,
            Calls calls,
            int percentUnfit,
            BiPredicate<History, int[]> proves) {
        int unfit = 0;
        int violated = 0;
        for (int number : WINDOW.numbers().toArray()) {
            History history = history(object, calls, number);
            for (Part part : Part.split(history, model)) {
                switch (Engines.named(engine).orElseThrow().decide(part, model, budget())) {
                    case Decision.Linearizable(int[] order) -> {
                        assertThat(Verifier.refute(part, model, order, budget()))
                                .as("history " + number)
                                .isEmpty();
                        SplittableRandom random = new SplittableRandom(number);
                        int[] some =
                                IntStream.range(0, part.size())
                                        .filter(i -> part.required(i) && random.nextInt(5) > 0)
                                        .map(part::operation)
                                        .toArray();
                        assertThat(some.length > 0 && proves.test(history, some))
                                .as("false proof of " + number)
                                .isFalse();
                    }
                    case Decision.NotLinearizable(String sentence, int[] evidence) -> {
                        violated++;
                        assertThat(hasOrder(part, model))
                                .as("history %s: %s", number, sentence)
                                .isFalse();
                        assertThat(proves.test(history, Arrays.stream(evidence).sorted().toArray()))
                                .as("proof of " + number)
                                .isTrue();
                    }
                    default -> unfit++;
                }
            }
        }
        assertThat(violated).isGreaterThan(WINDOW.size() / 20);
        assertThat(unfit).isLessThanOrEqualTo(WINDOW.size() * percentUnfit / 100);
    }

    @ParameterizedTest
    @CsvSource({
        "counter, 1, false, 0",
        "counter from 2, 1, false, 0",
        "counter, 3, false, 25",
        "counter, 1, true, 5"
    })
    void countersAgreeWithAllOrders(String name, int maxAmount, boolean hasSums, int percentUnfit) {
        Counter counter = (Counter) model(name);
        Calls calls =
                (random, number) -> {
                    long amount = 1L + random.nextInt(maxAmount);
                    if (random.nextBoolean()) {
                        return new Ask("read", null, count -> count);
                    }
                    return hasSums && random.nextBoolean()
                            ? new Ask("add-and-get", amount, count -> (Long) count + amount)
                            : new Ask("add", amount);
                };
        compare(
                "counter-bounds",
                counter,
                counter,
                calls,
                percentUnfit,
                (history, core) -> {
                    boolean holds = CounterProof.holds(history, counter, core);
                    if (holds && history.size() <= MAX_FOR_ALL_ORDERS) {
                        assertThat(
                                        BruteForce.linearizable(
                                                history,
                                                counter,
                                                i -> Arrays.binarySearch(core, i) >= 0))
                                .isFalse();
                    }
                    return holds;
                });
    }

    @ParameterizedTest
    @CsvSource({
        "bank, bank, true, 3",
        "bank, bank, false, 10",
        "overdraft-bank, overdraft-bank, true, 0",
        "overdraft-bank, bank, true, 70"
    })
    void banksAgreeWithAllOrders(String object, String name, boolean knowsStart, int percentUnfit) {
        Bank bank = (Bank) model(knowsStart ? name + BALANCES : name);
        List<String> accounts = List.of("a", "b", "c");
        Calls calls =
                (random, number) ->
                        random.nextBoolean()
                                ? new Ask(
                                        "read",
                                        null,
                                        state -> new TreeMap<>(((Bank.Accounts) state).amounts()))
                                : new Ask(
                                        "transfer",
                                        Map.of(
                                                "from",
                                                accounts.get(random.nextInt(3)),
                                                "to",
                                                accounts.get(random.nextInt(3)),
                                                "amount",
                                                1L + random.nextInt(2)));
        compare(
                "bank-reads",
                model(object + BALANCES),
                bank,
                calls,
                percentUnfit,
                (history, window) -> BankProof.holds(history, bank, window, budget()));
    }

    private static void call(
            HistoryBuilder builder,
            AtomicLong clock,
            String f,
            @Nullable Object argument,
            @Nullable Object answer) {
        builder.invoke(
                clock.incrementAndGet(), "p", f, null, new Result.Value(argument), null, null);
        builder.ok(clock.incrementAndGet(), "p", new Result.Value(answer));
    }

    private static Evidence evidence(History history, String model) {
        Verdict verdict =
                new Judge()
                        .linearizable("test", history, model(model), Bounds.defaults())
                        .verdict();
        return ((Verdict.Violated) verdict).evidence().getFirst();
    }

    @Test
    void aLateLostIncrementIsProvedByItsNeighbours() {
        HistoryBuilder builder = new HistoryBuilder();
        AtomicLong clock = new AtomicLong();
        for (long process = 0; process < 20_000; process++) {
            builder.invoke(
                    clock.incrementAndGet(),
                    process,
                    "add",
                    null,
                    new Result.Value(1L),
                    null,
                    null);
        }
        call(builder, clock, "read", null, 12_000L);
        call(builder, clock, "add", 1L, null);
        call(builder, clock, "read", null, 12_000L);
        History history = builder.build();

        assertThat(evidence(history, "counter").sentence())
                .isEqualTo(
                        "impossible count: process p read 12000, then 1 change succeeded (add 1 by process p), and then process p read 12000");
        assertThat(
                        CoreVerifier.refute(
                                history, model("counter"), new int[] {20_000, 20_001, 20_002}))
                .isEmpty();
    }

    @Test
    void aLateLostTransferIsProvedByItsNeighbours() {
        HistoryBuilder builder = new HistoryBuilder();
        AtomicLong clock = new AtomicLong();
        for (int round = 0; round <= 100; round++) {
            call(builder, clock, "transfer", Map.of("from", 1L, "to", 0L, "amount", 2L), null);
            call(builder, clock, "read", null, List.of(5L, 5L));
            call(builder, clock, "transfer", Map.of("from", 0L, "to", 1L, "amount", 2L), null);
        }
        call(builder, clock, "read", null, List.of(5L, 5L));
        History history = builder.build();

        Evidence evidence = evidence(history, "bank");
        assertThat(evidence.operations()).containsExactly(301, 302, 303);
        assertThat(evidence.sentence())
                .isEqualTo(
                        "impossible balance: process p read [5, 5], then 1 transfer succeeded (2 from 0 to 1), which gives {\"0\"=3, \"1\"=7}, but then process p read [5, 5]");
        Predicate<int[]> holds =
                window -> BankProof.holds(history, (Bank) model("bank"), window, budget());
        assertThat(holds)
                .accepts(new int[] {301, 302, 303})
                .rejects(
                        new int[] {301, 303}, new int[] {302, 303}, new int[] {298, 299, 300, 301});
    }

    /// The second read is stale, which only the first transfer shows. The slow read is wrong in any case, but returns later.
    @Test
    void aProofThatNeedsEarlierTransfersHoldsBesideALaterWrongRead() {
        HistoryBuilder builder = new HistoryBuilder();
        AtomicLong clock = new AtomicLong();
        Map<String, Long> stale = Map.of("a", 1L, "b", 2L, "c", 2L);
        call(builder, clock, "transfer", Map.of("from", "a", "to", "b", "amount", 1L), null);
        for (String process : List.of("first", "slow")) {
            builder.invoke(
                    clock.incrementAndGet(),
                    process,
                    "read",
                    null,
                    new Result.Value(null),
                    null,
                    null);
        }
        call(builder, clock, "transfer", Map.of("from", "b", "to", "c", "amount", 1L), null);
        builder.ok(clock.incrementAndGet(), "first", new Result.Value(stale));
        call(builder, clock, "read", null, stale);
        builder.ok(clock.incrementAndGet(), "slow", new Result.Value(Map.of("a", 2L)));
        Bank bank = (Bank) model("bank" + BALANCES);

        assertThat(BankProof.holds(builder.build(), bank, new int[] {1, 2, 3, 4}, budget()))
                .isTrue();
    }
}
