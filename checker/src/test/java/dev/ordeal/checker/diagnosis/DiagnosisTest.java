package dev.ordeal.checker.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.linear.Script;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Tests the name of each kind of violation, and cores without one.
class DiagnosisTest {
    @Test
    void aReadOfWhatHadBeenReplacedIsStale() {
        says(
                """
                p1 write x 3     0..10  ok
                p2 write x 5    20..30  ok
                p4 read  x      40..50  ok 3
                p5 read  x      60..70  ok 5
                """,
                "stale read of x: process p4 still read 3, 10 ms after process p2 had replaced it with 5",
                0,
                1,
                2);
    }

    @Test
    void aReadOfWhatOthersHadSeenReplacedIsStale() {
        says(
                """
                p1 write x 3     0..10  ok
                p2 write x 5    15..90  ok
                p3 read  x      20..30  ok 5
                p4 read  x      40..50  ok 3
                """,
                "stale read of x: process p4 still read 3, 10 ms after process p3 had read 5",
                0,
                2,
                3);
    }

    @Test
    void aWriteThatNobodyEverReadsIsLost() {
        says(
                """
                p1 write x 1     0..10 ok
                p2 read  x      20..30 ok absent
                p2 read  x      40..50 ok absent
                p2 read  x      60..70 ok absent
                """,
                "lost write of x: process p1 wrote 1, which nobody ever read: 10 ms later process p2 still read absent",
                0,
                1);
    }

    @Test
    void aWriteThatNobodyReadsAgainIsLost() {
        String seen =
                """
                p1 write x 3     0..10  ok
                p2 write x 5    20..30  ok
                p3 read  x      31..32  ok 5
                p4 read  x      40..50  ok 3
                """;
        String lost =
                "lost write of x: process p3 read 5, which then disappeared: 8 ms later process p4 still read 3";
        says(seen + "p5 read  x      60..70  ok 3", lost, 0, 2, 3);
        says(
                seen + "p5 cas   x 3 8  60..70  ok",
                "lost write of x: process p2 wrote 5, which was read and then disappeared: 30 ms later process p5 still replaced 3 with 8",
                0,
                1,
                4);
        // A node that is behind answers so, too.
        says(
                seen + "p5 read  x      60..70  ok 3\np3 read  x      80..90  ok 5",
                "stale read of x: process p4 still read 3, 8 ms after process p3 had read 5",
                0,
                2,
                3);
    }

    @Test
    void aWriteIsLostAlsoWhileOthersReadAndWrite() {
        says(
                """
                p1 write x 3     0..10  ok
                p1 write x 5    20..30  ok
                p2 read  x      35..45  ok 5
                p3 read  x      40..50  ok 3
                p1 write x 6    42..70  ok
                p4 read  x      48..60  ok 3
                p3 read  x      80..90  ok 6
                """,
                "lost write of x: process p1 wrote 5, which was read and then disappeared: 10 ms later process p3 still read 3",
                0,
                1,
                3);
    }

    @Test
    void aWriteIsLostIfCompareAndSetsGoOnFromTheValueBeforeIt() {
        says(
                """
                p1 write x 3     0..10  ok
                p2 cas   x 3 4  15..35  ok
                p1 write x 5    20..30  ok
                p3 cas   x 4 6  40..50  ok
                """,
                "lost write of x: process p1 wrote 5, which nobody ever read: 10 ms later process p3 still replaced 4 with 6"
                        + " (4 was made from 3)",
                0,
                2,
                3);
    }

    @Test
    void oldAndNewerValuesInTurnsAreStaleReads() {
        says(
                """
                p1 write x 3     0..10  ok
                p1 write x 5    20..30  ok
                p2 read  x      40..45  ok 3
                p3 read  x      41..46  ok 3
                p1 write x 6    50..55  ok
                p1 read  x      60..65  ok 6
                p2 read  x      70..75  ok 3
                """,
                "stale read of x: process p2 still read 3, 10 ms after process p1 had replaced it with 5",
                0,
                1,
                2);
    }

