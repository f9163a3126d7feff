package dev.ordeal.checker.txn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.txn.SerialOrders.Txn;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compares what a final read is said to lack with all orders of the writes.
@Tag("landing")
final class MissingCommitsTest {
    private static final int KEY = 0;
    private static final long END = 1_000_000;

    private static boolean lacksACommit(List<Txn> history, MicroOp finalRead) {
        List<Txn> all = new ArrayList<>(history);
        all.add(new Txn("last", List.of(finalRead), Outcome.OK, END, END + 1));
        Transactions columns = SerialOrders.columns(all);
        MissingCommits commits = new MissingCommits(columns, Bounds.defaults().start());
        int read = history.size();
        return !commits.findMissing(read, commits.findKeysReadBy(read).getFirst()).isEmpty();
    }

    @Test
    void aRegisterLacksACommitExactlyIfNoOrderOfTheWritesEndsWithItsValue() {
        int[] outcomes = new int[2];
        for (int seed = 0; seed < 10_000; seed++) {
            List<Txn> history = guessRegister(new SplittableRandom(seed));
            if (Stream.concat(Stream.of((Integer) null), values(history).stream())
                    .noneMatch(value -> canEndWith(history, value))) {
                continue; // Its reads contradict each other, which is for the check of isolation.
            }
            List<@Nullable Integer> answers = new ArrayList<>(values(history));
            answers.add(null);
            for (Integer answer : answers) {
                boolean lacks = lacksACommit(history, new MicroOp.ReadValue(KEY, answer));
                assertThat(lacks)
                        .as("seed %s, final value %s: %s", seed, answer, history)
                        .isEqualTo(!canEndWith(history, answer));
                outcomes[lacks ? 1 : 0]++;
            }
        }
        assertThat(outcomes[0]).isGreaterThan(5_000);
        assertThat(outcomes[1]).isGreaterThan(5_000);
    }

    @Test
    void aListLacksACommitExactlyIfAnAcknowledgedElementWasDropped() {
        for (int seed = 0; seed < 2_000; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<Txn> history = new ArrayList<>();
            List<Object> stored = new ArrayList<>();
            boolean hasLost = false;
            for (int element = 0; element < 5; element++) {
                Outcome outcome = drawOutcome(random);
                long invoked = (long) element + random.nextInt(5);
                List<MicroOp> steps = List.of(new MicroOp.Append(KEY, element));
                history.add(new Txn("p" + element, steps, outcome, invoked, invoked + 3));
                if (outcome != Outcome.FAILED && random.nextInt(5) > 0) {
                    stored.add(random.nextInt(stored.size() + 1), element);
                } else {
                    hasLost |= outcome == Outcome.OK;
                }
            }
            assertThat(lacksACommit(history, new MicroOp.ReadList(KEY, stored)))
                    .as("seed %s", seed)
                    .isEqualTo(hasLost);
        }
    }

    private static Outcome drawOutcome(SplittableRandom random) {
        return List.of(Outcome.OK, Outcome.OK, Outcome.OK, Outcome.UNKNOWN, Outcome.FAILED)
                .get(random.nextInt(5));
    }

    /// A few overlapping transactions. Each may read any version of one register that can exist, and may then write it.
    private static List<Txn> guessRegister(SplittableRandom random) {
        List<Txn> history = new ArrayList<>();
        List<@Nullable Integer> readable = new ArrayList<>();
        readable.add(null);
        long invoked = 0;
        for (int i = 0, size = 2 + random.nextInt(4); i < size; i++) {
            Outcome outcome = drawOutcome(random);
            List<MicroOp> steps = new ArrayList<>();
            if (outcome == Outcome.OK && random.nextBoolean()) {
                steps.add(
                        new MicroOp.ReadValue(KEY, readable.get(random.nextInt(readable.size()))));
            }
            if (steps.isEmpty() || random.nextInt(3) > 0) {
                steps.add(new MicroOp.Write(KEY, i));
                if (outcome != Outcome.FAILED) {
                    readable.add(i);
                }
            }
            // Calls have even times and returns odd ones, so that no two touch.
            invoked += 2L * random.nextInt(4);
            history.add(
                    new Txn(
                            "p" + i,
                            steps,
                            outcome,
                            invoked,
                            invoked + 1 + 2L * random.nextInt(8)));
        }
        history.sort(Comparator.comparingLong(Txn::invoked));
        return history;
    }

    private static List<Integer> values(List<Txn> history) {
        return history.stream()
                .filter(txn -> txn.outcome() != Outcome.FAILED)
                .map(MissingCommitsTest::written)
                .filter(Objects::nonNull)
                .toList();
    }

    private static @Nullable Integer written(Txn txn) {
        return txn.steps().getLast() instanceof MicroOp.Write(var key, Integer value)
                ? value
                : null;
    }

    private static boolean hasRead(Txn txn, @Nullable Integer value) {
        return txn.steps().contains(new MicroOp.ReadValue(KEY, value));
    }

    /// Whether some order of the writes that took effect has no acknowledged one after this value. A write takes effect while its transaction is open, after
    /// the one that it has read, and before the end of each read of it.
    private static boolean canEndWith(List<Txn> history, @Nullable Integer value) {
        List<Txn> effective =
                history.stream()
                        .filter(txn -> written(txn) != null && txn.outcome() != Outcome.FAILED)
                        .filter(txn ->
                                txn.outcome() == Outcome.OK
                                        || Objects.equals(written(txn), value)
                                        || history.stream()
                                                .anyMatch(other -> hasRead(other, written(txn))))
                        .toList();
        return canOrder(history, effective, 0, null, value);
    }

    private static boolean canOrder(
            List<Txn> history,
            List<Txn> rest,
            long now,
            @Nullable Integer current,
            @Nullable Integer last) {
        if (rest.isEmpty()) {
            return Objects.equals(current, last);
        }
        for (Txn next : rest) {
            long at = Math.max(now, next.invoked());
            boolean isTooLate =
                    history.stream()
                            .filter(txn -> txn.equals(next) || hasRead(txn, written(next)))
                            .anyMatch(txn -> txn.outcome() == Outcome.OK && txn.returned() < at);
            boolean isTooEarly = rest.stream().anyMatch(other -> hasRead(next, written(other)));
            List<Txn> others = rest.stream().filter(other -> !other.equals(next)).toList();
            boolean counts = next.outcome() == Outcome.OK || Objects.equals(written(next), last);
            Integer after = counts ? written(next) : current;
            if (!isTooLate && !isTooEarly && canOrder(history, others, at, after, last)) {
                return true;
            }
        }
        return false;
    }
}
