package dev.ordeal.search.serial;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.search.Specs;
import dev.ordeal.search.Tolerance;
import dev.ordeal.search.experiment.Account;
import dev.ordeal.search.experiment.EarlierSearches;
import dev.ordeal.search.experiment.ExperimentList;
import dev.ordeal.search.experiment.ListedExperiment;
import dev.ordeal.search.experiment.ListedExperiment.State;
import dev.ordeal.workloads.plan.RunSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The whole serial search, with its real planner and check, against [BruteForce].
final class GeneratedSearchTest {
    private static final int SEEDS =
            Integer.getInteger("ordeal.services", Boolean.getBoolean("ordeal.nightly") ? 500 : 25);

    /// Rare kinds of service. In the first three, a request races on a key on which it is idle by itself. In the last, both copies of a
    /// request with a job succeed, and leave the data that one would.
    private static final int[] RARE_SEEDS = {108, 319, 423, 804};

    private static final String DESCRIPTION =
            """
            services:
              db: {start: [sleep, "1"], ports: [5000]}
              api: {start: [sleep, "1"], ports: {client: 8000}}
              worker: {start: [sleep, "1"], count: 2}
            serial: true
            settle: 1s
            operations:
              buy: {http: "POST /{key}/buy", refused: [409]}
              pay: {http: "POST /{key}/pay", refused: [409]}
              item: {http: "GET /{key}", at: end}
            """;

    @TempDir private Path directory;

    @Test
    void theSearchAccusesExactlyWhatIsWrong() throws IOException {
        RunSpec spec =
                Specs.ofOperations(
                        Files.writeString(directory.resolve("ordeal.yaml"), DESCRIPTION), 4);
        List<Fault> crashes = Tolerance.parse("kill:api,kill:worker", spec);
        List<String> disagreements = new ArrayList<>();
        Set<String> everWrong = new TreeSet<>();
        Set<String> onlyOnUsedKeys = new TreeSet<>();
        int passed = 0;
        for (int seed :
                IntStream.concat(IntStream.range(0, SEEDS), IntStream.of(RARE_SEEDS)).toArray()) {
            TinyService service = TinyService.of(seed);
            Set<String> wrong = new BruteForce(service, List.of()).wrong();
            Set<String> onUsedKeys = BruteForce.wrongOnUsedKeys(service);
            onUsedKeys.removeAll(wrong);
            wrong.addAll(onUsedKeys);
            onlyOnUsedKeys.addAll(onUsedKeys);
            SerialSummary summary = SerialSummary.of(search(service, spec, crashes, pair -> true));
            Set<String> missed = new TreeSet<>(wrong);
            missed.removeAll(summary.violated());
            missed.addAll(summary.suspected());
            // What a delay alone damages is reported for the request and its job, and not again for
            // each race of that request.
            summary.violated().stream()
                    .filter(name -> name.endsWith(" + background job"))
                    .forEach(name ->
                            missed.removeIf(race ->
                                    !race.endsWith(" job")
                                            && List.of(race.split(" \\+ "))
                                                    .contains(name.split(" ", -1)[0])));
            if (!missed.isEmpty()
                    || !wrong.containsAll(summary.violated())
                    || !summary.notReached().isEmpty()) {
                disagreements.add(
                        "seed %s: %s is wrong in %s, but %s"
                                .formatted(seed, service, wrong, summary));
            }
            everWrong.addAll(wrong);
            passed += summary.passed().size();
        }

        assertThat(disagreements).isEmpty();
        assertThat(everWrong).contains("buy + pay", "pay + pay", "buy + item", "interrupted buy");
        assertThat(onlyOnUsedKeys).contains("buy + buy", "pay + pay");
        assertThat(passed).isGreaterThan(2 * SEEDS);
    }

    /// The ordinary references of these services have the damage too.
    @Test
    void twoWorkersThatTakeTheSameJobAreAccusedIfThatChangesTheResult() throws IOException {
        RunSpec spec =
                Specs.ofOperations(
                        Files.writeString(directory.resolve("ordeal.yaml"), DESCRIPTION), 4);
        int accused = 0;
        int passed = 0;
        for (int seed = 0; seed < 2 * SEEDS; seed++) {
            TinyService service = TinyService.of(seed).sharingJobs();
            Set<String> wrong = BruteForce.wrongWithTwoWorkers(service);

            Map<State, List<String>> results =
                    search(service, spec, List.of(), pair -> pair.endsWith(" job"))
                            .experiments()
                            .stream()
                            .filter(experiment -> experiment.id().contains("also [worker-2]"))
                            .collect(
                                    groupingBy(
                                            ListedExperiment::state,
                                            mapping(ListedExperiment::subject, toList())));

            assertThat(results.getOrDefault(State.VIOLATED, List.of()))
                    .as("seed %s: %s", seed, service)
                    .containsExactlyInAnyOrderElementsOf(wrong);
            accused += wrong.size();
            passed += results.getOrDefault(State.PASSED, List.of()).size();
        }
        assertThat(List.of(accused, passed)).doesNotContain(0);
    }

    private static Account search(
            TinyService service, RunSpec spec, List<Fault> faults, Predicate<String> isOwnPair) {
        ExperimentList list = new ExperimentList(EarlierSearches.NONE, List.of());
        SerialSearch search = new SerialSearch(spec, faults, isOwnPair, list, List.of());
        while (search.hasTurn()) {
            SerialSearch.Turn turn = search.takeTurn();
            search.learn(turn, TinyRun.of(service, spec, turn.episodes()));
            while (search.nextConfirmation().isPresent()) {
                turn = search.nextConfirmation().orElseThrow();
                search.learnConfirmation(
                        turn.experiments(), TinyRun.of(service, spec, turn.episodes()));
            }
        }
        return list.account();
    }
}
