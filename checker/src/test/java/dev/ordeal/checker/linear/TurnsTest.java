package dev.ordeal.checker.linear;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TurnsTest {
    private static final Model<?> REGISTER = Models.named("register").orElseThrow();
    private static final Part PART =
            Part.split(
                    Script.history(
                            """
                            p1 write x 1   0..10  ok
                            p2 read  x    20..30  ok 1
                            """),
                    REGISTER)[0];

    private static final Turns.Entry ENDLESS =
            new Turns.Entry((part, model, budget) -> new Endless(budget, 0), 0, 0);
    private static final Turns.Entry PORCUPINE = new Turns.Entry(Porcupine::start, 0, 0);

    /// Searches until it is stopped, and takes some memory for each step.
    private static final class Endless implements Resumable {
        private final Budget budget;
        private final int bytes;
        private long work;

        Endless(Budget budget, int bytes) {
            this.budget = budget;
            this.bytes = bytes;
        }

        @Override
        public @Nullable Decision resume(long workLimit) {
            for (; work < workLimit; work++) {
                budget.step();
                budget.take(bytes);
            }
            return null;
        }

        @Override
        public long work() {
            return work;
        }

        @Override
        public int furthestRank() {
            return 0;
        }

        @Override
        public Decision.Progress progress() {
            return Decision.Progress.NONE;
        }
    }

    @Test
    void whoeverDecidesEndsTheOther() {
        for (var entries : List.of(List.of(ENDLESS, PORCUPINE), List.of(PORCUPINE, ENDLESS))) {
            assertThat(Turns.decide(entries, PART, REGISTER, Bounds.defaults().start()))
                    .isInstanceOf(Decision.Linearizable.class);
        }
    }

    @Test
    void neitherOutlivesTheBounds() {
        Budget budget = Bounds.defaults().withSteps(100_000).start();

        assertThat(Turns.decide(List.of(ENDLESS, ENDLESS), PART, REGISTER, budget))
                .isInstanceOfSatisfying(
                        Decision.Open.class,
                        open -> assertThat(open.why()).contains("100000 steps"));
    }

    @Test
    void searchesThatComeNoFurtherAreGivenUpIfALimitIsSet() {
        Budget budget = Bounds.defaults().withSteps(5_000_000).start();

        assertThat(Turns.decide(List.of(ENDLESS, ENDLESS), PART, REGISTER, budget, 200_000))
                .isInstanceOfSatisfying(
                        Decision.Open.class,
                        open -> assertThat(open.why()).isEqualTo(Turns.STALLED));
    }

    @Test
    void aSearchThatRunsOutOfMemoryLeavesItToTheOthers() {
        Turns.Entry greedy =
                new Turns.Entry((part, model, budget) -> new Endless(budget, 1024), 0, 0);
        Budget budget = Bounds.defaults().withBytes(1 << 20).start();

        assertThat(Turns.decide(List.of(greedy, PORCUPINE), PART, REGISTER, budget))
                .isInstanceOf(Decision.Linearizable.class);
    }
}
