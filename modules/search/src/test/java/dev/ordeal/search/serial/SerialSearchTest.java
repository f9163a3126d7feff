package dev.ordeal.search.serial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.search.Specs;
import dev.ordeal.search.experiment.Account;
import dev.ordeal.search.experiment.EarlierSearches;
import dev.ordeal.search.experiment.ExperimentList;
import dev.ordeal.search.experiment.Sighting;
import dev.ordeal.search.serial.ModelService.Behaviour;
import dev.ordeal.search.trace.Step;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.sim.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which runs follow from which results.
final class SerialSearchTest {
    private static final String LIKES = "like + like";
    private static final String MIXED = "like + tag";
    private static final String TAGS = "tag + tag";

    @TempDir private Path directory;

    private final Map<List<String>, Behaviour> behaviours = new HashMap<>();
    private final ModelService service =
            new ModelService((pair, call) ->
                    behaviours.getOrDefault(List.of(pair, call), Behaviour.CORRECT));

    /// The pairs of each, in their order.
    private final List<List<String>> confirmations = new ArrayList<>();

    private List<Fault> faults = List.of();
    private EarlierSearches earlier = EarlierSearches.NONE;

    private void at(String pair, int write, Behaviour behaviour) {
        behaviours.put(List.of(pair, ModelService.WRITES.get(write)), behaviour);
    }

    private SerialSummary search() throws IOException {
        ExperimentList list = new ExperimentList(earlier, List.of());
        SerialSearch search =
                new SerialSearch(
                        ModelService.describe(directory, List.of("like", "tag")),
                        faults,
                        pair -> true,
                        list,
                        List.of());
        while (search.hasTurn()) {
            SerialSearch.Turn turn = search.takeTurn();
            search.learn(turn, service.run(turn.episodes()));
            while (search.nextConfirmation().isPresent()) {
                turn = search.nextConfirmation().orElseThrow();
                confirmations.add(
                        ModelService.testsIn(turn.episodes()).stream()
                                .map(ModelService::pair)
                                .distinct()
                                .toList());
                search.learnConfirmation(turn.experiments(), service.run(turn.episodes()));
            }
        }
        earlier = earlier.then(list.account());
        return SerialSummary.of(list.account());
    }

    @Test
    void aHoldThatIsMissedTwiceKeepsItsPairFromPassing() throws IOException {
        at(LIKES, 1, Behaviour.MISSED);

        SerialSummary summary = search();

        assertThat(summary.passed()).containsExactly(TAGS, MIXED);
        assertThat(summary.notCompared())
                .singleElement()
                .matches(gap -> gap.name().equals(LIKES) && gap.why().contains("INSERT events"));
    }

    @Test
    void aRefusedRetryIsSentAgainAfterItsLeaseButOnlyOnce() throws IOException {
        faults = ModelService.describe(directory, List.of("like", "tag")).faults();
        at("interrupted like", 0, Behaviour.HOLDS_LEASE);
        at("interrupted tag", 0, Behaviour.STAYS_LOCKED);

        SerialSummary summary = search();

        assertThat(summary.passed()).contains("interrupted like");
        assertThat(summary.notCompared())
                .singleElement()
                .matches(gap ->
                        gap.name().equals("interrupted tag")
                                && gap.why().equals("nothing was done"));
    }

    @Test
    void noiseAtOneHoldHidesNoBugAtAnother() throws IOException {
        at(LIKES, 0, Behaviour.FLICKERS);
        at(LIKES, 2, Behaviour.LOSES_UPDATE);

        assertThat(search().violated()).containsExactly(LIKES);
    }

    @Test
    void oneRunConfirmsAllAnomaliesTheGravestOfEachFieldFirst() throws IOException {
        at(LIKES, 0, Behaviour.DUPLICATES);
        at(MIXED, 0, Behaviour.LOSES_UPDATE);
        at(TAGS, 0, Behaviour.LOSES_UPDATE);

        assertThat(search().violated()).hasSize(3);
        assertThat(confirmations).containsExactly(List.of(MIXED, LIKES, TAGS));
    }

    @ParameterizedTest
    @CsvSource({
        "IS_LATE, 3 repetitions did not show it",
        "VARIES_IN_CONTROL, if the requests do not overlap"
    })
    void anExplainedAnomalyEndsAsANote(Behaviour behaviour, String reason) throws IOException {
        at(LIKES, 0, behaviour);

        SerialSummary summary = search();

        assertThat(summary.notes()).singleElement().asString().contains("item/n is 1", reason);
        assertThat(summary.whyUndecided()).isEmpty();
    }

    @Test
    void anAnomalyThatNothingExplainsIsUndecidedAlthoughItDoesNotShowAgain() throws IOException {
        at(LIKES, 0, Behaviour.FLICKERS);

        assertThat(search().whyUndecided().toString())
                .contains("3 repetitions did not show it", "ignore: [item/n]");
    }

    @Test
    void aControlExplainsNoOtherField() throws IOException {
        at(LIKES, 0, Behaviour.VARIES_IN_CONTROL);
        at(LIKES, 1, Behaviour.DUPLICATES);

        assertThat(search().violated()).containsExactly(LIKES);
    }

    @Test
    void aConfirmationThatMeetsARateLimitIsRepeatedSlowly() throws IOException {
        at(LIKES, 0, Behaviour.RATE_LIMITED);

        assertThat(search().violated()).containsExactly(LIKES);
        assertThat(confirmations).hasSize(2);
    }

    @Test
    void anAnomalyThatCannotBeRepeatedStaysOpenUntilALaterSearchCan() throws IOException {
        at(LIKES, 0, Behaviour.ELUSIVE);
        assertThat(search().whyUndecided()).contains("item/n is 1", "did not take effect");

        at(LIKES, 0, Behaviour.CORRECT);
        assertThat(search().notes())
                .singleElement()
                .asString()
                .contains("item/n is 1", "did not show it");
    }

