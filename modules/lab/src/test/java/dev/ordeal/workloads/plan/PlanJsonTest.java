package dev.ordeal.workloads.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.ordeal.lab.raft.sim.RaftTuning;
import dev.ordeal.lab.raft.sim.SimulatedRaft;
import dev.ordeal.lab.scoreboard.OurService;
import dev.ordeal.nemesis.Delivery;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.DiskKind;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.nemesis.simulated.SimulatedSystems;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.workload.Workload;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("landing")
final class PlanJsonTest {
    private static final int DRAWS = 100;

    private static Scenario scenario(RandomGenerator random) {
        int nodes = 2 + random.nextInt(4);
        RunSpec spec =
                new RunSpec(
                        new SystemSpec(
                                        RunSpec.DEFAULT_SYSTEM,
                                        random.nextBoolean() ? ClusterKind.SIM : ClusterKind.DOCKER,
                                        nodes)
                                .planting(random.nextBoolean() ? null : "local-read")
                                .withOptions(
                                        random.nextBoolean() ? Map.of() : Map.of("fsync", "off")),
                        new LoadSpec(
                                OurService.workloads()
                                        .get(random.nextInt(OurService.workloads().size())),
                                Duration.ofMillis(1_000 + random.nextInt(3_000)),
                                nodes + random.nextInt(10),
                                1 + 50 * random.nextDouble(),
                                1 + random.nextInt(5),
                                Duration.ofMillis(200 + random.nextInt(1_000))),
                        Faults.all().stream().filter(fault -> random.nextBoolean()).toList(),
                        random.nextLong());
        Scenario scenario = Scenario.of(spec, Conditions.drawn(new SimulatedRaft(), false, random));
        if (nodes > 2 && random.nextBoolean()) {
            Link link = new Link(new NodeId("n3"), new NodeId("n1"));
            scenario =
                    scenario.delivering(
                            List.of(
                                    new Delivery(link, 3, List.of()),
                                    new Delivery(link, 14, List.of(7L, 340_000_000L))));
        }
        return random.nextBoolean() ? scenario : resolved(scenario, random);
    }

    /// The scenario with resolved strikes, if the cluster has enough nodes for them.
    private static Scenario resolved(Scenario scenario, RandomGenerator random) {
        List<NodeId> nodes = NodeId.first(scenario.spec().nodes());
        List<Strike> strikes = new ArrayList<>();
        for (Strike strike : scenario.plan().strikes()) {
            strike.fault()
                    .aim(nodes, Optional.of(nodes.getLast()), random)
                    .ifPresent(
                            course -> strikes.add(strike.resolved(strike.atNanos() + 1, course)));
        }
        return scenario.withStrikes(strikes);
    }

    @Test
    void longPlanStaysPackedWhenItIsStoredReadAndShortened(@TempDir Path directory)
            throws IOException {
        Scenario drawn = scenario(new SplittableRandom(1));
        RunSpec spec =
                drawn.spec()
                        .withTime(Duration.ofSeconds(20))
                        .withClientPace(3_000, drawn.spec().timeout());
        Scenario scenario = Scenario.of(spec, drawn.conditions());
        Path file = directory.resolve("plan.json");

        PlanJson.write(scenario, file);
        Scenario read = PlanJson.read(file);

        assertThat(read.equals(scenario)).isTrue();
        assertThat(read.plan().arrivals()).isInstanceOf(ArrivalList.class);
        assertThat(read.until(19_000_000_000L).withClients(2).plan().arrivals())
                .isInstanceOf(ArrivalList.class);
    }

    @Test
    void wrongArrivalIsNamedUnlessThePlanHasAnUnknownVersion() {
        String text =
                PlanJson.write(scenario(new SplittableRandom(1)))
                        .replaceFirst("\"slot\": (\\d+)", "\"slot\": \"$1\"");
        String ofLaterRelease = text.replaceFirst("\"version\": \\d+", "\"version\": 99");

        assertThatThrownBy(() -> PlanJson.read(text)).hasMessageStartingWith("arrivals[0].slot: ");
        assertThatThrownBy(() -> PlanJson.read(ofLaterRelease)).hasMessageContaining("version 99");
    }

    @Test
    void readsWhatItWrote() {
        int strikes = 0;
        for (int draw = 0; draw < DRAWS; draw++) {
            Scenario scenario = scenario(new SplittableRandom(draw));
            strikes += scenario.plan().strikes().size();
            assertThat(PlanJson.read(PlanJson.write(scenario))).isEqualTo(scenario);
        }
        assertThat(strikes).isGreaterThan(DRAWS / 2);
    }

