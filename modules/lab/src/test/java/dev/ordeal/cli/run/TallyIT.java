package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.NewJvm;
import dev.ordeal.search.guided.ExploredStore;
import dev.ordeal.virtual.kernel.Requirements;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The same tries prove the same in `explore`, `retest`, `nightly`, `run --seeds` and `merge`. A check program decides each try.
@Tag("nightly")
final class TallyIT {
    private static final String LOAD = " register --system ordeal.yaml --rate 20 --time 1s";
    private static final String EXPLORE =
            "explore" + LOAD + " --faults none --seed 1 --shrink 0s --shard 1/1 --results explore";
    private static final String RUN =
            "run" + LOAD + " --faults none --cluster virtual --shard 1/1 --results run --seeds ";

    @TempDir private Path directory;

    private String ordeal(String arguments) throws IOException, InterruptedException {
        return NewJvm.ordeal(directory, List.of(arguments.split(" ")));
    }

    private String interrupted(String arguments, String line) throws Exception {
        return NewJvm.interrupted(directory, List.of(arguments.split(" ")), line);
    }

    private void writeCheck(String script) throws IOException {
        Files.writeString(directory.resolve("check.sh"), script + "\n");
    }

    private void writeSuite(int runs) throws IOException {
        Files.writeString(
                directory.resolve("suite.yaml"),
                "budget: 9m\ncampaigns: {seeds: {run: register, system: ordeal.yaml, cluster: virtual, rate: 20, time: 1s, faults: none, runs: %s}}\n"
                        .formatted(runs));
    }

    private String planOfARun() throws IOException {
        return directory.resolve("run/latest").toRealPath().resolve("plan.json").toString();
    }

    @BeforeEach
    void describeTheStore() throws IOException {
        Requirements.whyNot().ifPresent(Assumptions::abort);
        ExploredStore.in(directory, "settings: {SAVE: [rename]}", "checks: {mine: [sh, check.sh]}");
    }

    @ParameterizedTest
    @CsvSource({"exit 0, 0", "echo wrong; exit 1, 1", "echo no answer; exit 2, 2"})
    void eachCommandComesToTheSameVerdict(String check, int exitCode) throws Exception {
        writeCheck(check);
        writeSuite(1);

        assertThat(
                        List.of(
                                ordeal(RUN + "1..2"),
                                ordeal("merge --results run"),
                                ordeal(EXPLORE + " --tries 5"),
                                ordeal("merge --results explore"),
                                ordeal("retest " + planOfARun() + " --tries 2"),
                                ordeal("nightly suite.yaml --date 2027-01-09")))
                .allSatisfy(output -> assertThat(output).endsWith("exit code " + exitCode));
    }

    @Test
    void noInterruptedCommandIsValid() throws Exception {
        writeCheck("exit 0");
        writeSuite(1000);

        assertThat(
                        List.of(
                                interrupted(RUN + "1..1000", "seed 1: .*"),
                                ordeal("merge --results run"),
                                interrupted(EXPLORE, ".*\\b([6-9]|\\d\\d+) tries .*"),
                                ordeal("merge --results explore"),
                                interrupted("retest " + planOfARun(), "retesting .*")))
                .allSatisfy(output ->
                        assertThat(output).contains("interrupted").endsWith("exit code 2"));
        assertThat(interrupted("nightly suite.yaml", "night .*"))
                .contains("the night is unfinished")
                .endsWith("exit code 2");
    }

    @Test
    void aViolationOutranksAnInterruption() throws Exception {
        writeCheck("echo wrong; exit 1");

        assertThat(
                        List.of(
                                interrupted(RUN + "1..1000 --keep-going", "seed 1: .*"),
                                ordeal("merge --results run"),
                                interrupted(EXPLORE + " --keep-going", "bug .*"),
                                ordeal("merge --results explore")))
                .allSatisfy(output -> assertThat(output).endsWith("exit code 1"));
    }
}
