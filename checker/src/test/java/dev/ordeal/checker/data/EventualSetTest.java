package dev.ordeal.checker.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.linear.Script;
import org.junit.jupiter.api.Test;

class EventualSetTest {
    private static final String ADDS =
            """
            p1 add - 1   0..10  ok
            p1 add - 2  20..30  ok
            """;

    private static Finding check(String reads) {
        return new EventualSet(Script.history(ADDS + reads), Bounds.defaults().start()).check();
    }

    @Test
    void lateReadsAreToldWithTheirLatency() {
        Finding finding =
                check(
                        """
                        p2 read -  40..50  ok []
                        p2 read -  60..70  ok [1]
                        p2 read -  80..90  ok [1,2]
                        """);
        assertThat(finding.verdict()).isInstanceOf(Verdict.Valid.class);
        // Element 2 was known at 30 ms, and still missing at 60 ms.
        assertThat(finding.details().figures())
                .containsEntry("stale", 2)
                .containsEntry("lost", 0)
                .containsEntry("staleMaxNanos", 30_000_000L);
    }

    @Test
    void whatNoLaterReadHasIsLost() {
        Finding finding =
                check(
                        """
                        p2 read -  40..50  ok [1,2]
                        p2 read -  60..70  ok [2]
                        """);
        assertThat(finding.verdict())
                .isInstanceOf(Verdict.Violated.class)
                .extracting(Verdict::sentence)
                .asString()
                .contains("lost element", "add of 1");
    }

    @Test
    void whatWasLostAndSeenAgainIsOnlyStale() {
        assertThat(
                        check(
                                        """
                                        p2 read -  40..50  ok [1,2]
                                        p2 read -  60..70  ok [2]
                                        p2 read -  80..90  ok [1,2]
                                        """)
                                .verdict())
                .isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void elementsThatNobodyAddedOrThatStandTwiceAreWrong() {
        assertThat(check("p2 read -  40..50  ok [1,2,3]").verdict())
                .isInstanceOf(Verdict.Violated.class);
        assertThat(check("p2 read -  40..50  ok [1,2,2]").verdict())
                .isInstanceOf(Verdict.Violated.class);
    }

    @Test
    void withoutReadsNobodyKnows() {
        assertThat(check("").verdict()).isInstanceOf(Verdict.Undecided.class);
    }
}
