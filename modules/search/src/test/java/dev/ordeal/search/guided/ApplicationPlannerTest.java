package dev.ordeal.search.guided;

import static dev.ordeal.search.strategy.Window.MILLI;
import static dev.ordeal.search.strategy.Window.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.search.Specs;
import dev.ordeal.search.application.ApplicationMeasurements;
import dev.ordeal.search.application.Calibration;
import dev.ordeal.search.application.EpisodeResults;
import dev.ordeal.search.application.Site;
import dev.ordeal.search.planning.Measurements;
import dev.ordeal.search.planning.Observation;
import dev.ordeal.search.planning.SearchBounds;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.StoreMeasurements;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The tries of a search without episodes.
@Tag("landing")
final class ApplicationPlannerTest {
    private static final Set<Space.Part> CROWDS = Set.of(Space.Part.CLIENTS);
    private static final List<Site> SITES =
            List.of(new Site("api", "send UPDATE *"), new Site("db", "fsync wal"));

    @TempDir private Path directory;
    private List<String> replicated = List.of();
    private String tolerates = "{\"kill:api\": false}";

    private Space space(Set<Space.Part> fixed) throws IOException {
        return Specs.describeShop(directory, tolerates, fixed);
    }

    /// Draws whole generations, and tells the search that every strike took effect.
    private List<Scenario> tries(GuidedPlans search, int count, ExitCode result) {
        Calibration calibration =
                new Calibration(
                        50 * MILLI,
                        60,
                        2,
                        SECOND,
                        0,
                        List.of(),
                        List.of("api"),
                        List.of(),
                        replicated,
                        List.of());
        List<Scenario> plans = new ArrayList<>();
        while (plans.size() < count) {
            for (Scenario plan :
                    LongStream.range(search.tries(), search.size())
                            .mapToObj(search::plan)
                            .toList()) {
                assertThat(search.plan(search.tries())).isEqualTo(plan);
                plans.add(plan);
                Measurements measured =
                        new Measurements(
                                1,
                                40 * SECOND,
                                90 * SECOND,
                                List.of(
                                        new Measurements.Timer(
                                                "api", 30 * SECOND, plans.size() == 2),
                                        new Measurements.Timer("db", 300 * SECOND, false)),
                                null,
                                List.of(),
                                StoreMeasurements.NONE,
                                new ApplicationMeasurements(
                                        plan.plan().strikes().stream().map(Strike::id).toList(),
                                        SITES,
                                        calibration,
                                        null,
                                        EpisodeResults.NONE,
                                        null,
                                        List.of()));
                search.learn(
                        search.delta(new Observation(result, "", "", 1, 0, Map.of(), measured)),
                        /* syscalls= */ 0);
            }
        }
        return plans;
    }

    private static Stream<Strike> strikes(List<Scenario> plans) {
        return plans.stream().flatMap(plan -> plan.plan().strikes().stream());
    }

    private static List<Trigger> relays(List<Scenario> plans) {
        return strikes(plans)
                .map(Strike::trigger)
                .filter(trigger -> trigger != null && trigger.inRelay())
                .toList();
    }

    @Test
    void allCombinationsAreTriedMildOnesFirst() throws IOException {
        Space space = space(CROWDS);
        GuidedPlans search = new GuidedPlans(space);
        List<Scenario> plans = tries(search, 25, ExitCode.VALID);

        assertThat(strikes(plans).map(strike -> strike.fault().kind()).distinct())
                .containsSubsequence("hold", "kill", "power");
        assertThat(
                        strikes(plans)
                                .map(Strike::fault)
                                .filter(fault -> fault.needs().contains(Control.KILL)))
                .allMatch(fault -> fault.text().endsWith(":db"));
        assertThat(strikes(plans)).anyMatch(strike -> strike.durationNanos() > 300 * SECOND);
        assertThat(relays(plans)).isEmpty();
        for (Scenario plan : plans) {
            Timing timing = Objects.requireNonNull(plan.timing());
            assertThat(timing.startsFast()).isTrue();
            assertThat(plan.spec().timeout().toNanos())
                    .isGreaterThan(10 * 60 * timing.latencyNanos());
            assertThat(plan.plan().arrivals())
                    .allMatch(arrival -> arrival.operation().f().equals("buy"));
        }
        assertThat(PlanJson.read(PlanJson.write(plans.get(3)))).isEqualTo(plans.get(3));
        SearchBounds bounds = search.bounds();
        assertThat(bounds.untried()).isZero();
        assertThat(bounds.faultsOff())
                .contains("kill:api", "power:api", "clock")
                .doesNotContain("kill:db", "pause");
        assertThat(bounds.sentences())
                .contains(
                        "Longest fault: 40 s; longest uptime of a node: 90 s",
                        "Timers that never fired: 300 s in db");
    }

