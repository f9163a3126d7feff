package dev.ordeal.cli.run;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.cli.terminal.ProgressLine;
import dev.ordeal.results.record.Inevitability;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.search.guided.Exploration;
import dev.ordeal.search.guided.SearchSummary;
import dev.ordeal.search.triage.Confirmed;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.NextSteps;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Shows a search on the terminal while it runs.
final class SearchPrinter implements Exploration.Listener, AutoCloseable {
    private static final int MOST_EVENTS = 12;

    private final RecordOptions record;
    private final boolean keepGoing;

    private final PrintWriter messages;
    private final ProgressLine line;
    private final List<String> heldBack = new ArrayList<>();
    private boolean hasFound;

    SearchPrinter(RecordOptions record, boolean keepGoing) {

        this.record = record;
        this.keepGoing = keepGoing;

        messages = record.messages();
        line = new ProgressLine(messages);
    }

    @Override
    public void tried(Exploration.Progress progress) {
        String tries =
                progress.tries() == 1
                        ? "1 try (simulated run)"
                        : progress.tries() + " tries (simulated runs)";
        line.printIfDue(
                progress.stage().isEmpty()
                        ? "%s; the coverage last grew %s s ago"
                                .formatted(tries, progress.sinceNew().toSeconds())
                        : tries + "; tested " + progress.stage());
    }

    @Override
    public void progress(int runs, Scenario smallest) {
        line.printIfDue("shrinking the failing plan: " + Plural.plain(runs, "run"));
    }

    @Override
    public void confirming(String progress) {
        line.printIfDue("repeating the violation in a new process, " + progress);
    }

    @Override
    public void note(String sentence) {
        line.close();
        messages.println(Secrets.KNOWN.masked(Printable.line(sentence)));
    }

    @Override
    public void remark(String sentence) {
        if (record.showsLists()) {
            note(sentence);
        } else {
            heldBack.add(sentence);
        }
    }

    /// Prints what the search has tested and found.
    void printSummary(SearchSummary summary) {
        if (record.showsLists()) {
            SearchText.print(summary, messages);
        } else {
            SearchText.printBriefly(summary, heldBack, messages);
        }
    }

    @Override
    public void found(Confirmed finding) {
        RunDirectory run = finding.directory();
        line.close();
        // One run may confirm several bugs. The summary names the records of the milder ones.
        if (keepGoing || !hasFound) {
            record.printViolation(finding.judged(), run);
        }
        hasFound = true;
        if (record.verbose()) {
            messages.println(NextSteps.shrink(run).toLine());
            Inevitability.read(run).ifPresent(this::print);
        }
        messages.println(
                "bug "
                        + finding.signature().id()
                        + ": "
                        + Printable.line(Secrets.KNOWN.masked(finding.signature().title())));
    }

    /// Whether it has printed a new bug.
    boolean hasFound() {
        return hasFound;
    }

    @Override
    public boolean stopsAtNewBug() {
        return !keepGoing;
    }

    private void print(Inevitability moment) {
        messages.println(moment.sentence());
        moment.events().stream()
                .filter(event -> event.text().matches("(fault|log) .*"))
                .limit(MOST_EVENTS)
                .forEach(event ->
                        messages.printf(
                                Locale.ROOT,
                                "  %.4f s  %s  %s%n",
                                event.atNanos() / 1e9,
                                event.node(),
                                Printable.line(event.text())));
    }

    @Override
    public void close() {
        line.close();
    }
}
