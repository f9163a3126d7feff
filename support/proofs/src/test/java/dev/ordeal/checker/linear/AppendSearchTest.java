package dev.ordeal.checker.linear;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.linear.RandomHistories.Ask;
import dev.ordeal.checker.linear.RandomHistories.Calls;
import dev.ordeal.checker.linear.RandomHistories.Shape;
import dev.ordeal.checker.model.Absent;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares the search for repeated appends with trying all orders, and on longer histories with the general search.
@Tag("landing")
class AppendSearchTest {
    private static final int HISTORIES = Boolean.getBoolean("ordeal.nightly") ? 200_000 : 3_000;

    /// These compose in several ways, and some look like numbers.
    private static final List<String> TEXTS = List.of("1", "2", "12", "a");

    @ParameterizedTest
    @ValueSource(strings = {"kv-lists", "append-list", "kv", "kv-append", "kv from a"})
    void agreesWithTryingAllOrders(String name) {
        Model<?> model = Models.named(name).orElseThrow();
        int valid = 0;
        int violated = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            History history = draw(name, 10, seed);
            for (Part part : Part.split(history, model)) {
                Decision decision = decide(part, model, seed);
                if (decision instanceof Decision.Linearizable) {
                    valid++;
                    assertEveryWindowHasAnOrder(part, model, seed);
                } else if (decision instanceof Decision.NotLinearizable(var sentence, int[] core)) {
                    violated++;
                    assertThat(
                                    BruteForce.linearizable(
                                            history, model, i -> Arrays.binarySearch(core, i) >= 0))
                            .as("the core of seed " + seed)
                            .isFalse();
                }
            }
        }
        assertThat(valid).isGreaterThan(HISTORIES / 4);
        assertThat(violated).isGreaterThan(HISTORIES / 60);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kv-lists", "kv-append"})
    void agreesWithTheGeneralSearchOnLongerHistories(String name) {
        Model<?> model = Models.named(name).orElseThrow();
        int violated = 0;
        for (int seed = 0; seed < HISTORIES / 5; seed++) {
            for (Part part : Part.split(draw(name, 40, seed), model)) {
                if (decide(part, model, seed) instanceof Decision.NotLinearizable) {
                    violated++;
                    assertThat(Search.decide(part, model, Bounds.defaults().start()))
                            .as("seed " + seed)
                            .isInstanceOf(Decision.NotLinearizable.class);
                }
            }
        }
        assertThat(violated).isGreaterThan(HISTORIES / 100);
    }

    /// Decides a part, and verifies an order.
    private static Decision decide(Part part, Model<?> model, int seed) {
        Budget budget = Bounds.defaults().start();
        Decision decision = AppendSearch.decide(part, model, budget);
        if (decision instanceof Decision.Linearizable(int[] order)) {
            assertThat(Verifier.refute(part, model, order, budget)).as("seed " + seed).isEmpty();
        }
        return decision;
    }

    /// A short history is decided before its search opens a window, so this tries the windows of a valid one directly.
    private static void assertEveryWindowHasAnOrder(Part part, Model<?> model, int seed) {
        Budget budget = Bounds.defaults().start();
        Deadlines deadlines = new Deadlines(part, budget);
        ReadTrie trie = ReadTrie.build(part, model, budget).orElseThrow();
        AppendMoves moves = new AppendMoves(part, trie, deadlines, budget);
        for (int level = 0; level < deadlines.count(); level++) {
            Deque<AppendPrefix> untried = new ArrayDeque<>(moves.listArbitrary(level));
            while (!untried.isEmpty() && untried.getLast().level < deadlines.count()) {
                untried.addAll(moves.listNext(untried.removeLast()));
            }
            assertThat(untried).as("level %s of seed %s", level, seed).isNotEmpty();
        }
    }

    private static History draw(String name, int maxOperations, int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Shape shape =
                new Shape(
                        2 + random.nextInt(5),
                        3 + random.nextInt(maxOperations - 2),
                        random.nextInt(3) * 250 / maxOperations,
                        random.nextInt(3) * 12);
        Calls calls = createCalls(name, 1 + random.nextInt(TEXTS.size()));
        return RandomHistories.of(Models.named(name).orElseThrow(), calls, shape, random);
    }

    private static Calls createCalls(String name, int differentTexts) {
        boolean hasResets = !name.equals("append-list");
        boolean hasPuts = hasResets && !name.equals("kv-lists");
        return (random, number) -> {
            String text = TEXTS.get(random.nextInt(differentTexts));
            int choice = random.nextInt(9);
            if (choice < 2 && hasResets) {
                return hasPuts && choice == 0 ? new Ask("put", text) : new Ask("delete", null);
            }
            return choice < 6
                    ? new Ask("append", text)
                    : new Ask("read", null, AppendSearchTest::toAnswer);
        };
    }

    private static @Nullable Object toAnswer(Object state) {
        if (state instanceof List<?>) {
            return state;
        }
        return state == Absent.ABSENT ? null : state.toString();
    }
}
