package dev.ordeal.checker.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.lag.FinalRound;
import dev.ordeal.checker.linear.Script;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Has examples of each verdict, and compares the check with a search of all orders that follows the claim's definition.
@Tag("landing")
final class StaleReadsCheckTest {
    private static final int HISTORIES = Integer.getInteger("ordeal.histories", 3_000);
    private static final int FINAL_TIME = 40;
    private static final int ABSENT = 0;

    private enum End {
        OK,
        MISMATCH,
        FAILED,
        UNKNOWN
    }

    /// @param value what it writes or reads
    private record Op(String f, int expected, int value, int from, int to, End end) {
        boolean isRead() {
            return f.equals("read");
        }

        boolean isFinal() {
            return from >= FINAL_TIME;
        }

        boolean isRequired() {
            return end == End.OK || end == End.MISMATCH;
        }
    }

    private static Verdict verdict(String model, History history) {
        String check = "stale-reads " + model;
        RunRecord record = new RunRecord(history, List.of(), List.of(check), Expectations.none());
        return new Judge().check(check, record, Bounds.defaults()).verdict();
    }

    private static String words(History history) {
        Verdict verdict = verdict("register", history);
        return verdict.label() + ": " + verdict.sentence();
    }

    private static String afterTwoWrites(String script) {
        return words(Script.history("p1 write x 1 0..10 ok\np1 write x 2 20..30 ok\n" + script));
    }

    private static String endingWith(int first, int second) {
        return words(
                history(
                        List.of(
                                new Op("write", 0, 1, 0, 1, End.OK),
                                new Op("write", 0, 2, 2, 3, End.OK),
                                finalRead(first),
                                finalRead(second))));
    }

    private static Op finalRead(int value) {
        return new Op("read", 0, value, FINAL_TIME, FINAL_TIME + 1, End.OK);
    }

    @Test
    void readsMayGoBackToTheInitialState() {
        assertThat(
                        afterTwoWrites(
                                "p1 read x 40..41 ok 1\np1 read x 42..43 ok absent\np1 read x 44..45 ok 2"))
                .startsWith("valid")
                .endsWith("losses and convergence were not checked");
    }

    @Test
    void readsMustNotInventOrForeseeValues() {
        assertThat(afterTwoWrites("p2 read x 40..41 ok 7")).startsWith("violated: phantom read");
        assertThat(afterTwoWrites("p2 read x 12..13 ok 2"))
                .startsWith("violated: read from the future");
    }

    @Test
    void aValueThatWasReadMustHaveBeenCommitted() {
        assertThat(
                        afterTwoWrites(
                                "p2 write x 3 40.. unknown\np3 read x 41..42 ok 3\np1 cas x 2 4 50..51 ok"))
                .startsWith("violated: impossible read of x")
                .contains("read of x=3", "cas of x=2→4");
    }

    @Test
    void compareAndSetsMustNotLag() {
        assertThat(afterTwoWrites("p2 cas x 1 3 40..41 ok"))
                .startsWith("violated: lost at least 1 of 3 acknowledged writes; lost write");
        assertThat(afterTwoWrites("p2 cas x 2 3 40..41 mismatch"))
                .startsWith("violated: wrong refusal");
    }

    @Test
    void anOutdatedLastReadIsUndecidedWithoutFinalReads() {
        assertThat(afterTwoWrites("p2 read x 40..41 ok 1")).matches("undecided: .*lag or a loss.*");
    }

