package dev.ordeal.checker.judge;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.nodes.NodeFailures;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Collects the notes that quote the [excuses][dev.ordeal.checker.failure.Excuse] of a run.
public final class ExcuseQuotes {
    /// What differs between two uses of an excuse for the same kind of evidence.
    private static final Pattern PARTICULARS =
            Pattern.compile(", and \\d+ more like it$|0x\\p{XDigit}+|\\d[\\d.,]*( [mµn]?s\\b)?");

    private ExcuseQuotes() {}

    /// Lists the excused failures of nodes, and then the evidence that the checks have set aside.
    public static List<String> list(History history, Judgement judgement) {
        return Stream.concat(
                        NodeFailures.quoteExcused(history).stream(),
                        judgement.findings().stream()
                                .flatMap(finding -> finding.excuses().stream()))
                .map(Printable::line)
                .toList();
    }

    /// Whether this note quotes an excuse, perhaps after the name of its run.
    public static boolean isQuote(String note) {
        return note.startsWith("excused (") || note.contains(", excused (");
    }

    /// Returns the quote without its numbers. A summary of many runs shows only the first quote of each such kind.
    public static String kindOf(String quote) {
        return PARTICULARS.matcher(quote).replaceAll("");
    }
}
