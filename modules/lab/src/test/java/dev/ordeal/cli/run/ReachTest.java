package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests what single simulated runs of our own service say about their reach.
@Tag("landing")
final class ReachTest {
    @TempDir Path results;

    private List<String> ordeal(String line) {
        StringWriter out = new StringWriter();
        VerboseOption.showingLists(Main.commandLine())
                .setOut(new PrintWriter(out, true))
                .execute((line + " --results " + results).split(" "));
        return out.toString().lines().toList();
    }

    /// `-Dordeal.runs=200` measures the share of undecided runs.
    @Test
    void theCorrectServiceIsValidUnderEightKindsOfFault() {
        Integer runs = Integer.getInteger("ordeal.runs");
        // In these runs a damaged disk takes a node away for good.
        IntStream seeds = runs == null ? IntStream.of(5, 15, 98) : IntStream.rangeClosed(1, runs);
        String run =
                "run register --cluster sim --faults partition,kill,pause,clock,power,network,disk,membership --nodes 3 --rate 15 --time 15s --seed ";
        assertThat(
                        seeds.mapToObj(seed -> seed + " " + ordeal(run + seed).getLast())
                                .filter(line -> !line.contains(" VALID: ")))
                .isEmpty();
    }

    @Test
    void aCheckThatComparedNothingIsNotListedAsHolding() {
        List<String> lines =
                ordeal(
                        "run register --cluster sim --load plain --fixed-keys --nodes 3 --time 2s --seed 1");

        assertThat(lines)
                .anyMatch(line -> line.matches(".*not exercised +repeated answers.*0 repetitions"));
        assertThat(lines.getLast()).startsWith("VALID").doesNotContain("repeated answers");
    }
}
