package dev.ordeal.workloads.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.nemesis.jvm.LinuxCluster;
import dev.ordeal.workloads.cli.Main;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.triage.BugId;
import dev.ordeal.workloads.triage.FaultClass;
import dev.ordeal.workloads.triage.Shrunk;
import dev.ordeal.workloads.triage.Triage;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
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
        assumeTrue(LinuxCluster.whyNot().isEmpty(), "no virtual time here");
        try (InputStream program =
                Objects.requireNonNull(getClass().getResourceAsStream("jobs.py"))) {
            Files.copy(program, directory.resolve("jobs.py"));
        }
        String service =
                """
                name: jobs
                nodes: 1
                ports: {client: 8000}
                start: [python3, jobs.py, "{client}", DELAYS]
                operations:
                  submit: {http: "POST /jobs/{value}"}
                """;
        Files.writeString(
                directory.resolve("ordeal.yaml"), service.replace("DELAYS", delays) + rest);
    }

    private String ordeal(int exitCode, String arguments) {
        StringWriter printed = new StringWriter();
        PrintWriter out = new PrintWriter(printed, true);
        int code =
                Main.commandLine()
                        .setOut(out)
                        .setErr(out)
                        .execute(arguments.replace("DIR", directory.toString()).split(" "));
        assertThat(code).as("%s", printed).isEqualTo(exitCode);
        return printed.toString();
    }

    @Test
    void aDeclaredCheckWaitsAndItsRecordIsJudgedWithoutTheDescription() throws IOException {
        describe("30", DECLARED);
        assertThat(ordeal(0, RUN + "virtual")).contains("waited 45 s after healing");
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
                .contains("is there 2 times");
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
