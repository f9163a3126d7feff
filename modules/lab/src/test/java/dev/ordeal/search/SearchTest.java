package dev.ordeal.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.sim.Draw;
import dev.ordeal.workloads.workload.Register;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class SearchTest {
    private static final Scenario PLAN =
            Draw.of(new Register(), 1, Duration.ofSeconds(1), null).scenario();

    private final List<Long> seeds = new ArrayList<>();

    private static long seedOf(Scenario plan, Executor unused) {
        return plan.spec().seed();
    }

    @Test
    void everyStartedTryIsDeliveredInOrder() throws InterruptedException {
        AtomicInteger started = new AtomicInteger();
        List<Long> late = new ArrayList<>();
        new Search(ClusterKind.SIM)
                .startingAt(3)
                .run(
                        index -> {
                            started.incrementAndGet();
                            return PLAN.withSeed(index);
                        },
                        SearchTest::seedOf,
                        new Search.Listener<Long>() {
                            @Override
                            public boolean accept(Long seed) {
                                seeds.add(seed);
                                return seed < 6;
                            }

                            @Override
                            public void acceptLate(Long seed) {
                                late.add(seed);
                            }
                        });

        assertThat(seeds).containsExactly(3L, 4L, 5L, 6L);
        assertThat(late).isEqualTo(LongStream.range(7, 3L + started.get()).boxed().toList());
    }

    @Test
    void aSearchWithoutTimeStillMakesOneTry() throws InterruptedException {
        new Search(ClusterKind.SIM)
                .within(Duration.ZERO)
                .run(PLAN::withSeed, SearchTest::seedOf, seeds::add);

        assertThat(seeds).containsExactly(0L);
    }

    @Test
    void aBatchGivesTheSameResultsOnAnotherMachine() throws IOException, ClassNotFoundException {
        Batch<Long> batch =
                new Batch<>(
                        PLAN::withSeed,
                        (plan, executor) -> executor.run(plan).simulatedNanos(),
                        5,
                        6);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(batch.portable());
        }

        try (ObjectInputStream in =
                new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            assertThat(((Batch<?>) in.readObject()).carryOut().results())
                    .isEqualTo(batch.carryOut().results());
        }
    }

    @ParameterizedTest
    @EnumSource(Outcome.Cause.class)
    void onlyACancelledTryMayEndEarlyWithoutADoubt(Outcome.Cause cause) {
        Try cut = new Try(PLAN, Outcome.empty(new Outcome.Cut(cause, "why")));

        assertThat(cut.result()).isIn(ExitCode.UNDECIDED, ExitCode.FAILED);
        assertThat(cut.doubt().isEmpty()).isEqualTo(cause == Outcome.Cause.CANCELLED);
    }
}
