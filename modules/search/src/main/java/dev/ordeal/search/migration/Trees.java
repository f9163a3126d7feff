package dev.ordeal.search.migration;

import static dev.ordeal.results.record.StoredJson.JSON;

import com.fasterxml.jackson.databind.node.ObjectNode;

/// Edits the JSON trees of older files.
final class Trees {
    private Trees() {}

    /// Gives a field this value if it is missing or null.
    static void setDefault(ObjectNode fields, String name, Object value) {
        if (!fields.hasNonNull(name)) {
            fields.set(name, JSON.valueToTree(value));
        }
    }
}
