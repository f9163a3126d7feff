package dev.ordeal.checker.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Model;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// A user's model that accepts every history decides nothing, and one that can reject something is valid as before.
final class ModelTrialTest {
    private final HistoryInMemory log = new HistoryInMemory();
    private long nanos;

    private void invoke(String f, @Nullable Object argument) {
        Result given = argument == null ? new Result.Unknown() : new Result.Value(argument);
        log.invoke(++nanos, 0, f, "k", given, null, null, 0);
    }

    private void act(String f, @Nullable Object argument) {
        invoke(f, argument);
        log.ok(++nanos, 0, f, "k", new Result.Unknown(), History.NO_VERSION);
    }

    private void ask(String f, Object answer) {
        invoke(f, null);
        log.ok(++nanos, 0, f, "k", new Result.Value(answer), History.NO_VERSION);
    }

    private void refuse(String f, Object argument) {
        invoke(f, argument);
        log.mismatch(++nanos, 0, f, "k", History.NO_VERSION);
    }

    private void writeAndRead(String... reads) {
        for (int i = 0; i < 1_000; i++) {
            act("write", "v" + i);
            for (String read : reads) {
                ask(read, "v" + i);
            }
        }
    }

    private <S> Finding check(S initial, BiFunction<S, Call, Optional<S>> step) {
        return new Judge().linearizable(log.history(), Model.of("mine", initial, step));
    }

    private Finding checkRegister(String read) {
        return check(
                "",
                (state, call) -> {
                    if (call.f().equals("write")) {
                        return Optional.ofNullable(call.argument(String.class));
                    }
                    return Optional.of(state)
                            .filter(value -> !call.f().equals(read) || call.couldAnswer(value));
                });
    }

    private Finding checkInvariant(Predicate<Call> holds) {
        return check("", (state, call) -> Optional.of(state).filter(any -> holds.test(call)));
    }

    private static void assertValid(Finding finding, String... bounds) {
        assertThat(finding.verdict()).isInstanceOf(Verdict.Valid.class);
        assertThat(finding.bounds()).extracting(Bound::sentence).containsExactly(bounds);
    }

    private static void assertUndecided(Finding finding, String words) {
        assertThat(finding.verdict()).isInstanceOf(Verdict.Undecided.class);
        assertThat(finding.verdict().sentence())
                .contains("the model mine has compared nothing", words);
    }

    @Test
    void aSoundModelHasNoBound() {
        writeAndRead("read");
        assertValid(checkRegister("read"));
    }

    @Test
    void aModelThatMisspellsTheReadIsUndecided() {
        writeAndRead("read");
        assertUndecided(checkRegister("get"), "by these names: read, write");
    }

    @Test
    void aSecondReadThatTheModelIgnoresIsNamed() {
        writeAndRead("read", "peek");
        assertValid(
                checkRegister("read"), "the results of peek made no difference to the model mine");
    }

    @Test
    void oneReadAmongManyWritesIsEnough() {
        writeAndRead();
        ask("read", "v999");
        assertValid(checkRegister("read"));
    }

    @Test
    void readsWithoutResultsAreUndecidedWhateverTheirName() {
        act("write", "v1");
        act("look", null);
        assertUndecided(checkRegister("look"), "None of them has a result");
    }

    @Test
    void anOperationWithoutResultAndEffectIsNamed() {
        writeAndRead("read");
        act("look", null);
        assertValid(
                checkRegister("read"),
                "the calls of look have no result, and never changed the state of the model mine");
    }

    @Test
    void aLockWithoutResultsRejectsALostOperation() {
        act("take", null);
        act("give", null);
        assertValid(
                check(
                        false,
                        (isHeld, call) ->
                                Optional.of(!isHeld)
                                        .filter(any -> isHeld == call.f().equals("give"))));
    }

    @Test
    void refusalsCountAsResults() {
        act("claim", "a");
        refuse("claim", "b");
        assertValid(
                check(
                        false,
                        (isTaken, call) ->
                                Optional.of(true)
                                        .filter(any -> isTaken != call.mayHaveHappened())));
    }

    @Test
    void anInvariantThatAllRecordedAnswersKeepRejectsAnInventedOne() {
        ask("balance", Map.of("cents", 5L, "history", List.of(5L)));
        ask("balance", Map.of("cents", 7L, "history", List.of(5L, 2L)));
        record Balance(long cents, List<Long> history) {}
        assertValid(
                checkInvariant(
                        call -> Objects.requireNonNull(call.result(Balance.class)).cents() >= 0));
    }

    @Test
    void throwingAtAnInventedAnswerIsNoRejection() {
        ask("look", "a");
        assertUndecided(
                checkInvariant(call -> "a".equals(call.result(String.class)) || fail()), "look");
    }

    private static boolean fail() {
        throw new IllegalArgumentException("unreadable");
    }
}
