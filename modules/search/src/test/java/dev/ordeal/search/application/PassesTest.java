package dev.ordeal.search.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.search.Rng;
import dev.ordeal.search.Specs;
import dev.ordeal.search.application.EpisodeResults.Rivals;
import dev.ordeal.search.application.Leases.Stall;
import dev.ordeal.search.application.Passes.Turn;
import dev.ordeal.search.experiment.EarlierSearches;
import dev.ordeal.search.experiment.ExperimentList;
import dev.ordeal.search.experiment.ListedExperiment;
import dev.ordeal.search.experiment.Share;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.trace.Role;
import dev.ordeal.virtual.protocol.Access;
import dev.ordeal.virtual.protocol.CallEffect;
import dev.ordeal.workloads.plan.RunSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PassesTest {
    private static final List<EventPoint> POINTS =
            List.of(
                    point("web", "call SELECT seats", Role.READ, "db"),
                    point("web", "call UPDATE seats", Role.FIRST_IN_TRANSACTION, "db"),
                    point("web", "call INSERT orders", Role.LATER_IN_TRANSACTION, "db"),
                    point("web", "call COMMIT", Role.COMMIT, "db"),
                    point("db", "fsync wal", Role.SYNC, ""),
                    point("db", "reply COMMIT", Role.COMMIT, "web"),
                    point("db", "write sort?", Role.INCIDENTAL, ""));

    @TempDir private Path directory;
    private final Rng rng = Rng.of(1, 1);
    private final ExperimentList list = new ExperimentList(EarlierSearches.NONE, List.of());

    private static EventPoint point(String service, String event, Role role, String peer) {
        return point("buy", service, event, role, peer);
    }

    private static EventPoint point(
            String kind, String service, String event, Role role, String peer) {
        List<String> table = Stream.of(event.split(" ")).skip(2).toList();
        return new EventPoint(
                new Site(service, event),
                kind,
                1,
                role,
                event.startsWith("reply"),
                peer,
                List.of(),
                false,
                false,
                false,
                new Access(
                        role == Role.READ ? CallEffect.READ : CallEffect.WRITE,
                        table,
                        role == Role.READ ? List.of() : table,
                        0,
                        false));
    }

    private Passes passes(Share share) throws IOException {
        return passes(POINTS, share);
    }

    private Passes passes(List<EventPoint> points, Share share) throws IOException {
        Path file =
                Files.writeString(
                        directory.resolve("ordeal.yaml"),
                        """
                        name: app
                        services:
                          db: {start: [sleep, "1"], ports: [5000]}
                          web: {start: [sleep, "1"], count: 2, ports: {client: 8000}}
                        operations:
                          buy: {http: "POST /{key}/{value}"}
                          export: {http: "POST /exports/{key}"}
                        """);
        RunSpec spec = Specs.ofOperations(file, 3);
        Profile profile =
                new Profile(
                        points,
                        true,
                        Map.of(),
                        0,
                        Map.of("web", List.of(), "db", List.of("web")),
                        Map.of("web", List.of("db"), "db", List.of("web")),
                        new Profile.Costs(100_000, 20_000, 1_000, 100));
        return new Passes(
                profile,
                Calibration.ASSUMED,
                spec,
                Space.defaultFaults(spec),
                share,
                /* choosesDurations= */ true,
                list);
    }

    private static EpisodeResults reaching(int episodes) {
        return new EpisodeResults(
                episodes, IntStream.range(0, episodes).boxed().toList(), "", List.of());
    }

    private List<Turn> planFirstPass(Passes passes) {
        List<Turn> turns = new ArrayList<>();
        while (passes.hasUnplannedFirstPass()) {
            turns.add(passes.takeTurn(rng, Passes.STARTS_PER_TRY).orElseThrow());
        }
        return turns;
    }

    private static List<String> ids(List<Turn> turns) {
        return turns.stream()
                .flatMap(turn -> turn.experiments().stream())
                .map(Experiment::id)
                .toList();
    }

    @Test
    void theFirstPassHasACommitUnderEachClassOfFaultAndEquivalentCrashPointsOnce()
            throws IOException {
        List<Turn> turns = planFirstPass(passes(Share.ALL));

        assertThat(ids(turns))
                .doesNotHaveDuplicates()
                .contains(
                        "web|call COMMIT in buy|overlap",
                        "web|call COMMIT in buy|pause",
                        "web|call COMMIT in buy|partition",
                        "web|after call COMMIT in buy|kill",
                        "db|reply COMMIT in buy|late message",
                        "db|reply COMMIT in buy|power",
                        "db|after fsync wal in buy|power",
                        "web|after call UPDATE seats in buy|kill",
                        "web|call INSERT orders in buy|overlap")
                .doesNotContain(
                        "web|after call INSERT orders in buy|kill",
                        "web|after call SELECT seats in buy|kill")
                .noneMatch(id -> id.contains("sort?"));
        assertThat(turns.subList(0, 4))
                .map(turn -> turn.experiments().getFirst().group())
                .containsExactlyInAnyOrder(Experiment.Group.values());
    }

    @Test
    void aRequestIsPausedAfterItsFirstWriteWhileARivalRuns() throws IOException {
        List<EventPoint> points =
                List.of(
                        point("buy", "web", "call SET lock", Role.WRITE, "db"),
                        point("export", "web", "call GET options", Role.READ, "db"),
                        point("export", "web", "call SET lock", Role.WRITE, "db"),
                        point("export", "web", "call GET page", Role.READ, "db"),
                        point("export", "web", "call GET picture", Role.READ, "db"));

        assertThat(ids(planFirstPass(passes(points, Share.ALL))))
                .filteredOn(id -> id.contains("GET") && id.endsWith("pause"))
                .containsExactlyInAnyOrder(
                        "web|call GET page in export|pause",
                        "web|call GET page in export, with buy|pause");
    }

    @Test
    void theCostOfATryIncludesItsStart() throws IOException {
        Passes passes = passes(Share.ALL);
        double whole = passes.remainingCost();
        Turn overlaps = planFirstPass(passes).getFirst();

        passes.learn(overlaps, reaching(overlaps.experiments().size()), true, false);

        assertThat(passes.spentCost())
                .isEqualTo((100_000 + 3_000.0 * overlaps.experiments().size()) / 100_000);
        assertThat(passes.remainingCost()).isLessThan(whole);
    }

    @Test
    void aFaultWithoutAnEventMeetsAWriteThoughATimerSavedFilesAfterARead() throws IOException {
        List<EventPoint> points =
                new ArrayList<>(List.of(point("web", "write upload", Role.FILE, "")));
        for (String event : List.of("write index", "write journal")) {
            points.add(
                    new EventPoint(
                            new Site("web", event),
                            "export",
                            1,
                            Role.FILE,
                            false,
                            "",
                            List.of("buy"),
                            false,
                            /* isLate= */ true,
                            false,
                            Access.NONE));
        }

        assertThat(planFirstPass(passes(points, Share.ALL)))
                .flatMap(Turn::experiments)
                .filteredOn(experiment ->
                        !experiment.point().site().hasEvent()
                                && !experiment.point().service().equals("db"))
                .map(Experiment::second)
                .containsOnly("buy");
    }

    @Test
    void episodesThatDidNotBeginOrGotNoVerdictArePlannedAgain() throws IOException {
        Passes passes = passes(Share.ALL);
        List<Turn> turns = planFirstPass(passes);
        List<String> firstIds = ids(turns.subList(0, 1));
        Turn second = turns.get(1);

        passes.learn(turns.getFirst(), reaching(2), true, false);
        passes.learn(second, reaching(second.experiments().size()), false, false);

        assertThat(ids(planFirstPass(passes)))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(firstIds.stream().skip(2), ids(List.of(second)).stream())
                                .toList());
        assertThat(passes.experiments())
                .map(passes::listed)
                .filteredOn(ListedExperiment::hasResult)
                .hasSize(2);
    }

    /// Runs the first pass to its end, one generation after the other.
    private List<Turn> runFirstPass(Passes passes, Function<Turn, EpisodeResults> system) {
        List<Turn> turns = new ArrayList<>();
        while (passes.hasUnplannedFirstPass()) {
            for (Turn turn : planFirstPass(passes)) {
                passes.learn(turn, system.apply(turn), true, false);
                turns.add(turn);
            }
        }
        return turns;
    }

    private static List<ListedExperiment.State> statesOfFirstPass(Passes passes) {
        return passes.experiments().stream()
                .map(passes::listed)
                .filter(listed -> listed.kind() == ListedExperiment.Kind.FAULT)
                .map(ListedExperiment::state)
                .toList();
    }

    @Test
    void anExperimentIsNotComparableOnlyIfItMissesItsEventOnAFreshSystemToo() throws IOException {
        Passes passes = passes(Share.ALL);

        List<Turn> turns =
                runFirstPass(
                        passes,
                        turn ->
                                new EpisodeResults(
                                        turn.experiments().size(), List.of(), "", List.of()));

        assertThat(statesOfFirstPass(passes)).containsOnly(ListedExperiment.State.NOT_COMPARABLE);
        assertThat(turns).map(turn -> turn.experiments().getFirst().id()).containsAll(ids(turns));
        assertThat(list.account().findBound().orElseThrow().toLine())
                .startsWith("Bound (not-comparable): " + statesOfFirstPass(passes).size() + " of ")
                .endsWith("its request did not reach the point of the fault");
    }

    @Test
    void experimentsThatLockEachOtherOutPassInTriesOfTheirOwn() throws IOException {
        Passes passes = passes(Share.ALL);

        runFirstPass(
                passes,
                turn -> new EpisodeResults(turn.experiments().size(), List.of(0), "", List.of()));

        assertThat(statesOfFirstPass(passes)).containsOnly(ListedExperiment.State.PASSED);
    }

    /// The results on a system in which a request holds a lock at all of its calls.
    private static EpisodeResults withLease(Turn turn, long leaseNanos) {
        List<Rivals> rivals = new ArrayList<>();
        for (Experiment experiment : turn.experiments()) {
            Stall stall = turn.stalls().get(experiment);
            boolean outlasts = stall != null && stall.nanos() >= leaseNanos;
            rivals.add(new Rivals(rivals.size(), outlasts ? leaseNanos : Rivals.KEPT_OUT));
        }
        return new EpisodeResults(rivals.size(), reaching(rivals.size()).reached(), "", rivals);
    }

    private static Map<String, Stall> stalls(List<Turn> turns) {
        return turns.stream()
                .flatMap(turn -> turn.stalls().entrySet().stream())
                .collect(Collectors.toMap(stall -> stall.getKey().id(), Map.Entry::getValue));
    }

    @Test
    void oneProbeMeasuresALeaseAndTheOtherExperimentsOutlastIt() throws IOException {
        Passes passes = passes(Share.ALL);
        long lease = Duration.ofMinutes(10).toNanos();

        Map<String, Stall> stalls = stalls(runFirstPass(passes, turn -> withLease(turn, lease)));

        assertThat(stalls.remove("web|call UPDATE seats in buy|pause"))
                .isEqualTo(new Stall(Leases.FIRST_PROBE_NANOS, true));
        assertThat(stalls)
                .containsKeys(
                        "web|call COMMIT in buy|pause",
                        "web|after call COMMIT in buy|kill",
                        "db|reply COMMIT in buy|late message")
                // No rival can succeed without the only database.
                .doesNotContainKey("db|reply COMMIT in buy|partition");
        assertThat(stalls.values()).containsOnly(new Stall(lease, false));
        assertThat(statesOfFirstPass(passes)).containsOnly(ListedExperiment.State.PASSED);
    }

    @Test
    void anExperimentWhoseRivalWasKeptOutIsPendingAndNoLaterPassTakesIt() throws IOException {
        Passes passes = passes(Share.ALL);
        planFirstPass(passes)
                .forEach(turn -> passes.learn(turn, withLease(turn, Long.MAX_VALUE), true, false));
        assertThat(planFirstPass(passes)).hasSize(1);

        Turn later = passes.takeTurn(rng, Passes.STARTS_PER_TRY).orElseThrow();

        assertThat(statesOfFirstPass(passes)).contains(ListedExperiment.State.PENDING);
        assertThat(later.experiments())
                .map(passes::listed)
                .filteredOn(listed -> listed.kind() == ListedExperiment.Kind.FAULT)
                .allMatch(ListedExperiment::hasResult);
    }

    @Test
    void aLockWithoutALeaseCostsOneProbeAndALongerOneInALaterPass() throws IOException {
        Passes passes = passes(Share.ALL);

        assertThat(stalls(runFirstPass(passes, turn -> withLease(turn, Long.MAX_VALUE))))
                .hasSize(1);
        assertThat(statesOfFirstPass(passes)).containsOnly(ListedExperiment.State.PASSED);

        List<Turn> later = new ArrayList<>();
        for (int count = 0; count < 20; count++) {
            later.add(passes.takeTurn(rng, Passes.STARTS_PER_TRY).orElseThrow());
            passes.learn(later.getLast(), withLease(later.getLast(), Long.MAX_VALUE), true, false);
        }
        assertThat(stalls(later).values())
                .containsExactly(new Stall(Leases.LAST_PROBE_NANOS, true));
    }

    @Test
    void theRestartsOfAServiceThatHasEndedATryComeFewAtATime() throws IOException {
        Passes passes = passes(Share.ALL);
        List<Turn> turns = planFirstPass(passes);
        Turn restarts = turns.get(1);
        int first =
                (int)
                        restarts.experiments().stream()
                                .takeWhile(experiment -> !experiment.point().service().equals("db"))
                                .count();
        EpisodeResults broken =
                new EpisodeResults(
                        first + 1, reaching(first).reached(), "it did not recover", List.of());

        passes.learn(restarts, broken, true, false);

        assertThat(planFirstPass(passes))
                .hasSizeGreaterThan(1)
                .allMatch(turn -> turn.experiments().size() <= 3);
    }

    @Test
    void shardsSplitTheFirstPass() throws IOException {
        List<String> together = new ArrayList<>();
        for (int shard = 0; shard < 4; shard++) {
            List<String> own =
                    ids(planFirstPass(passes(new Share(shard, 4, EarlierSearches.NONE))));
            assertThat(own).isNotEmpty();
            together.addAll(own);
        }

        assertThat(together)
                .containsExactlyInAnyOrderElementsOf(ids(planFirstPass(passes(Share.ALL))));
    }
}
