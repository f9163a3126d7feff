package dev.ordeal.search.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.search.Rng;
import dev.ordeal.search.Specs;
import dev.ordeal.search.application.Passes.Turn;
import dev.ordeal.search.experiment.EarlierSearches;
import dev.ordeal.search.experiment.ExperimentList;
import dev.ordeal.search.experiment.ListedExperiment;
import dev.ordeal.search.guided.Space;
import dev.ordeal.search.trace.Role;
import dev.ordeal.virtual.protocol.Access;
import dev.ordeal.virtual.protocol.CallEffect;
import dev.ordeal.workloads.plan.RunSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
                          web: {start: [sleep, "1"], ports: {client: 8000}}
                        operations:
                          buy: {http: "POST /{key}/{value}"}
                          export: {http: "POST /exports/{key}"}
                        """);
        RunSpec spec = Specs.ofOperations(file, 2);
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
                new ExperimentList(EarlierSearches.NONE, List.of()));
    }

    private static EpisodeResults reaching(int episodes) {
        return new EpisodeResults(episodes, IntStream.range(0, episodes).boxed().toList(), "");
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

    @Test
    void anEventThatIsMissedTwiceLeavesTheFirstPassUntried() throws IOException {
        Passes passes = passes(Share.ALL);
        for (int attempt = 0; attempt < 2; attempt++) {
            planFirstPass(passes)
                    .forEach(turn ->
                            passes.learn(
                                    turn,
                                    new EpisodeResults(turn.experiments().size(), List.of(), ""),
                                    true,
                                    false));
        }

        assertThat(passes.hasUnplannedFirstPass()).isFalse();
        assertThat(passes.experiments())
                .map(passes::listed)
                .filteredOn(listed -> listed.kind() == ListedExperiment.Kind.FAULT)
                .isNotEmpty()
                .allMatch(listed -> listed.state() == ListedExperiment.State.NOT_COMPARABLE);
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
                new EpisodeResults(first + 1, reaching(first).reached(), "it did not recover");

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
