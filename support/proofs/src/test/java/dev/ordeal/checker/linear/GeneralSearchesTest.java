package dev.ordeal.checker.linear;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.linear.RandomHistories.Ask;
import dev.ordeal.checker.linear.RandomHistories.Calls;
import dev.ordeal.checker.linear.RandomHistories.Shape;
import dev.ordeal.checker.model.Model;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compares each general search with trying all orders. The models are random automata without hints, in which an operation often changes
/// nothing in most states but does in one. So guesses about them go wrong.
@Tag("landing")
class GeneralSearchesTest {
    private static final int HISTORIES = Boolean.getBoolean("ordeal.nightly") ? 500_000 : 8_000;
    private static final int STATES = 4;
    private static final int OPERATIONS = 4;

    private record Case(int seed, Model<Long> model, Part part, boolean isValid) {
        /// Pauses the search often, and checks whatever it decides.
        Decision decide(Turns.Starter starter) {
            Resumable search = starter.start(part, model, Bounds.defaults().start());
            Decision decision = null;
            while (decision == null) {
                decision = search.resume(search.work() + 30);
            }
            verify(decision);
            return decision;
        }

        void verify(@Nullable Decision decision) {
            if (decision instanceof Decision.Linearizable(int[] order)) {
                assertThat(Verifier.refute(part, model, order, Bounds.defaults().start()))
                        .as("seed " + seed)
                        .isEmpty();
            } else if (decision instanceof Decision.NotLinearizable) {
                assertThat(isValid).as("seed " + seed).isFalse();
            }
        }

        void decideWithCore(Turns.Starter starter) {
            Decision decision = decide(starter);
            assertThat(decision).as("seed " + seed).isNotInstanceOf(Decision.Unfit.class);
            if (decision instanceof Decision.NotLinearizable(var sentence, int[] core)) {
                assertThat(
                                BruteForce.linearizable(
                                        part.history(),
                                        model,
                                        i -> Arrays.binarySearch(core, i) >= 0))
                        .as("the core of seed " + seed)
                        .isFalse();
            }
        }
    }

    @Test
    void theSearchIsExactAlthoughItGuessesReads() {
        forEachCase(each -> each.decideWithCore(Search::start));
    }

    @Test
    void porcupinesOrderIsExactAlthoughItSkipsAlternativesOfReads() {
        forEachCase(each -> each.decideWithCore(Porcupine::start));
    }

    @Test
    void theBeamFindsAlmostEveryOrderAndNoWrongOne() {
        int[] missed = {0};
        forEachCase(each ->
                missed[0] +=
                        each.decide(Beam::new) instanceof Decision.Unfit && each.isValid ? 1 : 0);
        assertThat(missed[0]).isLessThan(HISTORIES / 50);
    }

    /// On a history without an order it would go on for long, so its work is limited.
    @Test
    void theLocalSearchFindsMostOrdersAndNoWrongOne() {
        int[] missed = {0};
        forEachCase(each -> {
            Resumable search = new LocalSearch(each.part, each.model, Bounds.defaults().start());
            Decision decision = search.resume(each.isValid ? 200_000 : 5_000);
            each.verify(decision);
            missed[0] += each.isValid && !(decision instanceof Decision.Linearizable) ? 1 : 0;
        });
        assertThat(missed[0]).isLessThan(HISTORIES / 50);
    }

    @Test
    void theBeamOrdersTheAppendsOfManyClientsWithoutAHint() {
        Model<String> text =
                Model.of(
                        "text",
                        "",
                        (state, call) ->
                                call.f().equals("append")
                                        ? Optional.of(state + call.argument() + ";")
                                        : Optional.of(state).filter(call::couldAnswer));
        Model<List<Object>> list =
                Model.of(
                        "list",
                        List.of(),
                        (state, call) ->
                                call.f().equals("append")
                                        ? Optional.of(
                                                Stream.concat(
                                                                state.stream(),
                                                                Stream.of(call.argument()))
                                                        .toList())
                                        : Optional.of(state).filter(call::couldAnswer));
        for (Model<?> model : List.of(text, list)) {
            for (int seed = 0; seed < 3; seed++) {
                History history =
                        RandomHistories.of(
                                model,
                                RandomHistories.appendList(0),
                                new Shape(15, 400, 0, 0),
                                new SplittableRandom(seed));
                Part part = Part.whole(history);

                assertThat(new Beam(part, model, Bounds.defaults().start()).resume(5_000_000))
                        .as("%s, seed %s", model.name(), seed)
                        .isInstanceOfSatisfying(
                                Decision.Linearizable.class,
                                found ->
                                        assertThat(
                                                        Verifier.refute(
                                                                part,
                                                                model,
                                                                found.order(),
                                                                Bounds.defaults().start()))
                                                .isEmpty());
            }
        }
    }

    @Test
    void thePossibleStatesProveMostViolationsAndAccuseNoValidHistory() {
        int[] missed = {0};
        forEachCase(each ->
                missed[0] +=
                        each.decide(PossibleStates::new) instanceof Decision.Unfit && !each.isValid
                                ? 1
                                : 0);
        assertThat(missed[0]).isLessThan(HISTORIES / 10);
    }

    private static void forEachCase(Consumer<Case> test) {
        int violated = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Model<Long> model = drawAutomaton(random);
            Shape shape =
                    new Shape(
                            2 + random.nextInt(4),
                            3 + random.nextInt(7),
                            random.nextInt(3) * 30,
                            random.nextInt(3) * 12);
            History history = RandomHistories.of(model, calls(), shape, random);
            boolean isValid = BruteForce.linearizable(history, model);
            violated += isValid ? 0 : 1;
            for (Part part : Part.split(history, model)) {
                test.accept(new Case(seed, model, part, isValid));
            }
        }
        assertThat(violated).isGreaterThan(HISTORIES / 10);
    }

    private static Model<Long> drawAutomaton(SplittableRandom random) {
        long[][] next = new long[OPERATIONS][STATES];
        for (long[] row : next) {
            Arrays.setAll(row, state -> random.nextBoolean() ? state : random.nextInt(STATES));
        }
        return Model.of(
                "automaton",
                0L,
                (state, call) -> {
                    long after =
                            call.f().equals("read")
                                    ? state
                                    : next[Integer.parseInt(call.f())][state.intValue()];
                    return call.couldAnswer(state) ? Optional.of(after) : Optional.empty();
                });
    }

    /// Reads, and operations of which half return the state that they found.
    private static Calls calls() {
        return (random, number) -> {
            int operation = random.nextInt(OPERATIONS + 2);
            String f = operation < OPERATIONS ? String.valueOf(operation) : "read";
            return operation < OPERATIONS / 2 ? new Ask(f, null) : new Ask(f, null, state -> state);
        };
    }
}
