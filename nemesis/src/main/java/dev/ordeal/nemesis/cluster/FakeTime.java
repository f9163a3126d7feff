package dev.ordeal.nemesis.cluster;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Changes the wall clock that a running process sees: libfaketime, which is preloaded, reads the offset from a file. It is
/// used only where the helper cannot shift clocks, and only for systems whose nodes report their time.
///
/// For JVMs, version 0.9.10 works only with these settings; with others, timers hang, use the whole processor or follow the wall clock. A
/// rate in place of an offset makes every timer hang, so [Clocks][dev.ordeal.nemesis.cluster.live.Clocks] writes new offsets continuously.
public final class FakeTime {
    private static final List<String> SETTINGS =
            List.of(
                    "FAKETIME_NO_CACHE=1",
                    "FAKETIME_DONT_FAKE_MONOTONIC=1",
                    "FAKETIME_FORCE_MONOTONIC_FIX=0");

    /// The library makes these files, named after its process. A killed process leaves them, and they end a new one with the same id.
    private static final List<String> LEFT =
            List.of("/dev/shm/faketime_shm_", "/dev/shm/sem.faketime_sem_");

    /// The places where distributions install it; some use a folder for each architecture.
    private static final List<Path> FOLDERS =
            List.of(Path.of("/usr/lib"), Path.of("/usr/lib64"), Path.of("/usr/local/lib"));

    private FakeTime() {}

    public static Optional<Path> library() {
        return library(FOLDERS);
    }

    static Optional<Path> library(List<Path> folders) {
        return folders.stream()
                .flatMap(folder ->
                        Stream.ofNullable(folder.toFile().list())
                                .flatMap(Arrays::stream)
                                .map(name -> libraryIn(folder.resolve(name))))
                .filter(Files::exists)
                .findFirst();
    }

    private static Path libraryIn(Path folder) {
        String name = "libfaketime.so.1";
        return folder.endsWith("faketime")
                ? folder.resolve(name)
                : folder.resolve("faketime").resolve(name);
    }

    /// The file with the clock offset of the node with this directory.
    public static Path file(Path nodeDirectory) {
        return nodeDirectory.resolve("clock");
    }

    /// A command that becomes `command`, with the library loaded. The file with the offset of its clock must exist.
    public static List<String> command(Path library, Path file, List<String> command) {
        String left = LEFT.stream().map(name -> name + "$$").collect(joining(" "));
        String script = "rm -f " + left + "; exec env \"$@\"";
        List<String> under = new ArrayList<>(List.of("/bin/sh", "-c", script, "sh"));
        under.addAll(List.of("LD_PRELOAD=" + library, "FAKETIME_TIMESTAMP_FILE=" + file));
        under.addAll(SETTINGS);
        under.addAll(command);
        return under;
    }

    public static void forget(long pid) {
        for (String left : LEFT) {
            Path file = Path.of(left + pid);
            ClusterException.attempt("delete " + file, () -> Files.deleteIfExists(file));
        }
    }

    /// Sets the clock offset of the processes that read this file; negative: behind.
    public static void set(Path file, long aheadNanos) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".next");
        Files.writeString(next, text(aheadNanos));
        Files.move(next, file, ATOMIC_MOVE);
    }

    static String text(long aheadNanos) {
        return (aheadNanos < 0 ? "" : "+")
                + BigDecimal.valueOf(aheadNanos, 9).toPlainString()
                + "\n";
    }
}
