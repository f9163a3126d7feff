package dev.ordeal.results.night;

import dev.ordeal.results.night.Night.Campaign;
import dev.ordeal.results.night.Night.Seen;
import dev.ordeal.results.night.Night.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The summary of a night in Markdown, as build servers show it: the campaigns, the violations, and the story of the first new one
/// with the command that repeats it.
public final class NightSummary {
    /// GitHub shows at most a mebibyte for each step, and a reader less.
    private static final int MAX_LENGTH = 60_000;

    private static final int MAX_SIGNATURES = 50;

    private NightSummary() {}

    /// The whole summary.
    ///
    /// @param signatures the memory after this night
    public static String markdown(Night night, Signatures signatures) {
        List<String> lines = new ArrayList<>();
        lines.add("## %s, nightly run of %s\n".formatted(night.suite(), night.night()));
        lines.add("**%s**\n".formatted(cell(night.sentence())));
        night.warnings().forEach(warning -> lines.add("- " + cell(warning)));
        lines.add("\n| campaign | runs | valid | violated | undecided | failed | time |");
        lines.add("|---|---:|---:|---:|---:|---:|---:|");
        for (Campaign it : night.campaigns()) {
            String counts =
                    Stream.of(it.runs(), it.valid(), it.violated(), it.undecided(), it.failed())
                            .map(count -> String.format(Locale.ROOT, "%,d", count))
                            .collect(Collectors.joining(" | "));
            long seconds = Math.round(it.seconds());
            lines.add("| %s | %s | %s s |".formatted(cell(it.name()), counts, seconds));
        }
        if (!night.signatures().isEmpty()) {
            violations(night, signatures, lines);
        }
        night.signatures().stream()
                .filter(seen -> seen.state() == State.NEW)
                .findFirst()
                .flatMap(seen -> signatures.find(seen.id()))
                .ifPresent(first -> lines.addAll(story(first)));
        String text = String.join("\n", lines) + "\n";
        boolean fits = text.length() <= MAX_LENGTH;
        return fits ? text : text.substring(0, MAX_LENGTH) + "\n…\n(the rest is in nightly.json)\n";
    }

    private static void violations(Night night, Signatures signatures, List<String> lines) {
        lines.add("\n| violation | bug id | | runs tonight | first seen | issue |");
        lines.add("|---|---|---|---:|---|---|");
        for (Seen seen : night.signatures().stream().limit(MAX_SIGNATURES).toList()) {
            Optional<Sightings> known = signatures.find(seen.id());
            String title = cell(seen.title() + known.map(it -> symptoms(it)).orElse(""));
            title +=
                    known.map(it -> it.smallest().report())
                            .map(" ([report](<../../%s>))"::formatted)
                            .orElse("");
            String state = seen.state().name().toLowerCase(Locale.ROOT);
            String first = known.map(it -> sight(it.count().first())).orElse("");
            String issue = cell(seen.issue());
            lines.add(
                    String.format(
                            Locale.ROOT,
                            "| %s | `%s` | %s | %,d | %s | %s |",
                            title,
                            seen.id(),
                            state,
                            seen.runs(),
                            first,
                            issue));
        }
        if (night.signatures().size() > MAX_SIGNATURES) {
            lines.add(
                    String.format(
                            Locale.ROOT, "\n%,d violations in all", night.signatures().size()));
        }
    }

    /// What the runs showed, if that is more than the title says.
    private static String symptoms(Sightings it) {
        String own = it.signature().violation();
        List<String> others = it.violations().stream().filter(one -> !one.equals(own)).toList();
        boolean more = own.equals(it.signature().check()) && !others.isEmpty();
        return more ? " (" + String.join(", ", others) + ")" : "";
    }

    private static String sight(Sightings.Sight sight) {
        return sight.night() + (sight.revision().isEmpty() ? "" : " (" + sight.revision() + ")");
    }

    private static List<String> story(Sightings it) {
        List<String> lines =
                new ArrayList<>(List.of("", "### " + cell(it.signature().title()), "", "```"));
        Sightings.Smallest run = it.smallest();
        run.story().forEach(line -> lines.add(line.replace("```", "'''")));
        String repeated = run.repeats().isEmpty() ? "" : "Repeated: " + run.repeats() + ".";
        lines.addAll(List.of("```", "", repeated, "", "```", run.command(), "```"));
        return lines;
    }

    /// Text that cannot end a cell or a line of a table.
    private static String cell(String text) {
        return text.replace("|", "\\|").replaceAll("\\s*\\R\\s*", " ").replace("<", "&lt;");
    }
}
