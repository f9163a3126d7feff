package dev.ordeal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A user upgrades from `2361dd8d`, with a finding of the serial check, its journal, and a night. The stored files lack the pages, and
/// the fingerprints of programs outside the project.
@Tag("nightly")
final class ReleasedSerialFindingIT extends StoredProjectTests {
    private static final String LOST_UPDATE = "e138ca49d3";
    private static final String STALE_LEASE = "1a178641f2";
    private static final String RUN = "runs/20270101-151911-likes-operations-hold";

    ReleasedSerialFindingIT() {
        super("2361dd8d");
    }

    @Test
    void theKeptFindingIsStillThereUntilItIsFixed() throws Exception {
        assertThat(ordeal("retest like.json"))
                .contains("VIOLATED: still there")
                .endsWith("exit code 1");

        Path program = project().resolve("likes.py");
        String withOneCall = Files.readString(program).replace("os.path.exists(\"fixed\")", "True");
        String withTwoCalls =
                withOneCall.replace(
                        "call(f\"POST", "call(f\"GET /counters/{words[1]}\"); call(f\"POST");
        for (String fixed : List.of(withOneCall, withTwoCalls)) {
            Files.writeString(program, fixed);
            assertThat(ordeal("retest like.json --tries 4"))
                    .contains("not found again")
                    .endsWith("exit code 0");
        }

        String withoutCalls =
                withOneCall.replaceAll("call\\(f\"(GET|POST) [^\"]*\"\\)", "store(method, words)");
        Files.writeString(program, withoutCalls);
        assertThat(ordeal("retest like.json --tries 4"))
                .contains("UNDECIDED", "no call at which to disturb its pair")
                .doesNotContain("time ran out");
    }

    @Test
    void theRecordKeepsItsViolation() throws Exception {
        assertThat(ordeal("check night/" + RUN))
                .containsPattern("VIOLATED: lost update")
                .endsWith("exit code 1");
    }

    /// The search may also find another true bug: the stored program reads a request with one `recv`, and so fails under `tcp:split`.
    @Test
    void aResumedSearchReportsItsFindingOnce() throws Exception {
        assertThat(
                        ordeal(
                                "explore operations --system ordeal.yaml --shrink 0s --results night --resume --keep-going --tries 8 --seed 2026120100000001"))
                .contains(LOST_UPDATE)
                .doesNotContainPattern(
                        "found a violation, and now shrinks and repeats it: (?!store wrote to its log)")
                .endsWith("exit code 1");
    }

    @Test
    void theNextNightKnowsBothBugsAndListsAllResults() throws Exception {
        assertThat(ordeal("nightly suite.yaml --date 2026-12-02 --revision two --results night"))
                .contains("KNOWN " + LOST_UPDATE, "KNOWN " + STALE_LEASE)
                .doesNotContainPattern("NEW .*(serial|lease)");

        assertThat(project().resolve("night/index.html"))
                .content()
                .contains("2026-12-01", "2026-12-02", "20270101-151911");
        assertThat(project().resolve("night/nights/2026-12-01/index.html"))
                .content()
                .contains(LOST_UPDATE, STALE_LEASE);
    }
}
