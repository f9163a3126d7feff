package dev.ordeal.search.guided;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.results.site.SearchPage;
import dev.ordeal.search.migration.ShardMigration;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// What one shard of a search stores for `merge`: its summary, and beside the fields of that its page.
///
/// @param page null if the search has left none
public record SearchShard(SearchSummary summary, @Nullable SearchPage page) {
    private static final String PAGE = "page";

    /// Of a search that has ended in this directory.
    public static SearchShard of(SearchSummary summary, Path directory) {
        return new SearchShard(summary, SearchPage.read(directory).orElse(null));
    }

    public JsonNode toJson() {
        ObjectNode json = StoredJson.JSON.valueToTree(summary);
        return json.set(PAGE, StoredJson.JSON.valueToTree(page));
    }

    /// Reads what [#toJson] has written, in any version.
    public static SearchShard fromJson(JsonNode stored) {
        ObjectNode json = StoredJson.JSON.convertValue(stored.deepCopy(), ObjectNode.class);
        ShardMigration.migrate(json);
        return new SearchShard(
                StoredJson.JSON.convertValue(json, SearchSummary.class),
                json.hasNonNull(PAGE)
                        ? StoredJson.JSON.convertValue(json.get(PAGE), SearchPage.class)
                        : null);
    }
}
