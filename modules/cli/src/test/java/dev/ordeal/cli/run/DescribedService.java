package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.nemesis.virtual.LinuxCluster;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Assumptions;

/// A directory with a program from this package's resources and its description.
record DescribedService(Path directory) {
    void write(String program, String description) throws IOException {
        LinuxCluster.whyNot().ifPresent(Assumptions::abort);
        try (InputStream source = Objects.requireNonNull(getClass().getResourceAsStream(program))) {
            Files.write(directory.resolve(program), source.readAllBytes());
        }
        Files.writeString(directory.resolve("ordeal.yaml"), description);
    }

    /// Runs a command, in which `DIR` stands for the directory, and returns what it printed.
    String ordeal(int exitCode, String arguments) {
        StringWriter printed = new StringWriter();
        PrintWriter out = new PrintWriter(printed, true);
        int code =
                VerboseOption.showingLists(Main.commandLine())
                        .setOut(out)
                        .setErr(out)
                        .execute(arguments.replace("DIR", directory.toString()).split(" "));
        assertThat(code).as("%s", printed).isEqualTo(exitCode);
        return printed.toString();
    }
}
