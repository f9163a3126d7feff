package dev.ordeal.results.site;

import dev.ordeal.results.night.Bug;
import dev.ordeal.results.night.KnownEntries;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Night.Campaign;
import dev.ordeal.results.night.Night.Details;
import dev.ordeal.results.night.Night.Seen;
import dev.ordeal.results.night.NightOutcome;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Signatures;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.report.files.Markdown;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The summary of a night in Markdown, as build servers show it: the violations, the campaigns, and the story of each bug that fails
/// the job, with the command that repeats it.
public final class NightSummary {
    /// GitHub shows at most a mebibyte for each step, and a reader less.
    private static final int MAX_LENGTH = 60_000;

    private static final int MAX_BUGS = 50;
    private static final int MAX_STORIES = 5;

    /// A link in the file of a summary, whose target is in the results directory.
    private static final Pattern LINK =
            Pattern.compile("\\[(?<text>\\S+)]\\(<\\.\\./\\.\\./(?<target>[^>]+)>\\)");

    private final Night night;
    private final Signatures memory;
    private final UnaryOperator<String> link;
    private final List<String> lines = new ArrayList<>();

    /// @param link makes Markdown of a path in the results directory
    private NightSummary(Night night, Signatures memory, UnaryOperator<String> link) {
        this.night = night;
        this.memory = memory;
        this.link = link;
    }

    /// The summary for the directory of the night.
    ///
    /// @param memory after this night
    public static String markdown(Night night, Signatures memory) {
        return new NightSummary(
                        night,
                        memory,
                        path -> "[%s](<../../%s>)".formatted(Markdown.text(path), path))
                .text();
    }

    /// Turns the links of a night's summary into text if their files have been deleted.
    static void unlinkDeleted(Path results, Path summary) throws IOException {
        if (!Files.isRegularFile(summary)) {
            return;
        }
        String text = Files.readString(summary);
        String unlinked =
                LINK.matcher(text)
                        .replaceAll(link ->
                                Matcher.quoteReplacement(
                                        Files.exists(results.resolve(link.group("target")))
                                                ? link.group()
                                                : link.group("text") + " (deleted)"));
        if (!unlinked.equals(text)) {
            Folders.replaceFile(summary, unlinked);
        }
    }

    /// The summary for the page of a CI job, from which files can only be reached by downloading its artifact.
    public static String forJob(Night night, Signatures memory, String artifactUrl) {
        String artifact =
                artifactUrl.isEmpty()
                        ? "the artifact"
                        : "[the artifact](%s)".formatted(artifactUrl);
        return new NightSummary(night, memory, path -> Markdown.code(path) + " in " + artifact)
                .text();
    }

    private String text() {
        lines.add(
                "## %s, nightly run of %s\n"
                        .formatted(Markdown.text(night.suite()), night.night()));
        lines.add("**%s**\n".formatted(Markdown.text(night.sentence())));
        lines.add(Markdown.text(NightOutcome.of(night).job()) + "\n");
        lines.add(
                "The page of this night: "
                        + link.apply("nights/" + night.night() + "/index.html")
                        + "\n");
        night.listRemarks().forEach(remark -> lines.add("- " + Markdown.text(remark)));
        if (!night.signatures().isEmpty()) {
            violations();
        }
        KnownEntries.suggest(night)
                .ifPresent(entries -> {
                    lines.add("\n" + Markdown.text(entries.instruction()) + "\n");
                    lines.add(Markdown.block("yaml", entries.lines()));
                });
        campaigns();
        night.bugs().stream().filter(Bug::failsJob).limit(MAX_STORIES).forEach(this::story);
        night.campaigns().forEach(this::remarks);
        String text = String.join("\n", lines) + "\n";
        return text.length() <= MAX_LENGTH
                ? text
                : text.substring(0, MAX_LENGTH) + "\n…\n(the rest is in nightly.json)\n";
    }

    private void violations() {
        lines.add("\n| violation | bug id | | runs tonight | since | issue | report |");
        lines.add("|---|---|---|---:|---|---|---|");
        List<Bug> bugs = night.bugs();
        for (Bug bug : bugs.stream().limit(MAX_BUGS).toList()) {
            bug.members().forEach(seen -> violation(bug, seen));
        }
        if (bugs.size() < night.signatures().size()) {
            lines.add(
                    "\n↳ marks another id of the bug above it. Their runs have a symptom in common.");
        }
        if (bugs.size() > MAX_BUGS) {
            lines.add("\n" + count(bugs.size()) + " bugs in all");
        }
    }

