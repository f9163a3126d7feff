package dev.ordeal.checker.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.Result;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class OffsetLogTest {
    private final HistoryBuilder builder = new HistoryBuilder();
    private long time;

    private void send(String process, String value, @Nullable Object answer) {
        builder.invoke(time++, process, "send", "k", new Result.Value(value), null, null);
        builder.ok(time++, process, new Result.Value(answer));
    }

    private void poll(String process, Object... offsetsAndValues) {
        List<List<Object>> pairs =
                java.util.stream.IntStream.range(0, offsetsAndValues.length / 2)
                        .mapToObj(i ->
                                Arrays.asList(offsetsAndValues[2 * i], offsetsAndValues[2 * i + 1]))
                        .toList();
        builder.invoke(time++, process, "poll", "k", new Result.Unknown(), null, null);
        builder.ok(time++, process, new Result.Value(pairs));
    }

    private Verdict verdict() {
        History history = builder.build();
        return new OffsetLog(history, Bounds.defaults().start()).check().verdict();
    }

    private void isViolated(String rule) {
        assertThat(verdict())
                .isInstanceOfSatisfying(
                        Verdict.Violated.class,
                        violated ->
                                assertThat(violated.evidence())
                                        .anySatisfy(piece ->
                                                assertThat(piece.sentence()).contains(rule)));
    }

    @Test
    void offsetsThatFitAreValid() {
        send("a", "x", 0L);
        send("b", "y", List.of(1L, "y"));
        poll("c", 0L, "x");
        poll("c", 1L, "y");
        poll("d", 0L, "x", 1L, "y");
        assertThat(verdict()).isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void anOffsetHoldsOneValue() {
        send("a", "x", 0L);
        send("b", "y", 0L);
        isViolated("offset 0 holds x");
    }

    @Test
    void aValueStandsAtOneOffset() {
        send("a", "x", 0L);
        poll("b", 0L, "x", 1L, "x");
        isViolated("x stands at offset 0");
    }

    @Test
    void whatWasPolledBeyondIsLost() {
        send("a", "x", 0L);
        send("a", "y", 1L);
        poll("b", 1L, "y");
        isViolated("lost write");
    }

    @Test
    void whatWasAcknowledgedIsLostIfTheEndWasReadWithoutIt() {
        send("a", "x", 0L);
        send("a", "y", 1L);
        poll("b", 0L, "x");
        poll("b");
        poll("b");
        isViolated("put at offset 1, and later polls came to the end");
    }

    @Test
    void sendsWithoutOffsetsAreLostTheSameWay() {
        send("a", "x", "x");
        send("a", "y", "y");
        poll("b", 0L, "x");
        poll("b");
        poll("b");
        isViolated("came to the end");
    }

    @Test
    void aLaterPollFindsWhatAnEmptyOneMissed() {
        send("a", "x", 0L);
        send("a", "y", 1L);
        send("a", "z", 2L);
        poll("b", 0L, "x");
        poll("b");
        poll("b");
        poll("c", 0L, "x", 1L, "y");
        assertThat(verdict())
                .isInstanceOfSatisfying(
                        Verdict.Valid.class,
                        valid -> assertThat(valid.sentence()).endsWith("read on to the last 1"));
    }

    @Test
    void emptyPollsBeforeTheSendSayNothing() {
        send("a", "x", 0L);
        poll("b", 0L, "x");
        poll("b");
        poll("b");
        send("a", "y", 1L);
        assertThat(verdict()).isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void oneEmptyPollDecidesNothing() {
        send("a", "x", 0L);
        send("a", "y", 1L);
        poll("b", 0L, "x");
        poll("b");
        assertThat(verdict())
                .isInstanceOfSatisfying(
                        Verdict.Undecided.class,
                        open -> assertThat(open.sentence()).contains("offset 1", "two empty"));
    }

    @Test
    void aReaderThatSawNothingMayHaveStartedAtTheEnd() {
        send("a", "x", 0L);
        poll("b");
        assertThat(verdict()).isInstanceOf(Verdict.Undecided.class);
        poll("b");
        assertThat(verdict()).isInstanceOf(Verdict.Undecided.class);
    }

    @Test
    void pollsGoUpAndLeaveNothingOut() {
        send("a", "x", 0L);
        send("a", "y", 1L);
        send("a", "z", 2L);
        poll("b", 0L, "x", 2L, "z");
        poll("c", 0L, "x", 1L, "y", 2L, "z");
        isViolated("left out 1");
        poll("c", 1L, "y");
        isViolated("had seen 2");
    }

    @Test
    void sendsThatNobodyPolledShowNothing() {
        send("a", "x", 0L);
        assertThat(verdict()).isInstanceOf(Verdict.Undecided.class);
    }

    @Test
    void whatNobodySentIsNotThere() {
        send("a", "x", 0L);
        poll("b", 0L, "x", 1L, "y");
        isViolated("nobody sent");
    }

    @Test
    void jepsensStepsAreRead() {
        builder.invoke(
                0,
                "a",
                "txn",
                null,
                new Result.Value(List.of(List.of("send", 11L, 641L))),
                null,
                null);
        builder.ok(1, "a", new Result.Value(List.of(List.of("send", 11L, List.of(537L, 641L)))));
        builder.invoke(2, "b", "txn", null, new Result.Value(List.of(List.of("poll"))), null, null);
        builder.ok(
                3,
                "b",
                new Result.Value(
                        List.of(List.of("poll", Map.of(11L, List.of(List.of(537L, 645L)))))));
        isViolated("nobody sent");
    }
}
