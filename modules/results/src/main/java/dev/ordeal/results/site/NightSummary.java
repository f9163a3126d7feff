package dev.ordeal.results.site;

import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Night.Campaign;
import dev.ordeal.results.night.Night.Details;
import dev.ordeal.results.night.Night.Seen;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Signatures;
import dev.ordeal.results.report.files.Markdown;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The summary of a night in Markdown, as build servers show it: the violations, the campaigns, and the story of each group that fails
/// the job, with the command that repeats it.
public final class NightSummary {
    /// GitHub shows at most a mebibyte for each step, and a reader less.
    private static final int MAX_LENGTH = 60_000;

    private static final int MAX_SIGNATURES = 50;
    private static final int MAX_STORIES = 5;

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
        lines.add(
                "The page of this night: "
                        + link.apply("nights/" + night.night() + "/index.html")
                        + "\n");
        night.listRemarks().forEach(remark -> lines.add("- " + Markdown.text(remark)));
        if (!night.signatures().isEmpty()) {
            violations();
        }
        campaigns();
        night.groups().stream()
                .map(List::getFirst)
                .filter(Seen::failsJob)
                .limit(MAX_STORIES)
                .forEach(this::story);
        night.campaigns().forEach(this::remarks);
        String text = String.join("\n", lines) + "\n";
        return text.length() <= MAX_LENGTH
                ? text
                : text.substring(0, MAX_LENGTH) + "\n…\n(the rest is in nightly.json)\n";
    }

    private void violations() {
        lines.add("\n| violation | bug id | | runs tonight | since | issue | report |");
        lines.add("|---|---|---|---:|---|---|---|");
        for (Seen seen : night.signatures().stream().limit(MAX_SIGNATURES).toList()) {
            Details details = seen.details();
            row(
                    Stream.of(
                            (seen.group().equals(seen.id()) ? "" : "↳ ")
                                    + Markdown.text(seen.title()),
                            Markdown.code(seen.id()),
                            seen.state().name().toLowerCase(Locale.ROOT),
                            count(seen.runs()),
                            details == null ? "" : sight(details.since()),
                            seen.issue().matches("https?://[^\\s<>]+")
                                    ? "<" + seen.issue() + ">"
                                    : Markdown.text(seen.issue()),
                            details == null || details.report() == null
                                    ? ""
                                    : link.apply(details.report())));
        }
        if (night.groups().size() < night.signatures().size()) {
            lines.add(
                    "\n↳ marks a violation whose runs have a symptom in common with those above it, so it may be the same bug.");
        }
        if (night.signatures().size() > MAX_SIGNATURES) {
            lines.add("\n" + count(night.signatures().size()) + " violations in all");
        }
    }

    private void campaigns() {
        lines.add(
                "\n| campaign | runs | repeated from earlier nights | valid | violated | undecided | failed | time |");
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

    private void story(Seen seen) {
        Details details = Objects.requireNonNull(seen.details());
        lines.add("\n### " + Markdown.text(seen.title()) + "\n");
        lines.add(Markdown.text(details.sentence()) + "\n");
        String before =
                details.lastWithout() == null ? "" : ", but not on " + sight(details.lastWithout());
        lines.add(
                details.goneOn() == null
                        ? "Seen since %s%s. To repeat it:\n"
                                .formatted(sight(details.since()), before)
                        : "It was gone on %s, and is back: seen on %s%s. To repeat it:\n"
                                .formatted(
                                        sight(details.goneOn()), sight(details.since()), before));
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
