package dev.ordeal.workloads.search.serial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.serial.Anomaly;
import dev.ordeal.checker.serial.PairResult;
import dev.ordeal.checker.serial.Purpose;
import dev.ordeal.checker.serial.SerialCheck;
import dev.ordeal.checker.serial.SerialHistory;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.workload.DescribedWorkload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which tries follow from which results. The operations `like` and `tag` change different reads, and each has two writes.
final class SerialSearchTest {
    private static final String LIKES = "like + like";
    private static final String TAGS = "tag + tag";
    private static final String FIRST_WRITE = "call UPDATE items";
    private static final String SECOND_WRITE = "call INSERT events";

    @TempDir private Path directory;

    /// The races of each try after the survey.
    private final List<List<Episode>> tries = new ArrayList<>();

    private Predicate<Episode> isMissed = race -> false;
    private Predicate<String> isOwnPair = pair -> true;

    /// The anomaly of a race, given whether its try is a confirmation.
    private BiFunction<Episode, Boolean, Optional<Anomaly.Kind>> anomalyOf =
            (race, confirms) -> Optional.empty();

    private SerialSummary search() throws IOException {
        SerialSearch search = new SerialSearch(spec(), List.of(), isOwnPair);
        search.learn(0, surveyed(search.assign(0).orElseThrow()));
        for (int index = 1; !search.isFinished(); index++) {
            search.learn(index, run(search.assign(index).orElseThrow()));
        }
        return search.summary();
    }

    private RunSpec spec() throws IOException {
        Path file =
                Files.writeString(
                        directory.resolve("ordeal.yaml"),
                        """
                        services:
                          db: {start: [sleep, "1"], ports: [5000]}
                          api: {start: [sleep, "1"], ports: {client: 8000}}
                        serial: true
                        operations:
                          like: {http: "POST /{key}/likes"}
                          tag: {http: "POST /{key}/tags/{value}"}
                          item: {http: "GET /{key}", at: end}
                        """);
        return new RunSpec(
                new DescribedWorkload(OwnLoad.OPERATIONS, null, 1),
                file.toString(),
                List.of(),
                Duration.ofSeconds(5),
                1,
                2,
                10,
                40,
                2,
                Duration.ofSeconds(1),
                RunSpec.ClusterKind.VIRTUAL,
                null,
                true,
                false);
    }

    private static SerialLesson surveyed(List<Episode> episodes) {
        List<StrikePoints.Point> holds =
                Stream.of(FIRST_WRITE, SECOND_WRITE)
                        .map(event -> new StrikePoints.Point("api", event, 1, 0))
                        .toList();
        StrikePoints trace = new StrikePoints(holds, List.of(), true, 1);
        Map<String, SerialLesson.Sample> samples =
                episodes.stream()
                        .filter(episode -> episode.first() != null)
                        .collect(
                                Collectors.toMap(
                                        Episode::key,
                                        episode ->
                                                new SerialLesson.Sample(
                                                        new SerialHistory.Effect(
                                                                List.of(pair(episode)), false, ""),
                                                        trace)));
        return new SerialLesson("", List.of(), samples, Map.of());
    }

    private SerialLesson run(List<Episode> episodes) {
        boolean confirms = !with(Purpose.CONTROL, episodes).isEmpty();
        List<Episode> races = with(Purpose.RACE, episodes);
        tries.add(races);
        List<PairResult> results =
                races.stream()
                        .map(SerialSearchTest::pair)
                        .distinct()
                        .map(pair ->
                                result(
                                        races.stream()
                                                .filter(race -> pair(race).equals(pair))
                                                .toList(),
                                        confirms))
                        .toList();
        return new SerialLesson("", results, Map.of(), Map.of());
    }

