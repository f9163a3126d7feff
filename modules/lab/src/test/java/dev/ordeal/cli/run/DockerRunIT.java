package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests whole runs on containers. Needs the profile `-Pdocker`, and fails without a Docker engine.
@Tag("docker")
final class DockerRunIT {
    @TempDir Path results;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int run(String... more) {
        Stream<String> always =
                Stream.of(
                        "run",
                        "register",
                        "--cluster",
                        "docker",
                        "--nodes",
                        "3",
                        "--results",
                        results.toString());
        String[] arguments = Stream.concat(always, Stream.of(more)).toArray(String[]::new);
        return VerboseOption.showingLists(Main.commandLine())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
    }

    @Test
    void correctClusterIsValidUnderFaults() {
        assertThat(
                        run(
                                "--time",
                                "10s",
                                "--seed",
                                "3",
                                "--faults",
                                "partition:leader,kill:leader,pause:one,clock"))
                .as(out + "\n" + err)
                .isZero();
        assertThat(out.toString()).contains("VALID: ", "took effect");
    }

    @Test
    @Tag("nightly")
    void plantedBugIsFound() {
        assertThat(
                        run(
                                "--time",
                                "15s",
                                "--seed",
                                "5",
                                "--rate",
                                "300",
                                "--keys",
                                "3",
                                "--faults",
                                "partition:one",
                                "--bug",
                                "follower-read"))
                .as(out + "\n" + err)
                .isEqualTo(1);
        assertThat(out.toString()).contains("VIOLATED: ");
    }
}
