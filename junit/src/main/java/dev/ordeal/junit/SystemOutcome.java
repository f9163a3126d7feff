package dev.ordeal.junit;

import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.report.findings.Findings;
import dev.ordeal.workloads.session.JudgedRun;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The result of a run, a search, a replay or a retest of a whole system.
///
/// @param text what the user reads. It is masked here, because a build prints it and stores it in its own reports
/// @param judged null if no single run stands for the result, as after a search that found nothing
/// @param run the record of that run
/// @param report the page of that run, or of the search; null: none
/// @param kept the regression file that was written for it; null: none
record SystemOutcome(
        Verdict verdict,
        String text,
        @Nullable JudgedRun judged,
        @Nullable RunDirectory run,
        @Nullable Path report,
        @Nullable Path kept) {
    SystemOutcome {
        text = Secrets.KNOWN.withoutKnownValues(text);
    }

    static SystemOutcome of(JudgedRun judged, RunDirectory run) {
        return new SystemOutcome(
                judged.judgement().verdict(),
                judged.text().strip(),
                judged,
                run,
                judged.report(),
                null);
    }

    /// An outcome without a violation and without a record.
    static SystemOutcome of(boolean isValid, String text) {
        return new SystemOutcome(
                isValid ? new Verdict.Valid(text) : new Verdict.Undecided(text),
                text,
                null,
                null,
                null,
                null);
    }

    SystemOutcome reportedIn(Path page) {
        return new SystemOutcome(verdict, text, judged, run, page, kept);
    }

    /// Returns the lines that a passing test prints: the verdict, and what it leaves open.
    String summarize() {
        return judged == null ? text : summarize(judged);
    }

    /// Returns the last line of a run's verdict, followed by what the run has not tested.
    static String summarize(JudgedRun judged) {
        return Stream.concat(
                        Stream.of(judged.lastLine()),
                        Findings.listLimits(judged.judgement()).stream())
                .collect(Collectors.joining(System.lineSeparator()));
    }

    SystemOutcome withFirstLine(String line) {
        return new SystemOutcome(
                verdict, line + System.lineSeparator() + text, judged, run, report, kept);
    }

    SystemOutcome withLastLine(String line) {
        return new SystemOutcome(
                verdict, text + System.lineSeparator() + line, judged, run, report, kept);
    }

    /// Adds a line for each note of a search.
    SystemOutcome withNotes(List<String> notes) {
        SystemOutcome outcome = this;
        for (String note : notes) {
            outcome = outcome.withLastLine(toSafeLine(note));
        }
        return outcome;
    }

    /// Masks the secrets and the control characters in a sentence that may quote a log.
    static String toSafeLine(String sentence) {
        return Secrets.KNOWN.masked(Printable.line(sentence));
    }

    /// Returns a failure that a build may print. One that quotes a secret, as from the log of a node, is replaced and loses its causes.
    static RuntimeException maskFailure(RuntimeException failure) {
        StringWriter printed = new StringWriter();
        failure.printStackTrace(new PrintWriter(printed));
        if (Secrets.KNOWN.findIn(printed.toString()).isEmpty()) {
            return failure;
        }
        RuntimeException masked =
                new ClusterException(Secrets.KNOWN.masked(String.valueOf(failure.getMessage())));
        masked.setStackTrace(failure.getStackTrace());
        return masked;
    }

    SystemOutcome keptIn(Path file) {
        return new SystemOutcome(verdict, text, judged, run, report, file);
    }
}
