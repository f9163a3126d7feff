package dev.ordeal.cli.night;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Night.Seen;
import dev.ordeal.results.night.Night.State;
import dev.ordeal.results.night.Signatures;
import dev.ordeal.workloads.session.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("nightly")
final class NightlyCommandTest {
    /// Options with a bug that shows only as a stale read.
    private static final String STALE_READS =
            ", rate: 2000, keys: 1, clients: 4, bug: briefly-empty";

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir Path folder;

    private int ordeal(String... arguments) {
        out.getBuffer().setLength(0);
        return VerboseOption.showingLists(Main.commandLine())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
    }

    private Night summary(String date) {
        return Night.read(folder, date).orElseThrow();
    }

    private int night(String date, String options, String... suiteLines) throws IOException {
        String campaign = "run: register, system: primary-backup, cluster: sim, time: 2s, runs: 2";
        Path suite =
                Files.writeString(
                        folder.resolve("suite.yaml"),
                        "campaigns: {nodes: {%s%s}}".formatted(campaign, options)
                                + "\n"
                                + String.join("\n", suiteLines));
        return ordeal(
                "nightly",
                suite.toString(),
                "--date",
                date,
                "--revision",
                "r-" + date,
                "--results",
                folder.toString());
    }

    /// Two nights with a planted bug, two without it, and one with it.
    @Test
    void aViolationIsNewThenKnownThenGoneThenBack() throws IOException {
        assertThat(night("2026-03-01", STALE_READS)).as("%s%s", out, err).isOne();
        Seen seen = summary("2026-03-01").signatures().getFirst();
        assertThat(summary("2026-03-01").signatures()).containsExactly(seen);
        assertThat(seen.state()).isEqualTo(State.NEW);
        assertThat(seen.runs()).isEqualTo(2);
        assertThat(Signatures.read(folder).all().getFirst().smallest().repeats())
                .contains("2 of 2");

        assertThat(night("2026-03-02", STALE_READS, "fail_on: new")).isZero();
        assertThat(summary("2026-03-02").signatures())
                .extracting(Seen::id, Seen::state)
                .containsExactly(tuple(seen.id(), State.KNOWN));

        assertThat(night("2026-03-03", ", rate: [10, 20, 30, 40, 2000], keys: 1, clients: 4"))
                .isZero();
        assertThat(summary("2026-03-03").campaigns().getFirst().tested().commands().getLast())
                .as("the old seed keeps its options")
                .contains("--rate 2000");
        assertThat(summary("2026-03-03").signatures())
                .extracting(Seen::id, Seen::state)
                .containsExactly(tuple(seen.id(), State.GONE));

        assertThat(night("2026-03-04", "")).isZero();
        assertThat(night("2026-03-05", STALE_READS)).isOne();
        assertThat(out.toString())
                .containsPattern("BACK  " + seen.id() + ".*it was gone on 2026-03-03");
        assertThat(folder.resolve("nights/2026-03-05/summary.md"))
                .content()
                .contains("It was gone on 2026-03-03");
    }

    @Test
    void validSeedsThatTestLittleAreNotListedAsUndecided() throws IOException {
        night("2026-03-01", ", rate: 1");

        assertThat(out.toString()).contains("2 runs").doesNotContain("no verdict for");
    }

    @Test
    void theShardsOfANightHaveTheirOwnSeedsAndOneListOfViolations() throws IOException {
        Path suite =
                Files.writeString(
                        folder.resolve("suite.yaml"),
                        "campaigns: {nodes: {run: register, system: primary-backup, cluster: sim, time: 2s, runs: 1, rate: 2000, keys: 1, bug: briefly-empty}}");
        String night =
                "nightly %s --date 2026-03-01 --revision r --shard %s/2 --results %s/shard-%2$s";
        String[] merge = {"merge", folder.toString(), "--results", folder + "/all"};

        assertThat(ordeal(night.formatted(suite, 1, folder).split(" ")))
                .as("%s%s", out, err)
                .isOne();
        assertThat(ordeal(merge)).isOne();
        assertThat(out.toString()).contains("shard 2 of 2 is missing");

        assertThat(ordeal(night.formatted(suite, 2, folder).split(" "))).isOne();
        assertThat(ordeal(merge)).isOne();
        assertThat(out.toString())
                .containsOnlyOnce("NEW ")
                .contains("(2 runs tonight)")
                .endsWith("VIOLATED: 2 of 2 shards\n");
        assertThat(Signatures.read(folder.resolve("shard-1")).all().getFirst().seeds())
                .doesNotContainAnyElementsOf(
                        Signatures.read(folder.resolve("shard-2")).all().getFirst().seeds());
    }

