package dev.ordeal.virtual.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a loss of power leaves of the files of a program.
@Tag("landing")
@Timeout(120)
final class PowerIT {
    private static final int PAGE = 4096;

    @TempDir private Path folder;
    private SimulatedMachines machines;

    @BeforeEach
    void begin() {
        machines = new SimulatedMachines(folder, 1);
    }

    private void run(String machine, String... command) throws IOException, InterruptedException {
        machines.run(machines.start(machine, List.of(command)));
    }

    private void writes(String way) throws IOException, InterruptedException {
        String program = Path.of("src/test/python/power.py").toAbsolutePath().toString();
        run("one", "python3", "-B", "-S", program, way);
    }

    private void losePower(double kept) {
        var _ = machines.world.net.host("one").disk.losePower(kept);
    }

    /// The first byte of each page.
    private String pages() throws IOException {
        byte[] bytes = Files.readAllBytes(machines.own("one").resolve("data"));
        StringBuilder pages = new StringBuilder();
        for (int at = 0; at < bytes.length; at += PAGE) {
            pages.append(bytes[at] == 0 ? '0' : (char) bytes[at]);
        }
        return pages.toString();
    }

    /// A letter for each page that is left: old, new, or zeros.
    @ParameterizedTest
    @CsvSource({
        "writable_later, on",
        "remapped, oo",
        "grown, oo0n0",
        "unmapped, no",
        "old_in_memory, no",
        "old_when_the_power_goes, nn",
        "young_in_memory, oo",
        "only_begun, oo",
        "private_copy, oo",
        "one_descriptor_syncs, no",
        "cut_and_written_through, n",
        "one_write_syncs, oon",
        "all_synced, no",
        "hole, oo",
        "cut_by_openat2, oo",
        "cut_by_its_descriptor, oo",
        "renamed_behind_a_link, ''",
        "only_its_later_name, n",
        "failed_renames, oo",
        "exchanged, oo",
        "exchanged_before_its_sync, n",
        "folders_exchanged, nn",
        "synced_in_memory, oo",
        "link_replaced, oo"
    })
    void exactlyWhatWasSyncedIsLeft(String way, String left)
            throws IOException, InterruptedException {
        writes(way);
        losePower(0);

        assertThat(machines.printed).isEmpty();
        assertThat(pages()).isEqualTo(left);
    }

    @Test
    void whatTheDiskCouldNotUndoIsRefusedAndNamed() throws IOException, InterruptedException {
        writes("unknown_ways");

        assertThat(machines.printed)
                .containsExactly(
                        "ordeal: unsupported system call renameat2 (RENAME_WHITEOUT): returned EINVAL",
                        "ordeal: unsupported system call openat (O_TMPFILE for files that get a name later): returned EOPNOTSUPP",
                        "ordeal: unsupported system call openat (file names must be UTF-8, and beyond ASCII Ordeal needs a locale such as LC_ALL=C.UTF-8): returned EILSEQ");
    }

    @Test
    void aFileThatCouldNotBeMadeAnewIsNotCut() throws IOException, InterruptedException {
        String again =
                "import os; os.open('data', os.O_WRONLY | os.O_CREAT | os.O_EXCL | os.O_TRUNC)";
        run("one", "/bin/sh", "-c", "echo kept > data; sync data");
        run("one", "python3", "-S", "-c", again);
        losePower(1);

        assertThat(machines.own("one").resolve("data")).hasContent("kept");
    }

    @Test
    void sharedMemoryOutlivesProgramsAndAFullDiskButNoLossOfPower()
            throws IOException, InterruptedException {
        machines.world.net.host("one").disk.full(true);
        run(
                "one",
                "/bin/sh",
                "-c",
                "cd /dev/shm; mkdir a; echo kept > a/b; mv a c; ln -s c d; sync");
        run("one", "/bin/cat", "/dev/shm/d/b");
        losePower(1);
        run("one", "/bin/ls", "-A", "/dev/shm");

        assertThat(machines.printed).containsExactly("kept");
    }

    @Test
    void aDeletedPipeDoesNotReturnAsAFolder() throws IOException, InterruptedException {
        run("one", "/bin/sh", "-c", "mkfifo pipe; sync .; rm pipe");
        losePower(0);

        assertThat(machines.own("one")).isEmptyDirectory();
    }

    @Test
    void filesThatLinksAndDotsLeadToAreNotOfItsDisk() throws IOException, InterruptedException {
        Path outside = Files.writeString(folder.resolve("outside"), "first");
        Path neighbour = Files.createDirectories(machines.own("two")).resolve("data");
        Files.writeString(neighbour, "first");
        machines.neighbours.put(Path.of("/tmp/two"), machines.own("two"));
        run(
                "one",
                "/bin/sh",
                "-c",
                "ln -s %s link; sync .; echo > link; echo > ../two/data".formatted(outside));
        Files.writeString(outside, "second");
        Files.writeString(neighbour, "second");
        losePower(0);

        assertThat(outside).hasContent("second");
        assertThat(neighbour).hasContent("second");
    }
}
