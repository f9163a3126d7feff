package dev.ordeal.results.record;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/// The JSON files that later versions of Ordeal must open. Their first field is the version of their format, which
/// docs/reference/compatibility.md lists. Increase [#VERSION] only together with a step in the package `migration`.
public final class StoredJson {
    /// Ignores fields that only later versions know.
    public static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private static final String FIELD = "formatVersion";

    static final int VERSION = 8;

    private StoredJson() {}

    /// Replaces the file at once: readers find the old content or the new one.
    ///
    /// @throws RecordException if it cannot be written
    public static void write(Path file, Object content) {
        ObjectNode json = JSON.createObjectNode().put(FIELD, VERSION);
        json.setAll(JSON.<ObjectNode>valueToTree(content));
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Folders.replaceFile(file, json.toPrettyString() + "\n");
        } catch (IOException e) {
            throw new RecordException(
                    "cannot write " + file + " (" + RunDirectory.reason(e) + "): free some space",
                    e);
        }
    }

    /// Reads a file whose format needs no migration.
    ///
    /// @param damaged what to say of a file that has something else
    /// @throws RecordException if it cannot be read, or if a newer version of Ordeal wrote it in a format that this one does not know
    public static <T> T read(Path file, Class<T> type, String damaged) {
        return read(file, type, damaged, json -> {});
    }

    /// The same for a file whose tree a migration first gives today's form.
    public static <T> T read(
            Path file, Class<T> type, String damaged, Consumer<JsonNode> migration) {
        try {
            JsonNode json = JSON.readTree(Files.readString(file));
            if (!json.isObject()) {
                throw new RecordException(file + ": this is not a JSON object");
            }
            int version = json.path(FIELD).asInt(VERSION);
            if (version > VERSION) {
                throw new RecordException(
                        "%s: a newer Ordeal wrote this, in version %s of the format; this one reads up to version %s"
                                .formatted(file, version, VERSION));
            }
            migration.accept(json);
            return JSON.treeToValue(json, type);
        } catch (JsonProcessingException e) {
            String problem = e.getOriginalMessage().lines().findFirst().orElse("");
            throw new RecordException(file + " " + damaged + ": " + problem, e);
        } catch (IOException e) {
            throw new RecordException(
                    "cannot read " + file + " (" + RunDirectory.reason(e) + ")", e);
        }
    }

    /// Empty if there is no such file.
    public static <T> Optional<T> find(Path file, Class<T> type) {
        return find(file, type, json -> {});
    }

    /// The same for a file whose tree a migration first gives today's form.
    public static <T> Optional<T> find(Path file, Class<T> type, Consumer<JsonNode> migration) {
        return Files.exists(file)
                ? Optional.of(read(file, type, "is damaged", migration))
                : Optional.empty();
    }
}
