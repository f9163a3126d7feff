package dev.ordeal.lab.swarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("landing")
final class SeedWorkTest {
    private static final int SEEDS = 300;

    /// Runs with very different numbers of messages, from 20 to 40,000.
    private static List<SeedWork> runs(LongUnaryOperator messages) {
        return LongStream.range(0, SEEDS)
                .mapToObj(seed ->
                        new SeedWork(
                                (int) seed,
                                Map.of(
                                        "messages",
                                        messages.applyAsLong(20 + seed * seed * seed / 675))))
                .toList();
    }

    @Test
    void theSameBuildDiffersInNothing() {
        assertThat(SeedWork.differences(runs(it -> it), runs(it -> it))).isEmpty();
    }

    @Test
    void alwaysALittleMoreIsSeenThoughRunsDifferMuch() {
        assertThat(SeedWork.differences(runs(it -> it + it / 20), runs(it -> it)))
                .containsExactly(
                        "messages: 10,450.2 in a run instead of 9,953.0; more in 300 of 300 runs, fewer in 0");
    }

    @Test
    void otherRandomDecisionsAreNoDifference() {
        Random random = new Random(1);
        LongUnaryOperator drawn = it -> (long) (it * Math.exp(random.nextGaussian()));
        assertThat(
                        IntStream.range(0, 1_000)
                                .mapToObj(i -> SeedWork.differences(runs(drawn), runs(drawn)))
                                .filter(differences -> !differences.isEmpty()))
                .isEmpty();
    }

    @Test
    void runsWithOtherPlansCannotBeCompared() {
        List<SeedWork> other =
                runs(it -> it).stream().map(it -> new SeedWork(-1, it.events())).toList();
        assertThatThrownBy(() -> SeedWork.differences(runs(it -> it), other))
                .hasMessage("it draws other runs from the same seeds");
    }
}
