package dev.ordeal.checker.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.linear.Script;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SessionGuaranteesTest {
    private static final String STALE_AFTER_OWN_WRITE =
            """
            p1 write x 1   0..10  ok
            p1 read  x    20..30  ok absent
            """;
    private static final String OWN_OLDER_WRITE =
            """
            p1 write x 1   0..10  ok
            p1 write x 2  20..30  ok
            p1 read  x    40..50  ok 1
            """;
    private static final String OTHER_ORDER_OF_WRITES =
            """
            p1 write x 1   0..10  ok
            p1 write x 2  20..30  ok
            p2 read  x    40..50  ok 2
            p2 read  x    60..70  ok 1
            """;
    private static final String ANSWER_BEFORE_QUESTION =
            """
            p1 write x 1   0..10  ok
            p2 read  x    20..30  ok 1
            p2 write x 2  40..50  ok
            p3 read  x    60..70  ok 2
            p3 read  x    80..90  ok 1
            """;
    private static final String TWO_MINDS =
            """
            p1 write x 1   0..10  ok
            p2 write x 2   0..10  ok
            p3 read  x    20..30  ok 1
            p3 read  x    40..50  ok 2
            p4 read  x    20..30  ok 2
            p4 read  x    40..50  ok 1
            """;
    private static final String STALE_ELSEWHERE =
            """
            p1 write x 1   0..10  ok
            p1 write x 2  20..30  ok
            p2 read  x    40..50  ok absent
            p2 read  x    60..70  ok 1
            """;

    private static final List<String> HISTORIES =
            List.of(
                    STALE_AFTER_OWN_WRITE,
                    OWN_OLDER_WRITE,
                    OTHER_ORDER_OF_WRITES,
                    ANSWER_BEFORE_QUESTION,
                    TWO_MINDS,
                    STALE_ELSEWHERE);

    /// The verdicts of each guarantee for the histories above, in their order.
    @ParameterizedTest
    @CsvSource({
        "read-your-writes,    violated, violated, valid,    valid,    valid,    valid",
        "monotonic-writes,    valid,    valid,    violated, valid,    valid,    valid",
        "writes-follow-reads, valid,    valid,    valid,    violated, valid,    valid",
        "monotonic-reads,     valid,    valid,    violated, valid,    violated, valid",
        "sequential register, violated, violated, violated, violated, violated, valid",
        "linearizable register, violated, violated, violated, violated, violated, violated"
    })
    void eachForbidsItsOwn(
            String check, String a, String b, String c, String d, String e, String f) {
        List<String> expected = List.of(a, b, c, d, e, f);
        for (int i = 0; i < expected.size(); i++) {
            History history = Script.history(HISTORIES.get(i));
            RunRecord record =
                    new RunRecord(history, List.of(), List.of(check), Expectations.none());
            Finding finding = new Judge().check(check, record, Bounds.defaults());
            assertThat(finding.verdict().label())
                    .as(HISTORIES.get(i) + finding.verdict().sentence())
                    .isEqualTo(expected.get(i));
        }
    }
}
