package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.search.triage.FaultClass;
import dev.ordeal.search.triage.Shrunk;
import dev.ordeal.search.triage.Triage;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Declared checks and check programs on a service that books its jobs late, never or twice.
final class LateWorkIT {
    private static final String DECLARED =
            """
            checks:
              none is lost: {each: submit, http: "GET /jobs/{value}"}
            """;
    private static final String PROGRAM =
            """
              ledger: {http: DELETE /ledger, at: end}
            checks: {booked: [python3, jobs.py]}
            """;
    private static final String RUN =
            "run operations --time 1s --rate 20 --keys 1 --seed 1 --faults none --system DIR/ordeal.yaml --results DIR/results --cluster ";

    @TempDir private Path directory;

    private void describe(String delays, String rest) throws IOException {
        String service =
                """
                name: jobs
                nodes: 1
                ports: {client: 8000}
                start: [python3, jobs.py, "{client}", DELAYS]
                operations:
                  submit: {http: "POST /jobs/{value}"}
                """;
        new DescribedService(directory).write("jobs.py", service.replace("DELAYS", delays) + rest);
    }

    private String ordeal(int exitCode, String arguments) {
        return new DescribedService(directory).ordeal(exitCode, arguments);
    }

    @Test
    void aDeclaredCheckWaitsAndItsRecordIsJudgedWithoutTheDescription() throws IOException {
        describe("30", DECLARED);
        assertThat(ordeal(0, RUN + "virtual"))
                .contains(
                        "waited 45 s after healing",
                        "Bound (late-work): a check passed only after waiting");
        Files.delete(directory.resolve("ordeal.yaml"));
        assertThat(ordeal(0, "check DIR/results/latest")).contains("submit operations was found");
    }

    /// Other histories take the text "3.50" for the number 3.5.
    @Test
    void aKeptValueIsLookedUpAsItCame() throws IOException {
        describe(
                "0",
                """
                  stamp: {http: "POST /jobs/{n}.50", values: {n: 1..9}, keep: {job: /job}}
                checks:
                  by id: {each: stamp, http: "GET /jobs/{job}"}
                  in a list: {each: stamp, http: GET /ledger, where: {/job: "{job}"}}
                """);
        Path file = directory.resolve("ordeal.yaml");
        Files.writeString(file, Files.readString(file).replace("/jobs/{value}", "/jobs/any"));
        assertThat(ordeal(0, RUN + "virtual")).contains("stamp operations was found");
    }

    @Test
    void workThatIsLaterThanTheBoundIsLost() throws IOException {
        describe("5000", DECLARED);
        assertThat(ordeal(1, RUN + "virtual")).contains("was not found (after waiting 70 min)");
    }

    @ParameterizedTest
    @CsvSource({"300, false", "5000, true"})
    void shrinkingTellsLateFromLost(String delay, boolean isLost) throws IOException {
        describe(delay, DECLARED);
        ordeal(isLost ? 1 : 0, RUN + "virtual");
        Scenario plan =
                PlanJson.read(Files.readString(directory.resolve("results/latest/plan.json")));
        Optional<Shrunk> shrunk =
                new Triage(directory, new Cancellation())
                        .shrinking(4, Duration.ofHours(1))
                        .shrink(plan, null);
        assertThat(shrunk.isPresent()).isEqualTo(isLost);
        shrunk.ifPresent(smallest -> {
            assertThat(smallest.scenario().rules()).isEqualTo(plan.rules());
            assertThat(smallest.outcome().verdict().sentence()).endsWith("(after waiting 70 min)");
        });
    }

    @Test
    void aWaitRepeatsOnlyTheCheckThatMissesWorkAndThenAllOnce() throws IOException {
        describe("30", DECLARED + "  once: {unique: /job, http: GET /ledger}");
        ordeal(0, RUN + "virtual");
        History history = Histories.readWritten(directory.resolve("results/latest/history.jsonl"));
        List<Operation> reads =
                history.operations().stream()
                        .filter(operation -> operation.f().startsWith(Operation.OF_CHECK))
                        .toList();
        assertThat(reads)
                .filteredOn(read -> read.f().endsWith("once"))
                .hasSize(2)
                .last()
                .isEqualTo(reads.getLast());
    }

    @Test
    void settleIsTheDeadline() throws IOException {
        describe("30", DECLARED + "settle: 3s");
        assertThat(ordeal(1, RUN + "virtual"))
                .contains("was not found")
                .doesNotContain("after waiting");
    }

