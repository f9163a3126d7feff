package dev.ordeal.checker.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.linear.Decision;
import dev.ordeal.checker.linear.Linearizability;
import dev.ordeal.checker.linear.Script;
import dev.ordeal.checker.model.Models;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class QueueDeliveryTest {
    private static Verdict check(String script) {
        return new QueueDelivery(
                        QueueDelivery.NAME, Script.history(script), Bounds.defaults().start())
                .check()
                .verdict();
    }

    @Test
    void elementsThatAreDeliveredOnceAreValidInAnyOrder() {
        Verdict verdict =
                check(
                        """
                        p1 enqueue q 1   0..10  ok
                        p1 enqueue q 2  11..20  ok
                        p2 dequeue q    21..30  ok 2
                        p2 dequeue q    31..40  ok 1
                        p2 dequeue q    41..50  ok absent
                        """);
        assertThat(verdict).isInstanceOf(Verdict.Valid.class);
        assertThat(verdict.sentence()).startsWith("2 acknowledged elements");
    }

    @Test
    void whatNobodyGotOfAnEmptyQueueIsLost() {
        Verdict verdict =
                check(
                        """
                        p1 enqueue q 1   0..10  ok
                        p1 enqueue q 2  11..20  ok
                        p2 dequeue q    21..30  ok 2
                        p2 dequeue q    41..50  ok absent
                        """);
        assertThat(verdict).isInstanceOf(Verdict.Violated.class);
        assertThat(verdict.sentence())
                .startsWith("lost 1 of 2 acknowledged elements; lost element: ")
                .contains("enqueue of q=1");
    }

    @Test
    void aDequeueWithoutAnAnswerMayHaveGotOneElementAndNotTwo() {
        String one =
                """
                p1 enqueue q 1   0..10  ok
                p3 dequeue q    11..    unknown
                p2 dequeue q    41..50  ok absent
                """;
        assertThat(check(one)).isInstanceOf(Verdict.Valid.class);
        Verdict two = check(one + "p1 enqueue q 2 20..30 ok");
        assertThat(two).isInstanceOf(Verdict.Violated.class);
        assertThat(two.sentence()).endsWith("dequeues without an answer can have got 1 of them");
    }

    @Test
    void anElementThatComesTwiceOrFromNowhereIsFound() {
        assertThat(
                        check(
                                        """
                                        p1 enqueue q 1   0..10  ok
                                        p2 dequeue q    21..30  ok 1
                                        p3 dequeue q    21..31  ok 1
                                        """)
                                .sentence())
                .startsWith("element twice: ");
        assertThat(check("p2 dequeue q 21..30 ok 1").sentence()).startsWith("unexpected element: ");
        assertThat(
                        check(
                                        """
                                        p1 enqueue q 1   0..10  fail
                                        p2 dequeue q    21..30  ok 1
                                        """)
                                .sentence())
                .startsWith("unexpected element: ");
    }

    @Test
    void aQueueThatWasNotEmptiedHidesWhatIsLost() {
        Verdict verdict =
                check(
                        """
                        p2 dequeue q     0..5   ok absent
                        p1 enqueue q 1  10..20  ok
                        """);
        assertThat(verdict).isInstanceOf(Verdict.Undecided.class);
        assertThat(verdict.sentence()).contains("was not emptied");
    }

    /// Every violation here is also one of a linearizable queue without an order, so no system is accused wrongly.
    @Test
    void whatIsBrokenIsNotLinearizable() {
        int violated = 0;
        for (int seed = 0; seed < 3_000; seed++) {
            History history = random(new SplittableRandom(seed));
            if (new QueueDelivery(QueueDelivery.NAME, history, Bounds.defaults().start())
                            .check()
                            .verdict()
                    instanceof Verdict.Violated broken) {
                violated++;
                assertThat(
                                Linearizability.check(
                                                history,
                                                Models.named("unordered-queue").orElseThrow(),
                                                Bounds.defaults())
                                        .getFirst()
                                        .decision())
                        .as("seed %s: %s", seed, broken.sentence())
                        .isInstanceOf(Decision.NotLinearizable.class);
            }
        }
        assertThat(violated).isGreaterThan(300);
    }

    private static History random(SplittableRandom random) {
        HistoryBuilder builder = new HistoryBuilder();
        int processes = 3;
        List<@Nullable String> open = new ArrayList<>();
        for (int i = 0; i < processes; i++) {
            open.add(null);
        }
        int elements = 0;
        for (int time = 0; time < 16; time++) {
            int p = random.nextInt(processes);
            String f = open.get(p);
            if (f == null) {
                boolean enqueues = random.nextInt(5) < 2 && elements < 4;
                f = enqueues ? "enqueue" : "dequeue";
                builder.invoke(
                        time,
                        "p" + p,
                        f,
                        "q",
                        enqueues ? new Result.Value((long) elements++) : new Result.Unknown(),
                        null,
                        null);
                open.set(p, f);
            } else if (f.equals("enqueue")) {
                builder.ok(time, "p" + p, new Result.Unknown());
                open.set(p, null);
            } else {
                int seen = random.nextInt(-1, Math.max(1, elements));
                builder.ok(time, "p" + p, new Result.Value(seen < 0 ? null : (Object) (long) seen));
                open.set(p, null);
            }
        }
        return builder.build();
    }
}
