package dev.ordeal.workloads.cli.run;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.results.record.Inevitability;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.workloads.cli.terminal.ProgressLine;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.search.guided.Exploration;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.Program;
import dev.ordeal.workloads.session.Session;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Shows a search on the terminal while it runs.
final class SearchPrinter implements Exploration.Listener, AutoCloseable {
    private static final int MOST_EVENTS = 12;

    private final RecordOptions record;
    private final boolean keepGoing;
    private final List<String> command;
    private final PrintWriter messages;
    private final ProgressLine line;

    /// @param command the arguments of another search of this system
    SearchPrinter(RecordOptions record, boolean keepGoing, List<String> command) {
        this.record = record;
        this.keepGoing = keepGoing;
        this.command = command;
        messages = record.messages();
        line = new ProgressLine(messages);
    }

    @Override
    public void tried(Exploration.Progress progress) {
        if (line.isDue()) {
            line.print(
                    "%s tries, %s, %s behaviours, the last new one %s s ago"
                            .formatted(
                                    progress.tries(),
                                    SearchText.hours(progress.virtualTime().toNanos()),
                                    progress.behaviours(),
                                    progress.sinceNew().toSeconds()));
        }
    }

    @Override
    public void note(String sentence) {
        line.close();
        messages.println(Printable.line(sentence));
    }

    @Override
    public Session begin(Scenario scenario) {
        return Session.begin(scenario, record.results());
    }

    @Override
    public boolean found(Scenario shrunk, Path wholePlan, RunDirectory run, JudgedRun judged) {
        line.close();
        messages.print(judged.text());
        Inevitability.read(run).ifPresent(this::print);
        messages.println("report: " + run.report());
        messages.println("to repeat it: " + Program.command("replay", run.plan()));
        messages.println("to shrink it further: " + Program.command("shrink", run.plan()));
        messages.println(
                "to test a fix: "
                        + Program.command(
                                Stream.concat(
                                                command.stream(),
                                                Stream.of("--around", wholePlan.toString()))
                                        .toList()));
        return keepGoing;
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