    @Test
    void aWriteIsLostOnlyIfNoNodeHasIt() {
        assertThat(endingWith(2, 2)).endsWith("2 nodes had the latest value of 1 key");
        assertThat(endingWith(2, 1))
                .startsWith(
                        "violated: no convergence of x: at the end n2 read \"2\" and n3 read \"1\"");
        assertThat(endingWith(1, 1))
                .isEqualTo(
                        "violated: lost at least 1 of 2 acknowledged writes; lost write of x: at the end n2, n3 still read \"1\", 37 ns after process 1's write of x=\"2\" at n1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"register", "kv-lists"})
    void agreesWithBruteForce(String model) {
        int valid = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            List<Op> operations =
                    randomOperations(new SplittableRandom(seed), !model.equals("register"));
            Verdict verdict = verdict(model, history(operations));
            assertThat(verdict.label())
                    .as("%s: %s", operations, verdict.sentence())
                    .isEqualTo(holds(operations) ? "valid" : "violated");
            if (verdict instanceof Verdict.Violated violated) {
                assertThat(holds(knowingOnly(violated.evidence().getFirst(), operations)))
                        .as("the evidence suffices: %s, %s", operations, violated)
                        .isFalse();
            } else {
                valid++;
            }
        }
        assertThat(valid).isBetween(HISTORIES / 10, HISTORIES * 9 / 10);
    }

    private static List<Op> knowingOnly(Evidence evidence, List<Op> operations) {
        return IntStream.range(0, operations.size())
                .mapToObj(i -> {
                    Op op = operations.get(i);
                    End weaker =
                            op.end == End.OK || op.end == End.UNKNOWN ? End.UNKNOWN : End.FAILED;
                    return evidence.operations().contains(i)
                            ? op
                            : new Op(op.f, op.expected, op.value, op.from, op.to, weaker);
                })
                .toList();
    }

    private static boolean holds(List<Op> operations) {
        List<Op> reads = operations.stream().filter(op -> op.isRead() && op.end == End.OK).toList();
        List<Op> changes =
                operations.stream().filter(op -> !op.isRead() && op.end != End.FAILED).toList();
        return canGoOn(changes, reads, ABSENT, 0, Map.of(ABSENT, 0));
    }

    /// Tries each change as the next one, and commits it as early as possible.
    ///
    /// @param committedAt when each state first existed
    private static boolean canGoOn(
            List<Op> changes,
            List<Op> reads,
            int state,
            int now,
            Map<Integer, Integer> committedAt) {
        if (changes.stream().noneMatch(Op::isRequired)
                && reads.stream()
                        .allMatch(read ->
                                read.isFinal()
                                        ? read.value == state
                                        : committedAt.getOrDefault(read.value, Integer.MAX_VALUE)
                                                <= read.to)) {
            return true;
        }
        for (Op change : changes) {
            int time = Math.max(now, change.from);
            boolean matches = !change.f.equals("cas") || change.expected == state;
            if ((change.isRequired() && time > change.to)
                    || matches == (change.end == End.MISMATCH)) {
                continue;
            }
            int next = matches ? applied(change.f, change.value, state) : state;
            List<Op> rest = new ArrayList<>(changes);
            rest.remove(change);
            Map<Integer, Integer> committed = new HashMap<>(committedAt);
            committed.putIfAbsent(next, time);
            if (canGoOn(rest, reads, next, time, committed)) {
                return true;
            }
        }
        return false;
    }

    private static int applied(String f, int value, int state) {
        return switch (f) {
            case "delete" -> ABSENT;
            case "increment" -> state + value;
            default -> value;
        };
    }

    /// A sequential execution with blurred times and some wrong answers, in the order of the calls.
    private static List<Op> randomOperations(SplittableRandom random, boolean isStore) {
        List<String> kinds = List.of("read", "read", "write", "cas", "cas", "delete", "increment");
        boolean hasUniqueValues = random.nextBoolean();
        List<Op> operations = new ArrayList<>();
        int state = ABSENT;
        int count = random.nextInt(2, 9);
        for (int i = 0; i < count; i++) {
            String f = i == 0 ? "write" : kinds.get(random.nextInt(isStore ? 7 : 5));
            int any = random.nextInt(hasUniqueValues ? i + 3 : 4);
            int seen = random.nextInt(3) == 0 ? any : state;
            int value = hasUniqueValues ? i + 1 : random.nextInt(1, 4);
            boolean matches = !f.equals("cas") || seen == state;
            End end = matches ? End.OK : End.MISMATCH;
            if (i > 0 && random.nextInt(3) == 0) {
                end = List.of(End.OK, End.FAILED, End.UNKNOWN, End.UNKNOWN).get(random.nextInt(4));
            }
            int from = 2 * i + random.nextInt(5);
            operations.add(
                    new Op(
                            f,
                            seen,
                            f.equals("read") ? seen : value,
                            from,
                            from + random.nextInt(5),
                            end));
            if (!f.equals("read") && matches && random.nextInt(8) > 0) {
                state = applied(f, value, state);
            }
        }
        operations.add(finalRead(state));
        operations.add(finalRead(random.nextInt(10) == 0 ? random.nextInt(4) : state));
        operations.sort(Comparator.comparingInt(Op::from));
        return operations;
    }

    /// Each operation has a process and a node of its own.
    private static History history(List<Op> operations) {
        HistoryBuilder builder = new HistoryBuilder();
        for (int time = 0; time <= FINAL_TIME + 1; time++) {
            if (time == FINAL_TIME) {
                builder.nemesis(FinalRound.beginningAt(time));
            }
            for (int i = 0; i < operations.size(); i++) {
                Op op = operations.get(i);
                if (op.from == time) {
                    builder.invoke(time, (long) i, op.f, "x", argument(op), "n" + i, null);
                }
                if (op.to == time) {
                    complete(builder, i, op);
                }
            }
        }
        return builder.build();
    }

    private static Result argument(Op op) {
        return switch (op.f) {
            case "write" -> new Result.Value(text(op.value));
            case "cas" -> new Result.Value(Arrays.asList(text(op.expected), text(op.value)));
            case "increment" -> new Result.Value((long) op.value);
            default -> new Result.Unknown();
        };
    }

    private static void complete(HistoryBuilder builder, long process, Op op) {
        switch (op.end) {
            case OK ->
                    builder.ok(
                            op.to,
                            process,
                            op.isRead() ? new Result.Value(text(op.value)) : new Result.Unknown());
            case MISMATCH -> builder.mismatch(op.to, process);
            case FAILED -> builder.fail(op.to, process, "not the leader");
            case UNKNOWN -> builder.unknown(op.to, process, "timed out");
        }
    }

    private static @Nullable String text(int value) {
        return value == ABSENT ? null : Integer.toString(value);
    }
}
