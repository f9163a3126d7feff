package dev.ordeal.virtual.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nightly")
final class GrpcTest {
    @Test
    void callsPassCutLinksOnlyWhenTheyHeal() throws Exception {
        List<String> lines = InSimulation.output(GrpcPrograms.class, 1, "-XX:TieredStopAtLevel=1");
        assertThat(InSimulation.said(lines).get("calls"))
                .containsExactly(
                        "client: CALL 1",
                        "client: DEADLINE_EXCEEDED",
                        "client: CALL 3",
                        "client: UNAVAILABLE");
        assertThat(InSimulation.output(GrpcPrograms.class, 1, "-XX:TieredStopAtLevel=1"))
                .isEqualTo(lines);
    }
}