    @Test
    void anAnomalyAtACallOfAnEarlierBuildStaysOpenUntilItsPairIsCompared() throws IOException {
        at(LIKES, 0, Behaviour.ELUSIVE);
        search();
        earlier =
                new EarlierSearches(
                        1,
                        Map.of(),
                        List.of(
                                Sighting.of(
                                        "a renamed call",
                                        "",
                                        earlier.unconfirmed().getFirst().anomaly())));

        at(LIKES, 0, Behaviour.MISSED);
        assertThat(search().whyUndecided()).contains("item/n is 1", "never came");

        at(LIKES, 0, Behaviour.CORRECT);
        assertThat(search().whyUndecided()).isEmpty();
    }

    @Test
    void aSurveyThatEndsEarlyIsRepeatedOnce() throws IOException {
        ExperimentList list = new ExperimentList(earlier, List.of());
        SerialSearch search =
                new SerialSearch(
                        ModelService.describe(directory, List.of("like")),
                        List.of(),
                        pair -> true,
                        list,
                        List.of());

        search.learn(search.takeTurn(), SerialLesson.NONE);
        SerialSearch.Turn again = search.takeTurn();
        search.learn(again, service.run(again.episodes()));

        assertThat(again.experiments()).isEmpty();
        assertThat(SerialSummary.of(list.account()).notReached()).contains(LIKES);
    }

    @Test
    void aWriteThatOnlyALaterTryShowsIsNamedAsNotTried() throws IOException {
        ExperimentList list = new ExperimentList(earlier, List.of());
        SerialSearch search =
                new SerialSearch(
                        ModelService.describe(directory, List.of("like")),
                        List.of(),
                        pair -> true,
                        list,
                        List.of());
        SerialSearch.Turn survey = search.takeTurn();
        search.learn(survey, service.run(survey.episodes()));

        search.noteWrites(
                List.of(
                        new Step.Name("api", ModelService.WRITES.getFirst()),
                        new Step.Name("api", "call INSERT badges")));

        assertThat(list.account().remarksOn(Account.Topic.LEFT_OUT))
                .contains(
                        "races at writes that are made only sometimes: \"call INSERT badges\" of api");
    }

    @Test
    void aPlanWithoutSerialEpisodesHasNoLesson() throws IOException {
        RunSpec spec = ModelService.describe(directory, List.of("like"));
        Scenario plan = Scenario.of(spec, Simulation.calm(spec));
        Outcome outcome = Outcome.empty(new Outcome.Cut(Outcome.Cause.FAILED, ""));

        assertThatThrownBy(() -> SerialLesson.of(plan, outcome))
                .isInstanceOf(NoSuchElementException.class);
    }

    @Test
    void anInheritedAnomalyStaysOpenIfItsRequestCannotBeComparedToday() throws IOException {
        at(LIKES, 0, Behaviour.ELUSIVE);
        search();
        ExperimentList list = new ExperimentList(earlier, List.of());
        SerialSearch search =
                new SerialSearch(
                        ModelService.describe(directory, List.of("like")),
                        List.of(),
                        pair -> true,
                        list,
                        List.of());

        search.learn(search.takeTurn(), SerialLesson.NONE.withProblem(""));

        assertThat(SerialSummary.of(list.account()).whyUndecided())
                .contains("seen, but not confirmed", "its references did not run");
    }

    @Test
    void twoUsersGetWholeFlowsIfAnEarlierStepAllowsOnlyOne() throws IOException {
        String description =
                """
                services: {api: {start: [sleep, "1"], ports: {client: 8000}}}
                serial: true
                operations:
                  login: {at: session, http: "POST /login/{client}"}
                  item: {at: end, http: "GET /{key}"}
                  buy: {steps: [{http: "POST /{key}/checkout"}, {http: "POST /{key}/pay"}]}
                """;
        SerialSearch search =
                new SerialSearch(
                        Specs.ofOperations(
                                Files.writeString(directory.resolve("ordeal.yaml"), description),
                                1),
                        List.of(),
                        "buy#2 + buy#2"::equals,
                        new ExperimentList(earlier, List.of()),
                        List.of());
        SerialSearch.Turn survey = search.takeTurn();
        // When the survey repeats the flow, the second checkout is refused.
        Map<String, Integer> successes =
                survey.episodes().stream()
                        .filter(episode ->
                                episode.before().size() == 2 * RequestSupply.MAX_REPETITIONS)
                        .collect(Collectors.toMap(Episode::key, episode -> 2));

        search.learn(
                survey,
                new SerialLesson(
                        "",
                        List.of(),
                        service.run(survey.episodes()).samples(),
                        successes,
                        Traces.OtherJobs.NONE,
                        false));

        assertThat(search.takeTurn().episodes())
                .map(SerialSearchTest::usersOf)
                .contains("1122", "2211");
    }

    /// The number of the user of each request.
    private static String usersOf(Episode episode) {
        return Stream.concat(episode.before().stream(), Stream.ofNullable(episode.first()))
                .map(request ->
                        request.operation().argument() instanceof Map<?, ?> marks
                                ? String.valueOf(marks.get(SerialCheck.AS_USER))
                                : "")
                .collect(Collectors.joining());
    }

    @Test
    void eachShardGetsSomePairsOfARequestWithItself() {
        assertThat(Stream.of("add", "buy", "close", "edit", "like", "move", "pay", "tag"))
                .map(name -> SerialSearch.shardOf(SerialCheck.pairName(name, name), 2))
                .contains(0, 1);
    }
}
