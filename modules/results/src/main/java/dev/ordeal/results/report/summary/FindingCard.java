package dev.ordeal.results.report.summary;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.ordeal.applicationchecks.serial.Anomaly;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.OffendingRows;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.results.report.ReportedRun;
import dev.ordeal.results.report.cause.Cause;
import dev.ordeal.results.report.cause.Explanation;
import dev.ordeal.results.report.findings.Findings;
import dev.ordeal.results.report.findings.NamedInSentence;
import dev.ordeal.results.report.requests.RequestLanes;
import dev.ordeal.results.report.requests.RequestReport;
import dev.ordeal.results.report.requests.RowTable;
import dev.ordeal.results.report.requests.SerialEpisode;
import dev.ordeal.results.report.words.Descriptions;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What the first screen of a report shows of a violation. The page of a search draws the same from the run's `finding.json`.
///
/// @param sentence without the rows that the table has
/// @param table the offending rows; without traced calls, the operations of the evidence
/// @param damage the wrong field, and the call that a race wrote it with or else the pair. Findings that agree in it are shown as one bug. Empty if it is unknown
public record FindingCard(
        String system,
        String sentence,
        @Nullable RowTable table,
        Cause cause,
        RequestLanes.@Nullable Page requests,
        String damage) {
    private static final int MAX_OPERATIONS = 4;

    public static Optional<FindingCard> of(ReportedRun run) {
        return run.explanation()
                .map(explained ->
                        new FindingCard(
                                run.facts().map(RunFacts::system).orElse(""),
                                sentence(run),
                                explained
                                        .offendingRows()
                                        .or(() -> operations(run, explained))
                                        .orElse(null),
                                explained.cause(),
                                run.requestLanes()
                                        .map(lanes -> lanes.page().withoutFolded())
                                        .orElse(null),
                                damage(explained.requests())));
    }

    private static String damage(RequestReport requests) {
        Anomaly anomaly = requests.trail().serialEpisode().map(SerialEpisode::anomaly).orElse(null);
        if (anomaly == null) {
            return "";
        }
        if (anomaly.onlyLacksEffects()) {
            return String.join(" and ", anomaly.missingEffects()) + " in " + anomaly.pair();
        }
        Optional<String> call = requests.lanes().flatMap(lanes -> lanes.conflicts.damagingCall());
        if (anomaly.damagesData() && call.isPresent()) {
            return anomaly.damagedField() + " through " + call.get();
        }
        // The variants of one race have one cause. Two faults of one request may have two.
        return requests.trail().isRace() ? anomaly.damagedField() + " in " + anomaly.pair() : "";
    }

    public static Evidence evidence(ReportedRun run) {
        return run.violation().orElseThrow().evidence();
    }

    /// The verdict's sentence, in which a count stands for the rows that it quotes.
    public static String sentence(ReportedRun run) {
        String headline = Findings.headline(run.judgement());
        return run.explanation().isEmpty()
                ? headline
                : Summary.withoutRows(headline, run.judgement());
    }

    public static String sentence(Finding finding, Evidence evidence) {
        OffendingRows rows = evidence.rows();
        return rows == null
                ? evidence.sentence()
                : Printable.line(finding.check() + ": " + rows.seen());
    }

    private static Optional<RowTable> operations(ReportedRun run, Explanation explained) {
        NamedInSentence named = explained.violation().named;
        List<Integer> indexes = named.operations(MAX_OPERATIONS);
        if (indexes.isEmpty()
                || (run.requestLanes().isPresent() && !explained.requests().hasReplicas())) {
            return Optional.empty();
        }
        int skipped = named.operations().size() - indexes.size();
        return Optional.of(
                new RowTable(
                        List.of("called", "by", "node", "operation", "outcome"),
                        indexes.stream()
                                .map(run.history()::operation)
                                .map(operation ->
                                        List.of(
                                                Descriptions.at(operation.invokedNanos()),
                                                run.data().caller(operation.process()),
                                                Objects.toString(operation.node(), ""),
                                                "#"
                                                        + operation.index()
                                                        + " "
                                                        + Descriptions.what(operation),
                                                Descriptions.outcome(operation)))
                                .toList(),
                        skipped));
    }

    public void write(RunDirectory directory) throws JsonProcessingException {
        StoredJson.write(
                directory.findingCard(),
                StoredJson.JSON.readTree(
                        Secrets.KNOWN.maskedJson(StoredJson.JSON.writeValueAsString(this))));
    }
}
