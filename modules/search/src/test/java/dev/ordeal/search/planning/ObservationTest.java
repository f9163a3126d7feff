package dev.ordeal.search.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.workloads.session.ExitCode;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ObservationTest {
    /// The summary groups tries by their cause, and names one plan for each group.
    @Test
    void aRerunBehindAKnownBugKeepsItsOwnResultAndCause() {
        Observation rerun =
                new Observation(
                        ExitCode.FAILED,
                        "no start",
                        "n1 did not start",
                        0,
                        0,
                        Map.of(),
                        TestMeasurements.NONE);

        Observation reported = rerun.behindKnownBug();

        assertThat(reported.result()).isEqualTo(ExitCode.FAILED);
        assertThat(reported.cause()).isEqualTo("no start");
        assertThat(reported.sentence()).contains("already known").endsWith("n1 did not start");
    }
}
