package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.NewJvm;
import dev.ordeal.descriptions.fetch.Commands;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The example tickets, with the commands of its section in the README. An engine builds the images.
@Tag("docker")
@Timeout(1800)
final class TicketsIT {
    private static final Path EXAMPLES = Path.of(System.getProperty("ordeal.home"), "examples");

    /// `.ci/base-image` makes it where no registry answers.
    private static final String LOCAL_BASE = "ordeal-base:bookworm";

    @TempDir private Path folder;

    private String runWith(String fixes, String fault) throws Exception {
        String prefix = "FIXES=" + fixes + " ordeal ";
        String line =
                Files.readAllLines(EXAMPLES.resolve("README.md")).stream()
                        .filter(each -> each.startsWith(prefix) && each.contains(fault))
                        .findFirst()
                        .orElseThrow();
        var _ = Commands.run(List.of("cp", "-r", EXAMPLES + "/tickets/.", "."), folder);
        boolean hasLocalBase =
                !Commands.run(List.of("docker", "images", "-q", LOCAL_BASE), folder).isEmpty();
        return NewJvm.ordeal(
                folder,
                Map.of(
                        "FIXES",
                        fixes,
                        "BASE_IMAGE",
                        hasLocalBase ? LOCAL_BASE : "debian:bookworm-slim"),
                List.of(line.substring(prefix.length()).split(" ")));
    }

    @Tag("benchmark")
    @Test
    void aSeatIsSoldTwiceWithoutTheLock() throws Exception {
        assertThat(runWith("key", "disk:slow"))
                .contains("VIOLATED: one order for a seat")
                .containsSubsequence(
                        "No cause was tested",
                        "FROM box_event",
                        "FROM box_event",
                        "COMMIT ⇒ COMMIT",
                        "COMMIT ⇒ COMMIT")
                .endsWith("exit code 1");
    }

    @Tag("benchmark")
    @Test
    void aLostAnswerChargesTwiceWithoutTheKey() throws Exception {
        assertThat(runWith("lock", "outside:lost"))
                .containsSubsequence(
                        "VIOLATED: charged once",
                        "POST /charges",
                        "(never received)",
                        "POST /charges")
                .endsWith("exit code 1");
    }

    @Test
    void bothFixesHoldUnderTheSameFaults() throws Exception {
        assertThat(runWith("lock,key", "outside:lost")).endsWith("exit code 0");
        assertThat(folder.resolve("results/latest/nodes/outside.jsonl"))
                .content()
                .contains("\"replayed\":true");
    }

    @Test
    void theFixedApplicationIsValidAlthoughJobsAreLost() throws Exception {
        assertThat(runWith("lock,key", "kill:worker"))
                .contains("VALID: every check holds")
                .endsWith("exit code 0");
        assertThat(folder.resolve("results/latest/nodes/outside.jsonl"))
                .content()
                .contains("\"from\":\"collector\"")
                .doesNotContain("\"toPort\":80,");
    }
}
