package dev.ordeal.cli.night;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.night.Night;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.report.files.RunSummary;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TestedLogTest {
    @TempDir Path results;

    @Test
    void theRecordsOfTriageAreNotCountedAlsoAfterAnInterruption() {
        TestedLog log = new TestedLog(Night.Tested.UNKNOWN, results);
        log.addRecord("violated", RunSummary.read(new RunDirectory(results.resolve("violated"))));
        log.addFinding("violated");
        log.addFinding("confirmed");

        assertThat(log.toTested().records()).containsExactly("confirmed", "violated");
        assertThat(log.toTested().uncounted()).containsExactly("confirmed");
        assertThat(new TestedLog(log.toTested(), results).toTested()).isEqualTo(log.toTested());
    }
}
