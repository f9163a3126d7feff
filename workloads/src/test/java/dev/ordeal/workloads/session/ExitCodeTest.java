package dev.ordeal.workloads.session;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ExitCodeTest {
    @Test
    void abortedRunsAreOnlyNamedIfThereAreAny() {
        assertThat(ExitCode.formatAborted(0)).isEmpty();
        assertThat(ExitCode.formatAborted(1200))
                .isEqualTo(", 1,200 aborted by an error of Ordeal or its environment");
    }
}
