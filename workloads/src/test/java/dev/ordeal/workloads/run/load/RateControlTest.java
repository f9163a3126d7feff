package dev.ordeal.workloads.run.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.sim.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The control of the rate against a server with one queue, in virtual time.
final class RateControlTest {
    private static final long SECOND = 1_000_000_000L;
    private static final double PLANNED = 150;
    private static final List<NodeId> NODES = NodeId.first(3);

    private final VirtualTime time = new VirtualTime();
    private final SplittableRandom random = new SplittableRandom(1);
    private boolean hasFault;
    private final RateControl control =
            new RateControl(
                    PLANNED, Duration.ofSeconds(1), time, () -> hasFault, this::isShortOfCpu);
    private double capacity = 1_000;
    private long latencyNanos;
    private Set<NodeId> silent = Set.of();
    private long busyUntilNanos;
    private int sent;
    private int answered;

    /// The operations per second for which the machine has CPUs.
    private double cpuCapacity = Double.MAX_VALUE;

    private int sentSinceReading;

    /// The control asks twice in a second.
    private boolean isShortOfCpu() {
        boolean isShort = 2 * sentSinceReading > cpuCapacity;
        sentSinceReading = 0;
        return isShort;
    }

    private void send() {
        sentSinceReading++;
        NodeId node = NODES.get(random.nextInt(NODES.size()));
        Consumer<Completion> end =
                control.track(
                        node,
                        random.nextBoolean()
                                ? new Operation("read", "k", null)
                                : new Operation("write", "k", "1"));
        // Like most servers, it also works for clients that have given up.
        busyUntilNanos = Math.max(busyUntilNanos, time.nanos()) + (long) (SECOND / capacity);
        long took = busyUntilNanos - time.nanos() + latencyNanos;
        boolean isInTime = took < SECOND && !silent.contains(node);
        sent++;
        answered += isInTime ? 1 : 0;
        var _ =
                time.after(
                        isInTime ? took : SECOND,
                        () ->
                                end.accept(
                                        isInTime
                                                ? Completion.done()
                                                : new Completion.Unknown("timeout")));
    }

    private void load(long seconds) {
        sent = 0;
        answered = 0;
        long end = time.nanos() + seconds * SECOND;
        while (time.nanos() < end && !control.sustainsPlannedRate()) {
            CompletableFuture<Boolean> due = new CompletableFuture<>();
            var _ =
                    time.after(
                            (long) (random.nextExponential() * SECOND / PLANNED),
                            () -> due.complete(control.admitsOperation()));
            if (time.runUntil(due)) {
                send();
            }
        }
    }

    private double warmUp() {
        load(RateControl.MAX_WARM_UP.toSeconds());
        control.endWarmUp();
        return control.result().orElseThrow().perSecond();
    }

    @Test
    void aFastSystemGetsThePlannedRateAfterAShortWarmUp() {
        assertThat(warmUp()).isEqualTo(PLANNED);
        assertThat(time.nanos()).isLessThan(4 * SECOND);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 6, 15, 40, 90, 130})
    void aSlowSystemGetsARateThatItSustains(int operationsPerSecond) {
        capacity = operationsPerSecond;

        assertThat(warmUp()).isBetween(0.3 * capacity, 0.9 * capacity);
        load(30);
        assertThat(answered).isGreaterThan(sent * 8 / 10);
    }

    @ParameterizedTest
    @ValueSource(ints = {40, 80})
    void theLoadFitsTheCpusOfTheMachine(int cpus) {
        cpuCapacity = cpus;

        assertThat(warmUp()).isBetween(cpus / 2.5, 1.5 * cpus);
        load(30);
        assertThat(sent / 30.0).isBetween(cpus / 2.5, 1.0 * cpus);
    }

    @Test
    void aMachineThatIsBusyAtAnyRateStillGetsALoad() {
        cpuCapacity = 0;

        assertThat(warmUp()).isEqualTo(20);
        load(30);
        assertThat(sent / 30.0).isBetween(17.0, 23.0);
    }

    @Test
    void aLongRoundTripIsNoOverload() {
        latencyNanos = SECOND * 7 / 10;

        assertThat(warmUp()).isEqualTo(PLANNED);
    }

    @Test
    void nodesThatNeverAnswerAreNoOverload() {
        silent = Set.copyOf(NODES.subList(0, 2));

        assertThat(warmUp()).isEqualTo(PLANNED);
    }

    @Test
    void timeoutsDuringAFaultAndItsFailoverAreNoOverload() {
        assertThat(warmUp()).isEqualTo(PLANNED);
        hasFault = true;
        silent = Set.copyOf(NODES);
        load(2);
        hasFault = false;
        load(10);

        assertThat(control.result().orElseThrow().slowdown()).isEmpty();
        assertThat(sent).as("a trickle during the outage").isBetween(150, 500);

        silent = Set.of();
        load(3);
        load(10);
        assertThat(sent).isBetween(1_400, 1_600);
    }

    @Test
    void theLoadSlowsDownWhileTheSystemIsOverloadedAndThenReturns() {
        assertThat(warmUp()).isEqualTo(PLANNED);
        capacity = 30;
        load(15);
        load(60);
        assertThat(answered).isGreaterThan(sent * 8 / 10).isGreaterThan(60 * 15);
        assertThat(control.result().orElseThrow().slowdown()).isPresent();

        capacity = 1_000;
        load(20);
        load(10);
        assertThat(sent).isBetween(1_400, 1_600);
    }
}