    @Test
    void aNightFailsUntilAViolationIsListed() throws IOException {
        assertThat(night("2026-03-01", STALE_READS)).isOne();
        String id = summary("2026-03-01").signatures().getFirst().id();

        assertThat(night("2026-03-02", STALE_READS)).isOne();
        assertThat(out.toString()).contains("KNOWN " + id, "until it is fixed");
        assertThat(folder.resolve("nights/2026-03-02/junit.xml")).content().contains("<failure");

        String known = "known: {'%s': {issue: '17', until: 2027-01-01}}".formatted(id);
        assertThat(night("2026-03-03", STALE_READS, known)).as("%s", out).isZero();
    }

    /// One run is too short for four kinds of faults, which makes the night undecided, and not the run.
    @Test
    void aCampaignAsksForEachKindOfFaultOnce() throws IOException {
        Path suite = folder.resolve("suite.yaml");
        Files.writeString(
                suite,
                """
                campaigns:
                  nodes:
                    run: register
                    system: primary-backup
                    cluster: sim
                    time: 2s
                    faults: "partition,kill,pause,clock"
                    runs: 1
                """);
        String[] night = {"--date", "2026-03-01", "--results", folder.toString()};
        assertThat(ordeal("nightly", suite.toString(), night[0], night[1], night[2], night[3]))
                .as("%s%s", out, err)
                .isEqualTo(2);
        assertThat(summary("2026-03-01").campaigns().getFirst().valid()).isOne();
        assertThat(summary("2026-03-01").warnings())
                .anyMatch(it ->
                        it.startsWith(
                                "nodes: faults that never took effect while clients were active: "));
    }

    @Test
    void storedRunsWithAnotherVerdictAreReported() throws IOException {
        String[] again = {"nightly", "--rejudge", "--results", folder.toString()};
        assertThat(ordeal(again)).isEqualTo(2);
        assertThat(out.toString()).contains("there is no run with a verdict");
        assertThat(
                        ordeal(
                                "run",
                                "register",
                                "--system",
                                "primary-backup",
                                "--cluster",
                                "sim",
                                "--time",
                                "5s",
                                "--seed",
                                "1",
                                "--results",
                                folder.toString()))
                .isZero();
        assertThat(ordeal(again)).isZero();
        assertThat(out.toString()).contains("runs checked again: 1; with other verdicts: 0");

        Path verdict = folder.resolve("latest/verdict.json");
        String stored = Files.readString(verdict);
        Files.writeString(
                verdict,
                stored.replaceFirst(
                        "(?s)(\"check\" : \"linearizable.*?\"verdict\" : )\"valid\"",
                        "$1\"undecided\""));
        // It changes no file, so the second time is like the first.
        for (int time = 1; time <= 2; time++) {
            assertThat(ordeal(again)).isEqualTo(1);
            assertThat(out.toString())
                    .containsPattern(
                            "register\\S*: linearizable register was undecided, and is valid\\R")
                    .contains("with other verdicts: 1");
        }
        assertThat(ordeal("check", folder.resolve("latest").toString())).isZero();
        assertThat(ordeal(again)).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "budget: soon | suite.yaml:1: budget: 'soon' is not a duration",
                "name: x | suite.yaml:1: campaigns is missing: add  campaigns: {",
                "campaigns: {a: {weight: 2}} | the campaign \"a\" must have one of the keys sim,",
                "campaigns: {a: {run: register, seeds: 1..9}} | has the key seeds, which is not an option",
                "campaigns: {a: {sim: register}} | this ordeal has no command sim",
                "campaigns: {} | suite.yaml:1: there is no campaign",
                "campaigns: {a: {run: register, system: primary-backup, faults: network:reorder}} | the process cluster cannot inject",
                "campaigns: {a: {plans: nowhere}} | there is no plan nowhere",
                "campaigns: {a: {run: register, system: primary-backup, faults: kil}} | there is no fault \"kil\"",
            })
    void aWrongSuiteIsRefusedBeforeTheNightBegins(String text, String problem) throws IOException {
        Path suite = folder.resolve("suite.yaml");
        Files.writeString(suite, text);
        assertThat(ordeal("nightly", suite.toString(), "--results", folder.toString()))
                .isEqualTo(ExitCode.BAD_ARGUMENTS.number());
        assertThat(err.toString()).contains(problem);
        assertThat(folder.resolve("nights")).doesNotExist();
    }
}
