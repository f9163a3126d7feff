package dev.ordeal.nemesis.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;

/// The data files of a node that is down. Only regular files with one name count, and no link or mount is followed, so a fault never
/// damages a file of the host.
///
/// @param directory the node's directory on the host
record RemoteData(RemoteHost host, Path directory) {
    private static final String LIST =
            "cd \"$1\"; find data -xdev -type f -links 1 -exec stat -c '%s %n' {} +";

    /// Returns the length of each file, by its path below `data`.
    SortedMap<String, Long> listLengths() throws IOException {
        SortedMap<String, Long> lengths = new TreeMap<>();
        try (InputStream listing = host.streamScript(LIST, directory.toString())) {
            new String(listing.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> line.matches("\\d+ data/.+"))
                    .map(line -> line.split(" data/", 2))
                    .forEach(fields -> lengths.put(fields[1], Long.parseLong(fields[0])));
        }
        return lengths;
    }

    byte[] read(String file) throws IOException {
        Long length = listLengths().get(file);
        if (length == null) {
            throw new NoSuchFileException(file);
        }
        try (InputStream content = host.streamScript("cat \"$1\"", pathOf(file))) {
            byte[] bytes = content.readAllBytes();
            if (bytes.length != length) {
                throw new IOException(
                        "only %s of the %s bytes of %s were read"
                                .formatted(bytes.length, length, file));
            }
            return bytes;
        }
    }

    /// Replaces the content of a file, or creates it in a directory of the run.
    void write(String file, byte[] bytes) throws IOException {
        String script =
                """
                cd "$1"; own=$(pwd -P); cd "data/$(dirname "$2")"; name=./$(basename "$2")
                case $(pwd -P)/ in "$own"/data/*) ;; *) echo "$2 leads out of the run"; exit 1;; esac
                if [ -L "$name" ] || { [ -e "$name" ] && [ "$(stat -c %h "$name")" != 1 ]; }; then echo "$2 is a link now"; exit 1; fi
                cat > "$name"
                """;
        var _ = host.runScript(stream -> stream.write(bytes), script, directory.toString(), file);
    }

    private String pathOf(String file) {
        return directory.resolve("data").resolve(file).toString();
    }
}
