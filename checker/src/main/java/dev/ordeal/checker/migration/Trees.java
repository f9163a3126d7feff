package dev.ordeal.checker.migration;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.databind.node.ObjectNode;

/// Edits the JSON trees of older files.
public final class Trees {
    private Trees() {}

    /// Gives a field this value if it is missing or null.
    public static void setDefault(ObjectNode fields, String name, Object value) {
        if (!fields.hasNonNull(name)) {
            fields.set(name, JSON.valueToTree(value));
        }
    }
}
