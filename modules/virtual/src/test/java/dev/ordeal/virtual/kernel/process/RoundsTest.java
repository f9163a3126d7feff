package dev.ordeal.virtual.kernel.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.OptionalInt;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

final class RoundsTest {
    /// Where a thread is left whose only register has these values, step by step; empty if it computes.
    private static OptionalInt place(IntUnaryOperator register) {
        Rounds rounds = new Rounds();
        for (int step = 0; step < 1_000; step++) {
            rounds.add(ByteBuffer.allocate(4).putInt(register.applyAsInt(step)).array());
            if (rounds.repeat()) {
                return OptionalInt.of(ByteBuffer.wrap(rounds.place()).getInt());
            }
        }
        return OptionalInt.empty();
    }

    @Test
    void aLoopIsLeftAtTheSamePlaceWhereverItWasEntered() {
        int[] round = {5, 6, 5, 6, 5, 7, 3, 4};
        for (int entry = 0; entry < round.length; entry++) {
            int first = entry;
            assertThat(place(step -> round[(first + step) % round.length])).hasValue(3);
        }
    }

    /// A function that is called twice in a round would leave it open where the thread goes on.
    @Test
    void thePlaceIsOneThatComesOnceInARound() {
        int[] round = {1, 8, 1, 7};
        assertThat(place(step -> round[step % round.length])).hasValue(7);
    }

    @Test
    void aLoopThatLoadsItsCounterOnceInARoundComputes() {
        assertThat(place(step -> step % 100 == 99 ? 100 + step : step % 100)).isEmpty();
    }
}
