package dev.ordeal.applicationchecks.serial;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A column that gets one new row between each two of twenty reads.
final class RowTimesTest {
    private static final long START_MILLIS = 1_800_000_000_000L;
    private static final long STEP_MILLIS = 1_300;
    private static final long LAST_WRITE_MILLIS = START_MILLIS + 20 * STEP_MILLIS - 500;
    private static final long DAY = 86_400;
    private static final long TWO_GIB = 1L << 31;

    /// @param value by the time of the write, in milliseconds
    private static RowTimes timesOf(LongFunction<Object> value) {
        List<RowsRead> reads = new ArrayList<>();
        for (int number = 0; number <= 20; number++) {
            long millis = START_MILLIS + number * STEP_MILLIS;
            RowChange added =
                    new RowChange("t", "" + number, null, Map.of("c", value.apply(millis - 500)));
            reads.add(
                    new RowsRead(
                            number,
                            number == 0 ? List.of() : List.of(added),
                            List.of(),
                            List.of(),
                            List.of(),
                            Map.of(),
                            millis));
        }
        return new RowTimes(reads);
    }

    private static String maskedLast(LongFunction<Object> value) {
        return timesOf(value).masked("t", "c", value.apply(LAST_WRITE_MILLIS).toString());
    }

    private static Named<LongFunction<Object>> column(String name, LongFunction<Object> value) {
        return Named.of(name, value);
    }

    private static long episode(long millis) {
        return (millis - START_MILLIS) / STEP_MILLIS;
    }

    static Stream<Named<LongFunction<Object>>> times() {
        return Stream.of(
                column("seconds", now -> now / 1000),
                column("milliseconds", now -> now),
                column("nanoseconds", now -> now * 1_000_000),
                column("a timestamp", now -> Instant.ofEpochMilli(now).toString()),
                column(
                        "a local time",
                        now ->
                                Instant.ofEpochSecond(now / 1000 + 7200)
                                        .toString()
                                        .replace('T', ' ')
                                        .replace("Z", "")),
                column("the current minute", now -> now / 60_000 * 60),
                column("an expiry in ten years", now -> now / 1000 + 3650 * DAY),
                column("three kinds of deadline", now -> now / 1000 + episode(now) % 3 * DAY));
    }

    @ParameterizedTest
    @MethodSource("times")
    void aValueThatFollowsTheClockIsLeftOutAndListed(LongFunction<Object> value) {
        assertThat(maskedLast(value)).isEqualTo("{time}");
        assertThat(timesOf(value).leftOut()).containsExactly("the times in t.c");
    }

    static Stream<Named<LongFunction<Object>>> lookAlikes() {
        return Stream.of(
                column("a quota of each key", now -> TWO_GIB - episode(now) % 3 * 4096),
                column("a quota that all keys share", now -> TWO_GIB - episode(now) * 4096),
                column("a counter of each key", now -> 2_000_000_000L + episode(now) % 3),
                column("a shared total of bytes", now -> 2_000_000_000_000L + episode(now) * 10),
                column("an appointment", now -> "2030-05-01 10:00:0" + episode(now) % 2));
    }

    @ParameterizedTest
    @MethodSource("lookAlikes")
    void aValueThatOnlyLooksLikeATimeIsCompared(LongFunction<Object> value) {
        assertThat(maskedLast(value)).isEqualTo(value.apply(LAST_WRITE_MILLIS).toString());
        assertThat(timesOf(value).leftOut()).isEmpty();
    }

    @Test
    void aSharedCounterMayGrowAsFastAsTheClock() {
        List<RowsRead> reads = new ArrayList<>();
        for (int number = 0; number <= 20; number++) {
            long count = TWO_GIB + number;
            RowChange change = new RowChange("t", "1", Map.of("c", count - 1), Map.of("c", count));
            long millis = START_MILLIS + 1000L * number;
            reads.add(
                    new RowsRead(
                            number,
                            List.of(change),
                            List.of(),
                            List.of(),
                            List.of(),
                            Map.of(),
                            millis));
        }

        assertThat(new RowTimes(reads).leftOut()).isEmpty();
    }

    @Test
    void aDocumentKeepsItsQuotaBesideItsTime() {
        assertThat(maskedLast(now -> "free %s at %s".formatted(TWO_GIB - episode(now), now / 1000)))
                .isEqualTo("free 2147483629 at {time}");
    }

    @Test
    void aTimeFromBeforeTheRunIsLeftOutLikeTheOthersOfItsColumn() {
        assertThat(timesOf(now -> now).masked("t", "c", "1600000000000")).isEqualTo("{time}");
    }

    @Test
    void inARecordWithoutAClockEveryCandidateIsATime() {
        Object stored =
                Map.of(
                        "number",
                        0,
                        "changes",
                        List.of(),
                        "tooLarge",
                        List.of(),
                        "spread",
                        List.of());
        RowsRead read = RowsRead.of(stored);

        assertThat(new RowTimes(List.of(read)).masked("t", "c", "" + TWO_GIB)).isEqualTo("{time}");
        assertThat(read.hidden()).isEmpty();
        assertThat(read.toValue()).isEqualTo(stored);
    }
}
