package dev.ordeal.benchmarks.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.SimulatedExecutor;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.workload.KeyLifetime;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The runs of `ordeal bench hour`, just long enough for keys to retire.
@Tag("nightly")
class LongRunsTest {
    private static final Duration TIME = Duration.ofSeconds(80);

    static Stream<String> workloads() {
        return Workload.all().stream().map(Workload::name);
    }

    private static Scenario plan(String workload, Duration time, DataLoss.Kind loss) {
        return loss.plantedIn(
                MemoryStore.scenario(Workload.named(workload).orElseThrow(), time, 1));
    }

    private static Judgement judged(Scenario plan) {
        return new SimulatedExecutor(new Cancellation()).run(plan).judgement();
    }

    private static Verdict verdict(String workload, DataLoss.Kind loss) {
        return judged(plan(workload, TIME, loss).retiringKeysIfLong()).verdict();
    }

    @ParameterizedTest
    @MethodSource("workloads")
    void theCorrectStoreIsValidAndLateLossesAreFound(String workload) {
        assertThat(verdict(workload, DataLoss.Kind.NONE)).isInstanceOf(Verdict.Valid.class);
        assertThat(verdict(workload, DataLoss.Kind.CHANGE)).isInstanceOf(Verdict.Violated.class);
        if (Workload.named(workload).flatMap(KeyLifetime::of).isPresent()) {
            assertThat(verdict(workload, DataLoss.Kind.OLD_KEY))
                    .isInstanceOf(Verdict.Violated.class);
        }
    }

    @ParameterizedTest
    @MethodSource("workloads")
    void aSampleOfTheLoadIsViolatedOnlyByItsLoss(String workload) {
        Scenario sample =
                LoadSample.of(
                        plan(workload, Duration.ofMinutes(3), DataLoss.Kind.NONE)
                                .retiringKeysIfLong());

        assertThat(judged(sample).verdict()).isNotInstanceOf(Verdict.Violated.class);
        assertThat(judged(DataLoss.Kind.CHANGE.plantedIn(sample)).verdict())
                .isInstanceOf(Verdict.Violated.class);
    }

    @Test
    void onlyARunWithFixedKeysSaysThatItsCheckBecameWeak() {
        Scenario fixed = plan("counter", Duration.ofMinutes(3), DataLoss.Kind.NONE);

        assertThat(judged(fixed).verdict())
                .isInstanceOf(Verdict.Undecided.class)
                .extracting(Verdict::sentence)
                .asString()
                .startsWith("the check became weak after");
        assertThat(judged(fixed.retiringKeysIfLong()).verdict()).isInstanceOf(Verdict.Valid.class);
    }
}
