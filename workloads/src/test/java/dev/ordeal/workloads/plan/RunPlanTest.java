package dev.ordeal.workloads.plan;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.workload.OperationMix;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("landing")
final class RunPlanTest {
    private static final long SECOND = 1_000_000_000L;

    private static RunSpec spec(Workload workload, String faults, Duration time, long seed) {
        return spec(workload, faults, time, seed, 10);
    }

    private static RunSpec spec(
            Workload workload, String faults, Duration time, long seed, int keys) {
        return new TestSpec(NeverStarted.NAME, ClusterKind.VIRTUAL)
                .workload(workload)
                .faults(faults)
                .time(time)
                .seed(seed)
                .nodes(5)
                .clients(10)
                .rate(100)
                .keys(keys)
                .spec();
    }

    private static RunSpec all(long seed) {
        return spec(
                Workload.named("register").orElseThrow(),
                "partition,kill,pause",
                Duration.ofSeconds(30),
                seed);
    }

    static Stream<Workload> workloads() {
        return Workload.all().stream();
    }

    /// The workloads whose operations write unique values.
    private static Stream<Workload> writing() {
        return Stream.of("register", "append", "kv", "sus")
                .map(name -> Workload.named(name).orElseThrow());
    }

    @ParameterizedTest
    @MethodSource("workloads")
    void sameSeedGivesTheSamePlan(Workload workload) {
        RunSpec spec = spec(workload, "partition,kill,pause", Duration.ofSeconds(30), 7);
        assertThat(RunPlan.of(spec)).isEqualTo(RunPlan.of(spec));
    }

    @Test
    void anotherSeedGivesAnotherPlan() {
        assertThat(RunPlan.of(all(1)).arrivals()).isNotEqualTo(RunPlan.of(all(2)).arrivals());
        assertThat(RunPlan.of(all(1)).strikes()).isNotEqualTo(RunPlan.of(all(2)).strikes());
    }

    @Test
    void faultsDoNotChangeTheOperations() {
        RunSpec calm =
                spec(Workload.named("register").orElseThrow(), "none", Duration.ofSeconds(30), 7);
        assertThat(RunPlan.of(calm).arrivals()).isEqualTo(RunPlan.of(all(7)).arrivals());
        assertThat(RunPlan.of(calm).strikes()).isEmpty();
    }

