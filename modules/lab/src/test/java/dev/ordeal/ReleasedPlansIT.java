package dev.ordeal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.ordeal.virtual.kernel.Requirements;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Replays what an earlier release ran in virtual time, with the programs and descriptions of that release. The history may differ in
/// its details. The operations, the strikes and the verdict stay.
@Tag("landing")
final class ReleasedPlansIT {
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir private Path results;

    private static Path programsOf(String release) {
        return Path.of("src/test/resources/released", release, "programs");
    }

    @Test
    void aPlanOfOneJvmMeansWhatItMeant() throws Exception {
        aPlanMeansWhatItMeant("e6e91d45", "one-jvm", 1, "VIOLATED: .*stale read of k1");
    }

    @Test
    void aPlanOfOurSimulatedServiceMeansWhatItMeant() throws Exception {
        assertReplays("270f23da", "sim", 0, "VALID: every check holds");
    }

    /// `stored-again` is the plan `virtual` of `e6e91d45`, as a later release stored it after a replay: 0.6.0 with its replay settings.
    @Tag("nightly")
    @ParameterizedTest
    @CsvSource({
        "e6e91d45, virtual, 1, VIOLATED: .*stale read of k1",
        "e6e91d45, virtual-power, 0, VALID: every check holds",
        "270f23da, virtual, 1, VIOLATED: .*stale read of k1",
        "270f23da, stored-again, 1, VIOLATED: .*stale read of k1",
        "7f742185, stored-again, 1, VIOLATED: .*stale read of k1"
    })
    void aPlanMeansWhatItMeant(String release, String run, int exitCode, String verdict)
            throws Exception {
        Requirements.whyNot().ifPresent(Assumptions::abort);
        assertReplays(release, run, exitCode, verdict);
    }

    @Tag("nightly")
    @ParameterizedTest
    @CsvSource({"270f23da, stale-read.json", "7f742185, stale-read.json", "7f742185, like.json"})
    void aRegressionFileStillFindsItsBug(String release, String file) throws Exception {
        Requirements.whyNot().ifPresent(Assumptions::abort);
        List<String> retest = List.of("retest", file, "--results=" + results);

        assertThat(NewJvm.ordeal(programsOf(release), retest))
                .contains("VIOLATED: still there")
                .endsWith("exit code 1");
    }

    private void assertReplays(String release, String run, int exitCode, String verdict)
            throws Exception {
        Path programs = programsOf(release);
        List<String> replay = List.of("replay", run + "/plan.json", "--results=" + results);

        assertThat(NewJvm.ordeal(programs, replay))
                .contains("note: an older Ordeal stored this plan")
                .containsPattern(verdict)
                .endsWith("exit code " + exitCode);

        assertSameStrikesAndOperations(results.resolve("latest"), programs.resolve(run));
    }

    static void assertSameStrikesAndOperations(Path replayed, Path released) throws IOException {
        assertSame(replayed, released, Set.of());
    }

    /// For a plan in which the build of Python decides which node fires a trigger first.
    static void assertSameButForTriggeredNodes(Path replayed, Path released) throws IOException {
        Set<Integer> atAnyNode = new HashSet<>();
        for (JsonNode strike : plan(released).path("strikes")) {
            if (strike.hasNonNull("trigger") && !strike.path("trigger").hasNonNull("node")) {
                atAnyNode.add(strike.path("id").asInt());
            }
        }
        assertSame(replayed, released, atAnyNode);
    }

    private static void assertSame(Path replayed, Path released, Set<Integer> atAnyNode)
            throws IOException {
        assertThat(strikes(replayed, atAnyNode))
                .isNotEmpty()
                .isEqualTo(strikes(released, atAnyNode));
        assertThat(plan(replayed).path("arrivals"))
                .isNotEmpty()
                .isEqualTo(plan(released).path("arrivals"));
    }

    /// The strikes that took place, with the nodes and links that they hit.
    ///
    /// @param atAnyNode the ids of strikes that wait for an event of any node. Their order and their nodes depend on the build of Python
    ///     that runs the program, so only the number of nodes is listed. Equal ones are listed once, because a late event may
    ///     come only after the load if the runner has changed
    private static List<String> strikes(Path run, Set<Integer> atAnyNode) throws IOException {
        List<String> strikes = new ArrayList<>();
        List<String> unordered = new ArrayList<>();
        for (String line : Files.readAllLines(run.resolve("history.jsonl"))) {
            JsonNode event = JSON.readTree(line).path("value");
            if (!event.path("phase").asText().equals("strike")) {
                continue;
            }
            String fault = event.path("fault").asText();
            if (atAnyNode.contains(event.path("strike").asInt())) {
                unordered.add(fault + " on " + event.path("nodes").size());
            } else {
                strikes.add(fault + event.path("nodes") + event.path("cut"));
            }
        }
        strikes.addAll(unordered.stream().distinct().sorted().toList());
        return strikes;
    }

    private static JsonNode plan(Path run) throws IOException {
        return JSON.readTree(run.resolve("plan.json").toFile());
    }
}
