package dev.ordeal.nemesis.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.nemesis.helper.HelperProcess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/// A helper that works on the files of a directory in a container or on another host, as root. `files.c` describes the requests.
public record FileServer(HelperProcess helper, Archives archives) implements AutoCloseable {
    private static final int CLOCK_READINGS = 5;

    /// Copies whole trees to and from the served directory.
    public interface Archives {
        /// Unpacks a tar archive in the served directory.
        void unpack(byte[] archive) throws IOException;

        /// Returns a tar archive of the contents of a subdirectory.
        InputStream pack(String directory) throws IOException;
    }

    /// A regular file in a listing.
    record Listed(String path, long size, long modifiedNanos) {}

    /// The regular files that are directly in a directory; none if it is missing.
    List<Listed> list(String directory) throws IOException {
        return Stream.of(helper.ask("list ./" + directory).split(" ", -1))
                .filter(entry -> !entry.isEmpty())
                .map(entry -> entry.split(":", -1))
                .map(fields ->
                        new Listed(
                                Path.of(
                                                directory,
                                                new String(
                                                        HexFormat.of().parseHex(fields[0]), UTF_8))
                                        .toString(),
                                Long.parseLong(fields[1]),
                                Long.parseLong(fields[2])))
                .filter(file -> !file.path.contains("\n"))
                .toList();
    }

    /// Some bytes from this offset on; none at the end of the file.
    byte[] read(String file, long offset) throws IOException {
        return HexFormat.of().parseHex(helper.ask("read %s ./%s".formatted(offset, file)));
    }

    public boolean exists(String path) throws IOException {
        return helper.ask("exists ./" + path).equals("1");
    }

    public void remove(String file) throws IOException {
        helper.ask("remove ./" + file);
    }

    /// Deletes everything in a directory, and returns the number of files.
    public int empty(String directory) throws IOException {
        return Integer.parseInt(helper.ask("empty ./" + directory));
    }

    public void openToAllUsers() throws IOException {
        helper.ask("open");
    }

    /// Gives all files to the owner of the mounted directory.
    public void giveBack() throws IOException {
        helper.ask("give-back");
    }

    /// How far the monotonic clock of the helper's machine is ahead of ours; exactly 0 if they may be the same clock.
    public long monotonicAheadNanos() throws IOException {
        long atLeast = Long.MIN_VALUE;
        long atMost = Long.MAX_VALUE;
        for (int i = 0; i < CLOCK_READINGS; i++) {
            long asked = System.nanoTime();
            long reading = Long.parseLong(helper.ask("monotonic"));
            atLeast = Math.max(atLeast, reading - System.nanoTime());
            atMost = Math.min(atMost, reading - asked);
        }
        return atLeast <= 0 && 0 <= atMost ? 0 : atLeast + (atMost - atLeast) / 2;
    }

    @Override
    public void close() {
        helper.close();
    }
}
