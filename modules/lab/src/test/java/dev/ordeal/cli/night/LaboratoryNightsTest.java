package dev.ordeal.cli.night;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.ordeal.checker.Severity;
import dev.ordeal.checker.VerdictJson;
import dev.ordeal.checker.commit.CommitRules;
import dev.ordeal.cli.Main;
import dev.ordeal.cli.run.Plans;
import dev.ordeal.cli.terminal.Choices;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Night.Seen;
import dev.ordeal.results.night.Night.State;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Signatures;
import dev.ordeal.search.regression.Regression;
import dev.ordeal.search.regression.RegressionFile;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.sim.Draw;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests nights with the campaigns of the laboratory: swarms of our service, and boards of bugs.
@Tag("landing")
final class LaboratoryNightsTest {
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

    private int night(String date, String bug) throws IOException {
        Path suite = folder.resolve("suite.yaml");
        Files.writeString(
                suite,
                """
                name: rehearsal
                campaigns:
                  seeds:
                    sim: register
                    runs: 2
                    %s
                """
                        .formatted(bug));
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

    /// Three nights: with a planted bug, the same again, and without it.
    @Test
    void aViolationIsNewThenKnownThenGone() throws IOException {
        assertThat(night("2026-03-01", "bug: vote-in-memory")).isEqualTo(1);
        Seen seen = summary("2026-03-01").signatures().getFirst();
        assertThat(summary("2026-03-01").signatures()).containsExactly(seen);
        assertThat(seen.state()).isEqualTo(State.NEW);
        assertThat(seen.runs()).isGreaterThan(1);
        assertThat(folder.resolve("nights/2026-03-01/summary.md"))
                .content()
                .contains("what each node believed:", "replay " + folder.resolve("plans"));
        assertThat(folder.resolve("nights/2026-03-01/junit.xml")).content().contains("<failure");
        assertThat(Signatures.read(folder).all().getFirst().smallest().repeats())
                .contains("2 of 2");

        assertThat(night("2026-03-02", "bug: vote-in-memory")).isOne();
        assertThat(summary("2026-03-02").signatures())
                .extracting(Seen::id, Seen::state)
                .containsExactly(tuple(seen.id(), State.KNOWN));
        assertThat(Signatures.read(folder).all().getFirst().count().nights()).isEqualTo(2);

        assertThat(night("2026-03-03", "")).isZero();
        assertThat(summary("2026-03-03").signatures())
                .extracting(Seen::id, Seen::state)
                .containsExactly(tuple(seen.id(), State.GONE));
        assertThat(Signatures.read(folder).all().getFirst().count().last().revision())
                .isEqualTo("r-2026-03-02");
    }

    @Test
    void aLaterNightKeepsThePlansThatEarlierPagesName() throws IOException {
        Scenario first = Draw.of(Choices.workload("register"), 1, null, null).scenario();
        Scenario second = Draw.of(Choices.workload("register"), 2, null, null).scenario();
        BugPlans tonight = new BugPlans(folder);
        assertThat(tonight.store("plans", "0a1b", second)).isEqualTo("plans/0a1b.json");
        assertThat(tonight.store("plans", "0a1b", first)).isEqualTo("plans/0a1b.json");

        assertThat(new BugPlans(folder).store("plans", "0a1b", second))
                .isEqualTo("plans/0a1b-2.json");
        assertThat(Plans.read(folder.resolve("plans/0a1b.json")).spec().seed()).isEqualTo(1);
        assertThat(Plans.read(folder.resolve("plans/0a1b-2.json")).spec().seed()).isEqualTo(2);
    }

    /// The bug also breaks a rule inside the nodes, whose smallest run loses nothing.
    @Test
    void theRunThatShowsTheTitleOfABugIsShrunkAndKept() throws IOException {
        Path suite =
                Files.writeString(
                        folder.resolve("suite.yaml"),
                        """
                        keep: {runs: 1, per_bug: 1}
                        campaigns:
                          early: {run: register, cluster: sim, bug: ack-on-append, faults: "partition:leader", nodes: 3, rate: 30, time: 6s, runs: 3}
                        """);

        assertThat(ordeal("nightly", suite.toString(), "--date=2026-03-01", "--results=" + folder))
                .isOne();

        Seen seen = summary("2026-03-01").signatures().getFirst();
        Sightings.Smallest smallest = seen.smallestIn(Signatures.read(folder));
        assertThat(seen.title()).startsWith("commit: an acknowledged write was lost");
        assertThat(seen.details()).hasFieldOrPropertyWithValue("report", smallest.report());
        assertThat(smallest.report()).contains("-shrunk-");
        assertThat(folder.resolve(smallest.report()).resolveSibling("verdict.json"))
                .content()
                .containsAnyOf(CommitRules.ACKNOWLEDGED, "lost write");
    }

    @Test
    @Tag("nightly")
    void aKeptBugAcceptsNoOtherDamageInItsRetest() throws IOException {
        String run =
                "run register --cluster sim --bug local-read --faults partition:leader --time 4s --nodes 3 --rate 30 --keys 2 --seed 1 --results ";
        assertThat(ordeal((run + folder.resolve("first")).split(" "))).isOne();
        Path record = folder.resolve("first/latest");
        Scenario plan = Plans.read(record.resolve("plan.json"));
        BugId rule = BugId.allIn(plan, VerdictJson.read(record.resolve("verdict.json"))).getLast();
        assertThat(rule.severity()).isEqualTo(Severity.INTERNAL_RULE);
        Path kept = folder.resolve("kept.json");
        RegressionFile.write(Regression.of(plan, rule), kept);
        Path suite =
                Files.writeString(
                        folder.resolve("suite.yaml"),
                        """
                        campaigns: {kept: {plans: '%s', bug: local-read}}
                        known: {"%s": {issue: "accepted", until: 2026-04-01}}
                        """
                                .formatted(kept, rule.id()));

        assertThat(ordeal("nightly", suite.toString(), "--date=2026-03-01", "--results=" + folder))
                .as("%s%s", out, err)
                .isOne();

        assertThat(summary("2026-03-01").signatures())
                .filteredOn(seen -> seen.state() == State.NEW)
                .singleElement()
                .satisfies(seen -> assertThat(seen.title()).contains("stale read"));
    }

    @Test
    void aRunThatCannotFitIsSkippedAndLeavesItsTimeToTheOthers() throws IOException {
        Path suite =
                Files.writeString(
                        folder.resolve("suite.yaml"),
                        """
                        budget: 10m
                        campaigns:
                          long: {run: register, cluster: process, time: 9m, rate: 1}
                          short: {sim: register, runs: 1}
                        """);

        assertThat(ordeal("nightly", suite.toString(), "--date=2026-03-01", "--results=" + folder))
                .isEqualTo(2);

        assertThat(out.toString()).endsWith("the budget was too short for long\n");
        List<Night.Campaign> campaigns = summary("2026-03-01").campaigns();
        assertThat(campaigns).extracting(Night.Campaign::runs).containsExactly(0L, 1L);
        assertThat(campaigns.getFirst().tested().skipped())
                .singleElement()
                .asString()
                .contains("--time 9m");
        assertThat(campaigns.getLast().budgetSeconds()).isGreaterThan(300);
    }

    @Test
    void theSuitesOfTheRepositoryAndOfTheDocumentAreValid() throws IOException {
        Path home = Path.of(System.getProperty("ordeal.home", "../.."));
        assertThat(Suite.read(home.resolve("suites/nightly.yaml")).campaigns()).isNotEmpty();
        assertThat(Suite.read(home.resolve("suites/short.yaml")).campaigns()).isNotEmpty();
        assertThat(Suite.read(home.resolve("suites/boards.yaml")).campaigns()).isNotEmpty();
        assertThat(firstSuiteOf(home.resolve("docs/nightly.md")).campaigns()).hasSize(2);
        assertThat(firstSuiteOf(home.resolve("docs/reference/suites.md")).campaigns())
                .hasSize(Campaign.Kind.values().length);
    }

    private Suite firstSuiteOf(Path file) throws IOException {
        String page = Files.readString(file);
        int begin = page.indexOf("```yaml\n") + "```yaml\n".length();
        Path example = folder.resolve("example.yaml");
        Files.writeString(example, page.substring(begin, page.indexOf("```", begin)));
        return Suite.read(example);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "campaigns: {a: {sim: registre}} | there is no workload \"registre\"",
                "campaigns: {a: {sim: queue}} | ordeal-raft cannot run queue",
                "campaigns: {a: {sim: register, time: 5}} | '5' is not a duration",
                "campaigns: {a: {sim: register, bgu: x}} | has the key bgu, which is not an option",
                "campaigns: {a: {scoreboard: sim, bugs: nosuch}} | there is no bug",
                "campaigns: {a: {board: nosuch}} | only in a clone",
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