    @Test
    void noRestartCuresWhatAnEarlierFaultOfTheTryHasBroken() throws IOException {
        tolerates = "{}";
        List<Scenario> plans = tries(new GuidedPlans(space(CROWDS)), 9, ExitCode.VALID);

        assertThat(faultsOf(plans.get(3)))
                .contains("tcp break")
                .noneMatch(fault -> fault.matches("(kill|stop|power).*"));
        assertThat(faultsOf(plans.get(4))).containsExactly("kill one:api", "kill one:db");
        assertThat(faultsOf(plans.get(5)))
                .containsExactly(
                        "stop one:api", "stop rolling:api", "stop one:db", "stop rolling:db");
    }

    @Test
    void everyTenthTryHasOnlyLongFaultsAndRepeatsNone() throws IOException {
        tolerates = "{}";
        List<Scenario> plans = tries(new GuidedPlans(space(CROWDS)), 21, ExitCode.VALID);

        assertThat(strikes(List.of(plans.get(10), plans.get(20))))
                .hasSize(6)
                .allMatch(strike -> strike.durationNanos() >= 160 * SECOND)
                .map(strike -> strike.fault().text() + " at " + strike.trigger())
                .doesNotHaveDuplicates();
    }

    @Test
    void aCallerRestartsWhileItsDatabaseIsDown() throws IOException {
        tolerates = "{}";
        List<Scenario> plans = tries(new GuidedPlans(space(CROWDS)), 9, ExitCode.VALID);

        assertThat(plans)
                .anyMatch(plan ->
                        strikesOf(plan, "kill one:db")
                                .anyMatch(outage ->
                                        strikesOf(plan, "(kill|stop) .*:api")
                                                .anyMatch(restart ->
                                                        outage.atNanos() < restart.atNanos()
                                                                && restart.atNanos()
                                                                        < outage.endNanos())));
    }

    @Test
    void theServiceWithADiskLosesPowerFirst() throws IOException {
        tolerates = "{}";
        List<Scenario> plans = tries(new GuidedPlans(space(CROWDS)), 25, ExitCode.VALID);

        assertThat(
                        plans.stream()
                                .flatMap(plan -> strikesOf(plan, "power silent:.*"))
                                .map(strike -> strike.fault().text())
                                .distinct())
                .containsExactly("power silent:db", "power silent:api");
    }

    private static Stream<Strike> strikesOf(Scenario plan, String faultPattern) {
        return plan.plan().strikes().stream()
                .filter(strike -> strike.fault().text().matches(faultPattern));
    }

    private static List<String> faultsOf(Scenario plan) {
        return plan.plan().strikes().stream()
                .map(strike -> strike.fault().text())
                .distinct()
                .toList();
    }

    @Test
    void aTryWithoutAVerdictExtendsNoBound() throws IOException {
        Space space = space(CROWDS);
        GuidedPlans search = new GuidedPlans(space);
        tries(search, 9, ExitCode.UNDECIDED);
        assertThat(search.bounds().grid()).isNotEmpty().allMatch(cell -> cell.tries() == 0);
        assertThat(search.bounds().longestFaultNanos()).isZero();
    }

    @Test
    void quorumsStayInTheServiceThatReplicates() throws IOException {
        replicated = List.of("db");
        assertThat(relays(tries(new GuidedPlans(space(CROWDS)), 25, ExitCode.VALID)))
                .isNotEmpty()
                .allMatch(trigger -> new NodeId("db").equals(trigger.node()));
    }

    @Test
    void whatTheUserGivesIsNotDrawn() throws IOException {
        Space space = space(EnumSet.allOf(Space.Part.class));
        for (Scenario plan : tries(new GuidedPlans(space), 9, ExitCode.VALID)) {
            assertThat(plan.spec())
                    .usingRecursiveComparison()
                    .ignoringFields("seed", "faults")
                    .isEqualTo(space.base());
            assertThat(Objects.requireNonNull(plan.timing()).loadTimeoutNanos()).isZero();
        }
    }
}
