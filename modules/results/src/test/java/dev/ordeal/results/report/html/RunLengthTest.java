package dev.ordeal.results.report.html;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.report.LoggedRun;
import dev.ordeal.results.report.ReportedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RunLengthTest {
    /// The plan of a [LoggedRun] has 5 s.
    @Test
    void theHeadingAndTheBannerSayThatARunTookLongerAndWhy(@TempDir Path folder)
            throws IOException {
        LoggedRun run = new LoggedRun(folder).withStaleRead();
        run.nemesis(90, "phase", "'phase':'load'");
        ReportedRun asPlanned = run.report("virtual", "linearizable register");
        RunFacts facts = asPlanned.facts().orElseThrow();
        assertThat(RunLength.describe(asPlanned.data(), facts)).isEqualTo("5 s");
        assertThat(RunLength.explain(asPlanned.data(), facts)).isEmpty();

        run.nemesis(
                25_099,
                "load",
                "'planned':5000000000,'lasted':25000000000,'reason':'faults were late'");
        run.nemesis(25_100, "phase", "'phase':'heal'");
        run.endingAt(35_100).report("virtual", "linearizable register");
        assertThat(Files.readString(run.directory.report()))
                .contains(
                        "faults, 35.1 s (5 s planned)</p>",
                        "<li>The run took 35.1 s, not 5 s: the load went on for another 20.0 s, because Ordeal waits for its own test requests",
                        "; the recovery and the final reads took 10.0 s.</li>");
    }
}
