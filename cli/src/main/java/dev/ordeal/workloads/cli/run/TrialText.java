package dev.ordeal.workloads.cli.run;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.nemesis.client.Transcript;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.workloads.run.Trial;
import dev.ordeal.workloads.session.ExitCode;
import java.io.PrintWriter;
import java.util.List;

/// What `ordeal try` prints.
final class TrialText {
    private static final int MAX_LINE = 300;

    private final Trial.Report report;
    private final boolean isRaw;

    TrialText(Trial.Report report, boolean isRaw) {
        this.report = report;
        this.isRaw = isRaw;
        if (!isRaw) {
            report.secrets().forEach(Secrets.KNOWN::add);
            // A token that one line labels may be in others without its label.
            report.entries().forEach(entry -> entry.lines().forEach(Secrets.KNOWN::addLabelled));
        }
    }

    void printEntries(PrintWriter out) {
        for (Transcript.Entry entry : report.entries()) {
            out.println();
            out.println(shown(entry.heading()));
            entry.lines().forEach(line -> out.println("  " + shown(line)));
        }
    }

    ExitCode printSummary(PrintWriter out) {
        List<String> unanswered =
                report.entries().stream()
                        .filter(entry -> !entry.isAnswered())
                        .map(Transcript.Entry::name)
                        .distinct()
                        .toList();
        if (!report.failure().isEmpty()) {
            out.println("stopped: " + Printable.text(masked(report.failure())));
        }
        if (!unanswered.isEmpty()) {
            out.println("neither done nor refused: " + String.join(", ", unanswered));
            return ExitCode.UNDECIDED;
        }
        if (!report.failure().isEmpty()) {
            return ExitCode.FAILED;
        }
        out.println(
                "every operation succeeded or was refused; ordeal try does not evaluate checks");
        return ExitCode.VALID;
    }

    private String shown(String text) {
        if (isRaw) {
            return Printable.text(text.replaceAll("\\R", "\n    "));
        }
        String line = Printable.line(masked(text).replaceAll("\\R\\s*", " "));
        return line.length() <= MAX_LINE
                ? line
                : line.substring(0, MAX_LINE) + "… (--raw shows all)";
    }

    private String masked(String text) {
        return isRaw ? text : Secrets.KNOWN.masked(text);
    }
}
