package dev.ordeal.search.guided;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.search.Rng;
import dev.ordeal.search.Specs;
import dev.ordeal.search.application.ApplicationMeasurements;
import dev.ordeal.search.application.EpisodeResults;
import dev.ordeal.search.application.EventPoint;
import dev.ordeal.search.application.Profile;
import dev.ordeal.search.application.Site;
import dev.ordeal.search.coverage.Corpus;
import dev.ordeal.search.coverage.Feature;
import dev.ordeal.search.coverage.Features;
import dev.ordeal.search.experiment.Account;
import dev.ordeal.search.experiment.EarlierSearches;
import dev.ordeal.search.experiment.ListedExperiment;
import dev.ordeal.search.experiment.ListedExperiment.Kind;
import dev.ordeal.search.experiment.ListedExperiment.State;
import dev.ordeal.search.experiment.Sighting;
import dev.ordeal.search.experiment.Sighting.Status;
import dev.ordeal.search.planning.Measurements;
import dev.ordeal.search.planning.Observation;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.StoreMeasurements;
import dev.ordeal.search.serial.ModelService;
import dev.ordeal.search.serial.ModelService.Behaviour;
import dev.ordeal.search.serial.SerialLesson;
import dev.ordeal.search.serial.SerialSearch;
import dev.ordeal.search.trace.Role;
import dev.ordeal.virtual.protocol.Access;
import dev.ordeal.virtual.world.SyscallCounter;
import dev.ordeal.workloads.campaign.Shard;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.RunRules;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs the planners, journals, corpus and shard files of a search on a [ModelService], and compares the list with what the model was asked.
final class AccountingTest {
    private static final List<String> OPERATIONS = List.of("bid", "buy", "like", "pay", "tag");
    private static final String CHECK = "names are unique";

    /// Each operation is held at each write, with each operation as the other request.
    private static final int RACES =
            OPERATIONS.size() * OPERATIONS.size() * ModelService.WRITES.size();

    private static final Profile PROFILE =
            new Profile(
                    ModelService.WRITES.stream()
                            .map(call ->
                                    new EventPoint(
                                            new Site("api", call),
                                            "buy",
                                            1,
                                            Role.WRITE,
                                            false,
                                            "db",
                                            List.of(),
                                            false,
                                            false,
                                            false,
                                            Access.UNKNOWN))
                            .toList(),
                    true,
                    Map.of(),
                    0,
                    Map.of("api", List.of(), "db", List.of("api")),
                    Map.of("api", List.of("db"), "db", List.of("api")),
                    new Profile.Costs(100_000, 20_000, 1_000, 100));

    @TempDir private Path directory;

    private final Map<List<String>, Behaviour> behaviours = new HashMap<>();
    private final ModelService service = new ModelService(this::behaviour);

    /// What the model has answered: each race or retry as its pair, call and hit operation.
    private final Set<List<String>> matched = new HashSet<>();

    private final Set<List<String>> anomalous = new HashSet<>();
    private int effectiveFaults;
    private boolean evaluatesCheck = true;
    private boolean missesEvents;
    private RunSpec spec;

    @BeforeEach
    void describe() throws IOException {
        spec = ModelService.describe(directory, OPERATIONS);
    }

    private Behaviour behaviour(String pair, String call) {
        return behaviours.getOrDefault(List.of(pair, call), Behaviour.CORRECT);
    }

    /// One process of a search. It knows only what its journal has.
    private final class Sitting implements AutoCloseable {
        final Journal journal;
        final Space space;
        final GuidedPlans plans;
        final SearchCounts counts = new SearchCounts();

        Sitting(int seed, Shard shard) {
            Path folder = directory.resolve("search-" + seed);
            journal =
                    Journal.existsIn(folder)
                            ? Journal.resume(folder, spec, note -> {})
                            : Journal.begin(folder, spec, shard, directory.resolve("corpus"));
            journal.addUsedFiles(List.of(directory.resolve("program").toString()));
            space =
                    new Space(
                            spec.withSeed(seed),
                            RunRules.DEFAULT,
                            Set.of(),
                            null,
                            null,
                            null,
                            journal.share(),
                            List.of());
            plans = new GuidedPlans(space);
            journal.replay(space, directory, this::learn);
        }