    @Test
    void everyKindStrikesInFiveSeconds() {
        Workload register = Workload.named("register").orElseThrow();
        for (long seed = 1; seed <= 200; seed++) {
            assertThat(
                            RunPlan.of(
                                            spec(
                                                    register,
                                                    "partition,kill",
                                                    Duration.ofSeconds(5),
                                                    seed))
                                    .strikes())
                    .as("seed %s", seed)
                    .extracting(strike -> strike.fault().kind())
                    .contains("partition", "kill");
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 2, 3, 42, -1, Long.MAX_VALUE})
    void everyKindStrikesSeveralTimesInHalfAMinute(long seed) {
        List<Strike> strikes = RunPlan.of(all(seed)).strikes();
        Map<String, Long> kinds =
                strikes.stream().collect(groupingBy(strike -> strike.fault().kind(), counting()));
        assertThat(strikes).hasSizeGreaterThanOrEqualTo(12);
        assertThat(kinds).containsOnlyKeys("partition", "kill", "pause");
        assertThat(kinds.values()).allMatch(times -> times >= 3);
        assertThat(strikes)
                .filteredOn(strike -> strike.fault().text().equals("partition leader"))
                .hasSizeGreaterThanOrEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3, 5, 30})
    void strikesAreLiftedBeforeTheLoadEndsAndOverlapInSomeRuns(long seconds) {
        int overlapping = 0;
        for (long seed = 0; seed < 50; seed++) {
            RunSpec spec =
                    spec(
                            Workload.named("append").orElseThrow(),
                            "partition,kill,pause",
                            Duration.ofSeconds(seconds),
                            seed);
            long free = 0;
            boolean overlaps = false;
            for (Strike strike : RunPlan.of(spec).strikes()) {
                overlaps |= strike.atNanos() < free;
                free = Math.max(free, strike.endNanos());
            }
            assertThat(free).isLessThan(seconds * SECOND);
            overlapping += overlaps ? 1 : 0;
        }
        assertThat(overlapping).isBetween(seconds > 1 ? 5 : 0, 25);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void inTurnEachNodeIsAwayAndReturnsBeforeItsNextTurn(long seed) {
        List<Strike> strikes =
                RunPlan.of(all(seed), OperationMix.NONE, new FaultPace(0.5, 0.05, true))
                        .strikes()
                        .stream()
                        .filter(strike -> strike.course() != null)
                        .toList();
        List<NodeId> nodes = strikes.stream().map(RunPlanTest::victim).toList();
        int taking = (int) nodes.stream().distinct().count();
        assertThat(taking).isBetween(2, 5);
        assertThat(strikes).hasSizeGreaterThan(3 * taking);
        for (int i = taking; i < strikes.size(); i++) {
            assertThat(nodes.get(i)).isEqualTo(nodes.get(i - taking));
            assertThat(strikes.get(i - taking).endNanos()).isLessThan(strikes.get(i).atNanos());
        }
    }

    /// The node that a strike cuts off, kills or pauses.
    private static NodeId victim(Strike strike) {
        Injection injection =
                Objects.requireNonNull(strike.course()).steps().getFirst().injection();
        if (injection instanceof Injection.Cut(var links)) {
            return links.stream()
                    .map(Link::from)
                    .filter(node ->
                            links.stream()
                                    .allMatch(it -> it.from().equals(node) || it.to().equals(node)))
                    .findFirst()
                    .orElseThrow();
        }
        return injection.nodes().getFirst();
    }

    @Test
    void operationsArriveAtTheSpecifiedRate() {
        List<Arrival> arrivals = RunPlan.of(all(7)).arrivals();
        assertThat(arrivals.size()).isBetween(2_700, 3_300);
        assertThat(arrivals).isSortedAccordingTo((a, b) -> Long.compare(a.atNanos(), b.atNanos()));
        assertThat(arrivals).allMatch(arrival -> arrival.slot() >= 0 && arrival.slot() < 10);
        assertThat(arrivals.getLast().atNanos()).isBetween(29 * SECOND, 30 * SECOND);
    }

    @ParameterizedTest
    @MethodSource("writing")
    void readsTheKeysOfTheLoadAndOfTheFirstDemands(Workload workload) {
        RunPlan plan = RunPlan.of(spec(workload, "none", Duration.ofSeconds(3), 7, 1));
        assertThat(plan.finalReads())
                .doesNotHaveDuplicates()
                .allMatch(Operation::reads)
                .extracting(Operation::key)
                .containsAll(
                        plan.arrivals().stream().map(arrival -> arrival.operation().key()).toList())
                .containsAll(plan.demands().stream().limit(20).map(Operation::key).toList());
    }

    @ParameterizedTest
    @MethodSource("writing")
    void everyWrittenValueIsUnique(Workload workload) {
        RunPlan drawn = RunPlan.of(spec(workload, "none", Duration.ofSeconds(30), 7));
        noValueIsWrittenTwice(drawn);
        RunPlan few =
                new RunPlan(
                        drawn.arrivals(),
                        drawn.strikes(),
                        drawn.demands().subList(0, 2),
                        drawn.finalReads());
        noValueIsWrittenTwice(few.withMoreDemands(workload));
        assertThat(few.withMoreDemands(workload).demands()).hasSameSizeAs(drawn.demands());
    }

    private static void noValueIsWrittenTwice(RunPlan plan) {
        List<String> written = new ArrayList<>();
        Stream.concat(plan.arrivals().stream().map(Arrival::operation), plan.demands().stream())
                .forEach(operation -> {
                    if (operation.argument() instanceof List<?>) {
                        written.addAll(operation.texts());
                    } else if (operation.argument() instanceof String text && !text.isEmpty()) {
                        written.add(text);
                    }
                });
        assertThat(written).hasSizeGreaterThan(1_000).doesNotHaveDuplicates();
    }

    @Test
    void registersHaveReadsWritesAndCompareAndSets() {
        Map<String, Long> kinds =
                RunPlan.of(all(7)).arrivals().stream()
                        .collect(groupingBy(arrival -> arrival.operation().f(), counting()));
        assertThat(kinds).containsOnlyKeys(Operation.READ, Operation.WRITE, Operation.CAS);
        assertThat(kinds.values()).allMatch(times -> times > 300);
    }
}
