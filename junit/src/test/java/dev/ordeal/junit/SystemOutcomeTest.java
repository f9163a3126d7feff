package dev.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.results.record.Secrets;
import org.junit.jupiter.api.Test;

final class SystemOutcomeTest {
    @Test
    void aLineThatQuotesALogIsMasked() {
        Secrets.KNOWN.add("Ou7Tc3Me9xQz");

        assertThat(SystemOutcome.of(false, "details").withFirstLine("refused Ou7Tc3Me9xQz").text())
                .startsWith("refused ***");
    }

    @Test
    void theFailureOfAStartIsMaskedWithItsCauses() {
        Secrets.KNOWN.add("Fa7Il3Ed9xQz");
        RuntimeException plain = new IllegalStateException("no secret");
        RuntimeException quoting =
                new ClusterException("n1 ended: Fa7Il3Ed9xQz", new Exception("Fa7Il3Ed9xQz"));

        assertThat(SystemOutcome.maskFailure(plain)).isSameAs(plain);
        assertThat(SystemOutcome.maskFailure(quoting)).hasMessage("n1 ended: ***").hasNoCause();
    }
}
