package dev.ordeal.results.night;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.results.night.Night.Seen;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The lines for the suite file with which the bugs of a night no longer fail the job.
///
/// @param instruction a sentence that says where the lines go
public record KnownEntries(String instruction, List<String> lines) {
    private static final int SUGGESTED_DAYS = 30;
    private static final String ISSUE_PLACEHOLDER = "link to your issue";

    public KnownEntries {
        lines = List.copyOf(lines);
    }

    /// Returns the entries for the bugs that fail the job; empty if none does. An id whose entry still applies is left out, because a
    /// suite may not list an id twice.
    public static Optional<KnownEntries> suggest(Night night) {
        List<Bug> failing = night.bugs().stream().filter(Bug::failsJob).toList();
        if (failing.isEmpty()) {
            return Optional.empty();
        }
        boolean hasKnown =
                night.signatures().stream().anyMatch(seen -> !seen.listing().equals(Listing.NONE));
        List<String> lines = new ArrayList<>(hasKnown ? List.of() : List.of("known:"));
        LocalDate until = Night.dateOf(night.night()).plusDays(SUGGESTED_DAYS);
        for (Bug bug : failing) {
            lines.add("  # " + Printable.line(bug.title()));
            bug.unlisted()
                    .forEach(seen -> lines.add(formatEntry(seen, findIssue(seen, bug), until)));
        }
        String instruction =
                "To accept %s fixed, %s"
                        .formatted(
                                failing.size() == 1
                                        ? "this bug until it is"
                                        : "these bugs until they are",
                                hasKnown
                                        ? describePlace(failing)
                                        : "add this to the suite file (without the first line, if it has that already):");
        return Optional.of(new KnownEntries(instruction, lines));
    }

    private static String describePlace(List<Bug> failing) {
        boolean hasExpired =
                failing.stream()
                        .flatMap(bug -> bug.members().stream())
                        .anyMatch(seen -> seen.listing().expired());
        return "put this under \"known:\" in the suite file"
                + (hasExpired ? ", in place of the expired lines:" : ":");
    }

    /// Returns the issue that the suite names for this id, or else for another id of its bug.
    private static String findIssue(Seen seen, Bug bug) {
        return Stream.concat(Stream.of(seen), bug.members().stream())
                .map(member -> member.listing().issue())
                .filter(issue -> !issue.isEmpty())
                .findFirst()
                .orElse(ISSUE_PLACEHOLDER);
    }

    /// The id is quoted, because YAML would read one such as `012345e678` as a number.
    private static String formatEntry(Seen seen, String issue, LocalDate until) {
        return "  \"%s\": {issue: %s, until: %s}".formatted(seen.id(), new TextNode(issue), until);
    }
}
