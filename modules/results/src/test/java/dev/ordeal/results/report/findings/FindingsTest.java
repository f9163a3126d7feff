package dev.ordeal.results.report.findings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Verdict;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class FindingsTest {
    @Test
    void aSampleOfTheEvidenceHasEachKindAndKeepsTheOrder() {
        List<Evidence> pieces =
                Stream.of("a1", "a2", "a3", "a4", "b1", "b2", "b3", "c1")
                        .map(name -> new Evidence(name.substring(0, 1), name, List.of()))
                        .toList();
        Finding finding = new Finding("check", new Verdict.Violated("a1", pieces), Map.of());

        assertThat(Findings.sampleEvidence(finding, 4))
                .extracting(Evidence::sentence)
                .containsExactly("a1", "a2", "b1", "c1");
        assertThat(Findings.sampleEvidence(finding, 20)).isEqualTo(pieces);
    }
}
