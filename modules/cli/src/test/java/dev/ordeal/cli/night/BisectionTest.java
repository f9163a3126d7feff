package dev.ordeal.cli.night;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.night.Bisection.Result;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class BisectionTest {
    private static final int LAST = 12;

    private final Set<Integer> tested = new TreeSet<>();

    private Bisection search(int firstBad, Set<Integer> untestable) {
        tested.clear();
        return Bisection.search(
                LAST,
                at -> {
                    assertThat(tested.add(at)).as("%s is tested once", at).isTrue();
                    return untestable.contains(at)
                            ? Result.UNTESTABLE
                            : at < firstBad ? Result.GOOD : Result.BAD;
                });
    }

    @Test
    void findsEachFirstBadOneWithFewTests() {
        for (int firstBad = 1; firstBad <= LAST; firstBad++) {
            assertThat(search(firstBad, Set.of())).isEqualTo(new Bisection(firstBad - 1, firstBad));
            assertThat(tested).hasSizeLessThanOrEqualTo(4);
        }
    }

    @Test
    void leavesOutWhatCannotBeTested() {
        assertThat(search(7, Set.of(5, 6))).isEqualTo(new Bisection(4, 7));
        assertThat(search(3, Set.of(5, 6, 7))).isEqualTo(new Bisection(2, 3));
    }
}
