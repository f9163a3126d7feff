package dev.ordeal.workloads.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.data.RotatingWindow;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.Arrival;
import dev.ordeal.workloads.plan.RunPlan;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Simulates our service with a long time in the middle of the load in which nobody asks anything and nothing fails. Members change before
/// and after it. Clocks that leap, and sessions that end too early or never, show only there.
@Tag("nightly")
final class QuietHoursTest {
    private static final List<String> WORKLOADS = List.of("register", "append", "kv", "sus");

    /// Sessions end after seconds or an hour, as the seed says.
    private static final List<Duration> QUIET =
            List.of(Duration.ofSeconds(20), Duration.ofMinutes(1), Duration.ofMinutes(5));

    private static final Duration LONGEST = Duration.ofHours(2);

    private static final Duration LOAD = Duration.ofSeconds(8);

    @Test
    void itsPromisesHold() {
        IntStream seeds = RotatingWindow.of("quiet hours", 60_000, 60).numbers();
        assertThat(seeds.parallel().filter(seed -> !isValid(seed)).boxed().toList())
                .as("seeds")
                .isEmpty();
    }

    /// Of the seeds whose members change.
    private static boolean isValid(int seed) {
        Duration quiet = seed % 500 == 0 ? LONGEST : QUIET.get(seed % QUIET.size());
        Scenario scenario = scenario(seed, quiet);
        return !(scenario.spec().needs(Control.MEMBERSHIP)
                        || scenario.spec().needs(Control.TRANSFER))
                || Simulated.run(scenario).verdict() instanceof Verdict.Valid;
    }

    private static Scenario scenario(long seed, Duration quiet) {
        Workload workload = Workload.named(WORKLOADS.get((int) seed % 4)).orElseThrow();
        Scenario busy = Draw.of(workload, seed, LOAD, null).scenario();
        long middle = LOAD.toNanos() / 2;
        RunPlan plan = busy.plan();
        List<Arrival> arrivals =
                plan.arrivals().stream()
                        .map(it ->
                                it.atNanos() < middle
                                        ? it
                                        : new Arrival(
                                                it.atNanos() + quiet.toNanos(),
                                                it.slot(),
                                                it.operation(),
                                                it.retries()))
                        .toList();
        List<Strike> strikes =
                plan.strikes().stream()
                        .map(it -> it.atNanos() < middle ? it : later(it, quiet))
                        .toList();
        return new Scenario(
                Draw.of(workload, seed, LOAD.plus(quiet), null).spec(),
                busy.conditions(),
                List.of(),
                new RunPlan(arrivals, strikes, plan.demands(), plan.finalReads()));
    }

    private static Strike later(Strike strike, Duration quiet) {
        return new Strike(
                strike.id(),
                strike.atNanos() + quiet.toNanos(),
                strike.durationNanos(),
                strike.fault(),
                strike.choice(),
                strike.course(),
                strike.moment());
    }
}
