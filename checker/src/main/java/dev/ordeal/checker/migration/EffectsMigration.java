package dev.ordeal.checker.migration;

import static dev.ordeal.checker.history.StrikeEffect.CHANGES_MEMBERS;
import static dev.ordeal.checker.history.StrikeEffect.CUTS_LINKS;
import static dev.ordeal.checker.history.StrikeEffect.DAMAGES_DATA;
import static dev.ordeal.checker.history.StrikeEffect.DELAYS_MESSAGES;
import static dev.ordeal.checker.history.StrikeEffect.DISTURBS_MESSAGES;
import static dev.ordeal.checker.history.StrikeEffect.DROPS_CONNECTIONS;
import static dev.ordeal.checker.history.StrikeEffect.ERASES_DATA;
import static dev.ordeal.checker.history.StrikeEffect.FAILS_DISK;
import static dev.ordeal.checker.history.StrikeEffect.FAILS_DISK_CALL;
import static dev.ordeal.checker.history.StrikeEffect.FAILS_OUTSIDE_SERVICE;
import static dev.ordeal.checker.history.StrikeEffect.HOLDS_MESSAGE;
import static dev.ordeal.checker.history.StrikeEffect.KILLS;
import static dev.ordeal.checker.history.StrikeEffect.LOSES_MESSAGES;
import static dev.ordeal.checker.history.StrikeEffect.LOSES_UNSYNCED_DATA;
import static dev.ordeal.checker.history.StrikeEffect.PAUSES;
import static dev.ordeal.checker.history.StrikeEffect.PROMPTS_WORK;
import static dev.ordeal.checker.history.StrikeEffect.REPLACES_PROGRAM;
import static dev.ordeal.checker.history.StrikeEffect.SHIFTS_CLOCK;
import static dev.ordeal.checker.history.StrikeEffect.SLOWS_DISK;
import static dev.ordeal.checker.history.StrikeEffect.STALLS_THREAD;
import static dev.ordeal.checker.history.StrikeEffect.STAYS_DOWN;
import static dev.ordeal.checker.history.StrikeEffect.STOPS;
import static dev.ordeal.checker.history.StrikeEffect.TRANSFERS_LEADERSHIP;
import static dev.ordeal.checker.history.StrikeEffect.VARIES;

import dev.ordeal.checker.history.StrikeEffects;

/// The effects of the faults of releases up to 0.7.0, whose histories have only their names. A user's fault has unknown effects.
public final class EffectsMigration {
    private EffectsMigration() {}

    /// Finds the effects of one injection.
    ///
    /// @param variant as recorded; a size, a service or a node may follow its first word
    /// @param cutsLinks whether the line lists links as cut
    public static StrikeEffects findEffects(String kind, String variant, boolean cutsLinks) {
        String word = variant.split(":", 2)[0];
        return switch (kind + ":" + word) {
            case "kill:for-good" -> StrikeEffects.of(KILLS, STAYS_DOWN);
            case "power:silent" -> StrikeEffects.of(KILLS, LOSES_UNSYNCED_DATA, DROPS_CONNECTIONS);
            case "network:slow", "network:slow-link" ->
                    StrikeEffects.of(
                            variant.matches("[^:]+:\\d+ms(:.*)?")
                                    ? DELAYS_MESSAGES
                                    : DISTURBS_MESSAGES);
            case "network:reorder", "network:duplicate", "tcp:split", "tcp:small-buffers" ->
                    StrikeEffects.of(DISTURBS_MESSAGES);
            case "network:late", "network:throttled" -> StrikeEffects.of(DELAYS_MESSAGES);
            case "tcp:forget" -> StrikeEffects.of(DROPS_CONNECTIONS);
            case "disk:slow" -> StrikeEffects.of(SLOWS_DISK);
            case "disk:fail" -> StrikeEffects.of(FAILS_DISK, LOSES_UNSYNCED_DATA);
            case "disk:flip" -> StrikeEffects.of(KILLS, DAMAGES_DATA);
            case "membership:transfer" -> StrikeEffects.of(TRANSFERS_LEADERSHIP);
            case "membership:several" -> StrikeEffects.of(CHANGES_MEMBERS, VARIES);
            case "membership:replace" -> findEffectsOfKind("replacement", cutsLinks);
            default -> findEffectsOfKind(kind, cutsLinks);
        };
    }

    private static StrikeEffects findEffectsOfKind(String kind, boolean cutsLinks) {
        return switch (kind) {
            case "partition" -> StrikeEffects.of(CUTS_LINKS);
            case "swizzle" -> StrikeEffects.of(cutsLinks ? CUTS_LINKS : PAUSES);
            case "network", "tcp" -> StrikeEffects.of(LOSES_MESSAGES);
            case "hold" -> StrikeEffects.of(HOLDS_MESSAGE);
            case "starve" -> StrikeEffects.of(STALLS_THREAD);
            case "pause", "gc-pause" -> StrikeEffects.of(PAUSES);
            case "kill", "rolling-laggard" -> StrikeEffects.of(KILLS);
            case "power" -> StrikeEffects.of(KILLS, LOSES_UNSYNCED_DATA);
            case "stop" -> StrikeEffects.of(STOPS);
            case "upgrade" -> StrikeEffects.of(STOPS, REPLACES_PROGRAM);
            case "disk" -> StrikeEffects.of(FAILS_DISK);
            case "fail" -> StrikeEffects.of(FAILS_DISK_CALL);
            case "file" -> StrikeEffects.of(KILLS, DAMAGES_DATA);
            case "wipe" -> StrikeEffects.of(KILLS, ERASES_DATA);
            case "clock" -> StrikeEffects.of(SHIFTS_CLOCK);
            case "membership" -> StrikeEffects.of(CHANGES_MEMBERS);
            case "replacement" -> StrikeEffects.of(CHANGES_MEMBERS, KILLS, ERASES_DATA);
            case "chore", "election-storm" -> StrikeEffects.of(PROMPTS_WORK);
            case "outside" -> StrikeEffects.of(FAILS_OUTSIDE_SERVICE);
            default -> StrikeEffects.UNKNOWN;
        };
    }
}