    /// A new kind of fault must be written and read like the others.
    @Test
    void writesEveryFaultWithItsNodes() {
        List<NodeId> nodes = NodeId.first(5);
        List<Strike> strikes = new ArrayList<>();
        for (Fault fault : Faults.all()) {
            Course course =
                    fault.aim(nodes, Optional.of(nodes.getFirst()), new SplittableRandom(7))
                            .orElseThrow();
            strikes.add(new Strike(strikes.size(), 5L * strikes.size(), 5, fault, 7, course, null));
        }
        Scenario scenario =
                Scenario.of(spec(5, Duration.ofSeconds(1)), Conditions.calm(RaftTuning.defaults()))
                        .withStrikes(strikes);
        assertThat(PlanJson.read(PlanJson.write(scenario))).isEqualTo(scenario);
    }

    /// Such a system has no tuning. The plan names the system, and so determines how its conditions are read.
    @Test
    void readsThePlanOfASystemThatCannotBeSimulated() {
        RunSpec spec = spec("etcd", ClusterKind.PROCESS, 3, Duration.ofSeconds(2));
        Scenario scenario = Scenario.of(spec, Conditions.calm(SimulatedSystems.tuning("etcd")));
        assertThat(PlanJson.write(scenario)).doesNotContain("settings");
        assertThat(PlanJson.read(PlanJson.write(scenario))).isEqualTo(scenario);
    }

    private static RunSpec spec(int nodes, Duration time) {
        return spec(RunSpec.DEFAULT_SYSTEM, ClusterKind.SIM, nodes, time);
    }

    private static RunSpec spec(String system, ClusterKind cluster, int nodes, Duration time) {
        return new RunSpec(
                new SystemSpec(system, cluster, nodes),
                new LoadSpec(
                        Workload.named("register").orElseThrow(),
                        time,
                        2 * nodes,
                        5,
                        2,
                        Duration.ofSeconds(1)),
                Faults.parse("kill"),
                /* seed= */ 42);
    }

    private static Scenario small() {
        Scenario scenario =
                Scenario.of(spec(3, Duration.ofSeconds(2)), Conditions.calm(RaftTuning.defaults()));
        Strike first = scenario.plan().strikes().getFirst();
        Strike resolved =
                first.resolved(
                        first.atNanos(),
                        Course.of(new Injection.Killed(List.of(new NodeId("n2")))));
        Link link = new Link(new NodeId("n2"), new NodeId("n1"));
        Scenario disturbed =
                scenario.delivering(
                        List.of(
                                new Delivery(link, 5, List.of()),
                                new Delivery(link, 6, List.of())));
        return disturbed.with(
                new RunPlan(
                        scenario.plan().arrivals().subList(0, 2),
                        List.of(resolved),
                        scenario.plan().demands().subList(0, 2),
                        scenario.plan().finalReads()));
    }

    @Test
    void writesReadableText() {
        assertThat(PlanJson.write(small()).lines())
                .hasSizeLessThan(56)
                .contains("{", "  \"version\": 12,", "    \"workload\": \"register\",")
                .anyMatch(line ->
                        line.startsWith("    {\"id\": 1, \"atNanos\": ")
                                && line.contains("\"fault\": \"kill ")
                                && line.endsWith(
                                        "\"course\": {\"kind\": \"killed\", \"nodes\": [\"n2\"]}, \"moment\": null}"));
    }

    @Test
    void aPlanKeepsItsKindOfDiskAndOneOfVersionFourIsLenient() {
        Scenario strict = small().on(RunSpec.ClusterKind.VIRTUAL).withDisk(DiskKind.STRICT);
        String text = PlanJson.write(strict);
        String older = text.replace("12,\n  \"disk\": \"strict\"", "4");

        assertThat(PlanJson.read(text).withSeed(7).withClients(3).disk())
                .isEqualTo(DiskKind.STRICT);
        assertThat(PlanJson.read(older).withRules(RunRules.DEFAULT))
                .isEqualTo(strict.withDisk(DiskKind.LENIENT));
        assertThat(strict.on(RunSpec.ClusterKind.ONE_JVM).disk()).isEqualTo(DiskKind.LENIENT);
    }

    @Test
    void aPlanKeepsItsRules() {
        RunRules rules =
                RunRules.DEFAULT
                        .ignoring(List.of("commit"))
                        .allowing(List.of("exit code 3", "/a\n\"b/"))
                        .withStartTimeout(Duration.ofSeconds(7));
        Scenario read = PlanJson.read(PlanJson.write(small().withRules(rules)));

        assertThat(read.withSeed(7).withClients(3).rules()).isEqualTo(rules);
        assertThat(small().checks()).contains("commit");
        assertThat(read.checks()).isNotEmpty().doesNotContain("commit");
    }

