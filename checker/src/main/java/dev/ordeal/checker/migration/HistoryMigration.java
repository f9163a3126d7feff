package dev.ordeal.checker.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Upgrades the lines of `history.jsonl`. A history names no version, so each step looks at what a line lacks. The patterns describe
/// what earlier releases wrote, so they never change.
///
/// | format | what it has changed |
/// |--:|---|
/// | 3 | `variant` and `trigger` of a fault, `site` of a crash, `http` and `errorKind` of an operation |
/// | 4 | `http.missingCursor` |
/// | 5 | the event `goal`. Nothing can supply it, so an older record keeps its stored finding of `assumptions` |
/// | 6 | the answers `NOT_NEEDED` of a goal are `TO_OWN_REQUESTS` |
/// | 8 | `effects` of a strike, which [EffectsMigration] supplies |
public final class HistoryMigration {
    private static final Pattern TRIGGER =
            Pattern.compile(" ((soon after|after|before) (disk call \\d+ since )?\".*)");

    /// The response body follows the codes, and is never read.
    private static final Pattern ERROR_OF_FLOW =
            Pattern.compile(
                    "(?<place>(step \\d+, \\w+ \\S+: )?(not logged in: \\S+: \\w+ \\S+: |the session is not accepted: )?)(HTTP (?<http>\\d)|SQLSTATE (?<sql>\\w\\w)|(?<unread>cannot keep |no /))?");

    private HistoryMigration() {}

    /// Upgrades the `value` of a line of the nemesis, in place.
    public static void upgradeEvent(String f, Map<String, @Nullable Object> value) {
        if (value.containsKey("strike")
                && !value.containsKey("variant")
                && value.get("fault") instanceof String words) {
            addVariantAndTrigger(f, words, value);
        }
        if ("strike".equals(value.get("phase")) && !value.containsKey("effects")) {
            String variant = value.get("variant") instanceof String text ? text : "";
            value.put(
                    "effects", EffectsMigration.findEffects(f, variant, value.containsKey("cut")));
        }
        if (f.equals("goal")) {
            value.replace("answers", "NOT_NEEDED", "TO_OWN_REQUESTS");
        }
    }

    private static void addVariantAndTrigger(
            String kind, String words, Map<String, @Nullable Object> value) {
        Matcher trigger = TRIGGER.matcher(words);
        String name = words;
        if (trigger.find()) {
            name = words.substring(0, trigger.start());
            value.put("trigger", trigger.group(1));
        }
        if (name.startsWith(kind + " ")) {
            value.put("variant", name.substring(kind.length() + 1));
        }
    }

    /// Recovers the `errorKind` of a flow or a log-in from the text of its error. Empty for other errors, whose text the checks read
    /// as they do for every client that states no kind.
    public static Optional<String> findErrorKind(String error) {
        if (error.startsWith("refused after a change: ")) {
            return Optional.of("refused-halfway");
        }
        Matcher codes = ERROR_OF_FLOW.matcher(error);
        var _ = codes.lookingAt(); // Every part is optional.
        if (codes.group("unread") != null) {
            return Optional.of("unexpected-response");
        }
        if (codes.group("place").isEmpty()) {
            return Optional.empty();
        }
        String code = codes.group("http") != null ? codes.group("http") : codes.group("sql");
        return Optional.of(
                switch (code) {
                    case "0" -> "other";
                    case "4", "23" -> "rejected";
                    case "1", "2", "3", "22", "P0", "45" -> "unexpected-response";
                    case null, default -> "not-served";
                });
    }

    /// Removes the keys from a line of a replay that the release of the recorded line did not write, so that the two can be compared.
    /// These keys add nothing to what happened in a run.
    public static JsonNode removeUnrecordedKeys(JsonNode replayed, JsonNode recorded) {
        if (replayed.path("process").asText().equals("nemesis")) {
            removeMissing(
                    replayed.path("value"),
                    recorded.path("value"),
                    "variant",
                    "trigger",
                    "site",
                    "effects");
        }
        removeMissing(replayed, recorded, "http", "errorKind");
        removeMissing(replayed.path("http"), recorded.path("http"), "missingCursor");
        return replayed;
    }

    private static void removeMissing(JsonNode replayed, JsonNode recorded, String... keys) {
        if (replayed instanceof ObjectNode object) {
            Stream.of(keys).filter(key -> !recorded.has(key)).forEach(object::remove);
        }
    }
}
