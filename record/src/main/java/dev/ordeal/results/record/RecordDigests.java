package dev.ordeal.results.record;

import dev.ordeal.checker.commit.NodeStreams;
import java.io.IOException;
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

    private static final String FILE = "record.json";

    private static final int BLOCKS = 256;

    private static final int SMALLEST_BLOCK = 64;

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

        static Digest of(byte[] content) {
            int size = Math.max(SMALLEST_BLOCK, content.length / BLOCKS + 1);
            int line = content.length - 1;
            while (line > 0 && content[line - 1] != '\n') {
                line--;
            }
            return new Digest(content.length, Math.max(0, line), size, blocks(content, size));
        }

        State compare(byte[] content) {
            List<Long> now = blocks(content, blockSize);
            if (content.length == size) {
                return blocks.equals(now) ? State.SAME : State.CHANGED;
            }
            // The last block may have lost a part.
            int whole = content.length / blockSize;
            boolean prefix =
                    content.length < size && blocks.subList(0, whole).equals(now.subList(0, whole));
            return !prefix ? State.CHANGED : content.length > lastLine ? State.TORN : State.CUT;
        }

        private static List<Long> blocks(byte[] content, int blockSize) {
            List<Long> blocks = new ArrayList<>();
            for (int from = 0; from < content.length; from += blockSize) {
                CRC32 crc = new CRC32();
                crc.update(content, from, Math.min(blockSize, content.length - from));
                blocks.add(crc.getValue());
            }
            return blocks;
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
                files.put(file, Digest.of(Files.readAllBytes(directory.path().resolve(file))));
            }
        } catch (IOException e) {
            throw new RecordException("cannot read the record in " + directory.path(), e);
        }
        write(directory, new RecordDigests(COMPLETE, files));
    }

    public static void failed(RunDirectory directory, String why) {
        write(directory, new RecordDigests("failed: " + why, Map.of()));
    }

    private static void write(RunDirectory directory, RecordDigests digests) {
        try {
            Files.writeString(
                    directory.path().resolve(FILE),
                    StoredJson.JSON.writeValueAsString(digests) + "\n");
        } catch (IOException e) {
            throw new RecordException(
                    "cannot write the end of the record in %s (%s): free some space"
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

    /// Empty if there is none, as in old records and those of killed runs.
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
            return digest.compare(Files.readAllBytes(path));
        } catch (IOException e) {
            throw new RecordException("cannot read " + path, e);
        }
    }
}
