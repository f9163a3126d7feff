package dev.ordeal.descriptions.yaml;

/// Helps with JSON pointers that the user wrote in another notation.
final class Pointers {
    private Pointers() {}

    /// Returns the JSON pointer for a path as JavaScript, jq or JSONPath write it: `/items/0/id` for `$.items[0].id`.
    static String suggest(String path) {
        String steps =
                path.replaceFirst("^\\$(?=[.\\[])", "")
                        .replaceAll("\\[['\"]?([^]'\"]*)['\"]?]", ".$1")
                        .replace('.', '/');
        return ("/" + steps).replaceAll("/+", "/");
    }
}
