package dev.ordeal.search.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.workloads.session.ExitCode;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class HarmlessCauseTest {
    private static Observation withoutCause(ExitCode result) {
        return new Observation(result, "", "", 0, 0, Map.of(), TestMeasurements.NONE);
    }

    @Test
    void aMissingCauseExcusesNoTry() {
        assertThat(withoutCause(ExitCode.VALID).hidesNoViolation()).isTrue();
        assertThat(withoutCause(ExitCode.FAILED).hidesNoViolation()).isFalse();
        assertThat(withoutCause(ExitCode.VALID).doubted("").hidesNoViolation()).isFalse();
        assertThat(HarmlessCause.values())
                .allMatch(cause -> withoutCause(ExitCode.FAILED).excused(cause).hidesNoViolation());
    }
}