        private void learn(Journal.Entry entry) {
            if (entry instanceof Journal.Line line) {
                counts.add(line, directory.resolve("plan"));
            }
            plans.learn(entry);
        }

        private void write(Journal.Entry entry) {
            journal.append(entry);
            learn(entry);
        }

        Optional<SerialSearch.Turn> confirmation() {
            return plans.serial().flatMap(SerialSearch::nextConfirmation);
        }

        /// Makes so many tries or confirmations.
        void run(int steps) {
            for (int step = 0; step < steps; step++) {
                write(
                        confirmation()
                                .<Journal.Entry>map(turn ->
                                        new Journal.Confirmation(
                                                turn.experiments(),
                                                answer(turn.episodes(), true),
                                                List.of(),
                                                List.of(),
                                                null))
                                .orElseGet(this::nextTry));
            }
        }

        private Journal.Line nextTry() {
            Scenario plan = plans.plan(plans.tries());
            List<Episode> episodes = plan.plan().episodes();
            SerialLesson lesson = plan.serialCheck().isPresent() ? answer(episodes, true) : null;

            List<Integer> reached =
                    IntStream.range(0, episodes.size())
                            .filter(number ->
                                    !(missesEvents && number % 3 == 0)
                                            && lesson == null
                                            && episodes.get(number).strike().isPresent())
                            .boxed()
                            .toList();
            effectiveFaults += reached.size();
            Measurements measured =
                    new Measurements(
                            1,
                            1,
                            1,
                            List.of(),
                            null,
                            List.of(),
                            StoreMeasurements.NONE,
                            new ApplicationMeasurements(
                                    List.of(),
                                    List.of(),
                                    null,
                                    plans.tries() == 0 ? PROFILE : null,
                                    new EpisodeResults(episodes.size(), reached, "", List.of()),
                                    lesson,
                                    List.of()));
            Observation seen =
                    new Observation(
                            ExitCode.VALID,
                            "",
                            "",
                            1,
                            0,
                            Map.of(Feature.ofFault("kill", "one"), Features.NO_TIME),
                            measured);
            return new Journal.Line(
                    plans.delta(seen),
                    List.of(),
                    null,
                    SyscallCounter.Counts.NONE,
                    evaluatesCheck ? plan.checks() : List.of(),
                    List.of(),
                    /* isPlanUnknown= */ false);
        }

        /// Ends the search while a try is running.
        void cutShort(int index) {
            Scenario plan = plans.plan(index);
            if (plan.serialCheck().isPresent()) {
                write(new Journal.Anomalies(index, answer(plan.plan().episodes(), false)));
            }
        }

        SearchSummary summary() {
            return counts.summary(Reach.of(space, plans), plans.bounds(), Set.of(), false);
        }

        @Override
        public void close() {
            journal.close();
        }
    }

    private SerialLesson answer(List<Episode> episodes, boolean isComplete) {
        SerialLesson lesson = service.run(episodes);
        for (Episode test : ModelService.testsIn(episodes)) {
            List<String> name =
                    List.of(
                            ModelService.pair(test),
                            ModelService.call(test),
                            ModelService.hit(test));
            if (lesson.anomalies().stream()
                    .anyMatch(anomaly -> anomaly.keys().contains(test.key()))) {
                anomalous.add(name);
            } else if (isComplete
                    && lesson.pairs().stream()
                            .anyMatch(pair -> pair.matched().contains(test.key()))) {
                matched.add(name);
            }
        }
        return lesson;
    }

    private static List<String> nameOf(ListedExperiment experiment) {
        String id = experiment.id();
        return List.of(
                experiment.subject(),
                ModelService.WRITES.stream().filter(id::contains).findFirst().orElseThrow(),
                id.contains("|B|")
                        ? experiment.operations().getLast()
                        : experiment.operations().getFirst());
    }

