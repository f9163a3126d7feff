package dev.ordeal.checker.txn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.txn.SerialOrders.Txn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The levels between read committed and snapshot isolation, and update serializability.
@Tag("nightly")
class SnapshotsTest {
    /// Transactions are written as they are read: `x=1,2` is a read of a list, `x+3` an append.
    private static List<Txn> history(String text) {
        List<Txn> history = new ArrayList<>();
        for (String line : text.split(";", -1)) {
            List<MicroOp> steps = new ArrayList<>();
            for (String step : line.trim().split(" +", -1)) {
                String key = step.substring(0, 1);
                List<Object> values =
                        step.length() == 2
                                ? List.of()
                                : Arrays.stream(step.substring(2).split(","))
                                        .<Object>map(Integer::valueOf)
                                        .toList();
                steps.add(
                        step.charAt(1) == '+'
                                ? new MicroOp.Append(key, values.getFirst())
                                : new MicroOp.ReadList(key, values));
            }
            history.add(new Txn("p" + history.size(), steps, Outcome.OK, 0, 100));
        }
        return history;
    }

    private static List<String> forbidden(List<Txn> history, ConsistencyModel level) {
        TransactionReport report =
                TransactionChecker.listAppend(
                        SerialOrders.columns(history), level, Bounds.defaults().start());
        assertThat(report.undecided()).isEmpty();
        return report.counts().keySet().stream()
                .filter(level::forbids)
                .limit(1)
                .map(Anomaly.Kind::title)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                // The second read misses what was written together with what the first one saw.
                "monotonic-atomic-view   | vanished-transaction | x+1 y+1 ; x=1 y=   ; x=1 y=1",
                "monotonic-view          | vanished-transaction | x+1 y+1 ; x=1 y=   ; x=1 y=1",
                "read-atomic             | fractured-read       | x+1 y+1 ; x=1 y=   ; x=1 y=1",
                // The other way around it had not been committed yet.
                "monotonic-atomic-view   |                      | x+1 y+1 ; y= x=1   ; x=1 y=1",
                "monotonic-snapshot-read |                      | x+1 y+1 ; y= x=1   ; x=1 y=1",
                "read-atomic             | fractured-read       | x+1 y+1 ; y= x=1   ; x=1 y=1",
                // What was missed is not the next version, but a later one.
                "read-atomic             | fractured-read       | y+2 ; x+1 y+1 ; y= x=1 ; x=1 y=2,1",
                // Somebody had seen it, and wrote what was seen.
                "monotonic-atomic-view   |                      | y+1 ; y=1 x+1 ; x=1 y= ; x=1 y=1",
                "read-atomic             |                      | y+1 ; y=1 x+1 ; x=1 y= ; x=1 y=1",
                "monotonic-view          | G-monotonic          | y+1 ; y=1 x+1 ; x=1 y= ; x=1 y=1",
                "causal-cerone           | causality            | y+1 ; y=1 x+1 ; x=1 y= ; x=1 y=1",
                // Two see two writes in two orders.
                "causal-cerone           |                      | x+1 ; y+1 ; x=1 y= ; y=1 x= ; x=1 y=1",
                "monotonic-view          |                      | x+1 ; y+1 ; x=1 y= ; y=1 x= ; x=1 y=1",
                "prefix                  | two-prefixes         | x+1 ; y+1 ; x=1 y= ; y=1 x= ; x=1 y=1",
                "monotonic-snapshot-read | G-MSR                | x+1 ; y+1 ; x=1 y= ; y=1 x= ; x=1 y=1",
                "monotonic-snapshot-read |                      | x+1 ; y+1 ; x=1 y= ; x= y=1 ; x=1 y=1",
                // A read that is repeated goes back.
                "monotonic-view          | vanished-transaction | x+1 ; x=1 x= ; x=1",
                "monotonic-view          |                      | x+1 ; x= x=1 ; x=1",
                // Two replaced the same.
                "rola                    | lost-update          | x= x+1 ; x= x+2 ; x=1,2",
                "prefix                  |                      | x= x+1 ; x= x+2 ; x=1,2",
                "forward-consistent-view | lost-update          | x= x+1 ; x= x+2 ; x=1,2",
                "forward-consistent-view | G-single             | x+1 y+1 ; y= x=1   ; x=1 y=1",
                // Write skew, and two readers that disagree on the order of updates.
                "forward-consistent-view |                      | x= y+1 ; y= x+1 ; x=1 y=1",
                "update-serializable     | G-update             | x= y+1 ; y= x+1 ; x=1 y=1",
                "update-serializable     |                      | x+1 ; y+1 ; x=1 y= ; y=1 x= ; x=1 y=1",
                "update-serializable     | G-update             | x+1 ; x= y+1 ; y=1 x= z= ; y= z+1 x=1 ; x=1 y=1 z=1",
            })
    void eachLevelForbidsWhatTellsItFromTheOthers(String level, String kind, String history) {
        List<String> expected = kind == null ? List.of() : List.of(kind);
        ConsistencyModel model = ConsistencyModel.named(level).orElseThrow();
        assertThat(forbidden(history(history), model)).isEqualTo(expected);
    }

    /// Every transaction commits at one moment. Its reads see what was committed when it began, or when each of them was made.
    private static List<Txn> simulated(SplittableRandom random, boolean oneSnapshot) {
        Map<Object, List<Object>> committed = new HashMap<>();
        List<List<MicroOp>> running = new ArrayList<>();
        List<Map<Object, List<Object>>> snapshots = new ArrayList<>();
        List<Txn> history = new ArrayList<>();
        int value = 0;
        while (history.size() < 7) {
            int which = random.nextInt(4);
            if (which >= running.size()) {
                running.add(new ArrayList<>());
                snapshots.add(copy(committed));
                continue;
            }
            List<MicroOp> steps = running.get(which);
            Object key = "xyz".charAt(random.nextInt(3));
            boolean fresh = steps.stream().noneMatch(step -> step.key().equals(key));
            if (fresh && random.nextInt(3) > 0) {
                Map<Object, List<Object>> seen = oneSnapshot ? snapshots.get(which) : committed;
                steps.add(
                        random.nextInt(3) == 0
                                ? new MicroOp.Append(key, ++value)
                                : new MicroOp.ReadList(
                                        key, List.copyOf(seen.getOrDefault(key, List.of()))));
            } else if (!steps.isEmpty()) {
                commit(steps, committed);
                history.add(new Txn("p" + history.size(), steps, Outcome.OK, 0, 100));
                running.remove(which);
                snapshots.remove(which);
            }
        }
        List<MicroOp> last = new ArrayList<>();
        committed.forEach((key, list) -> last.add(new MicroOp.ReadList(key, list)));
        history.add(new Txn("last", last, Outcome.OK, 0, 100));
        return history;
    }

    private static void commit(List<MicroOp> steps, Map<Object, List<Object>> committed) {
        for (MicroOp step : steps) {
            if (step instanceof MicroOp.Append(var key, var element)) {
                committed.computeIfAbsent(key, k -> new ArrayList<>()).add(element);
            }
        }
    }

    private static Map<Object, List<Object>> copy(Map<Object, List<Object>> state) {
        Map<Object, List<Object>> copy = new HashMap<>();
        state.forEach((key, list) -> copy.put(key, List.copyOf(list)));
        return copy;
    }

    @Test
    void neverAccusesADatabaseOfThatLevel() {
        int[] weaker = new int[2];
        for (int seed = 0; seed < 10_000; seed++) {
            boolean oneSnapshot = seed % 2 == 0;
            List<Txn> history = simulated(new SplittableRandom(seed), oneSnapshot);
            ConsistencyModel level =
                    oneSnapshot
                            ? ConsistencyModel.PREFIX
                            : ConsistencyModel.MONOTONIC_SNAPSHOT_READ;
            assertThat(forbidden(history, level)).as("seed %s: %s", seed, history).isEmpty();
            ConsistencyModel more =
                    oneSnapshot ? ConsistencyModel.UPDATE_SERIALIZABLE : ConsistencyModel.PREFIX;
            weaker[seed % 2] += forbidden(history, more).isEmpty() ? 0 : 1;
        }
        assertThat(weaker[0]).isGreaterThan(50);
        assertThat(weaker[1]).isGreaterThan(50);
    }
}
