package dev.ordeal.virtual.agent;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class DecodingTest {
    /// The decoders run in the threads of simulated JVMs, where a look at the clock or a random number would change stored plans.
    @Test
    void decodingDoesNotChangeARun() throws Exception {
        var said = InSimulation.said(InSimulation.output(DecodedPrograms.class, 1));
        assertThat(said.get("decoded")).hasSizeGreaterThan(20).isEqualTo(said.get("plain"));
    }
}
