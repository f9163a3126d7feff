package dev.ordeal.cli.night;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.results.night.Bug;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Night.Seen;
import java.util.ArrayList;
import java.util.List;

/// Formats a bug for the terminal, in the list at the end of a night.
final class BugLines {
    private BugLines() {}

    /// Returns a line for each id, and one with the reason if the bug fails the job.
    static List<String> format(Bug bug) {
        List<String> lines = new ArrayList<>();
        lines.add(formatId(bug, bug.lead(), describeReturn(bug) + describeListing(bug)));
        bug.members().stream()
                .skip(1)
                .forEach(related -> lines.add("  related: " + formatId(bug, related, "")));
        if (bug.failsJob()) {
            lines.add("  " + bug.explainFailure());
        }
        return lines;
    }

    private static String formatId(Bug bug, Seen seen, String remark) {
        String issue = seen.listing().issue();
        return Printable.line(
                "%-5s %s  %s (%s tonight%s)%s"
                        .formatted(
                                bug.state(),
                                seen.id(),
                                seen.title(),
                                seen.runs() == 0 ? "not seen" : Plural.of(seen.runs(), "run"),
                                remark,
                                issue.isEmpty() ? "" : ", " + issue));
    }

    private static String describeListing(Bug bug) {
        return bug.describeListing().isEmpty() ? "" : "; " + bug.describeListing();
    }

    private static String describeReturn(Bug bug) {
        Night.Details details = bug.lead().details();
        return bug.state() == Night.State.GONE
                        || details == null
                        || details.period().goneOn() == null
                ? ""
                : "; it was gone on " + details.period().goneOn().night();
    }
}
