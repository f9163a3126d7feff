package dev.ordeal.results.record;

import dev.ordeal.checker.commit.NodeStreams;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.CRC32;

/// The end of a run's record, `record.json`: how the run ended, and a digest of each file that the judge reads. With it, a damaged
/// file can be distinguished from a truncated one, and both from a missing one.
///
/// @param ended [#COMPLETE], or a description of the run's failure
/// @param files by their path in the run's folder
public record RecordDigests(String ended, Map<String, Digest> files) {
    public static final String COMPLETE = "complete";

    /// The beginning of the description of a failure.
    public static final String FAILED = "failed: ";

    private static final String FILE = "record.json";

    private static final int BLOCKS = 256;

    private static final int SMALLEST_BLOCK = 64;

    private static final int BUFFER_BYTES = 1 << 16;

    public RecordDigests {
        files = Collections.unmodifiableMap(new TreeMap<>(files));
    }

    /// The digest of a file at the end of the run.
    ///
    /// @param lastLine the offset of its last line
    /// @param blocks a CRC-32 of each `blockSize` bytes
    public record Digest(long size, long lastLine, int blockSize, List<Long> blocks) {
        public Digest {
            blocks = List.copyOf(blocks);
        }

        static Digest of(Path file) throws IOException {
            long size = Files.size(file);
            int blockSize = Math.clamp(size / BLOCKS + 1, SMALLEST_BLOCK, Integer.MAX_VALUE);
            return new Digest(
                    size, findLastLine(file, size), blockSize, checksums(file, size, blockSize));
        }

        State compare(Path file) throws IOException {
            long length = Files.size(file);
            List<Long> current = checksums(file, length, blockSize);
            if (length == size) {
                return blocks.equals(current) ? State.SAME : State.CHANGED;
            }
            // The last block may have lost a part.
            int whole = (int) (length / blockSize);
            if (length > size || !blocks.subList(0, whole).equals(current.subList(0, whole))) {
                return State.CHANGED;
            }
            return length > lastLine ? State.TORN : State.CUT;
        }

        /// Returns the offset after the last line break that is not the file's last byte.
        private static long findLastLine(Path file, long size) throws IOException {
            try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
                byte[] buffer = new byte[BUFFER_BYTES];
                for (long end = size - 1; end > 0; end -= BUFFER_BYTES) {
                    int length = (int) Math.min(BUFFER_BYTES, end);
                    in.seek(end - length);
                    in.readFully(buffer, 0, length);
                    for (int i = length - 1; i >= 0; i--) {
                        if (buffer[i] == '\n') {
                            return end - length + i + 1;
                        }
                    }
                }
                return 0;
            }
        }

        /// Reads the file through a small buffer, because a history may be larger than the heap.
        private static List<Long> checksums(Path file, long size, int blockSize)
                throws IOException {
            List<Long> checksums = new ArrayList<>();
            byte[] buffer = new byte[Math.min(BUFFER_BYTES, blockSize)];
            try (DataInputStream in =
                    new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
                for (long from = 0; from < size; from += blockSize) {
                    CRC32 crc = new CRC32();
                    for (long left = Math.min(blockSize, size - from);
                            left > 0;
                            left -= buffer.length) {
                        int length = (int) Math.min(buffer.length, left);
                        in.readFully(buffer, 0, length);
                        crc.update(buffer, 0, length);
                    }
                    checksums.add(crc.getValue());
                }
            }
            return checksums;
        }
    }

    public enum State {
        SAME,
        /// Only a part of its last line is missing.
        TORN,
        /// More is missing at its end.
        CUT,
        CHANGED,
        MISSING,
        /// It has no digest.
        UNKNOWN
    }

    public static void write(RunDirectory directory) {
        Map<String, Digest> files = new TreeMap<>();
        try {
            for (String file : recorded(directory)) {
                files.put(file, Digest.of(directory.path().resolve(file)));
            }
        } catch (IOException e) {
            throw new RecordException("cannot read the record in " + directory.path(), e);
        }
        write(directory, new RecordDigests(COMPLETE, files));
    }

    public static void failed(RunDirectory directory, String why) {
        write(directory, new RecordDigests(FAILED + why, Map.of()));
    }

    private static void write(RunDirectory directory, RecordDigests digests) {
        try {
            Files.writeString(
                    directory.path().resolve(FILE),
                    StoredJson.JSON.writeValueAsString(digests) + "\n");
        } catch (IOException e) {
            throw new RecordException(
                    "cannot write the end of the record in %s (%s): free some space, and then check what was recorded with ordeal check"
                            .formatted(directory.path(), e.getMessage()),
                    e);
        }
    }

    private static List<String> recorded(RunDirectory directory) {
        List<String> files = new ArrayList<>(List.of("spec.json", "history.jsonl"));
        if (Files.exists(directory.cleanStart())) {
            files.add(RunDirectory.CLEAN_START);
        }
        for (String node : directory.nodeNames()) {
            for (String stream :
                    List.of(
                            "applied.jsonl",
                            "events.jsonl",
                            NodeStreams.LOGGED,
                            NodeStreams.CLOCK_AHEAD)) {
                if (Files.exists(directory.node(node).resolve(stream))) {
                    files.add("nodes/" + node + "/" + stream);
                }
            }
        }
        return files;
    }

    /// Empty if there is none, as after a killed run.
    ///
    /// @throws RecordException if it cannot be read, so that it is damaged itself
    public static Optional<RecordDigests> read(RunDirectory directory) {
        Path file = directory.path().resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(StoredJson.JSON.readValue(file.toFile(), RecordDigests.class));
        } catch (IOException | RuntimeException e) {
            throw new RecordException(file + " is damaged", e);
        }
    }

    public State state(RunDirectory directory, String file) {
        Digest digest = files.get(file);
        Path path = directory.path().resolve(file);
        if (digest == null) {
            return State.UNKNOWN;
        }
        if (!Files.exists(path)) {
            return State.MISSING;
        }
        try {
            return digest.compare(path);
        } catch (IOException e) {
            throw new RecordException("cannot read " + path, e);
        }
    }
}
