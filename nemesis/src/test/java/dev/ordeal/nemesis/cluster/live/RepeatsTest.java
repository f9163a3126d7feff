package dev.ordeal.nemesis.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.system.RepeatedRequests.Repeater;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
final class RepeatsTest {
    private static final Duration WAIT = Duration.ofSeconds(1);

    private final EventLoop loop = new EventLoop();
    private final Repeats repeats = new Repeats(loop, new SplittableRandom(1));
    private final AtomicInteger copies = new AtomicInteger();

    @Test
    void whatWasDoneComesASecondTime() {
        repeats.share(1);
        CompletableFuture<ProbeResult> probe = repeats.probe(true);
        repeats.maybe(client(true), WAIT);
        assertThat(loop.runUntil(probe).asExpected()).isTrue();
        assertThat(copies).hasValue(1);
    }

    @Test
    void whatMustNotComeTwiceDoesNot() {
        repeats.share(1);
        CompletableFuture<ProbeResult> probe = repeats.probe(true);
        repeats.maybe(client(false), WAIT);
        assertThat(loop.runUntil(probe).asExpected()).isFalse();
        assertThat(copies).hasValue(0);
    }

    @Test
    void nothingComesTwiceWhenNothingShall() {
        repeats.share(1);
        repeats.share(0);
        CompletableFuture<ProbeResult> probe = repeats.probe(false);
        repeats.maybe(client(true), WAIT);
        assertThat(loop.runUntil(probe).asExpected()).isTrue();
        assertThat(copies).hasValue(0);
    }

    private Client client(boolean mayRepeat) {
        return new Repeater() {
            @Override
            public Optional<Callable<Boolean>> repetition(Duration timeout) {
                return mayRepeat
                        ? Optional.of(() -> copies.incrementAndGet() > 0)
                        : Optional.empty();
            }

            @Override
            public Completion invoke(Operation operation, Duration timeout) {
                return Completion.done(1);
            }

            @Override
            public void close() {}
        };
    }
}
