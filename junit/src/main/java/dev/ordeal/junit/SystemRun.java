package dev.ordeal.junit;

import dev.ordeal.checker.linear.Plural;
import dev.ordeal.nemesis.virtual.LinuxCluster;
import dev.ordeal.results.record.NumberedPaths;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.site.SearchPage;
import dev.ordeal.search.guided.Exploration;
import dev.ordeal.search.guided.Journal;
import dev.ordeal.search.guided.SearchDirectory;
import dev.ordeal.search.guided.SearchSummary;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.regression.Regression;
import dev.ordeal.search.regression.RegressionFile;
import dev.ordeal.search.regression.Retest;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.search.triage.Confirmed;
import dev.ordeal.search.triage.KnownBugs;
import dev.ordeal.search.triage.Suspects;
import dev.ordeal.search.triage.Triage;
import dev.ordeal.search.triage.Violation;
import dev.ordeal.workloads.campaign.Threads;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Session;
import dev.ordeal.workloads.execute.SessionOptions;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.LiveClusters;
import dev.ordeal.workloads.session.ReplayComparison;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Runs, searches, shrinks, replays and retests plans for a [SystemOrdeal], as the commands with those names do.
///
/// @param results the directory for the records
/// @param sessions the options of a recorded run
record SystemRun(Path results, SessionOptions sessions) {
    private static final int MAX_SHRINKING_RUNS = 500;

    SystemOutcome record(Scenario plan, SessionOptions options) {
        Session session = Session.begin(plan, results, options);
        JudgedRun judged = Executor.of(plan).record(session);
        return SystemOutcome.of(judged, session.directory());
    }

    /// Runs a stored plan once. In simulation, the outcome says whether that is the recorded run again.
    ///
    /// @param file where the plan was read from, beside the history of the recorded run
    SystemOutcome replay(Scenario plan, Path file) {
        SystemOutcome outcome = record(plan, sessions.adapting(LiveClusters::requireFaults));
        RunDirectory recorded =
                new RunDirectory(Objects.requireNonNull(file.toAbsolutePath().getParent()));
        return Executor.of(plan).isDeterministic() && Files.exists(recorded.history())
                ? outcome.withLastLine(
                        new ReplayComparison(recorded, Objects.requireNonNull(outcome.run()))
                                .sentence())
                : outcome;
    }

    /// Tells whether the bug of a kept finding is still there.
    ///
    /// @param time after which no further variant of its plan is tried
    /// @param isSingleUse whether the system can run only once
    SystemOutcome retest(Regression finding, Duration time, boolean isSingleUse)
            throws InterruptedException {
        Retest retest = new Retest(results, new Cancellation()).endingEarlyAfter(time);
        Retest.Result result = (isSingleUse ? retest.atMost(1) : retest).run(finding);
        return result.finding()
                .map(found ->
                        SystemOutcome.of(found.judged(), found.directory())
                                .withFirstLine(result.sentence()))
                .orElseGet(() ->
                        SystemOutcome.of(
                                result.answer() != Retest.Answer.COULD_NOT_TELL,
                                result.sentence()));
    }

    /// Searches until the budget ends or the first violation has been shrunk and confirmed.
    SystemOutcome explore(Space space, Duration budget, Duration shrinking)
            throws InterruptedException {
        LinuxCluster.requireMachine();
        List<Confirmed> findings = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        Exploration.Listener listener =
                new Exploration.Listener() {
                    @Override
                    public void found(Confirmed finding) {
                        findings.add(finding);
                    }

                    @Override
                    public void note(String sentence) {
                        notes.add(sentence);
                    }

                    @Override
                    public boolean stopsAtNewBug() {
                        return true;
                    }
                };
        String title = space.base().with(List.of()).title().replace("-no-faults", "");
        Path directory = SearchDirectory.create(results, title).path();
        SearchSummary summary;
        try (Journal journal = Journal.begin(directory, space.base(), null)) {
            summary =
                    new Exploration(space, journal, results, new KnownBugs(List.of()), listener)
                            .run(new Threads(), budget, shrinking, Long.MAX_VALUE);
        }
        if (findings.isEmpty()) {
            boolean isValid = summary.exitCode() == ExitCode.VALID;

            return SystemOutcome.of(
                            isValid,
                            (isValid ? "VALID: " : "UNDECIDED: ")
                                    + SystemOutcome.toSafeLine(summary.sentence()))
                    .withNotes(notes)
                    .reportedIn(SearchPage.file(directory));
        }
        Confirmed found = findings.getLast();
        // The note that announces a violation repeats its sentence.
        notes.replaceAll(
                note -> note.replaceFirst("(: found), shrinking and repeating it: .*", "$1"));
        return SystemOutcome.of(found.judged(), found.directory()).withNotes(notes);
    }

    /// Shrinks the plan of a violated run. If the violation does not show again, the outcome stays that of the whole run.
    SystemOutcome shrink(SystemOutcome whole, Duration time) throws InterruptedException {
        Scenario plan = readPlan(Objects.requireNonNull(whole.run()));
        JudgedRun judged = Objects.requireNonNull(whole.judged());
        BugId bug = BugId.first(plan, judged.judgement()).orElseThrow();
        Suspects suspects =
                Suspects.of(
                        new Violation(bug, plan, judged.judgement()),
                        JudgedRun.record(whole.run()).history());
        Triage triage =
                new Triage(results, new Cancellation())
                        .shrinking(MAX_SHRINKING_RUNS, time)
                        .suspecting(suspects);
        Optional<Confirmed> shrunk =
                Executor.of(plan).isDeterministic()
                        ? triage.run(plan, bug).map(Confirmed.class::cast)
                        : triage.shrinkByChance(plan, bug).smallest();
        return shrunk.map(found ->
                        SystemOutcome.of(found.judged(), found.directory())
                                .withLastLine(
                                        "shrunk from %s to %s"
                                                .formatted(
                                                        describeSize(plan),
                                                        describeSize(found.violation().plan()))))
                .orElseGet(() ->
                        whole.withLastLine("not shrunk: the violation did not show again in time"));
    }

    private static String describeSize(Scenario plan) {
        return Plural.plain(plan.strikes().size(), "fault")
                + " and "
                + Plural.plain(plan.plan().operationCount(), "operation");
    }

    /// Writes the finding of a violated run into a directory of regression files, under the id of its bug. It replaces no file,
    /// because an earlier one may be the only plan that shows another cause.
    ///
    /// @param isAskedFor whether the user has asked for this finding. Otherwise a bug gets only one file, not one for each build
    SystemOutcome keep(SystemOutcome violated, Path directory, boolean isAskedFor) {
        RunDirectory run = Objects.requireNonNull(violated.run());
        Regression finding = Regression.ofRun(readPlan(run), run);
        NumberedPaths files =
                new NumberedPaths(
                        directory, Objects.requireNonNull(finding.expected()).id(), ".json");
        try {
            List<Integer> earlier = files.listNumbers();
            if (!earlier.isEmpty() && !isAskedFor) {
                return violated.keptIn(files.get(earlier.getLast()));
            }
            Path file = files.get(files.findNextNumber());
            RegressionFile.write(finding, BuildProperties.get(), file);
            for (int number : earlier) {
                if (Files.mismatch(files.get(number), file) < 0) {
                    Files.delete(file);
                    return violated.keptIn(files.get(number));
                }
            }
            return violated.keptIn(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Scenario readPlan(RunDirectory run) {
        return RegressionFile.read(run.plan()).plan();
    }
}
