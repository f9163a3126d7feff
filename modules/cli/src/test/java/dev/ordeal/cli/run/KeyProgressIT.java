package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The progress check on a service that locks some of its keys for a while. After healing, the run asks about `k1`.
final class KeyProgressIT {
    @TempDir private Path directory;

    /// @param lock its seconds, its status, and its keys
    private String run(int exitCode, String lock, String rest) throws IOException {
        DescribedService service = new DescribedService(directory);
        service.write(
                "locks.py",
                """
                name: locks
                nodes: 1
                ports: {client: 8000}
                start: [python3, locks.py, "{client}", LOCK]
                checks:
                  all count: {total: AMOUNTS, http: GET /count, wait: false}
                operations:
                  work: {http: "POST /work/{key}", fail: [503]}
                """
                                .replace("LOCK", lock)
                                .replace(
                                        "AMOUNTS",
                                        rest.contains("last:") ? "{work: 1, last: 1}" : "work")
                        + rest);
        return service.ordeal(
                exitCode,
                "run operations --time 2s --rate 30 --keys 3 --seed 1 --faults none --cluster virtual --system DIR/ordeal.yaml --results DIR/results");
    }

    @Test
    void oneKeyThatStaysLockedIsAViolation() throws IOException {
        assertThat(run(1, "9999, 503, k3", ""))
                .contains("VIOLATED: \"work of k3\" did not succeed", "(after waiting 70 min)");
        assertThat(new DescribedService(directory).ordeal(1, "check DIR/results/latest"))
                .contains("\"work of k3\" did not succeed");
    }

    /// The probe adds to the total, which was read before.
    @Test
    void aKeyThatRecoversSoonIsValidAndItsProbeIsInNoCheck() throws IOException {
        assertThat(run(0, "20, 503, k3", "")).doesNotContain("recovery was slow");
        assertThat(directory.resolve("results/latest/history.jsonl"))
                .content()
                .contains("\"f\":\"key-probe\"");
    }

    @Test
    void aKeyThatRecoversLateGetsANote() throws IOException {
        assertThat(run(0, "200, 503, k3", ""))
                .containsPattern("Note: recovery was slow: \"work of k3\" .* 2\\d\\d s after");
    }

    @Test
    void any4xxIsAnAnswer() throws IOException {
        assertThat(run(0, "9999, 423, k3", "")).doesNotContain("recovery was slow");
    }

    @Test
    void anInternalErrorIsAnAnswerOnlyIfTheObjectOfItsKeyIsGone() throws IOException {
        assertThat(run(1, "9999, 500, k3", "")).contains("\"work of k3\" did not succeed");
        run(0, "9999, 500, k3", "  look: {http: \"PUT /gone/{key}\", refused: [404]}\n");
    }

    @Test
    void aWholeKindGetsTheSameTime() throws IOException {
        assertThat(run(0, "200, 503, k1, k2, k3", "")).contains("Note: recovery was slow");
    }

    @Test
    void settleIsTheDeadline() throws IOException {
        assertThat(run(1, "200, 503, k1, k2, k3", "settle: 2m"))
                .contains("VIOLATED: \"work\" did not succeed", "(after waiting 120 s)");
    }

    @Test
    void anOperationOfTheEndGetsTheSameTime() throws IOException {
        assertThat(
                        run(
                                0,
                                "200, 503, k3",
                                "  last: {http: \"POST /work/{key}\", fail: [503], weight: 1, at: end}\n"))
                .contains("Note: recovery was slow: \"last of k3\"");
    }
}
