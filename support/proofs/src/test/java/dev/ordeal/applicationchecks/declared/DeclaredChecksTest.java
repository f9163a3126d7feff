package dev.ordeal.applicationchecks.declared;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.history.RunPhase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compares each kind of declared check with brute force. A random history gets a table, which may be damaged. Brute force tries every
/// subset of the operations as those that took effect, and asks whether one of them explains the table.
@Tag("landing")
class DeclaredChecksTest {
    private static final int HISTORIES = 600;
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final List<String> KEYS = List.of("k1", "k2");

    private record Call(String f, String key, int value, int seat, Outcome outcome) {
        int amount() {
            return f.equals("buy") ? seat : -seat;
        }

        Map<String, Object> row() {
            return Map.of(
                    "f",
                    f,
                    "key",
                    key,
                    "value",
                    value,
                    "id",
                    100 + value,
                    "seat",
                    seat,
                    "amount",
                    amount());
        }
    }

    private record Run(List<Call> calls, List<Call> table) {
        static Run random(Random random) {
            List<Call> calls = new ArrayList<>();
            List<Call> table = new ArrayList<>();
            for (int value = random.nextInt(1, 7); value >= 0; value--) {
                // The first two make sure that there is something to check for each key.
                boolean isFirst = calls.size() < KEYS.size();
                Call call =
                        new Call(
                                isFirst || random.nextInt(4) > 0 ? "buy" : "refund",
                                KEYS.get(isFirst ? calls.size() : random.nextInt(2)),
                                value,
                                random.nextInt(1, 4),
                                isFirst
                                        ? Outcome.OK
                                        : List.of(Outcome.values()).get(random.nextInt(3)));
                calls.add(call);
                int times =
                        switch (call.outcome) {
                            case OK -> 1;
                            case FAILED -> 0;
                            case UNKNOWN -> random.nextInt(2);
                        };
                table.addAll(
                        Collections.nCopies(
                                random.nextInt(4) == 0 ? random.nextInt(3) : times, call));
            }
            return new Run(calls, table);
        }

        /// @param areLate whether acknowledged operations may not have taken effect yet
        List<List<Call>> worlds(boolean areLate) {
            return IntStream.range(0, 1 << calls.size())
                    .mapToObj(bits ->
                            calls.stream().filter(call -> (bits >> call.value & 1) == 1).toList())
                    .filter(world ->
                            world.stream().noneMatch(call -> call.outcome == Outcome.FAILED))
                    .filter(world ->
                            areLate
                                    || calls.stream()
                                            .allMatch(call ->
                                                    call.outcome != Outcome.OK
                                                            || world.contains(call)))
                    .toList();
        }

        /// @param unanswered the index of a read that times out; -1: none
        History history(List<DeclaredCheck.Read> reads, Duration waited, int unanswered) {
            HistoryInMemory log = new HistoryInMemory();
            long time = 0;
            for (Call call : calls) {
                Result argument =
                        new Result.Value(
                                Map.of("value", Integer.toString(call.value), "seat", call.seat));
                log.invoke(++time, call.value, call.f, call.key, argument, null, null, 0);
                switch (call.outcome) {
                    case OK ->
                            log.ok(
                                    ++time,
                                    call.value,
                                    call.f,
                                    call.key,
                                    new Result.Value(call.row()),
                                    -1);
                    case FAILED -> log.mismatch(++time, call.value, call.f, call.key, -1);
                    case UNKNOWN -> log.info(++time, call.value, call.f, call.key, "timeout");
                }
            }
            log.nemesis(new NemesisEvent.PhaseEntered(++time, RunPhase.HEAL));
            time += waited.toNanos();
            log.nemesis(new NemesisEvent.PhaseEntered(++time, RunPhase.FINAL));
            for (int i = 0; i < reads.size(); i++) {
                DeclaredCheck.Read read = reads.get(i);
                log.invoke(
                        ++time,
                        100 + i,
                        read.f(),
                        read.key(),
                        new Result.Value(read.values()),
                        null,
                        null,
                        0);
                if (i == unanswered) {
                    log.info(++time, 100 + i, read.f(), read.key(), "timeout");
                } else {
                    log.ok(
                            ++time,
                            100 + i,
                            read.f(),
                            read.key(),
                            new Result.Value(select(read)),
                            -1);
                }
            }
            return log.exactHistory();
        }