    /// Each anomaly is in the same field. A confirmation that does not show it takes that field for noise.
    private PairResult result(List<Episode> races, boolean confirms) {
        String pair = pair(races.getFirst());
        Predicate<Episode> isWrong =
                isMissed.negate().and(race -> anomalyOf.apply(race, confirms).isPresent());
        List<Anomaly> anomalies =
                races.stream()
                        .filter(isWrong)
                        .limit(1)
                        .map(race ->
                                new Anomaly(
                                        pair,
                                        "item/n",
                                        anomalyOf.apply(race, confirms).orElseThrow(),
                                        confirms,
                                        keys(races, isWrong),
                                        "",
                                        List.of(),
                                        List.of(),
                                        List.of(new Anomaly.Row("item/n", List.of("2", "2", "1")))))
                        .toList();
        return new PairResult(
                pair,
                keys(races, race -> true),
                keys(races, isMissed.or(isWrong).negate()),
                keys(races, isMissed),
                anomalies,
                "",
                confirms ? List.of("item/n") : List.of(),
                List.of(),
                List.of());
    }

    private static List<String> keys(List<Episode> races, Predicate<Episode> filter) {
        return races.stream().filter(filter).map(Episode::key).toList();
    }

    private static List<Episode> with(Purpose purpose, List<Episode> episodes) {
        return episodes.stream().filter(one -> one.purpose().equals(purpose.label())).toList();
    }

    private static String pair(Episode episode) {
        String operation = Objects.requireNonNull(episode.first()).operation().f();
        return SerialCheck.pairName(operation, operation);
    }

    private static boolean is(Episode race, String pair, String heldCall) {
        return pair(race).equals(pair)
                && Objects.requireNonNull(race.strike().orElseThrow().trigger())
                        .event()
                        .equals(heldCall);
    }

    @Test
    void aMissedHoldIsPlannedAgainAndMayThenShowABug() throws IOException {
        isMissed = race -> tries.size() == 1 && is(race, LIKES, SECOND_WRITE);
        anomalyOf =
                (race, confirms) ->
                        Optional.of(Anomaly.Kind.LOST_UPDATE)
                                .filter(kind -> is(race, LIKES, SECOND_WRITE));

        SerialSummary summary = search();

        assertThat(tries.get(1)).singleElement().matches(race -> is(race, LIKES, SECOND_WRITE));
        assertThat(summary.violated()).containsExactly(LIKES);
        assertThat(summary.passed()).containsExactly(TAGS);
    }

    @Test
    void aHoldThatIsMissedTwiceKeepsItsPairFromPassing() throws IOException {
        isMissed = race -> is(race, LIKES, SECOND_WRITE);

        SerialSummary summary = search();

        assertThat(tries).hasSize(2);
        assertThat(summary.passed()).containsExactly(TAGS);
        assertThat(summary.notCompared())
                .singleElement()
                .matches(gap -> gap.name().equals(LIKES) && gap.why().contains(SECOND_WRITE));
    }

    @Test
    void noiseAtOneHoldHidesNoBugAtAnother() throws IOException {
        anomalyOf =
                (race, confirms) ->
                        Optional.of(Anomaly.Kind.WRONG_STATE)
                                .filter(kind -> !confirms || is(race, LIKES, SECOND_WRITE));

        SerialSummary summary = search();

        assertThat(summary.violated()).containsExactly(LIKES);
        assertThat(summary.passed()).containsExactly(TAGS);
    }

    @Test
    void eachFindingIsConfirmedOnceAndTheMostSeriousFirst() throws IOException {
        anomalyOf =
                (race, confirms) ->
                        Optional.of(
                                pair(race).equals(TAGS)
                                        ? Anomaly.Kind.DUPLICATE
                                        : Anomaly.Kind.WRONG_STATE);

        search();

        assertThat(tries.subList(1, tries.size()))
                .map(races -> pair(races.getFirst()))
                .containsExactly(TAGS, LIKES);
    }

    @Test
    void eachShardGetsSomePairsOfARequestWithItself() {
        assertThat(Stream.of("add", "buy", "close", "edit", "like", "move", "pay", "tag"))
                .map(name -> SerialSearch.shardOf(SerialCheck.pairName(name, name), 2))
                .contains(0, 1);
    }

    @Test
    void shardsShareThePairs() throws IOException {
        isOwnPair = LIKES::equals;
        SerialSummary first = search();
        isOwnPair = TAGS::equals;

        assertThat(first.passed()).containsExactly(LIKES);
        assertThat(first.plus(search()).passed()).containsExactly(LIKES, TAGS);
    }
}