    @Test
    void aReadOfWhatAnEarlierReadsValueWasMadeFromIsStale() {
        says(
                """
                p1 write x 3     0..10  ok
                p2 cas   x 3 4  15..90  ok
                p3 read  x      20..30  ok 4
                p4 read  x      40..50  ok 3
                """,
                "stale read of x: process p4 still read 3, 10 ms after process p3 had read 4",
                2,
                3);
    }

    @Test
    void aValueComesBackAlsoAfterSeveralWrites() {
        says(
                """
                p1 write x 3     0..    unknown
                p2 read  x      10..15  ok 3
                p2 write x 5    20..25  ok
                p2 write x 6    26..30  ok
                p3 read  x      31..32  ok 6
                p4 read  x      40..50  ok 3
                p5 read  x      60..70  ok 3
                """,
                "a value came back to x: process p4 found 3 again, 15 ms after process p2 had replaced it with 5;"
                        + " the write of process p1 had no response, and took effect twice",
                1,
                2,
                5);
    }

    /// A node that is behind answers 1 in between. Nothing shows that 3 was written twice.
    @Test
    void aReadOfAValueThatWasSentEarlierBringsNoValueBack() {
        says(
                """
                p1 write x 1     0..    unknown
                p2 write x 3     5..    unknown
                p3 read  x      10..15  ok 3
                p4 read  x      20..25  ok 1
                p5 read  x      40..50  ok 3
                p6 read  x      60..70  ok 3
                """,
                "stale read of x: process p5 still read 3, 15 ms after process p4 had read 1",
                2,
                3,
                4);
    }

    /// Its clients wait for their answers while others write on.
    @Test
    void aNodeThatWasCutOffAnswersOldValuesAndLosesNothing() {
        says(
                """
                p1 write x 3     0..10  ok
                p1 write x 5    20..30  ok
                p2 read  x      31..90  ok 3
                p3 write x 6    40..45  ok
                p4 read  x      50..91  ok 3
                p5 read  x      60..92  ok 3
                """,
                "stale read of x: process p2 still read 3, 1 ms after process p1 had replaced it with 5",
                0,
                1,
                2);
    }

    @Test
    void aWriteWithoutAResponseThatTookEffectTwiceBringsAValueBack() {
        says(
                """
                p1 write x 3     0..    unknown
                p2 read  x      10..15  ok 3
                p2 write x 5    20..30  ok
                p3 read  x      31..32  ok 5
                p4 read  x      40..50  ok 3
                p5 read  x      60..70  ok 3
                """,
                "a value came back to x: process p4 found 3 again, 10 ms after process p2 had replaced it with 5;"
                        + " the write of process p1 had no response, and took effect twice",
                1,
                2,
                4);
    }

    @Test
    void aCountThatNoOrderExplainsIsImpossible() {
        says(
                """
                p1 add  x 3      0..10  ok
                p2 read x       20..30  ok 2
                """,
                "impossible count of x: process p2 read 2, which no ordering of the increments can produce",
                1);
    }

    @Test
    void aSetWhoseAddsAnswerNumbersIsNoCounter() {
        says(
                """
                p1 add  x 3      0..10  ok 3
                p2 read x       20..30  ok [4]
                p3 add  x 4      0..90  ok 4
                """,
                "lost element of x: process p1 added 3, and 10 ms later process p2 read the set without it",
                0,
                2);
    }

    @Test
    void anElementThatNobodyAddedIsAPhantom() {
        says(
                """
                p1 add  x 3      0..10  ok
                p2 read x       20..30  ok [3,4]
                """,
                "phantom element of x: process p2 read a set with 4, which nobody added",
                1);
    }

    @Test
    void aValueThatNobodyWroteIsAPhantom() {
        says("p1 read x 0..10 ok 7", "phantom read of x: process p1 read 7, which nobody wrote", 0);
    }