    private void violation(Bug bug, Seen seen) {
        Details details = seen.details();
        String issue = seen.listing().issue();
        boolean isLead = seen.equals(bug.lead());
        String listing = isLead ? bug.describeListing() : "";
        row(
                Stream.of(
                        (isLead ? "" : "↳ ") + Markdown.text(seen.title()),
                        Markdown.code(seen.id()),
                        bug.state().word() + (listing.isEmpty() ? "" : " (" + listing + ")"),
                        count(seen.runs()),
                        details == null ? "" : sight(details.period().since()),
                        issue.matches("https?://[^\\s<>]+")
                                ? "<" + issue + ">"
                                : Markdown.text(issue),
                        details == null || details.report() == null
                                ? ""
                                : link.apply(details.report())));
    }

    private void campaigns() {
        lines.add(
                "\n| campaign | runs | repeated from earlier nights | valid | violated | undecided | aborted by errors | time |");
        lines.add("|---|---:|---:|---:|---:|---:|---:|---:|");
        for (Campaign campaign : night.campaigns()) {
            row(
                    Stream.of(
                            Markdown.text(campaign.name()),
                            count(campaign.runs()),
                            count(campaign.tested().repeated()),
                            count(campaign.valid()),
                            count(campaign.violated()),
                            count(campaign.undecided()),
                            count(campaign.failed()),
                            Math.round(campaign.seconds()) + " s"));
        }
    }

    private void story(Bug bug) {
        Seen seen = bug.example();
        Details details = Objects.requireNonNull(seen.details());
        Night.Period period = details.period();
        lines.add("\n### " + Markdown.text(bug.title()) + "\n");
        lines.add(Markdown.text(details.sentence()) + "\n");
        lines.add(Markdown.text(bug.explainFailure()) + "\n");
        String before =
                period.lastWithout() == null ? "" : ", but not on " + sight(period.lastWithout());
        lines.add(
                period.goneOn() == null
                        ? "Seen since %s%s. To repeat it:\n"
                                .formatted(sight(period.since()), before)
                        : "It was gone on %s, and came back: seen on %s%s. To repeat it:\n"
                                .formatted(sight(period.goneOn()), sight(period.since()), before));
        lines.add(Markdown.block("", List.of(details.command())));
        if (details.smallest() != null) {
            lines.add(
                    "\nIts id comes from another violation in the same runs: "
                            + Markdown.text(memory.find(seen.id()).orElseThrow().title()));
        }
        Sightings.Smallest smallest = seen.smallestIn(memory);
        if (!smallest.story().isEmpty()) {
            lines.add(
                    "\nThe smallest run of `%s` (%s):\n"
                            .formatted(seen.id(), Markdown.text(smallest.repeats())));
            lines.add(
                    Markdown.block(
                            "",
                            Stream.concat(
                                            smallest.story().stream(),
                                            Stream.of("", smallest.command()))
                                    .toList()));
        }
    }

    private void remarks(Campaign campaign) {
        Night.Tested tested = campaign.tested();
        if (!tested.undecided().isEmpty() || !tested.notes().isEmpty()) {
            lines.add("\n### The campaign " + Markdown.text(campaign.name()) + "\n");
        }
        tested.undecided()
                .forEach(run ->
                        lines.add(
                                "- No verdict for %s: %s"
                                        .formatted(
                                                Markdown.code(run.command()),
                                                Markdown.text(run.reason()))));
        if (!tested.notes().isEmpty()) {
            lines.add("\n" + Markdown.block("", tested.notes()));
        }
    }

    /// A bar ends a cell even inside code.
    private void row(Stream<String> cells) {
        lines.add(
                cells.map(cell -> cell.replaceAll("(?<!\\\\)\\|", "\\\\|"))
                        .collect(Collectors.joining(" | ", "| ", " |")));
    }

    private static String count(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    private static String sight(Sightings.Sight sight) {
        return sight.night()
                + (sight.revision().isEmpty() ? "" : " (" + Markdown.text(sight.revision()) + ")");
    }
}