    @Test
    void aPlanKeepsItsDateAndOneOfVersionSixHasTheDefault() {
        String text = PlanJson.write(small().ignoring(List.of("commit")));
        String dated =
                text.replace("\"ignoredChecks\"", "\"date\": \"2031-05-06\", \"ignoredChecks\"");

        Scenario rewritten = PlanJson.read(PlanJson.write(PlanJson.read(dated).withSeed(7)));
        assertThat(rewritten.rules().settings().date()).isEqualTo("2031-05-06");
        assertThat(
                        PlanJson.read(text.replace("\"version\": 12", "\"version\": 6"))
                                .rules()
                                .settings()
                                .date())
                .isEqualTo("2027-01-15");
    }

    @Test
    void generatedDemandsAreNotListed() {
        Scenario scenario =
                Scenario.of(small().spec(), small().conditions()).withArrivals(List.of());
        String text = PlanJson.write(scenario);

        assertThat(text).hasSizeLessThan(3_000);
        assertThat(
                        PlanJson.read(
                                PlanJson.write(
                                        scenario.withDemands(
                                                List.copyOf(scenario.plan().demands())))))
                .isEqualTo(scenario);
        assertThat(PlanJson.read(text)).isEqualTo(scenario);
        assertThat(PlanJson.write(PlanJson.read(text))).isEqualTo(text);
    }

    static Stream<Arguments> bad() {
        return Stream.of(
                arguments("\"version\": 12", "\"version\": 13", "version 13"),
                arguments("\"version\": 12", "\"version\": 1", "version 1"),
                arguments("\"version\": 12,", "", "does not begin with its version"),
                arguments("\"register\"", "\"registre\"", "spec.workload: there is no workload"),
                arguments("\"register\"", "null", "spec.workload: "),
                arguments("\"nodes\": 3", "\"nodes\": 12", "spec: --nodes must be 1 to 9, not 12"),
                arguments("\"nodes\": 3", "\"nodes\": 1", "strike 1 affects [n2]"),
                arguments("\"nodes\": 3", "\"nodes\": 3.5", "spec.nodes: "),
                arguments("\"nodes\": 3", "\"nodes\": null", "spec.nodes: "),
                arguments("\"nodes\": 3", "\"nodes\": \"3\"", "spec.nodes: "),
                arguments("\"nodes\": 3,", "", "spec.nodes: 'nodes' is missing"),
                arguments("\"nodes\": 3", "\"nodes\": 3, \"knots\": 3", "spec.knots: Unrecognized"),
                arguments("\"kill ", "\"kil ", "there is no fault"),
                arguments("\"PT2S\"", "\"2s\"", "spec.time: "),
                arguments("[\"n2\"]", "[]", "strikes[0].course: an injection without victims"),
                arguments("[\"n2\"]", "[null]", "strikes[0].course.nodes"),
                arguments("\"killed\"", "\"slain\"", "strikes[0].course: "),
                arguments("\"electionTicksMin\": 15", "\"electionTicksMin\": 1", "leaves no room"),
                arguments("\"number\": 6", "\"number\": 5", "in the order of their numbers"),
                arguments("\"number\": 5", "\"number\": 0", "numbered from 1"),
                arguments("\"to\": \"n1\"", "\"to\": \"n4\"", "no such link"),
                arguments("\"takesNanos\": []", "\"takesNanos\": [-1]", "must take 0 to"),
                arguments("\"latencyNanos\": ", "\"latencyNanos\": -", "latencyNanos must be 0 to"),
                arguments("\"loss\": 0.0", "\"loss\": 2", "loss must be 0.0 to 1.0, not 2.0"),
                arguments("\"tickNanos\": 10000000", "\"tickNanos\": 1", "tickNanos must be"),
                arguments("\"drift\": 0.0", "\"drift\": 1", "drift must be 0.0 to 0.5, not 1.0"),
                arguments("\"demands\": [", "\"demands\": [null, ", "demands"),
                arguments("\"finalReads\": [", "\"finalReads\": [{\"f\": \"write\"}, ", "finalR"),
                arguments("\"version\"", "{\"version\"", "this is not a plan"),
                arguments("{\n", "", "this is not a plan"));
    }

