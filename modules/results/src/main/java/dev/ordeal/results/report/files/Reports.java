package dev.ordeal.results.report.files;

import dev.ordeal.checker.VerdictJson;
import dev.ordeal.results.page.RawFiles;
import dev.ordeal.results.record.QuotedSecrets;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.report.Guidance;
import dev.ordeal.results.report.ReportedRun;
import dev.ordeal.results.report.html.HtmlReport;
import dev.ordeal.results.report.summary.FindingCard;
import dev.ordeal.results.report.summary.Story;
import dev.ordeal.results.report.summary.StrikeReport;
import dev.ordeal.results.report.text.TextReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Writes all reports of a run into its folder: `verdict.json`, `junit.xml`, `report.html`, `summary.json` and, for a violation,
/// `story.txt`, `finding.md` and `finding.json`. It replaces earlier ones. [TextReport] makes the text for the terminal.
public final class Reports {
    private Reports() {}

    /// Writes all of these files.
    ///
    /// @throws RecordException if the folder cannot be written to
    public static void write(
            RunDirectory directory, RunFacts facts, ReportedRun run, Guidance guidance) {
        Path file = directory.verdict();
        try {
            // A record of somebody else may have links to any file of the user.
            for (Path report :
                    List.of(
                            file,
                            directory.junit(),
                            directory.report(),
                            directory.story(),
                            directory.bugReport(),
                            directory.findingCard())) {
                if (Files.isSymbolicLink(report)) {
                    Files.delete(report);
                }
            }
            VerdictJson.write(file, run.judgement());
            QuotedSecrets.complete(directory);
            StrikeReport.of(run.history()).write(directory);
            file = directory.junit();
            String text = TextReport.of(run);
            Files.writeString(file, JUnitReport.of(run, text));
            file = directory.story();
            List<String> story = Story.linesOf(run);
            if (story.isEmpty()) {
                Files.deleteIfExists(file);
            } else {
                Files.write(file, story);
            }
            file = directory.bugReport();
            FindingCard card = FindingCard.of(run).orElse(null);
            if (card == null) {
                Files.deleteIfExists(file);
                Files.deleteIfExists(directory.findingCard());
            } else {
                Files.writeString(
                        file, BugReport.of(run, card, facts, directory, guidance.nextSteps()));
                card.write(directory);
            }
            RawFiles.mark(directory.nodes());
            file = directory.report();
            Files.writeString(file, HtmlReport.in(directory, run, text, guidance));
            // Last, because a run with a summary has a report.
            file = directory.summary();
            RunSummary.of(facts, run, directory.expected()).write(directory);
        } catch (IOException | UncheckedIOException e) {
            throw new RecordException(
                    "cannot write " + file + ": free some space or check its permissions", e);
        }
    }
}
