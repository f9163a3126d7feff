package dev.ordeal.cli.night;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.cli.terminal.JobSummary;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Night.Seen;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Signatures;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.report.files.JUnitReport;
import dev.ordeal.results.site.NightSummary;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/// Reports a night: on the terminal, in Markdown, as JUnit XML, and to GitHub Actions.
///
/// @param signatures the memory after this night
/// @param folder of the night
record NightReport(Night night, Signatures signatures, Path folder) {
    /// GitHub shows at most ten annotations of a kind for each step.
    private static final int MAX_ANNOTATIONS = 10;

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

    /// Call it once, when the night has ended or was stopped.
    void print(PrintWriter out) throws IOException {
        JobSummary.append(NightSummary.forJob(night, signatures, JobSummary.artifactUrl()));
        if ("true".equals(System.getenv("GITHUB_ACTIONS"))) {
            night.groups().stream()
                    .filter(group -> group.getFirst().failsJob())
                    .limit(MAX_ANNOTATIONS)
                    .forEach(group -> out.println(Secrets.KNOWN.masked(annotation(group))));
        }
        out.println();
        night.groups().forEach(group -> print(group, out));
        for (Night.Campaign campaign : night.campaigns()) {
            campaign.tested().undecided().stream()
                    .limit(1)
                    .forEach(run ->
                            out.println(
                                    Printable.line(
                                            "no verdict for %s: %s"
                                                    .formatted(run.command(), run.reason()))));
        }
        night.listRemarks().forEach(out::println);
        out.println("page: " + folder.resolve("index.html"));
        out.println("summary: " + summary());
        out.println(night.sentence());
    }

    private void print(List<Seen> group, PrintWriter out) {
        NightShard.print(group, out);
        Seen first = group.getFirst();
        if (!first.failsJob()) {
            return;
        }
        Night.Details details = Objects.requireNonNull(first.details());
        Sightings.Smallest run = first.smallestIn(signatures);
        Stream.concat(
                        run.story().isEmpty()
                                ? Stream.of(details.sentence())
                                : run.story().stream(),
                        Stream.of(run.repeats(), run.command()).filter(line -> !line.isEmpty()))
                .forEach(line -> out.println("  " + Secrets.KNOWN.masked(line)));
    }

    private static String annotation(List<Seen> group) {
        Seen first = group.getFirst();
        Night.Details details = Objects.requireNonNull(first.details());
        String ids = String.join(", ", group.stream().map(Seen::id).toList());
        String title =
                escaped(
                        "%s violation %s: %s"
                                .formatted(adjective(first.state()), ids, first.title()));
        return "::error title=%s::%s"
                .formatted(
                        title.replace(":", "%3A").replace(",", "%2C"),
                        escaped(details.sentence() + "\n" + details.command()));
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
            for (Seen seen : night.signatures()) {
                Sightings all = signatures.find(seen.id()).orElseThrow();
                if (all.campaign().equals(campaign.name())) {
                    cases.add(testCase(seen));
                }
            }
            String name = night.suite() + "." + campaign.name();
            suites.add(JUnitReport.suite(name, campaign.seconds(), cases));
        }
        if (!night.hasEnded()) {
            suites.add(
                    JUnitReport.suite(
                            night.suite(),
                            0,
                            List.of(
                                    new JUnitReport.Case(
                                            "the night is finished",
                                            "error",
                                            night.sentence(),
                                            ""))));
        }
        return JUnitReport.suites(suites);
    }

    private JUnitReport.Case testCase(Seen seen) {
        Sightings.Smallest run = seen.smallestIn(signatures);
        String state = adjective(seen.state());
        String kind =
                switch (seen.state()) {
                    case NEW, BACK -> "failure";
                    case KNOWN -> seen.failsJob() ? "failure" : "skipped";
                    case GONE -> "";
                };
        return new JUnitReport.Case(
                seen.title() + " (" + seen.id() + ")",
                kind,
                state + " violation: " + Objects.requireNonNull(seen.details()).sentence(),
                String.join("\n", run.story()) + "\n" + run.command());
    }

    private static String adjective(Night.State state) {
        return state == Night.State.BACK ? "returned" : state.name().toLowerCase(Locale.ROOT);
    }
}
