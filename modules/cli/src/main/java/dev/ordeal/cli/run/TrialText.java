package dev.ordeal.cli.run;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.nemesis.client.Transcript;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.workloads.run.Trial;
import dev.ordeal.workloads.run.TriedCheck;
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
        for (TriedCheck check : report.checks()) {
            out.println();
            out.println(shown("check " + check.name()));
            check.details().forEach(line -> out.println("  " + whole(line)));
            out.println("  " + word(check.result()) + ": " + whole(check.sentence()));
        }
    }

    void printNotes(PrintWriter out, List<String> notes) {
        notes.forEach(note -> out.println("note: " + whole(note)));
    }

    private static String word(TriedCheck.Result result) {
        return switch (result) {
            case HOLDS -> "holds";
            case UNTESTED -> "not tested";
            case UNDECIDED -> "UNDECIDED";
            case VIOLATED -> "VIOLATED";
        };
    }

    private List<String> checksWith(TriedCheck.Result result) {
        return report.checks().stream()
                .filter(check -> check.result() == result)
                .map(TriedCheck::name)
                .toList();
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
        List<String> violated = checksWith(TriedCheck.Result.VIOLATED);
        if (!violated.isEmpty()) {
            out.println(
                    "violated without any fault, which is often a mistake in the description: "
                            + String.join(", ", violated));
            return ExitCode.VIOLATED;
        }
        List<String> undecided = checksWith(TriedCheck.Result.UNDECIDED);
        if (!undecided.isEmpty()) {
            out.println("undecided: " + String.join(", ", undecided));
            return ExitCode.UNDECIDED;
        }
        out.println(
                "every operation succeeded or was refused"
                        + (report.checks().isEmpty() ? "" : ", and no check failed"));
        return ExitCode.VALID;
    }

    /// The sentences of checks are short enough, and end with what to do.
    private String whole(String text) {
        return Printable.line(masked(text));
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
