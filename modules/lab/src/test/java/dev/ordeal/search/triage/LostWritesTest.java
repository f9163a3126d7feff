package dev.ordeal.search.triage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.sim.Draw;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class LostWritesTest {
    private final Scenario plan =
            Draw.of(Workload.named("register").orElseThrow(), 1, Duration.ofSeconds(1), null)
                    .scenario();
    private final BugId neverSeen =
            new BugId(
                    plan.spec().system(),
                    "commit",
                    "never seen",
                    FaultClass.UNKNOWN_WITH_LOST_WRITES);

    @Test
    void aRunThatWasCutShowsNothing() {
        Cancellation interrupt = new Cancellation();
        assertThat(LostWrites.test(plan, neverSeen, Executor.of(plan, interrupt)))
                .isEqualTo(LostWrites.NEEDED);

        interrupt.cancel();
        assertThat(LostWrites.test(plan, neverSeen, Executor.of(plan, interrupt)))
                .isEqualTo(LostWrites.UNTESTED);
    }
}