    static IntStream seeds() {
        return IntStream.range(0, Boolean.getBoolean("ordeal.nightly") ? 100 : 3);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void whereverASearchIsCutEachExperimentAndAnomalyHasOneTrueState(int seed) {
        Rng rng = Rng.of(seed, 0);
        for (int i = 0; i < 10; i++) {
            String one = rng.oneOf(OPERATIONS);
            String pair =
                    rng.percent(25)
                            ? SerialCheck.retryName(one)
                            : SerialCheck.pairName(one, rng.oneOf(OPERATIONS));
            behaviours.put(
                    List.of(pair, rng.oneOf(ModelService.WRITES)),
                    rng.oneOf(
                            List.copyOf(
                                    EnumSet.complementOf(
                                            EnumSet.of(
                                                    Behaviour.HOLDS_LEASE,
                                                    Behaviour.STAYS_LOCKED)))));
        }
        missesEvents = true;
        int shards = 1 + seed % 3;
        Map<Integer, SearchSummary> summaries = new TreeMap<>();
        List<Integer> unfinished =
                new ArrayList<>(IntStream.rangeClosed(1, shards).boxed().toList());
        for (int cuts = 0; !unfinished.isEmpty(); cuts++) {
            assertThat(cuts).as("the list comes to an end").isLessThan(100);
            Integer shard = rng.oneOf(unfinished);
            try (Sitting search = new Sitting(shard, new Shard(shard, shards))) {
                if (summaries.containsKey(shard)) {
                    assertThat(search.summary()).as("resumed").isEqualTo(summaries.get(shard));
                }
                search.run(rng.random().nextInt(1, 9));
                search.cutShort(
                        rng.random().nextInt(search.plans.tries(), (int) search.plans.size()));
                SearchSummary summary = search.summary();
                summaries.put(shard, summary);
                if (search.confirmation().isEmpty() && !hasPending(summary.account())) {
                    unfinished.remove(/* element */ shard);
                }
            }
            assertTrueStates(summaries.values().stream().map(SearchSummary::account).toList());
        }

        MergedSearch merged = new MergedSearch("search", directory.resolve("results"));
        summaries.forEach((shard, summary) ->
                merged.add(
                        SearchShard.fromJson(new SearchShard(summary, null).toJson()),
                        shard,
                        directory));
        SearchSummary whole = merged.finish("");
        assertTrueStates(List.of(whole.account()));
        assertThat(whole.account().of(Kind.RACE)).hasSize(RACES);
        assertThat(whole.account().of(Kind.RETRY)).hasSize(OPERATIONS.size());
        assertThat(whole.account().of(Kind.FAULT))
                .hasSameSizeAs(night(9, 2).account().of(Kind.FAULT));
        if (whole.account().sightings().stream().anyMatch(Sighting::awaitsConfirmation)) {
            assertThat(whole.exitCode()).isEqualTo(ExitCode.UNDECIDED);
            assertThat(whole.sentence()).contains("seen, but not confirmed", "item/");
        }
    }

    private static boolean hasPending(Account account) {
        return !account.unlisted().isEmpty()
                || account.experiments().stream()
                        .anyMatch(experiment ->
                                experiment.kind() != Kind.FURTHER_FAULT
                                        && experiment.state() == State.PENDING);
    }

    private void assertTrueStates(List<Account> shards) {
        List<ListedExperiment> experiments =
                shards.stream().flatMap(shard -> shard.experiments().stream()).toList();
        Map<String, Sighting> sightings =
                shards.stream()
                        .flatMap(shard -> shard.sightings().stream())
                        .collect(Collectors.toMap(Sighting::experiment, seen -> seen));
        assertThat(experiments).map(ListedExperiment::id).doesNotHaveDuplicates();
        assertThat(sightings).hasSameSizeAs(anomalous);
        assertThat(
                        experiments.stream()
                                .filter(experiment -> !experiment.belongsToSerialCheck())
                                .mapToInt(ListedExperiment::runs)
                                .sum())
                .isEqualTo(effectiveFaults);
        for (ListedExperiment experiment : experiments) {
            assertThat(experiment.reason().isEmpty())
                    .isEqualTo(experiment.state() != State.NOT_COMPARABLE);
            if (experiment.belongsToSerialCheck()) {
                assertThat(experiment)
                        .matches(race -> hasTrueState(race, sightings.get(race.id())));
            } else {
                assertThat(experiment.hasResult()).isEqualTo(experiment.runs() > 0);
            }
        }
    }

    private boolean hasTrueState(ListedExperiment experiment, @Nullable Sighting seen) {
        List<String> name = nameOf(experiment);
        Status status = seen == null ? null : seen.status();
        List<Behaviour> ofPair =
                ModelService.WRITES.stream()
                        .map(call -> behaviour(experiment.subject(), call))
                        .toList();
        return anomalous.contains(name) == (seen != null)
                && switch (experiment.state()) {
                    case PENDING -> seen == null && !matched.contains(name);
                    case PASSED ->
                            matched.contains(name) && (seen == null || status == Status.DISMISSED);
                    case SUSPECTED -> status == Status.UNCONFIRMED;
                    case VIOLATED ->
                            status == Status.CONFIRMED
                                    && !Collections.disjoint(
                                            ofPair,
                                            List.of(
                                                    Behaviour.LOSES_UPDATE,
                                                    Behaviour.DUPLICATES,
                                                    Behaviour.RATE_LIMITED));
                    case NOT_COMPARABLE ->
                            seen == null
                                    ? ofPair.contains(Behaviour.ENDS_THE_TRY)
                                            || behaviour(name.get(0), name.get(1))
                                                    == Behaviour.MISSED
                                    : status == Status.DISMISSED
                                            && ofPair.contains(Behaviour.VARIES_IN_CONTROL);
                };
    }

    private SearchSummary night(int number, int tries) {
        try (Sitting search = new Sitting(number, Shard.WHOLE)) {
            search.run(tries);
            SearchSummary summary = search.summary();
            CorpusFile.write(
                    directory.resolve("corpus"),
                    new Corpus(),
                    search.space.share().inherited().then(summary.account()),
                    search.journal.programs(),
                    List.of(),
                    search.space);
            return summary;
        }
    }

    @Test
    void aShortSearchHasTheUsersChecksFirstAndThenRacesFaultsAndACrowd() {
        assertThat(night(1, 1).account().checks()).containsEntry(CHECK, true);

        Account account = night(2, 6).account();

        assertThat(account.of(Kind.RACE)).anyMatch(ListedExperiment::hasResult);
        assertThat(account.of(Kind.FAULT)).anyMatch(ListedExperiment::hasResult);
        assertThat(account.crowds()).isOne();
    }

    @Test
    void aCheckThatNoTryHasEvaluatedMakesTheSearchUndecided() {
        assertThat(night(1, 6).exitCode()).isEqualTo(ExitCode.VALID);
        evaluatesCheck = false;

        SearchSummary summary = night(2, 6);

        assertThat(summary.exitCode()).isEqualTo(ExitCode.UNDECIDED);
        assertThat(summary.sentence()).contains(CHECK);
    }

    @Test
    void shortNightsFinishTheListOfOneBuild() throws IOException {
        int nights = 1;
        while (hasPending(night(nights, 4).account())) {
            assertThat(++nights).isLessThan(15);
        }

        assertThat(matched).hasSize(RACES + OPERATIONS.size());
        Files.writeString(
                directory.resolve("ordeal.yaml"), "settle: 1s\n", StandardOpenOption.APPEND);
        assertThat(night(99, 2).account().experiments())
                .allMatch(experiment -> experiment.state() == State.PENDING);
    }

    @Test
    void withANewBuildEachNightNoPassCountsAndTheLongestUntestedComeFirst() throws IOException {
        Set<String> attempted = new HashSet<>();
        Account account = Account.EMPTY;
        for (int number = 1; number <= 8; number++) {
            Files.writeString(directory.resolve("program"), "x".repeat(number));
            account = night(number, 4).account();
            assertThat(account.experiments())
                    .allMatch(experiment -> experiment.hasResult() == (experiment.runs() > 0));
            account.experiments().stream()
                    .filter(experiment -> experiment.runs() + experiment.misses() > 0)
                    .forEach(experiment -> attempted.add(experiment.id()));
        }

        assertThat(account.experiments())
                .filteredOn(experiment -> experiment.kind() != Kind.FURTHER_FAULT)
                .map(ListedExperiment::id)
                .isSubsetOf(attempted);
    }

    /// The journal has the serial survey, and a screening with anomalies of a pair that the model does not have.
    @Test
    void aJournalOfVersion3KeepsItsAnomaliesAndPassesNothing() throws IOException {
        Files.copy(
                Path.of("src/test/resources/explored/tries-of-0.3.0.jsonl"),
                Files.createDirectory(directory.resolve("search-1")).resolve("tries.jsonl"));

        SearchSummary resumed = night(1, 0);
        assertThat(resumed.tries()).isEqualTo(2);
        assertThat(resumed.sentence()).contains("seen, but not confirmed", "room/taken is 3");
        assertThat(resumed.account().unevaluatedChecks()).containsExactly(CHECK);

        Account later = night(1, 2).account();
        assertThat(later.unevaluatedChecks()).isEmpty();
        assertThat(later.of(Kind.RACE)).hasSize(RACES).noneMatch(ListedExperiment::hasResult);
        assertThat(night(1, 0).account()).isEqualTo(later);
    }

    /// The lines of 0.4.0 have no version, and its tries had other experiments.
    @Test
    void aJournalOfVersion4KeepsItsFindingsAndPassesNothing() throws IOException {
        behaviours.put(
                List.of("bid + bid", ModelService.WRITES.getFirst()), Behaviour.LOSES_UPDATE);
        assertThat(night(1, 6).account().of(Kind.RACE)).anyMatch(ListedExperiment::hasResult);
        Path lines = directory.resolve("search-1/tries.jsonl");
        Files.writeString(lines, Files.readString(lines).replaceAll(",\"formatVersion\":\\d+", ""));

        Account resumed = night(1, 2).account();

        assertThat(resumed.anomalies(Status.CONFIRMED))
                .singleElement()
                .matches(seen -> seen.anomaly().pair().equals("bid + bid"));
        assertThat(resumed.of(Kind.RACE)).hasSize(RACES).noneMatch(ListedExperiment::hasResult);
        assertThat(night(1, 0).account()).isEqualTo(resumed);
    }

    @Test
    void withoutChecksOfTheUserOneTrySurveysForTheFirstPassAndForTheRaces() throws IOException {
        Path description = directory.resolve("ordeal.yaml");
        Files.writeString(
                description,
                Files.readString(description).replaceAll("checks: .*", "name: unchecked"));
        RunSpec calm =
                Specs.ofOperations(Files.copy(description, directory.resolve("unchecked.yaml")), 2);
        spec = calm.with(Space.defaultFaults(calm));

        Account account = night(1, 1).account();

        assertThat(account.unlisted()).isEmpty();
        assertThat(account.of(Kind.RACE)).hasSize(RACES);
        assertThat(account.of(Kind.FAULT)).isNotEmpty();
        assertThat(account.remarksOn(Account.Topic.LEFT_OUT))
                .contains("requests on a key that was changed by bid, buy, like, pay, tag");
        assertThat(night(2, 3).account().remarksOn(Account.Topic.LEFT_OUT))
                .noneMatch(gap -> gap.contains("changed by"));
    }

    @Test
    void aCorpusOfVersion2OnlyOrdersTheExperiments() throws IOException {
        try (OutputStream out =
                new GZIPOutputStream(Files.newOutputStream(directory.resolve("corpus")))) {
            StoredJson.JSON.writeValue(
                    out,
                    Map.of(
                            "formatVersion",
                            2,
                            "description",
                            "",
                            "plans",
                            List.of(),
                            "finished",
                            Map.of("an id", 3)));
        }

        try (Sitting search = new Sitting(1, Shard.WHOLE)) {
            assertThat(search.space.share().inherited().of("an id"))
                    .isEqualTo(new EarlierSearches.Tested(1, 0));
        }
    }
}
