package dev.ordeal.checker.linear;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.data.RotatingWindow;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.linear.Linearizability.PartResult;
import dev.ordeal.checker.linear.RandomHistories.Calls;
import dev.ordeal.checker.linear.RandomHistories.Shape;
import dev.ordeal.checker.model.Absent;
import dev.ordeal.checker.model.AppendList;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.KeyValue;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Register;
import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the cores of histories with up to 200 operations. The verifier confirms each core, and for each of its operations there is
/// an order of the rest.
@Tag("landing")
class SmallCoresTest {
    private static final RotatingWindow WINDOW =
            RotatingWindow.of("histories with small cores", 20_000, 400);
    private static final int HISTORIES = WINDOW.size();

    /// Minimizing needs time, which a busy machine may not have.
    private static final Bounds PATIENT =
            Bounds.defaults()
                    .withTime(Duration.ofMinutes(10))
                    .withExplainTime(Duration.ofMinutes(10));

    /// Without one operation of the core, there must be an order of the others with operations that may have happened. The search
    /// for it has a bound, and the order is replayed.
    private static final Bounds WITHOUT_ONE = Bounds.defaults().withSteps(20_000_000);

    private int violated;
    private int largest;

    @Test
    void ofRegistersWhoseValuesAreWrittenOnceHaveAtMostSixOperations() {
        each(HISTORIES, new Register("register"), RandomHistories.register(0, true));
        each(HISTORIES, new Register("register"), RandomHistories.register(0, false));
        assertThat(violated).isGreaterThan(HISTORIES / 2);
        assertThat(largest).isBetween(2, 6);
    }

    @Test
    void ofListsWhoseElementsAreAppendedOnceHaveAtMostSixOperations() {
        each(HISTORIES, new AppendList("append-list"), RandomHistories.appendList(0));
        assertThat(violated).isGreaterThan(HISTORIES / 10);
        assertThat(largest).isBetween(2, 6);
    }

    /// A removed write may have happened late, so a core needs all writes of a value that is written often.
    @Test
    void ofRegistersWithFewValuesHaveNoneToSpare() {
        each(HISTORIES / 8, new Register("register"), RandomHistories.register(5, true));
        assertThat(violated).isGreaterThan(HISTORIES / 32);
    }

    @Test
    void ofTextsOfFewLettersHaveNoneToSpare() {
        // For longer histories, minimizing can take longer than a test may.
        each(HISTORIES / 4, 50, new KeyValue("kv", Absent.ABSENT), RandomHistories.keyValue(3));
        assertThat(violated).isPositive();
    }

    private void each(int histories, Model<?> model, Calls calls) {
        each(histories, 200, model, calls);
    }

    private void each(int histories, int maxOperations, Model<?> model, Calls calls) {
        for (int number = WINDOW.from(); number < WINDOW.from() + histories; number++) {
            SplittableRandom random = new SplittableRandom(77_000_000_007L + number);
            Shape shape =
                    new Shape(
                            2 + random.nextInt(6),
                            10 + random.nextInt(maxOperations - 9),
                            1 + random.nextInt(3),
                            random.nextInt(3) * 5);
            History history = RandomHistories.of(model, calls, shape, random);
            PartResult result = Linearizability.check(history, model, PATIENT).get(0);
            if (result.decision()
                    instanceof Decision.NotLinearizable(String sentence, int[] core)) {
                violated++;
                // The search proves violations by refused compare-and-sets, whose cores can be
                // larger.
                if (!result.engine().equals("search")) {
                    largest = Math.max(largest, core.length);
                }
                holds("history " + number, history, model, core);
            }
        }
        System.out.printf(
                "%s: %s of %s violated, largest core of another engine than the search %s%n",
                model.name(), violated, histories, largest);
    }

    private void holds(String name, History history, Model<?> model, int[] core) {
        Part part = Part.split(history, model)[0];
        int[] all = IntStream.range(0, part.size()).toArray();
        assertThat(CoreVerifier.refute(history, model, core))
                .as(name + ": the core " + Arrays.toString(core))
                .isEmpty();
        for (int without : core) {
            BitSet others = new BitSet();
            Arrays.stream(core).filter(i -> i != without).map(part::place).forEach(others::set);
            if (others.isEmpty()) {
                continue;
            }
            Part fewer = part.weakened(all, others);
            Decision decision = Search.decide(fewer, model, WITHOUT_ONE.start());
            boolean needed =
                    decision instanceof Decision.Linearizable(int[] order)
                            && replays(fewer, model, order);
            assertThat(needed)
                    .as(
                            "%s: the core %s needs %s, but without it there is %s",
                            name, Arrays.toString(core), without, decision)
                    .isTrue();
        }
    }

    /// Whether an order contains all required operations, respects real time, and is accepted by the model.
    private static <S> boolean replays(Part part, Model<S> model, int[] order) {
        List<Integer> places = Arrays.stream(order).map(part::place).boxed().toList();
        BitSet placed = new BitSet();
        int latest = -1;
        S state = model.initial();
        for (int i : places) {
            if (placed.get(i) || part.returnRank(i) < latest) {
                return false;
            }
            placed.set(i);
            latest = Math.max(latest, part.invokeRank(i));
            state = model.step(state, Call.of(part.history(), part.operation(i))).orElse(null);
            if (state == null) {
                return false;
            }
        }
        return IntStream.range(0, part.size()).noneMatch(i -> part.required(i) && !placed.get(i));
    }
}