    @Test
    void aCheckThatCannotReadIsUndecidedAndTheOthersRead() throws IOException {
        describe("0", DECLARED + "  once: {unique: /job, http: GET /mistyped}");
        assertThat(ordeal(2, RUN + "virtual"))
                .contains("once: could not read: HTTP 404", "submit operations was found");
    }

    /// Reading the ledger empties it, so a second read in the same run would miss jobs.
    @Test
    void forAProgramThePlanRunsAgainAndReplaysAsRecorded() throws IOException {
        describe("300", PROGRAM);
        assertThat(ordeal(0, RUN + "virtual")).contains("waited 10 min after healing");
        ordeal(0, "replay DIR/results/latest/plan.json --results DIR/again");
        assertThat(directory.resolve("again/latest/history.jsonl"))
                .hasSameTextualContentAs(directory.resolve("results/latest/history.jsonl"));
    }

    @Test
    void inRealTimeAProgramSeesOnlyTheLastRoundOfReads() throws IOException {
        describe("4", PROGRAM.replace("DELETE", "GET"));
        assertThat(ordeal(0, RUN.replace("1s", "5s") + "process")).contains("booked holds");
    }

    @Test
    void aSearchFindsADuplicateThatComesLate() throws IOException {
        describe("0, 100", "checks: {once: {unique: /job, http: GET /ledger}}");
        assertThat(
                        ordeal(
                                1,
                                "explore operations --faults pause --tries 4 --shrink 0s --seed 1 --system DIR/ordeal.yaml --results DIR/results"))
                .contains("is there 2 times")
                .containsPattern("System calls: [1-9]");
    }

    @Test
    void aSearchNamesOnceTheBoundOfACheckThatWaited() throws IOException {
        describe("3", DECLARED);
        assertThat(
                        ordeal(
                                0,
                                "explore operations --faults none --tries 5 --keys 1 --seed 1 --system DIR/ordeal.yaml --results DIR/results"))
                .containsOnlyOnce("a check passed only after waiting");
    }

    @Test
    void aCheckThatStatesItsWaitHasNoBound() throws IOException {
        describe("30", DECLARED.replace("}\"}", "}\", wait: true}"));
        assertThat(ordeal(0, RUN + "virtual")).contains("waited 45 s").doesNotContain("late-work");
    }

    /// The fourth try reads again after two minutes, when the jobs have expired.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {each: submit, http: "GET /jobs/{value}"}              | 1 | found at first, but is gone at a later read (if rows may expire, add  wait: false
                    {each: submit, http: "GET /jobs/{value}", wait: false} | 0 | VALID
                    [python3, jobs.py]                                     | 1 | write  booked: {command: [python3, jobs.py], wait: false}
                    {command: [python3, jobs.py], wait: false}             | 0 | VALID
                    """)
    void rowsMayExpireOnlyIfTheCheckDoesNotWait(String check, int exitCode, String words)
            throws IOException {
        describe(
                "0",
                "  ledger: {http: GET /ledger, at: end}\nenvironment: {LIFETIME: 100}\nchecks: {booked: %s}"
                        .formatted(check));
        assertThat(
                        ordeal(
                                exitCode,
                                "explore operations --faults none --tries 5 --keys 1 --shrink 0s --seed 1 --system DIR/ordeal.yaml --results DIR/results"))
                .contains(words);
    }

    @ParameterizedTest
    @CsvSource({"virtual, DELETE, 30", "process, GET, 4"})
    void aWordInTheDataMakesAProgramWithoutWaitUndecided(
            String cluster, String method, String delay) throws IOException {
        String program = PROGRAM.replace("DELETE", method);
        describe(delay, program);
        Path file = directory.resolve("ordeal.yaml");
        String description =
                Files.readString(file).replace("/jobs/{value}", "/jobs/double-{value}");
        Files.writeString(file, description);
        String line = "booked: {command: [python3, jobs.py], wait: true}";
        assertThat(ordeal(2, RUN + cluster)).contains(line);
        assertThat(ordeal(2, "check DIR/results/latest")).contains(line);

        Files.writeString(file, description.replace("booked: [python3, jobs.py]", line));
        ordeal(0, RUN + cluster);
    }

    @Test
    void aKnownBugThatEndsTheWaitingHidesNoLostWork() throws IOException {
        describe(
                "5000",
                DECLARED + "  hasty: {each: submit, http: \"GET /jobs/{value}\", wait: false}");
        String explore =
                "explore operations --faults none --tries 1 --shrink 0s --seed 1 --system DIR/ordeal.yaml --results DIR/results --known ";

        assertThat(ordeal(1, explore + new BugId("jobs", "hasty", "lost", FaultClass.NONE).id()))
                .contains("it is the known bug", "(after waiting 70 min)");
    }
}
