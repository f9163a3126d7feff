package dev.ordeal.descriptions.isolation;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/// An entry of a service's `volumes`.
///
/// @param source a path of this machine or the name of a volume; empty for an anonymous volume or a tmpfs
/// @param relabels whether Docker would change the SELinux labels of the source, even if it is read-only
record Mount(boolean isBind, String source, String target, boolean isReadOnly, boolean relabels) {
    static Mount of(JsonNode entry) {
        if (entry.isObject()) {
            return new Mount(
                    entry.path("type").asText().equals("bind"),
                    entry.path("source").asText(),
                    entry.path("target").asText(),
                    entry.path("read_only").asBoolean(),
                    entry.path("bind").has("selinux"));
        }
        String[] parts = entry.asText().split(":", 3);
        if (parts.length == 1) {
            return new Mount(false, "", parts[0], false, false);
        }
        List<String> options = parts.length == 3 ? List.of(parts[2].split(",")) : List.of();
        return new Mount(
                parts[0].matches("[./].*"),
                parts[0],
                parts[1],
                options.contains("ro"),
                options.contains("z") || options.contains("Z"));
    }
}
