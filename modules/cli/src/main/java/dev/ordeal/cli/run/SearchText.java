package dev.ordeal.cli.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.judge.ExcuseQuotes;
import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.results.report.text.BriefLines;
import dev.ordeal.search.guided.Discovery;
import dev.ordeal.search.guided.Reach;
import dev.ordeal.search.guided.SearchSummary;
import dev.ordeal.workloads.session.ExitCode;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The end of a search, in words and as JSON.
final class SearchText {
    private static final String BARS = "▁▂▃▄▅▆▇█";
    private static final int MOST_DOUBTS = 5;

    /// Fewer tries say nothing about whether coverage still grows: some are surveys, and each finds new behaviours.
    private static final int MIN_TRIES_OF_CURVE = 10;

    private static final int BRIEF_LINES = 6;
    private static final int MAX_GOALS = 8;

    private SearchText() {}

    static String virtualTime(long nanos) {
        double seconds = nanos / 1e9;
        if (seconds >= 3_600) {
            return String.format(Locale.ROOT, "%.1f virtual hours", seconds / 3_600);
        }
        return seconds >= 120
                ? Math.round(seconds / 60) + " virtual minutes"
                : String.format(Locale.ROOT, "%.1f virtual seconds", seconds);
    }

    /// Prints the short form: the counts, the bugs, and what was left out.
    ///
    /// @param remarks the notes and excuses that were held back during the search
    static void printBriefly(SearchSummary summary, List<String> remarks, PrintWriter out) {
        out.println(describeTries(summary));
        listFindings(summary).forEach(out::println);
        BriefLines lines = new BriefLines(BRIEF_LINES);
        lines.addSome(listKnown(summary), 2, "known bug%s");
        if (summary.tries() > 0) {
            summary.addRowsTo(lines);
        }
        lines.addSome(listDoubts(summary), 2, "reason%s why tries got no verdict");
        int excuses = (int) remarks.stream().filter(ExcuseQuotes::isQuote).count();
        lines.count(excuses, BriefLines.EXCUSES);
        lines.count(remarks.size() - excuses, BriefLines.NOTES);
        lines.toList().forEach(out::println);
    }

    private static String describeTries(SearchSummary summary) {
        return "Tries: %s in %s: %s valid, %s violated, %s undecided%s (a try is one simulated run)"
                .formatted(
                        summary.tries(),
                        virtualTime(summary.virtualNanos()),
                        summary.count(ExitCode.VALID),
                        summary.count(ExitCode.VIOLATED),
                        summary.count(ExitCode.UNDECIDED),
                        ExitCode.formatAborted(summary.count(ExitCode.FAILED)));
    }

    private static List<String> listDoubts(SearchSummary summary) {
        return summary.doubts().stream()
                .map(doubt ->
                        "  %s without a verdict, such as %s: %s"
                                .formatted(
                                        doubt.tries() + (doubt.tries() == 1 ? " try" : " tries"),
                                        doubt.plan(),
                                        Printable.line(doubt.cause())))
                .toList();
    }

    private static List<String> listFindings(SearchSummary summary) {
        List<String> lines = new ArrayList<>();
        for (List<Discovery> bug : Discovery.byBug(summary.discoveries())) {
            if (bug.size() > 1) {
                lines.add(
                        "  one bug in %s findings, which damage %s:"
                                .formatted(bug.size(), Printable.line(bug.getFirst().damage())));
            }
            String indent = bug.size() > 1 ? "    " : "  ";
            bug.forEach(found ->
                    lines.add(indent + found.run() + ": " + Printable.line(found.label())));
        }
        return lines;
    }

    private static List<String> listKnown(SearchSummary summary) {
        return summary.known().stream()
                .map(found -> "  known: " + Printable.line(found.label()))
                .toList();
    }

    static void print(SearchSummary summary, PrintWriter out) {
        out.println(describeTries(summary));
        summary.syscallsInWords().ifPresent(out::println);
        listDoubts(summary).stream().limit(MOST_DOUBTS).forEach(out::println);
        listFindings(summary).forEach(out::println);
        listKnown(summary).forEach(out::println);
        boolean isApplication = !summary.bounds().grid().isEmpty();
        if (summary.tries() > 0) {
            summary.rows().forEach(row -> out.println(Printable.line(row)));
        }
        if (summary.discoveries().isEmpty() && summary.tries() > 0) {
            Map<String, Boolean> goals = new TreeMap<>(summary.reach().expected());
            if (!isApplication) {
                goals.putAll(summary.milestones());
                print(summary.reach(), out);
                if (summary.tries() >= MIN_TRIES_OF_CURVE) {
                    printCurve(summary.curve(), out);
                }
            }
            printGoals("Reached: ", goals, true, out);
            printGoals("Not reached: ", goals, false, out);
        }
    }

    private static void print(Reach reach, PrintWriter out) {
        out.println(
                "Nodes: "
                        + listed(reach.nodeCounts().stream().sorted())
                        + (reach.electionNanos() == 0
                                ? ""
                                : String.format(
                                        Locale.ROOT,
                                        "; a failover took %.2f s",
                                        reach.electionNanos() / 1e9)));
    }

    private static void printGoals(
            String heading, Map<String, Boolean> goals, boolean reached, PrintWriter out) {
        List<String> names =
                goals.entrySet().stream()
                        .filter(goal -> goal.getValue() == reached)
                        .map(goal -> Reach.describeGoal(goal.getKey()))
                        .toList();
        if (!names.isEmpty()) {
            out.println(heading + Printable.line(Descriptions.firstOf(names, MAX_GOALS, "; ")));
        }
    }

    private static String listed(Stream<?> items) {
        String list = items.map(Object::toString).collect(Collectors.joining(", "));
        return list.isEmpty() ? "none" : list;
    }

    private static void printCurve(List<Integer> curve, PrintWriter out) {
        int total = curve.getLast();
        StringBuilder bars = new StringBuilder();
        curve.forEach(count ->
                bars.append(BARS.charAt(count * (BARS.length() - 1) / Math.max(1, total))));
        int late = total - curve.get(curve.size() / 2 - 1);
        String advice =
                50 * late > total
                        ? "coverage is still growing, so a larger --budget would help"
                        : "more time would mostly repeat what was covered; add settings or maintenance tasks (chores) to reach new states";
        out.printf(
                "Coverage: %s %s distinct events and states, of which %s came in the second half of the search: %s%n",
                bars, total, late, advice);
    }

    static String verdict(SearchSummary summary) {
        return summary.exitCode() + ": " + Secrets.KNOWN.masked(Printable.line(summary.sentence()));
    }

    static ObjectNode json(SearchSummary summary) {
        ObjectNode json =
                StoredJson.JSON
                        .createObjectNode()
                        .put("verdict", summary.exitCode().name().toLowerCase(Locale.ROOT))
                        .put("sentence", summary.sentence())
                        .put("tries", summary.tries());
        return json.setAll(StoredJson.JSON.<ObjectNode>valueToTree(summary));
    }
}