    @ParameterizedTest
    @MethodSource("bad")
    void reportsErrorsInOneLine(String instead, String of, String said) {
        String good = PlanJson.write(small());
        assertThat(good).contains(instead);
        String bad = good.replaceFirst(java.util.regex.Pattern.quote(instead), of);
        assertThatThrownBy(() -> PlanJson.read(bad))
                .isInstanceOf(IllegalArgumentException.class)
                .message()
                .contains(said)
                .doesNotContain("\n");
    }

    /// Leases of a correct service would be wrong there.
    @Test
    void refusesClocksThatDriftMoreThanLeasesAllow() {
        RaftTuning defaults = RaftTuning.defaults();
        RaftTuning leased = defaults.with(defaults.settings().withLeases(0.1));
        String good =
                PlanJson.write(
                        Scenario.of(spec(3, Duration.ofSeconds(2)), Conditions.calm(leased)));
        assertThat(PlanJson.read(good.replace("\"drift\": 0.0", "\"drift\": 0.04"))).isNotNull();
        assertThatThrownBy(() -> PlanJson.read(good.replace("\"drift\": 0.0", "\"drift\": 0.2")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(
                        "with leases and a drift of 0.2, clockDrift must be 0.5 or more, not 0.1");
    }

    @Test
    void readsAndWritesRepetitions() {
        Arrival repeated =
                new Arrival(
                        1,
                        0,
                        Operation.write("k1", "\u0000 e\u0301 \uFFFF"),
                        List.of(new Retry(0, 0), new Retry(6_000_000_000L, 2)));
        Scenario scenario = small().withArrivals(List.of(repeated, repeated.repeated(List.of())));
        assertThat(PlanJson.read(PlanJson.write(scenario))).isEqualTo(scenario);
    }

    /// Version 2 is from the time before Ordeal could test other systems.
    @Test
    void readsVersionTwo() {
        Scenario scenario = small();
        List<Arrival> arrivals =
                List.of(
                        new Arrival(1, 0, Operation.read("k1")),
                        new Arrival(2, 1, Operation.write("k1", "1")),
                        new Arrival(3, 2, new Operation(Operation.CAS, "k1", "2")),
                        new Arrival(4, 3, Operation.append("k1", "3")),
                        new Arrival(5, 4, Operation.declare("round 1", List.of("a", "b"))));
        String old =
                PlanJson.write(scenario.withArrivals(arrivals))
                        .replace("\"version\": 12", "\"version\": 2")
                        .replace("    \"stragglers\": 0.0,\n", "")
                        .replace(", \"moment\": null", "")
                        .replace("    \"system\": \"ordeal-raft\",\n", "")
                        .replaceAll("(?m)^    \"maxSessions\": .*\n", "")
                        .replaceAll("(?m),\n    \"segmentBytes\": .*$", "")
                        .replace("\"operation\": {", "\"action\": {")
                        .replace("\"value\": \"3\"", "\"element\": \"3\"")
                        .replace("\"value\": [", "\"names\": [");
        assertThat(old)
                .contains("{\"f\": \"cas\", \"key\": \"k1\", \"value\": \"2\"}", "names", "element")
                .doesNotContain("system");
        assertThat(PlanJson.read(old).withRules(RunRules.DEFAULT))
                .isEqualTo(scenario.withArrivals(arrivals));
    }

    /// A file with random changes must be read or rejected. A scenario that was read can be written again.
    @Test
    void readsOrRejectsDamagedFiles() {
        String good = PlanJson.write(small());
        RandomGenerator random = new SplittableRandom(11);
        String noise = "0123456789\"{}[],:.-neul \n\\\u00e9";
        int refused = 0;
        for (int round = 0; round < 3_000; round++) {
            StringBuilder text = new StringBuilder(good);
            for (int change = 0; change <= random.nextInt(3); change++) {
                int at = random.nextInt(text.length());
                switch (random.nextInt(4)) {
                    case 0 -> text.deleteCharAt(at);
                    case 1 -> text.setCharAt(at, noise.charAt(random.nextInt(noise.length())));
                    case 2 -> text.insert(at, noise.charAt(random.nextInt(noise.length())));
                    default ->
                            text.delete(at, Math.min(text.length(), at + 1 + random.nextInt(80)));
                }
            }
            try {
                Scenario read = PlanJson.read(text.toString());
                assertThat(PlanJson.read(PlanJson.write(read))).isEqualTo(read);
            } catch (IllegalArgumentException e) {
                assertThat(e).message().isNotBlank().doesNotContain("\n").doesNotContain("null:");
                refused++;
            }
        }
        assertThat(refused).isGreaterThan(1_000);
    }
}
