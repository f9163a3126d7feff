package dev.ordeal.search.triage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.sim.Draw;
import dev.ordeal.workloads.workload.Register;
import java.time.Duration;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class ChanceShrinkerTest {
    private static final Scenario GIVEN =
            LongStream.rangeClosed(1, 100)
                    .mapToObj(seed -> Draw.of(new Register(), seed, Duration.ofSeconds(20), null))
                    .map(Draw::scenario)
                    .filter(scenario -> scenario.plan().strikes().size() > 3)
                    .filter(scenario -> ChanceShrinker.keys(scenario).size() > 1)
                    .findFirst()
                    .orElseThrow();

    private static final Strike STRIKE = GIVEN.plan().strikes().get(1);
    private static final String KEY = ChanceShrinker.keys(GIVEN).getFirst();

    /// A violation that needs one strike and one key.
    private static boolean hasCause(Scenario scenario) {
        return scenario.plan().strikes().contains(STRIKE)
                && ChanceShrinker.keys(scenario).contains(KEY);
    }

    /// Tries that show the violation if it has its cause and the try, counted from 1, is a lucky one.
    private static ChanceShrinker.Tries tries(IntPredicate isLucky, int timeForTries) {
        return new ChanceShrinker.Tries() {
            private int count;

            @Override
            public boolean shows(Scenario scenario) {
                return isLucky.test(++count) && hasCause(scenario);
            }

            @Override
            public boolean hasTimeFor(int tries) {
                return count + tries <= timeForTries;
            }
        };
    }

    @Test
    void aViolationOfEverySecondTryIsShrunkToItsCauseAndCountedAnew() {
        ChanceShrinker.Result result =
                ChanceShrinker.shrink(GIVEN, tries(number -> number % 2 == 0, 1_000), 1_000);
        assertThat(result.scenario().plan().strikes()).containsExactly(STRIKE);
        assertThat(ChanceShrinker.keys(result.scenario())).containsExactly(KEY);
        assertThat(result.scenario().spec().clients()).isOne();
        assertThat(result.scenario().spec().time()).isLessThan(GIVEN.spec().time());
        assertThat(result.finished()).isTrue();
        assertThat(result.repeats()).isEqualTo(5);
        assertThat(result.shown()).isEqualTo(2);
    }

    @Test
    void eachBoundLeavesRoomForTheTriesOfTheResult() {
        ChanceShrinker.Result ofRuns = ChanceShrinker.shrink(GIVEN, tries(any -> true, 1_000), 8);
        assertThat(ofRuns.runs()).isEqualTo(8);
        assertThat(ofRuns.shown()).isEqualTo(5);
        assertThat(ofRuns.finished()).isFalse();
        assertThat(ChanceShrinker.shrink(GIVEN, tries(any -> true, 8), 1_000)).isEqualTo(ofRuns);
    }

    @Test
    void aViolationThatNeverShowsIsNotShrunk() {
        ChanceShrinker.Result result =
                ChanceShrinker.shrink(GIVEN, tries(any -> false, 1_000), 1_000);
        assertThat(result.scenario()).isEqualTo(GIVEN);
        assertThat(result.runs()).isEqualTo(5);
        assertThat(result.repeats()).isZero();
    }
}