        private List<Map<String, Object>> select(DeclaredCheck.Read read) {
            return table.stream()
                    .filter(call -> read.key() == null || call.key.equals(read.key()))
                    .map(Call::row)
                    .filter(row ->
                            row.entrySet().stream()
                                    .allMatch(cell ->
                                            read.values()
                                                    .getOrDefault(cell.getKey(), cell.getValue())
                                                    .toString()
                                                    .equals(cell.getValue().toString())))
                    .toList();
        }
    }

    private static DeclaredCheck check(
            Promise promise, boolean isPerKey, List<String> values, Map<String, String> where) {
        return new DeclaredCheck(
                "mine",
                promise,
                new DeclaredCheck.Source(isPerKey, !values.isEmpty(), values),
                new TreeMap<>(where),
                true);
    }

    /// @param isExplained whether the table of a run is right, given whether work may be late
    private static void compare(DeclaredCheck check, BiPredicate<Run, Boolean> isExplained) {
        Map<String, Integer> verdicts = new TreeMap<>();
        Random random = new Random(Integer.getInteger("ordeal.window", 0));
        for (int i = 0; i < HISTORIES; i++) {
            Run run = Run.random(random);
            List<DeclaredCheck.Read> reads = check.reads(run.history(List.of(), PATIENCE, -1));
            String expected = isExplained.test(run, false) ? "valid" : "violated";
            if (check.promise() instanceof Unique && !reads.isEmpty() && run.table.isEmpty()) {
                expected = "undecided";
            }
            verdicts.merge(expected, 1, Integer::sum);
            assertThat(check.judge(run.history(reads, PATIENCE, -1), PATIENCE).verdict().label())
                    .as("%s", run)
                    .isEqualTo(expected);

            History early = run.history(reads, Duration.ofSeconds(1), -1);
            assertThat(check.judge(early, Duration.ZERO).verdict().label())
                    .as("with a deadline: %s", run)
                    .isEqualTo(expected);
            boolean mayBeLate = expected.equals("violated") && isExplained.test(run, true);
            Finding finding = check.judge(early, PATIENCE);
            assertThat(finding.verdict().label())
                    .as("early: %s", run)
                    .isEqualTo(mayBeLate ? "undecided" : expected);
            assertThat(LateWork.pending(List.of(finding)).isPresent()).isEqualTo(mayBeLate);
            assertThat(hadNothingToCheck(finding)).isEqualTo(expected.equals("undecided"));

            if (!reads.isEmpty()) {
                History unread = run.history(reads, PATIENCE, random.nextInt(reads.size()));
                assertThat(check.judge(unread, PATIENCE).verdict().label())
                        .as("unread: %s", run)
                        .isNotEqualTo("valid")
                        .isIn("undecided", expected);
                assertThat(hadNothingToCheck(check.judge(unread, PATIENCE))).isFalse();
            }
        }
        assertThat(verdicts.get("valid")).isGreaterThan(HISTORIES / 10);
        assertThat(verdicts.get("violated")).isGreaterThan(HISTORIES / 10);
    }

    private static BiPredicate<Run, Boolean> hasTheRowsOfAWorld(
            Predicate<Call> isVisible, Function<Call, Object> row) {
        Function<List<Call>, Set<Object>> rows =
                calls ->
                        calls.stream()
                                .filter(call -> call.f.equals("buy"))
                                .filter(isVisible)
                                .map(row)
                                .collect(Collectors.toSet());
        return (run, areLate) ->
                run.worlds(areLate).stream().map(rows).anyMatch(rows.apply(run.table)::equals);
    }

    @Test
    void eachByItsValue() {
        compare(
                check(new Each("buy", 0, false), false, List.of("value"), Map.of()),
                hasTheRowsOfAWorld(call -> true, Call::value));
    }

    @Test
    void eachByAnIdThatOnlyAcknowledgedOperationsHave() {
        compare(
                check(new Each("buy", 0, false), false, List.of("id"), Map.of()),
                hasTheRowsOfAWorld(call -> call.outcome == Outcome.OK, Call::value));
    }

    @Test
    void eachByARowThatOperationsShare() {
        compare(
                check(
                        new Each("buy", 0, false),
                        true,
                        List.of(),
                        Map.of("/seat", "{seat}", "/f", "buy")),
                hasTheRowsOfAWorld(call -> true, call -> List.of(call.key, call.seat)));
    }