    @Test
    void aValueOfAFailedWriteIsAnAbortedRead() {
        says(
                """
                p1 write x 7     0..10 fail
                p2 read  x      20..30 ok 7
                """,
                "aborted read of x: process p2 read 7, which only the write of process p1 wrote, and that had failed: either"
                        + " it was visible all the same, or that client took an unknown outcome for a failure",
                1);
    }

    @Test
    void aValueThatObjectsUsuallyBeginWithMayBeTheInitialOne() {
        String failed = "p1 write x 0     0..10 fail\n";
        says(
                failed + "p2 read  x      20..30 ok 0",
                "initial value or aborted read of x: --initial 0 says that the object began so; otherwise, process p2 read 0, which"
                        + " only the write of process p1 wrote, and that had failed: either"
                        + " it was visible all the same, or that client took an unknown outcome for a failure",
                1);
        says(
                failed + "p1 write x 3    11..12 ok\np2 read  x      20..30 ok 0",
                "aborted read of x: process p2 read 0, which only the write of process p1 wrote, and that had failed: either"
                        + " it was visible all the same, or that client took an unknown outcome for a failure",
                2);
    }

    @Test
    void twoCompareAndSetsOfOneValueLoseAnUpdate() {
        says(
                """
                p1 write x 1     0..10  ok
                p2 cas   x 1 2  20..50  ok
                p3 cas   x 1 3  20..50  ok
                """,
                "lost update of x: process p2 replaced 1 with 2, and process p3 replaced the same 1 with 3",
                1,
                2);
    }

    @Test
    void aLockHasTwoHoldersWhenTheFirstHadNotEvenBegunToReleaseIt() {
        String held =
                """
                p1 acquire L     0..10 ok
                p2 acquire L    20..30 ok
                p1 release L    40..50 ok
                """;
        says(
                held,
                "two holders of L: process p2 got the lock 20 ms after process p1, which had not released it",
                0,
                1);
        saysNothing(held.replace("40..50", "25..50"), 0, 1);
    }

    @Test
    void elementsAreLostTakenTwiceOrNeverAdded() {
        says(
                """
                p1 add  s 1      0..10 ok
                p2 read s       20..30 ok []
                """,
                "lost element of s: process p1 added 1, and 10 ms later process p2 read the set without it",
                0,
                1);
        says(
                """
                p1 enqueue q 1   0..10 ok
                p2 dequeue q    20..30 ok 1
                p3 dequeue q    20..30 ok 1
                """,
                "element taken twice of q: process p2 and process p3 both took 1, which was added once",
                1,
                2);
        says(
                "p2 dequeue q    20..30 ok 1",
                "phantom element of q: process p2 took 1, which nobody added",
                0);
    }

    @Test
    void noElementIsBlamedThatARemovalOfUnknownOutcomeMayHaveTaken() {
        String pushed =
                """
                p1 push q 1   0..10 ok
                p1 push q 2  20..30 ok
                p1 push q 3  32..35 ok
                p3 pop  q    36..   unknown
                """;
        says(
                pushed + "p2 pop q 40..50 ok 1",
                "out of order of q: process p2 took 1 while one of 2, 3 was there, which had been added after it; removals of unknown outcome can have taken only 1 of them",
                0,
                1,
                2,
                4);
        says(
                pushed + "p2 pop q 40..50 ok absent",
                "lost element of q: process p2 found nothing while one of 1, 2 was there, which nobody ever got; removals of unknown outcome can have taken only 1 of them",
                0,
                1,
                4);
        says(
                pushed + "p2 pop q 40..50 ok 1\np2 pop q 60..70 ok 3",
                "out of order of q: process p2 took 1 while 3 was there, which had been added after it",
                0,
                1,
                2,
                4,
                5);
        saysNothing(pushed + "p2 pop q 40..50 ok 2", 1, 2, 4);
    }

