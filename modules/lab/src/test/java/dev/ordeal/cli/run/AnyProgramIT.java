package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the faults of clocks and files on programs that were not written for them: the tutorial's store in Python, and etcd.
final class AnyProgramIT {
    @TempDir Path directory;

    private final StringWriter out = new StringWriter();

    private int ordeal(String arguments) {
        return VerboseOption.showingLists(Main.commandLine())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(out, true))
                .execute(arguments.split(" "));
    }

    private int run(String arguments) {
        return ordeal(
                "run register --rate 20 --results "
                        + directory.resolve("results")
                        + " "
                        + arguments);
    }

    /// The store without its planted bug, and with these further keys.
    private Path store(String keys) throws IOException {
        assertThat(ordeal("init --example " + directory.resolve("store")))
                .as(out.toString())
                .isZero();
        Path file = directory.resolve("store/ordeal.yaml");
        String fixed = Files.readString(file).replace("\"{data}\"]", "\"{data}\", --fixed]");
        return Files.writeString(file, fixed + keys);
    }

    private String history() throws IOException {
        return Files.readString(directory.resolve("results/latest/history.jsonl"));
    }

    @Test
    void theClocksOfPythonProcessesCanBeSet() throws IOException {
        assertThat(run("--system " + store("") + " --faults clock --time 10s --seed 1"))
                .as(out.toString())
                .isZero();
        assertThat(out.toString()).containsPattern("clock: [1-9]\\d* of \\d+ effective");
    }

    @Test
    void simulatedClocksJumpBackAndByMinutes() throws IOException {
        String faults = " --faults clock:back,clock:far-back,clock:far-ahead";
        assertThat(run("--cluster virtual --time 10s --seed 1 --system " + store("") + faults))
                .as(out.toString())
                .isZero();
        assertThat(out.toString()).containsPattern("clock: (\\d+) of \\1 effective");
        assertThat(history()).contains("clock back", "clock far-back", "clock far-ahead");
    }

    @Test
    void aStoreWithoutChecksumsIsCaughtByAFlippedBit() throws IOException {
        Path store = store("data_files: [\"*.jsonl\"]\n");
        assertThat(
                        run(
                                "--cluster virtual --faults file:flip --time 8s --keys 10 --seeds 1..20 --system "
                                        + store))
                .as(out.toString())
                .isOne();
        // The damaged value may be read, or may let a compare-and-set succeed.
        assertThat(out.toString()).containsPattern("violated: (.* read|lost update) of k\\d+");
    }

    @Test
    void etcdKeepsItsPromisesWithDamagedFiles() throws IOException {
        assertThat(
                        run(
                                "--cluster virtual --system etcd --nodes 3 --faults file --time 10s --seed 1"))
                .as(out.toString())
                .isZero();
        assertThat(history()).contains(".wal was");
    }

    @Test
    void aDescriptionWithoutDataFilesIsToldWhatToAdd() throws IOException {
        assertThat(run("--faults file --system " + store(""))).isEqualTo(254);
        assertThat(out.toString()).contains("data_files");
    }

    @Test
    void dataFilesMustBeInsideTheDataDirectory() throws IOException {
        assertThat(run("--system " + store("data_files: [\"../node.log\"]\n"))).isEqualTo(254);
        assertThat(out.toString()).contains("\"../node.log\" must be a path or a pattern");
    }
}
