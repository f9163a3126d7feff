package dev.ordeal.workloads.campaign;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.NumberedPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// What one shard of a campaign found: a file that `ordeal merge` reads together with those of the other shards.
///
/// @param work all work of the campaign, which is the same in every shard of it
@JsonIgnoreProperties(ignoreUnknown = true)
public record ShardFile(String command, Shard shard, JsonNode work, JsonNode results) {
    /// What the names of these files look like.
    public static final String NAME = ".+-\\d+-of-\\d+\\.json";

    /// The envelope is the same in all versions, except that the first has no such field. Whoever reads the results migrates them.
    private static final int VERSION = 4;

    private static final String VERSION_FIELD = "formatVersion";

    public static ShardFile of(String command, Shard shard, Object work, Object results) {
        return new ShardFile(command, shard, JSON.valueToTree(work), JSON.valueToTree(results));
    }

    /// Writes the file into a folder. A reader never finds a part of it. An earlier result of the same shard moves to `earlier/`, under a name that
    /// `merge` reads only if it is given that file.
    ///
    /// @param title the beginning of its name, the same for all shards of the campaign
    public Path write(Path folder, String title) throws IOException {
        Files.createDirectories(folder);
        String name = "%s-%s-of-%s".formatted(title, shard.number(), shard.of());
        Path file = folder.resolve(name + ".json");
        if (Files.exists(file)) {
            NumberedPaths earlier =
                    new NumberedPaths(
                            Files.createDirectories(folder.resolve("earlier")),
                            name,
                            ".earlier.json");
            Files.copy(file, earlier.get(earlier.findNextNumber()));
        }
        ObjectNode json = JSON.createObjectNode().put(VERSION_FIELD, VERSION);
        json.setAll(JSON.<ObjectNode>valueToTree(this));
        Folders.replaceFile(file, json.toString());
        return file;
    }

    /// Reads a file.
    ///
    /// @throws IOException if it cannot be read, or was not written by [#write]
    public static ShardFile read(Path file) throws IOException {
        try {
            ObjectNode json = JSON.readValue(file.toFile(), ObjectNode.class);
            int version = json.path(VERSION_FIELD).asInt(1);
            if (version > VERSION) {
                throw new IOException(
                        "%s: a newer Ordeal wrote this, in version %s of the format; this one reads up to version %s"
                                .formatted(file, version, VERSION));
            }
            return JSON.readerFor(ShardFile.class)
                    .with(
                            DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                            DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                    .readValue(json);
        } catch (JsonProcessingException e) {
            throw new IOException(file + " is not the result of a shard", e);
        }
    }

    public <T> T work(Class<T> type) {
        return JSON.convertValue(work, type);
    }

    public <T> T results(Class<T> type) {
        return JSON.convertValue(results, type);
    }
}
