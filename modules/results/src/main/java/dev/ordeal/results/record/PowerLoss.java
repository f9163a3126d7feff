package dev.ordeal.results.record;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// What one power failure undid on the disk of a node in virtual time: a line of the node's `power.jsonl`.
///
/// @param files those with writes that no fsync had covered
/// @param changedNames the number of creations, renames and deletions that were rolled back
public record PowerLoss(List<File> files, int changedNames) {
    static final String FILE = "power.jsonl";

    /// A file, by its name without the directory, with its size before and after.
    public record File(String name, long bytes, long bytesLeft) {
        /// A file can keep its length and lose its contents.
        private String inWords() {
            return bytes == bytesLeft
                    ? name
                    : "%s (%s of its %s bytes are left)".formatted(name, bytesLeft, bytes);
        }
    }

    @JsonIgnoreProperties(ignoreUnknown = true)
    private record Stored(long logOffset, List<File> files, int changedNames) {}

    public PowerLoss {
        files = List.copyOf(files);
    }

    /// The losses of a node, by the offset of the line about each in its log. They only explain a verdict, so a damaged file has none.
    static Map<Long, PowerLoss> byLogOffset(Path file) {
        Map<Long, PowerLoss> losses = new HashMap<>();
        try (var lines =
                StoredJson.JSON.readerFor(Stored.class).<Stored>readValues(file.toFile())) {
            for (Stored line : lines.readAll()) {
                if (line.files != null) {
                    losses.put(line.logOffset, new PowerLoss(line.files, line.changedNames));
                }
            }
            return Collections.unmodifiableMap(losses);
        } catch (IOException e) {
            return Map.of();
        }
    }

    public boolean isEmpty() {
        return files.isEmpty() && changedNames == 0;
    }

    public boolean hits(String fileName) {
        return files.stream().anyMatch(file -> file.name.equals(fileName));
    }

    public String inWords() {
        List<String> parts = new ArrayList<>(files.stream().map(File::inWords).toList());
        if (changedNames > 0) {
            parts.add("changed names: " + changedNames);
        }
        return Secrets.KNOWN.masked(String.join(", ", parts));
    }
}
