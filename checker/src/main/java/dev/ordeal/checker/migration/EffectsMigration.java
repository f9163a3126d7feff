package dev.ordeal.checker.migration;

import java.util.List;

/// The effects of the faults of releases up to 0.7.0, whose histories have only their names. A user's fault has unknown effects.
public final class EffectsMigration {
    private EffectsMigration() {}

    /// Finds the effects of one injection, in the words of a history.
    ///
    /// @param variant as recorded; a size, a service or a node may follow its first word
    /// @param cutsLinks whether the line lists links as cut
    public static List<String> findEffects(String kind, String variant, boolean cutsLinks) {
        String word = variant.split(":", 2)[0];
        return switch (kind + ":" + word) {
            case "kill:for-good" -> List.of("kills", "stays-down");
            case "power:silent" -> List.of("kills", "loses-unsynced-data", "drops-connections");
            case "network:slow", "network:slow-link" ->
                    List.of(
                            variant.matches("[^:]+:\\d+ms(:.*)?")
                                    ? "delays-messages"
                                    : "disturbs-messages");
            case "network:reorder", "network:duplicate", "tcp:split", "tcp:small-buffers" ->
                    List.of("disturbs-messages");
            case "network:late", "network:throttled" -> List.of("delays-messages");
            case "tcp:forget" -> List.of("drops-connections");
            case "disk:slow" -> List.of("slows-disk");
            case "disk:fail" -> List.of("fails-disk", "loses-unsynced-data");
            case "disk:flip" -> List.of("kills", "damages-data");
            case "membership:transfer" -> List.of("transfers-leadership");
            case "membership:several" -> List.of("changes-members", "varies");
            case "membership:replace" -> findEffectsOfKind("replacement", cutsLinks);
            default -> findEffectsOfKind(kind, cutsLinks);
        };
    }

    private static List<String> findEffectsOfKind(String kind, boolean cutsLinks) {
        return switch (kind) {
            case "partition" -> List.of("cuts-links");
            case "swizzle" -> List.of(cutsLinks ? "cuts-links" : "pauses");
            case "network", "tcp" -> List.of("loses-messages");
            case "hold" -> List.of("holds-message");
            case "starve" -> List.of("stalls-thread");
            case "pause", "gc-pause" -> List.of("pauses");
            case "kill", "rolling-laggard" -> List.of("kills");
            case "power" -> List.of("kills", "loses-unsynced-data");
            case "stop" -> List.of("stops");
            case "upgrade" -> List.of("stops", "replaces-program");
            case "disk" -> List.of("fails-disk");
            case "fail" -> List.of("fails-disk-call");
            case "file" -> List.of("kills", "damages-data");
            case "wipe" -> List.of("kills", "erases-data");
            case "clock" -> List.of("shifts-clock");
            case "membership" -> List.of("changes-members");
            case "replacement" -> List.of("changes-members", "kills", "erases-data");
            case "chore", "election-storm" -> List.of("prompts-work");
            case "outside" -> List.of("fails-outside-service");
            default -> List.of("unknown");
        };
    }
}
