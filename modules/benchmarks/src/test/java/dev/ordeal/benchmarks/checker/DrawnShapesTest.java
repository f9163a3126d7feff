package dev.ordeal.benchmarks.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The shapes of `ordeal bench check`. Their bounds are steps, so a cliff fails on any machine.
@Tag("landing")
class DrawnShapesTest {
    private static final int OPERATIONS = 2_000;
    private static final Bounds BOUNDS =
            Bounds.defaults().withSteps(3_000L * OPERATIONS).withExplainTime(Duration.ZERO);

    @Test
    void everyModelAndLevelAcceptsWhatACorrectObjectDid() {
        for (Subject subject : Subject.listAll()) {
            Shape drawn =
                    Shape.draw(
                            subject,
                            60,
                            false,
                            new SplittableRandom(subject.toString().hashCode()));
            Shape shape =
                    new Shape(
                            subject,
                            100,
                            new Shape.Load(3, 1, 1),
                            drawn.values(),
                            drawn.lag(),
                            false,
                            drawn.seed());

            assertThat(check(shape)).as(shape.toString()).isNotInstanceOf(Verdict.Violated.class);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "rw-register, strict-serializable, false, 100, 10, 0, 0, false, valid",
        "rw-register, serializable, false, 100, 10, 0, 20, false, valid",
        "rw-register, snapshot-isolation, false, 100, 10, 0, 20, false, valid",
        "kv-append, linearizable, false, 40, 1, 0, 0, false, valid",
        "kv-append, linearizable, false, 40, 1, 0, 0, true, violated",
        "register, sequential, false, 40, 1, 0, 20, false, valid",
        "register, writes-follow-reads, false, 3, 1, 0, 20, false, valid",
        "append-list, linearizable, false, 40, 1, 5, 0, false, valid",
        "monotonic-ids, linearizable, false, 40, 1, 0, 0, true, violated",
        "rw-register, serializable, false, 100, 100, 0, 0, false, valid",
        "rw-register, cursor-stability, false, 100, 100, 0, 0, false, valid",
        "kv-lists, linearizable, false, 40, 1, 0, 0, false, valid",
        "kv-lists, linearizable, false, 20, 1, 5, 0, false, valid",
        "kv-lists, linearizable, false, 20, 1, 5, 0, true, violated",
        "kv-append, linearizable, false, 20, 1, 5, 0, true, violated",
        "append-list, linearizable, false, 40, 1, 5, 0, true, violated",
        "watch, linearizable, false, 40, 1, 0, 0, false, valid",
        "watch, linearizable, false, 40, 1, 0, 0, true, violated",
        "watch, linearizable, false, 40, 1, 5, 0, false, valid",
        "revision-register, linearizable, false, 40, 1, 5, 0, false, valid",
        "revision-register, linearizable, false, 40, 1, 0, 0, true, violated",
        "register, linearizable, true, 30, 1, 0, 0, false, valid",
        "register, linearizable, true, 30, 1, 0, 0, true, violated",
    })
    void aFormerCliffTakesFewSteps(
            String model,
            String level,
            boolean isOwn,
            int clients,
            int keys,
            int values,
            int lag,
            boolean hasStaleAnswer,
            String verdict) {
        Subject subject = new Subject(model, level, isOwn);
        Shape.Load load = new Shape.Load(clients, keys, subject.isTransactional() ? 5 : 0);

        assertThat(
                        check(new Shape(subject, OPERATIONS, load, values, lag, hasStaleAnswer, 1))
                                .label())
                .isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({
        "counter, false, 20, 1, NONE, false, valid",
        "counter, false, 10, 1, LARGE_AMOUNTS, false, valid",
        "counter, false, 30, 0, NEGATIVE_AMOUNTS, false, valid",
        "counter, true, 30, 0, NONE, true, violated",
        "stack, false, 40, 5, UNKNOWN_OUTCOMES, false, valid",
        "priority-queue, false, 40, 5, UNKNOWN_OUTCOMES, false, valid",
        "register, true, 40, 1, NONE, false, valid",
    })
    void aFormerCliffBesideAnExactCaseTakesFewSteps(
            String model,
            boolean isOwn,
            int clients,
            int unknownPercent,
            Twist twist,
            boolean hasStaleAnswer,
            String verdict) {
        Subject subject = new Subject(model, Subject.LINEARIZABLE, isOwn);
        Shape.Load load = new Shape.Load(clients, 1, unknownPercent);

        assertThat(
                        check(new Shape(subject, OPERATIONS, load, 0, 0, hasStaleAnswer, twist, 1))
                                .label())
                .isEqualTo(verdict);
    }

    private static Verdict check(Shape shape) {
        return shape.subject().check(shape.generate(), BOUNDS).verdict();
    }
}
