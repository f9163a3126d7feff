package dev.ordeal.results.report.findings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.txn.Anomaly;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AnomalyMeaningsTest {
    @Test
    void eachAnomalyOfTransactionsIsExplained() {
        for (Anomaly.Kind kind : Anomaly.Kind.values()) {
            String words = new Anomaly(kind, "", List.of(), List.of()).words();
            assertThat(AnomalyMeanings.findMeaning(words)).as(words).isPresent();
        }
    }

    @Test
    void theExplanationNamesTheCodeOfTheHeadline() {
        Evidence piece =
                new Evidence(
                        "dirty write within a process",
                        "dirty write within a process (G0-process): T1 wrote",
                        List.of());
        assertThat(AnomalyMeanings.explain(piece).orElseThrow())
                .startsWith(
                        "\"Dirty write within a process\", G0-process in the literature, means that transactions overwrote")
                .endsWith("one process ran its transactions.");
    }
}
