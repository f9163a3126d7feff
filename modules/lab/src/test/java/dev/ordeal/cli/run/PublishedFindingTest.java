package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.results.record.Folders;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("nightly")
final class PublishedFindingTest {
    @TempDir Path folder;
    private final StringWriter out = new StringWriter();

    private int ordeal(String arguments) {
        return VerboseOption.showingLists(Main.commandLine())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(out, true))
                .execute(arguments.replace("@", folder + "/").split(" "));
    }

    @Test
    void aCopyNamesTheDamageAndRepeatsWithoutItsRecord() throws IOException {
        assertThat(
                        ordeal(
                                "run register --cluster sim --bug ack-on-append --faults partition:leader --nodes 3 --rate 30 --time 6s --seed 1 --results @results"))
                .as("%s", out)
                .isOne();
        assertThat(ordeal("results publish @copy --finding @results/latest"))
                .as("%s", out)
                .isZero();
        Folders.delete(folder.resolve("results"));

        String finding = Files.readString(folder.resolve("copy/finding.md"));
        assertThat(finding)
                .containsPattern("lost \\d+ of \\d+ acknowledged writes")
                .contains("Faults: partition", "heartbeatTicks=", "ordeal retest regression.json")
                .doesNotContain("plan.json");
        Matcher place = Pattern.compile("`(#\\d+)` begins in line (\\d+)").matcher(finding);
        assertThat(place.find()).isTrue();
        assertThat(
                        Files.readAllLines(folder.resolve("copy/history.jsonl"))
                                .get(Integer.parseInt(place.group(2)) - 1))
                .contains("\"" + place.group(1) + "\"", "invoke");
        assertThat(ordeal("retest @copy/regression.json --results @again")).as("%s", out).isOne();
        assertThat(out.toString()).contains("still there");
    }
}
