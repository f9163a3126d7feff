package dev.ordeal.checker.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class MonotonicReadsTest {
    /// Writes of 1 to `values`, then the reads, one after the other: pairs of process and value, 0 for the initial one.
    private static History history(int values, int[]... reads) {
        HistoryBuilder builder = new HistoryBuilder();
        long time = 0;
        for (int value = 1; value <= values; value++) {
            builder.invoke(
                    time++, 99L + value, "write", "x", new Result.Value((long) value), null, null);
            builder.ok(time++, 99L + value, new Result.Unknown());
        }
        for (int[] read : reads) {
            long process = read[0];
            Long seen = read[1] == 0 ? null : Long.valueOf(read[1]);
            builder.invoke(time++, process, "read", "x", new Result.Unknown(), null, null);
            builder.ok(time++, process, new Result.Value(seen));
        }
        return builder.build();
    }

    private static Verdict verdict(History history) {
        RunRecord record =
                new RunRecord(history, List.of(), List.of("monotonic-reads"), Expectations.none());
        return new Judge().check("monotonic-reads", record, Bounds.defaults()).verdict();
    }

    @Test
    void aProcessThatReadsBackIsViolatedWithItsReads() {
        Verdict verdict = verdict(history(2, new int[] {1, 1}, new int[] {1, 2}, new int[] {1, 1}));
        assertThat(verdict)
                .isInstanceOfSatisfying(
                        Verdict.Violated.class,
                        violated ->
                                assertThat(violated.evidence().getFirst().operations())
                                        .containsExactly(2, 3, 4));
    }

    @Test
    void twoProcessesThatDisagreeOnTheOrderAreViolated() {
        int[][] reads = {{1, 1}, {2, 2}, {1, 2}, {2, 1}};
        assertThat(verdict(history(2, reads))).isInstanceOf(Verdict.Violated.class);
    }

    @Test
    void aStaleReadOfAnotherProcessIsAllowed() {
        int[][] reads = {{1, 2}, {2, 1}, {2, 2}};
        assertThat(verdict(history(2, reads))).isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void theInitialValueAfterAnotherIsViolated() {
        int[][] reads = {{1, 1}, {1, 0}};
        assertThat(verdict(history(1, reads))).isInstanceOf(Verdict.Violated.class);
    }

    @Test
    void aHistoryWithoutReadsIsUndecided() {
        assertThat(verdict(history(2))).isInstanceOf(Verdict.Undecided.class);
    }

    /// Compares the check with every order of up to four values.
    @Test
    void itAgreesWithTryingAllOrders() {
        SplittableRandom random = new SplittableRandom(5);
        int violated = 0;
        for (int round = 0; round < 3000; round++) {
            int values = 1 + random.nextInt(4);
            int[][] reads = new int[1 + random.nextInt(7)][];
            for (int i = 0; i < reads.length; i++) {
                reads[i] = new int[] {1 + random.nextInt(3), random.nextInt(values + 1)};
            }
            boolean possible = someOrder(new ArrayList<>(List.of(0)), values, reads);
            violated += possible ? 0 : 1;
            assertThat(verdict(history(values, reads)) instanceof Verdict.Valid)
                    .as("round %s", round)
                    .isEqualTo(possible);
        }
        assertThat(violated).isBetween(300, 2700);
    }

    private static boolean someOrder(List<Integer> order, int values, int[][] reads) {
        if (order.size() == values + 1) {
            return upward(order, reads);
        }
        for (int value = 1; value <= values; value++) {
            if (!order.contains(value)) {
                order.add(value);
                boolean found = someOrder(order, values, reads);
                order.removeLast();
                if (found) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean upward(List<Integer> order, int[][] reads) {
        int[] latest = {-1, -1, -1, -1};
        for (int[] read : reads) {
            int place = order.indexOf(read[1]);
            if (place < latest[read[0]]) {
                return false;
            }
            latest[read[0]] = place;
        }
        return true;
    }
}
