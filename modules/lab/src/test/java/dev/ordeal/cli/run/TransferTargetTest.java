package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests which nodes a run asks to take over the leadership.
final class TransferTargetTest {
    @Test
    @Tag("nightly")
    void noTransferGoesToANodeThatStaysDownOnADamagedDisk(@TempDir Path results)
            throws IOException {
        String command =
                "run register --cluster sim --nodes 3 --rate 15 --time 15s --seed 2027010200000004"
                        + " --faults partition,kill,pause,clock,power,network,disk,membership --results "
                        + results;
        StringWriter printed = new StringWriter();
        PrintWriter out = new PrintWriter(printed);

        int exitCode = Main.commandLine().setOut(out).setErr(out).execute(command.split(" "));

        assertThat(exitCode).as(printed.toString()).isZero();
        List<String> history = Files.readAllLines(results.resolve("latest/history.jsonl"));
        assertThat(history).anyMatch(line -> line.contains("n3 stays down"));
        assertThat(history)
                .filteredOn(line -> line.contains("\"transfers-leadership\""))
                .isNotEmpty()
                .noneMatch(line -> line.contains("\"n3\""));
    }
}
