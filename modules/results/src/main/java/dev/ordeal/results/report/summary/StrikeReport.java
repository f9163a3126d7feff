package dev.ordeal.results.report.summary;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.reach.Reach;
import dev.ordeal.checker.reach.StrikeImpact;
import dev.ordeal.checker.reach.StrikeRecord;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.record.StoredJson;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The strikes of a run, each with what the clients saw of it: the content of `strikes.json`.
///
/// @param strikes empty if the history has no goal
public record StrikeReport(List<Reach.JudgedStrike> strikes) {
    private static final int MAX_REASONS = 3;

    public static StrikeReport of(History history) {
        if (StrikeRecord.allIn(history.nemesis()).isEmpty()) {
            // This spares a long run without faults several passes over its operations.
            return new StrikeReport(List.of());
        }
        return new StrikeReport(Reach.of(history).map(Reach::strikes).orElse(List.of()));
    }

    /// What the numbers of effective strikes do not tell.
    public List<String> remarks() {
        Map<String, Integer> uncounted = new LinkedHashMap<>();
        for (Reach.JudgedStrike judged : strikes) {
            // The advice about the pace and the rate does not apply to the strikes of probes.
            boolean isPlanned = !judged.strike().fault().isForProbe();
            if (isPlanned && judged.strike().effective() && judged.gap() != null) {
                uncounted.merge(judged.gap().sentence(), 1, Integer::sum);
            }
        }
        List<String> remarks = new ArrayList<>();
        uncounted.entrySet().stream()
                .limit(MAX_REASONS)
                .forEach(reason ->
                        remarks.add(
                                "%s of them tested nothing: %s"
                                        .formatted(
                                                reason.getValue(),
                                                Printable.line(reason.getKey()))));
        if (strikes.stream()
                .anyMatch(judged ->
                        judged.strike().impact().traffic() == StrikeImpact.Traffic.UNKNOWN)) {
            remarks.add(
                    "Ordeal could not see the nodes' own traffic, so only its own test connections show that links were hit");
        }
        return remarks;
    }

    public void write(RunDirectory directory) throws IOException {
        if (!strikes.isEmpty()) {
            Folders.replaceFile(
                    directory.path().resolve("strikes.json"),
                    Secrets.KNOWN.maskedJson(StoredJson.JSON.writeValueAsString(this)) + "\n");
        }
    }
}