    @Test
    void noRows() {
        compare(
                check(new NoRows("select"), true, List.of(), Map.of("/f", "refund")),
                (run, areLate) ->
                        areLate || run.table.stream().noneMatch(call -> call.f.equals("refund")));
    }

    private static boolean haveDifferentSeats(List<Call> calls) {
        return calls.stream()
                .allMatch(call ->
                        calls.stream()
                                        .filter(other ->
                                                other.seat == call.seat
                                                        && other.key.equals(call.key))
                                        .count()
                                == 1);
    }

    @Test
    void uniqueForEachKey() {
        compare(
                check(new Unique(List.of("/seat"), "", 0), true, List.of(), Map.of()),
                (run, areLate) -> haveDifferentSeats(run.table));
    }

    @Test
    void uniqueInResults() {
        compare(
                check(new Unique(List.of("/key", "/seat"), "buy", 0), false, List.of(), Map.of()),
                (run, areLate) ->
                        run.worlds(false).stream()
                                .anyMatch(world ->
                                        haveDifferentSeats(
                                                world.stream()
                                                        .filter(call -> call.f.equals("buy"))
                                                        .toList())));
    }

    private static boolean liesBetweenWorlds(Run run, boolean areLate, ToIntFunction<Call> amount) {
        int total = run.table.stream().mapToInt(amount).sum();
        List<Integer> possible =
                run.worlds(areLate).stream()
                        .map(world -> world.stream().mapToInt(amount).sum())
                        .toList();
        return Collections.min(possible) <= total && total <= Collections.max(possible);
    }

    @Test
    void totalOfAmountsForEachKey() {
        Total total =
                new Total(
                        new TreeMap<>(Map.of("buy", "{seat}", "refund", "-{seat}")),
                        "0",
                        "/amount",
                        false);
        compare(
                check(total, true, List.of(), Map.of()),
                (run, areLate) ->
                        KEYS.stream()
                                .allMatch(key ->
                                        liesBetweenWorlds(
                                                run,
                                                areLate,
                                                call -> call.key.equals(key) ? call.amount() : 0)));
    }

    @Test
    void totalOfRows() {
        Total total = new Total(new TreeMap<>(Map.of("buy", "1")), "0", "", true);
        compare(
                check(total, false, List.of(), Map.of("/f", "buy")),
                (run, areLate) ->
                        liesBetweenWorlds(run, areLate, call -> call.f.equals("buy") ? 1 : 0));
    }

    private static Verdict ofTwoBuysOfOneSeat(DeclaredCheck check) {
        List<Call> calls =
                List.of(
                        new Call("buy", "k1", 0, 7, Outcome.OK),
                        new Call("buy", "k1", 1, 8, Outcome.OK),
                        new Call("buy", "k1", 2, 7, Outcome.OK));
        Run run = new Run(calls, calls);
        return check.judge(
                        run.history(
                                check.reads(run.history(List.of(), PATIENCE, -1)), PATIENCE, -1),
                        PATIENCE)
                .verdict();
    }

    @Test
    void evidenceNamesTheRowsTheirOperationsAndTheRead() {
        Verdict verdict =
                ofTwoBuysOfOneSeat(
                        check(new Unique(List.of("/seat"), "", 0), false, List.of(), Map.of()));
        assertThat(verdict.sentence())
                .contains("mine: seat 7 is there 2 times", "\"id\":100", "\"id\":102");
        assertThat(((Verdict.Violated) verdict).evidence().getFirst().operations())
                .containsExactly(0, 2, 3);
    }

    @Test
    void aMistypedNameIsNeverValid() {
        assertThat(
                        List.of(
                                check(
                                        new Unique(List.of("/sead"), "", 0),
                                        false,
                                        List.of(),
                                        Map.of()),
                                check(new NoRows("select"), false, List.of(), Map.of("/sead", "7")),
                                check(new Each("buy", 0, false), false, List.of("sead"), Map.of()),
                                check(
                                        new Total(
                                                new TreeMap<>(Map.of("buy", "0")),
                                                "0",
                                                "/sead",
                                                false),
                                        false,
                                        List.of(),
                                        Map.of())))
                .map(DeclaredChecksTest::ofTwoBuysOfOneSeat)
                .allMatch(verdict ->
                        verdict instanceof Verdict.Undecided
                                && verdict.sentence().contains("sead"));
    }

    private static boolean hadNothingToCheck(Finding finding) {
        return finding.isUndecidedBecause(UndecidedReason.NOTHING_TO_CHECK);
    }
}
