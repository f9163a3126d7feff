package dev.ordeal.workloads.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.VerdictJson;
import dev.ordeal.results.record.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StoredFindingsTest {
    @TempDir private Path folder;

    @Test
    void aKeptFindingHasItsWarningsAndIsMarkedOnce() throws IOException {
        Finding stored =
                new Finding("stock", new Verdict.Valid("it adds up"), Map.of())
                        .withWarnings(List.of("it only passed after waiting"));

        Finding kept = keptInPlaceOfNotRun(keptInPlaceOfNotRun(stored));

        assertThat(kept.verdict().sentence())
                .isEqualTo("it adds up (stored finding: the check was not run again)");
        assertThat(kept.details().warnings()).containsExactly("it only passed after waiting");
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
