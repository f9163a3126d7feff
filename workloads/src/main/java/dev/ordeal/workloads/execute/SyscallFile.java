package dev.ordeal.workloads.execute;

import dev.ordeal.virtual.world.SyscallCounter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Brings the numbers of a try's system calls from its JVM to the search.
final class SyscallFile {
    private static final String NAME = "syscalls.txt";

    private SyscallFile() {}

    static void write(SyscallCounter.Counts counts, Path directory) throws IOException {
        Files.writeString(
                directory.resolve(NAME),
                counts.inStart() + " " + counts.inLoad() + " " + counts.afterLoad());
    }

    static SyscallCounter.Counts read(Path directory) {
        try {
            String[] words = Files.readString(directory.resolve(NAME)).split(" ", 3);
            return new SyscallCounter.Counts(
                    Long.parseLong(words[0]), Long.parseLong(words[1]), Long.parseLong(words[2]));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
