package dev.ordeal.junit;

import static dev.ordeal.junit.OrdealAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.AssertionFailedError;

final class PlainTest {
    @SuppressWarnings("ArrayRecordComponent") // It is what the test is about.
    private record Row(String name, byte[] content) {}

    private record Id(int number) {
        @Override
        public String toString() {
            return "id-" + number;
        }
    }

    private static final class Opaque {}

    private record Box(Object held) {}

    private static void assertPlain(@Nullable Object value, @Nullable Object plain) {
        assertThat(Plain.of(value)).isEqualTo(plain);
    }

    @Test
    void arraysAndWhatIsHeldAreReadByTheirContent() {
        assertPlain("v1".getBytes(UTF_8), "v1");
        assertPlain(new byte[] {0, -1}, List.of(0L, -1L));
        assertPlain(ByteBuffer.wrap("v1".getBytes(UTF_8), 1, 1), "1");
        assertPlain(new int[] {1, 2}, List.of(1L, 2L));
        assertPlain(
                new Object[] {"a", null, new long[] {3}}, Arrays.asList("a", null, List.of(3L)));
        assertPlain(Optional.of("v1"), "v1");
        assertPlain(Optional.empty(), null);
        assertPlain(OptionalInt.of(5), 5L);
        assertPlain(new AtomicReference<>(List.of(1)), List.of(1L));
        assertPlain(Map.of(new char[] {'k'}, Optional.of(1)), Map.of("k", 1L));
        assertPlain(Map.entry("k", 1), List.of("k", 1L));
        assertPlain(new HashSet<>(List.of("c", "a", "b")), List.of("a", "b", "c"));
        assertPlain(new Row("r", "v1".getBytes(UTF_8)), "Row[name=r, content=v1]");
        assertPlain(new Id(7), "id-7");
    }

    @Test
    void whatTheTextOfAValueLeavesOutIsRecorded() {
        assertPlain(new Box(ByteBuffer.wrap("v1".getBytes(UTF_8))), "Box[held=v1]");
        assertPlain(Date.from(Instant.ofEpochMilli(7)), "1970-01-01T00:00:00.007Z");
    }

    @Test
    void recordsWithEqualSetsAreEqual() {
        // These texts have one hash code, so a set keeps them in the order in which they came.
        assertPlain(new Box(new HashSet<>(List.of("Aa", "BB"))), "Box[held=[Aa, BB]]");
        assertPlain(new Box(new HashSet<>(List.of("BB", "Aa"))), "Box[held=[Aa, BB]]");
        assertPlain(new Box(new TreeMap<>(Map.of(1, 2, 3, 4)).reversed()), "Box[held={1=2, 3=4}]");
    }

    @Test
    void aNumberThatChangesLaterStaysWhatItWas() {
        AtomicInteger live = new AtomicInteger(1);
        LongAdder sum = new LongAdder();
        Object before = Plain.of(live);
        Object none = Plain.of(sum);
        live.set(2);
        sum.add(5);
        assertThat(before).isEqualTo(1L);
        assertThat(none).isEqualTo(0L);
    }

    static List<Object> opaque() {
        return List.of(
                new Opaque(),
                new Box(new Opaque()),
                IntBuffer.wrap(new int[] {1}),
                List.of(new Opaque()),
                new CompletableFuture<String>(),
                List.of(1).iterator(),
                (Runnable) () -> {});
    }

    @ParameterizedTest
    @MethodSource("opaque")
    void whatHasNoTextOfItsOwnIsRefused(Object value) {
        assertThatThrownBy(() -> Plain.of(value))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("record its content");
        RecordedClient client = new Recorder().client(1);
        assertThatThrownBy(() -> client.write("x", value, () -> {}))
                .hasMessageContaining("record its content");
        assertThatThrownBy(() -> client.read("x", () -> value))
                .hasMessageContaining("record its content");
        // The client can go on.
        client.read("x", () -> null);
    }

    @Test
    void aLostWriteShowsWhereKeysAndValuesAreBytes() {
        Recorder recorder = new Recorder();
        RecordedClient client = recorder.client(1);
        client.write("k".getBytes(UTF_8), "old".getBytes(UTF_8), () -> {});
        client.write("k".getBytes(UTF_8), "new".getBytes(UTF_8), () -> {});
        client.read("k".getBytes(UTF_8), () -> Optional.of("old".getBytes(UTF_8)));
        assertThatThrownBy(() -> assertThat(recorder.history()).isLinearizable("register"))
                .isInstanceOf(AssertionFailedError.class)
                .hasMessageContaining("stale read of k");
    }
}
