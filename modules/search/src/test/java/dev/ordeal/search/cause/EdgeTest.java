package dev.ordeal.search.cause;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class EdgeTest {
    private static final List<Integer> GAPS = IntStream.range(0, 40).boxed().toList();

    private int tries;

    private Edge find(IntPredicate fails) throws Trials.NoVerdictException {
        tries = 0;
        return Edge.find(
                GAPS,
                4,
                gaps -> {
                    tries++;
                    return gaps.stream().anyMatch(fails::test)
                            ? Optional.empty()
                            : Optional.of(gaps);
                });
    }

    @Test
    void findsTheEndOfAWindowOfAnyWidthInFewTries() throws Trials.NoVerdictException {
        for (int width = 0; width <= GAPS.size(); width++) {
            int end = width;
            Edge edge = find(gap -> gap < end);

            assertThat(edge.passed()).isEqualTo(GAPS.subList(end, Math.min(GAPS.size(), end + 4)));
            assertThat(edge.failsFurtherOut()).isFalse();
            assertThat(edge.failures() + edge.skipped()).isEqualTo(end);
            assertThat(tries).isLessThanOrEqualTo(end == 0 ? 1 : 12);
        }
    }

    @Test
    void aSecondWindowIsNotTakenForAPartOfTheFirst() throws Trials.NoVerdictException {
        assertThat(find(gap -> gap == 2)).isEqualTo(new Edge(List.of(0), 0, 0, true));
    }

    @Test
    void aFaultThatNeverCameProvesNothing() {
        assertThatThrownBy(() -> Edge.find(GAPS, 4, gaps -> Optional.of(List.of())))
                .isInstanceOf(Trials.NoVerdictException.class);
    }
}
