package dev.ordeal.virtual.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.virtual.world.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a strict disk leaves, and what it answers while it fails. Each test begins with the synced files `a/state` and `b/log`.
@Tag("landing")
final class StrictDiskIT {
    @TempDir private Path directory;
    private SimulatedMachines machines;
    private Disk disk;

    @BeforeEach
    void begin() throws Exception {
        machines = new SimulatedMachines(directory, 1);
        disk = machines.world.net.host("one").disk;
        disk.makeStrict();
        shell("mkdir a b; printf old > a/state; printf log > b/log; sync");
    }

    private void shell(String script) throws Exception {
        machines.run(machines.start("one", List.of("/bin/sh", "-c", script)));
    }

    private void python(String script) throws Exception {
        String start =
                """
                import errno, os
                def attempt(call, *arguments):
                    try: print(call(*arguments) or "ok")
                    except OSError as e: print(errno.errorcode[e.errno])
                def state(flags=0): return os.open("a/state", os.O_RDWR | flags)
                """;
        machines.run(machines.start("one", List.of("python3", "-S", "-c", start + script)));
    }

    /// A zero byte is shown as `0`.
    private String content(String name) throws IOException {
        Path file = machines.own("one").resolve(name);
        return Files.exists(file) ? Files.readString(file).replace('\0', '0') : "missing";
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    printf new > n; sync n; mv n a/state; sync a       | new     |
                    printf new > n; sync n; mv n a/state; sync .       | new     |
                    printf new > n; mv n a/state; sync a/state         | new     |
                    printf new > n; mv n a/state                       | old     |
                    printf new > n; mv n a/state; sync a               | ''      | had no fsync
                    printf new > n; sync n; mv n a/state; sync b/log b | old     | synced later
                    rm a/state; sync b/log                             | old     | synced later
                    rm a/state; sync a                                 | missing |
                    rm a/state; sleep 29                               | old     | more than 5 s
                    rm a/state; sleep 31                               | missing |
                    truncate -s 1 a/state; sync b/log a                | old     | synced later
                    truncate -s 1 a/state; sync a/state                | o       |
                    rm a/state; ln b/log a/state; sync b/log           | log     |
                    rm a/state; printf new > a/state; mv a c; sync c/* | new     | synced later
                    """)
    void aSyncCoversOnlyItsOwnFileOrDirectory(String script, String left, String effect)
            throws Exception {
        shell(script);
        disk.losePower(0);

        assertThat(machines.printed).isEmpty();
        assertThat(content("a/state")).isEqualTo(left);
        assertThat(disk.strictEffects())
                .hasSize(effect == null ? 0 : 1)
                .allMatch(it -> it.contains(effect));
    }

    @Test
    void anAppendedPartMayComeBackAsZeros() throws Exception {
        shell(
                "for i in $(seq 60); do printf old > $i; done; sync; for i in $(seq 60); do printf ab >> $i; done");
        disk.losePower(0.7);

        Set<String> left = new TreeSet<>();
        for (int i = 1; i <= 60; i++) {
            left.add(content("" + i));
        }
        assertThat(left).containsExactly("old", "old00", "olda", "oldab");
    }

    @Test
    void aFileThatWasRenamedWithoutAnFsyncMayAlsoBeWhole() throws Exception {
        shell("for i in $(seq 30); do : > $i; printf new > n; mv n $i; done; sync .");
        disk.losePower(0.1);

        Set<String> left = new TreeSet<>();
        for (int i = 1; i <= 30; i++) {
            left.add(content("" + i));
        }
        assertThat(left).containsExactly("", "000", "new");
    }

    private void failAnFsync() throws Exception {
        disk.failing(true);
        python(
                """
                writer, idle = state(), state()
                os.write(writer, b"newer")
                for file in writer, writer, idle, idle: attempt(os.fsync, file)
                attempt(os.fsync, state())
                attempt(os.write, state(os.O_DSYNC), b"x")
                """);
        disk.failing(false);
    }

    @Test
    void aFailedFsyncDropsTheDirtyPagesAndTellsEachOpenDescriptorOnce() throws Exception {
        failAnFsync();
        shell("sleep 60; sync a/state; sync; cat a/state");
        disk.losePower(1);

        assertThat(machines.printed)
                .containsExactly("EIO", "ok", "EIO", "ok", "ok", "EIO", "newer");
        assertThat(content("a/state")).isEqualTo("old00");
    }

    @ParameterizedTest
    @CsvSource({
        "printf newer 1<> a/state; sync a/state, newer",
        "printf ! >> a/state; sync a/state, newer!",
        "truncate -s 2 a/state; sync a/state, ne",
        "printf ! >> a/state, old00"
    })
    void aDroppedPageIsDirtyAgainAfterAWrite(String script, String left) throws Exception {
        failAnFsync();
        shell(script);
        disk.losePower(0);

        assertThat(content("a/state")).isEqualTo(left);
    }

    @Test
    void aFullDiskTakesAWriteUpToTheEndOfABlock() throws Exception {
        disk.full(true);
        python(
                """
                file = state()
                os.read(file, 3)
                attempt(os.writev, file, [b"a", b"b" * 20000])
                attempt(os.write, file, b"c")
                os.fsync(file)
                """);
        disk.losePower(0);

        String left = content("a/state");
        assertThat(left).matches("oldab+");
        assertThat(left.length()).isIn(4096, 8192);
        assertThat(machines.printed).containsExactly("" + (left.length() - 3), "ENOSPC");
    }
}
