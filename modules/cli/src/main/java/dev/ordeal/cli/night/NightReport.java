package dev.ordeal.cli.night;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.judge.ExcuseQuotes;
import dev.ordeal.cli.terminal.JobSummary;
import dev.ordeal.results.night.Bug;
import dev.ordeal.results.night.KnownEntries;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Night.Seen;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Signatures;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.report.files.JUnitReport;
import dev.ordeal.results.report.text.BriefLines;
import dev.ordeal.results.site.NightSummary;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reports a night: on the terminal, in Markdown, as JUnit XML, and to GitHub Actions.
///
/// @param signatures the memory after this night
/// @param folder of the night
record NightReport(Night night, Signatures signatures, Path folder) {
    /// GitHub shows at most ten annotations of a kind for each step.
    private static final int MAX_ANNOTATIONS = 10;

    private static final int BRIEF_LINES = 6;

    void writeFiles() {
        try {
            Folders.replaceFile(
                    summary(), Secrets.KNOWN.masked(NightSummary.markdown(night, signatures)));
            Folders.replaceFile(folder.resolve("junit.xml"), junit());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path summary() {
        return folder.resolve("summary.md");
    }

    /// Writes the summary and the annotations of a job of GitHub Actions. Call it once, when the night has ended or was stopped.
    void reportToGitHub(PrintWriter out) throws IOException {
        JobSummary.append(NightSummary.forJob(night, signatures, JobSummary.artifactUrl()));
        if ("true".equals(System.getenv("GITHUB_ACTIONS"))) {
            night.bugs().stream()
                    .filter(Bug::failsJob)
                    .limit(MAX_ANNOTATIONS)
                    .forEach(bug -> out.println(Secrets.KNOWN.masked(annotation(bug))));
        }
    }

    void print(PrintWriter out) {
        out.println();
        night.bugs().forEach(bug -> print(bug, out));
        printKnownEntries(out);
        listUndecidedRuns().forEach(out::println);
        night.listRemarks().forEach(out::println);
        out.println("page: " + folder.resolve("index.html"));
        out.println("summary: " + summary());
        out.println(night.sentence());
    }

    /// Prints all bugs that fail the job, without their stories, and only the first of everything else.
    void printBriefly(PrintWriter out) {
        night.bugs().stream().filter(Bug::failsJob).forEach(bug -> printBriefly(bug, out));
        BriefLines lines = new BriefLines(BRIEF_LINES);
        lines.addSome(night.warnings().stream().map("warning: "::concat).toList(), 4, "warning%s");
        lines.addSome(
                night.bugs().stream()
                        .filter(bug -> !bug.failsJob())
                        .map(bug -> BugLines.format(bug).getFirst())
                        .toList(),
                3,
                "more bug%s");
        lines.addSome(night.bounds().stream().map(Bound::toLine).toList(), 3, BriefLines.BOUNDS);
        lines.count(
                (int) night.campaigns().stream().mapToLong(Night.Campaign::undecided).sum(),
                "undecided run%s");
        int excuses = (int) night.notes().stream().filter(ExcuseQuotes::isQuote).count();
        lines.count(excuses, BriefLines.EXCUSES);
        lines.count(night.notes().size() - excuses, BriefLines.NOTES);
        lines.toList().forEach(out::println);
        printKnownEntries(out);
        out.println("report: " + folder.resolve("index.html"));
        out.println(NightShard.exitCodeOf(night) + ": " + night.sentence());
    }

    private void printBriefly(Bug bug, PrintWriter out) {
        BugLines.format(bug).forEach(out::println);
        String sentence = Objects.requireNonNull(bug.example().details()).sentence();
        out.println("  " + Secrets.KNOWN.masked(Printable.line(sentence)));
        String command = bug.example().smallestIn(signatures).command();
        if (!command.isEmpty()) {
            out.println("  to repeat it: " + Secrets.KNOWN.masked(command));
        }
    }

    private void printKnownEntries(PrintWriter out) {
        KnownEntries.suggest(night)
                .ifPresent(entries -> {
                    out.println(entries.instruction());
                    entries.lines().forEach(line -> out.println(Secrets.KNOWN.masked(line)));
                });
    }

    /// Describes the first run without a verdict of each campaign.
    private List<String> listUndecidedRuns() {
        return night.campaigns().stream()
                .flatMap(campaign -> campaign.tested().undecided().stream().limit(1))
                .map(run -> "no verdict for %s: %s".formatted(run.command(), run.reason()))
                .map(Printable::line)
                .toList();
    }

    private void print(Bug bug, PrintWriter out) {
        BugLines.format(bug).forEach(out::println);
        if (!bug.failsJob()) {
            return;
        }
        Night.Details details = Objects.requireNonNull(bug.example().details());
        Sightings.Smallest run = bug.example().smallestIn(signatures);
        Stream.concat(
                        run.story().isEmpty()
                                ? Stream.of(details.sentence())
                                : run.story().stream(),
                        Stream.of(run.repeats(), run.command()).filter(line -> !line.isEmpty()))
                .forEach(line -> out.println("  " + Secrets.KNOWN.masked(line)));
    }

    private static String annotation(Bug bug) {
        Night.Details details = Objects.requireNonNull(bug.example().details());
        String title =
                escaped(
                        "%s violation %s: %s"
                                .formatted(
                                        adjective(bug.state()),
                                        String.join(", ", bug.ids()),
                                        bug.title()));
        return "::error title=%s::%s"
                .formatted(
                        title.replace(":", "%3A").replace(",", "%2C"),
                        escaped(
                                String.join(
                                        "\n",
                                        details.sentence(),
                                        bug.explainFailure(),
                                        details.command())));
    }

    private static String escaped(String text) {
        return text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A");
    }

    private String junit() {
        List<String> suites = new ArrayList<>();
        for (Night.Campaign campaign : night.campaigns()) {
            List<JUnitReport.Case> cases = new ArrayList<>();
            boolean tested = campaign.runs() > campaign.failed();
            String remarks = String.join("\n", night.listRemarks());
            String kind = tested ? "" : "error";
            String problem = tested ? "" : "nothing was tested";
            cases.add(new JUnitReport.Case("something is tested", kind, problem, remarks));
            campaign.tested()
                    .skipped()
                    .forEach(work ->
                            cases.add(
                                    new JUnitReport.Case(
                                            work, "skipped", "the budget was too short", "")));
            night.bugs().stream()
                    .filter(bug -> campaignOf(bug).equals(campaign.name()))
                    .forEach(bug -> cases.add(testCase(bug)));
            String name = night.suite() + "." + campaign.name();
            suites.add(JUnitReport.suite(name, campaign.seconds(), cases));
        }
        List<JUnitReport.Case> ofNoCampaign = listCasesOfNoCampaign();
        if (!ofNoCampaign.isEmpty()) {
            suites.add(JUnitReport.suite(night.suite(), 0, ofNoCampaign));
        }
        return JUnitReport.suites(suites);
    }

    /// Returns the cases of the bugs whose campaign has not run, and of an unfinished night.
    private List<JUnitReport.Case> listCasesOfNoCampaign() {
        List<String> campaigns = night.campaigns().stream().map(Night.Campaign::name).toList();
        List<JUnitReport.Case> cases = new ArrayList<>();
        night.bugs().stream()
                .filter(bug -> !campaigns.contains(campaignOf(bug)))
                .forEach(bug -> cases.add(testCase(bug)));
        if (!night.hasEnded()) {
            cases.add(new JUnitReport.Case("the night is finished", "error", night.sentence(), ""));
        }
        return cases;
    }

    private static String campaignOf(Bug bug) {
        return Objects.requireNonNull(bug.lead().details()).campaign();
    }

    private JUnitReport.Case testCase(Bug bug) {
        Seen example = bug.example();
        Sightings.Smallest run = example.smallestIn(signatures);
        String ifPassing = bug.state() == Night.State.GONE ? "" : "skipped";
        return new JUnitReport.Case(
                "%s (%s)".formatted(bug.title(), String.join(", ", bug.ids())),
                bug.failsJob() ? "failure" : ifPassing,
                "%s violation: %s"
                        .formatted(
                                adjective(bug.state()),
                                Objects.requireNonNull(example.details()).sentence()),
                Stream.of(BugLines.format(bug), run.story(), List.of(run.command()))
                        .flatMap(List::stream)
                        .collect(Collectors.joining("\n")));
    }

    private static String adjective(Night.State state) {
        return state == Night.State.BACK ? "returned" : state.word();
    }
}