    @Test
    void aQueueLosesMissesAndConfusesElements() {
        String added =
                """
                p1 enqueue q 1   0..10 ok
                p1 enqueue q 2  20..30 ok
                """;
        says(
                added + "p2 dequeue q 40..50 ok absent",
                "lost element of q: process p2 found nothing, 30 ms after process p1 had added 1, which nobody ever got",
                0,
                2);
        says(
                added + "p2 dequeue q 40..50 ok absent\np3 dequeue q 60..70 ok 1",
                "missed element of q: process p2 found nothing, 30 ms after process p1 had added 1, which process p3 took only later",
                0,
                2);
        says(
                added + "p2 dequeue q 40..50 ok 2",
                "out of order of q: process p2 took 2 while 1 was there, which had been added before it",
                0,
                2);
        says(
                added.replace("enqueue", "push") + "p2 pop q 40..50 ok 1",
                "out of order of q: process p2 took 1 while 2 was there, which had been added after it",
                1,
                2);
    }

    @Test
    void aTokenThatIsNotGreaterIsNamed() {
        History history = tokens();
        assertThat(Diagnosis.of(new Core(history, new int[] {1})).orElseThrow().sentence(null))
                .isEqualTo(
                        "fencing token not greater: process 2 got 4, 10 ns after process 1 had got 5");
    }

    private static History tokens() {
        HistoryBuilder builder = new HistoryBuilder();
        builder.invoke(0, 1L, "acquire", null, new Result.Value("a"), null, null);
        builder.ok(10, 1L, new Result.Value(Map.of("fence", 5L)));
        builder.invoke(20, 2L, "acquire", null, new Result.Value("b"), null, null);
        builder.ok(30, 2L, new Result.Value(Map.of("fence", 4L)));
        return builder.build();
    }

    @Test
    void registersThatAreReadTogetherAreStaleOrTorn() {
        HistoryBuilder builder = new HistoryBuilder();
        Map<String, Long> ones = Map.of("x", 1L, "y", 1L);
        builder.invoke(0, 1L, "write", null, new Result.Value(ones), null, null);
        builder.ok(10, 1L, new Result.Unknown());
        builder.invoke(20, 2L, "read", null, new Result.Unknown(), null, null);
        builder.invoke(
                20, 3L, "write", null, new Result.Value(Map.of("x", 2L, "y", 2L)), null, null);
        builder.ok(30, 2L, new Result.Value(Map.of("x", 2L, "y", 1L)));
        builder.ok(40, 3L, new Result.Unknown());
        builder.invoke(50, 4L, "read", null, new Result.Unknown(), null, null);
        builder.ok(60, 4L, new Result.Value(Map.of("x", 1L)));
        History history = builder.build();
        assertThat(Diagnosis.of(new Core(history, new int[] {0, 1})).orElseThrow().sentence(null))
                .startsWith("torn read: process 2 read {")
                .endsWith("}, which were never there together");
        assertThat(Diagnosis.of(new Core(history, new int[] {2, 3})).orElseThrow().sentence(null))
                .isEqualTo(
                        "stale read: process 4 still read x=1, 10 ns after process 3 had written 2");
    }

    @Test
    void whatHasNoNameKeepsTheSentenceOfTheEngine() {
        saysNothing(
                """
                p1 write x 1     0..10  ok
                p2 cas   x 1 2  20..30  mismatch
                """,
                0,
                1);
    }

    private static void says(String script, String sentence, int... core) {
        History history = Script.history(script);
        assertThat(
                        Diagnosis.of(new Core(history, core))
                                .map(diagnosis ->
                                        diagnosis.sentence(history.operation(core[0]).key())))
                .hasValue(sentence);
    }

    private static void saysNothing(String script, int... core) {
        assertThat(Diagnosis.of(new Core(Script.history(script), core))).isEmpty();
    }
}
