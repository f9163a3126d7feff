package dev.ordeal.workloads.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.VerdictJson;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.report.findings.Findings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StoredFindingsTest {
    private static final Finding STOCK =
            new Finding("stock", new Verdict.Valid("it adds up"), Map.of());

    @TempDir private Path folder;

    @Test
    void aKeptFindingHasItsBoundsAndIsMarkedOnce() throws IOException {
        Finding stored = STOCK.withBound(Bound.Kind.LATE_WORK, "it only passed after waiting");

        Finding kept = keptInPlaceOfNotRun(keptInPlaceOfNotRun(stored));

        assertThat(kept.verdict().sentence())
                .isEqualTo("it adds up (stored finding: the check was not run again)");
        assertThat(kept.bounds()).isEqualTo(stored.bounds());
    }

    @ParameterizedTest
    @CsvSource({"6, valid, 1", "7, undecided, 0"})
    void onlyARecordFromBeforeBoundsKeepsItsVerdictAgainstADoubt(
            int format, String label, int warnings) throws IOException {
        Judgement kept = keptFromRecord(format, STOCK.withDoubt("it waited"));

        assertThat(kept.verdict().label()).isEqualTo(label);
        assertThat(kept.findings().getFirst().details().warnings()).hasSize(warnings);
    }

    @Test
    void anOldWarningIsNotRepeatedAsABound() throws IOException {
        Judgement kept = keptFromRecord(6, STOCK.withBound(Bound.Kind.LATE_WORK, "it waited"));

        assertThat(Findings.listLimits(kept)).containsExactly("Warning: it waited");
    }

    private Judgement keptFromRecord(int format, Finding today) throws IOException {
        RunDirectory directory = new RunDirectory(folder);
        Files.writeString(directory.spec(), "{\"formatVersion\": " + format + "}");
        Files.writeString(
                directory.verdict(),
                """
                {"findings": [{"check": "stock", "verdict": "valid", "sentence": "it adds up", "details": {"warnings": ["it waited"]}}]}
                """);
        return StoredFindings.keepOldVerdict(directory, new Judgement(List.of(today)));
    }

    private Finding keptInPlaceOfNotRun(Finding stored) throws IOException {
        RunDirectory directory = new RunDirectory(folder);
        Files.writeString(
                directory.verdict(), VerdictJson.toJson(new Judgement(List.of(stored))).toString());
        Finding notRun =
                Finding.undecided(
                        "stock", UndecidedReason.NOT_RUN, new Verdict.Undecided("it is foreign"));
        return StoredFindings.keep(directory, new Judgement(List.of(notRun)), false)
                .findings()
                .getFirst();
    }
}
