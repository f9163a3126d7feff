package dev.ordeal.checker.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.linear.Script;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OverlookedTest {
    private static Verdict verdict(String check, String script) {
        RunRecord record =
                new RunRecord(
                        Script.history(script), List.of(), List.of(check), Expectations.none());
        return new Judge().check(check, record, Bounds.defaults()).verdict();
    }

    /// The sentence of a valid history.
    private static String sentence(String script) {
        Verdict verdict = verdict("linearizable register", script);
        assertThat(verdict).isInstanceOf(Verdict.Valid.class);
        return verdict.sentence();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "linearizable register",
                "sequential register",
                "monotonic-reads",
                "read-your-writes"
            })
    void aHistoryInWhichNothingWasObservedIsNotValid(String check) {
        String failures =
                """
                p1 write x 1   0..10  fail
                p2 write x 2   0..10  fail
                """;
        assertThat(verdict(check, failures))
                .isInstanceOf(Verdict.Undecided.class)
                .extracting(Verdict::sentence)
                .asString()
                .containsPattern("none of 2 operations succeeded|no read succeeded");
        assertThat(verdict(check, failures + "p1 write x 3  20..30  unknown"))
                .isInstanceOf(Verdict.Undecided.class);
        String write = "p1 write x 3  20..30  ok\n";
        assertThat(verdict(check, failures + write)).isInstanceOf(Verdict.Undecided.class);
        assertThat(verdict("linearizable register", failures + write).sentence())
                .endsWith("nothing was tested: 1 succeeded, 2 failed, 0 stayed open");
        assertThat(sentence(failures + write + "p2 read x 40..50 ok 3")).endsWith("register");
    }

    @Test
    void readsThatDoNotSayWhatTheySawAreCounted() {
        String silent =
                """
                p1 write x 1   0..10  ok
                p2 read  x    20..30  ok
                """;
        assertThat(verdict("linearizable register", silent).sentence())
                .contains("none of 1 reads says what it saw");
        assertThat(verdict("linearizable register", silent + "p2 read  x    40..50  ok 1"))
                .isInstanceOf(Verdict.Undecided.class)
                .extracting(Verdict::sentence)
                .asString()
                .contains("1 of 2 reads does not say what it saw");
    }

    @Test
    void whatAWriteAnswersIsNotPassedOver() {
        assertThat(bounds("p1 write x 1   0..10  ok 7\np2 read x 20..30 ok 1"))
                .singleElement()
                .extracting(Bound::toLine)
                .asString()
                .startsWith("Bound (ignored-answers): 1 writes answered");
        assertThat(bounds("p1 write x 1   0..10  ok 1\np2 read x 20..30 ok 1")).isEmpty();
    }

    private static List<Bound> bounds(String history) {
        return ((Verdict.Valid) verdict("linearizable register", history)).bounds();
    }
}
