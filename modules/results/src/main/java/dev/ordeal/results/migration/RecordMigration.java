package dev.ordeal.results.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.checker.migration.Trees;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Upgrades the files of a run's directory, apart from its history, which the checker reads. The patterns describe what earlier
/// releases wrote, so they never change.
public final class RecordMigration {
    private static final Pattern READING_VERB =
            Pattern.compile(
                    "SELECT|HEAD|OPTIONS|[HM]?GET|HMGET|HGETALL|H?EXISTS|P?TTL|[HLX]LEN|[SZ]CARD|SMEMBERS|SISMEMBER|ZSCORE|[LXZ](REV)?RANGE.*|LINDEX|KEYS|[HSZ]?SCAN|WATCH");

    private static final String POWER_FAILURE = "the power failed and undid ";
    private static final Pattern UNDONE_FILE =
            Pattern.compile("\\G(?:, )?(.+?) \\((\\d{1,18}) of its (\\d{1,18}) bytes are left\\)");
    private static final Pattern CHANGED_NAMES = Pattern.compile("changed names: (\\d{1,9})$");

    private RecordMigration() {}

    /// Gives the tree of a file today's form, in place.
    ///
    /// @param file its name, without a directory
    /// @param tree for a file with one object on each line, the array of these
    public static void upgrade(String file, JsonNode tree) {
        if (file.equals("spec.json") && tree instanceof ObjectNode spec) {
            // The first builds tested only our own service.
            Trees.setDefault(spec, "system", "ordeal-raft");
        }
        if (file.equals("checks.json") && tree instanceof ObjectNode checks) {
            // The first releases had only check programs, and ran each of them once.
            Trees.setDefault(checks, "declared", List.of());
            Trees.setDefault(checks, "earlier", Map.of());
        }
        if (file.equals("requests.jsonl")) {
            List<ObjectNode> requests =
                    tree.valueStream()
                            .filter(line -> line.has("sent"))
                            .map(ObjectNode.class::cast)
                            .sorted(Comparator.comparingLong(line -> line.path("sent").asLong()))
                            .toList();
            requests.forEach(RecordMigration::addEffect);
            addTransactions(requests);
        }
    }

    /// Whether the run of this `spec.json` was judged by a release that warned where today's doubt, or name a bound.
    public static boolean predatesBounds(JsonNode spec) {
        return spec.path("formatVersion").asInt(0) < 7;
    }

    /// The first releases stored no effect, so the verb of the request tells it.
    private static void addEffect(ObjectNode request) {
        if (request.has("effect")) {
            return;
        }
        String verb = request.path("name").asText().split(" ", 2)[0];
        request.put(
                "effect",
                switch (verb) {
                    case "COMMIT", "EXEC" -> "commit";
                    case "ROLLBACK" -> "rollback";
                    default -> READING_VERB.matcher(verb).matches() ? "read" : "write";
                });
    }

    /// Release 0.3.0 stored only where transactions begin and end.
    private static void addTransactions(List<ObjectNode> requests) {
        Map<List<JsonNode>, Integer> openByConnection = new HashMap<>();
        for (int index = 0; index < requests.size(); index++) {
            ObjectNode request = requests.get(index);
            if (request.has("transaction")) {
                continue;
            }
            List<JsonNode> connection =
                    Stream.of("from", "fromPort", "to", "toPort").map(request::path).toList();
            String effect = request.path("effect").asText();
            if (effect.equals("begin")) {
                openByConnection.putIfAbsent(connection, index + 1);
            }
            request.put("transaction", openByConnection.getOrDefault(connection, 0));
            if (effect.equals("commit") || effect.equals("rollback")) {
                openByConnection.remove(connection);
            }
        }
    }

    /// Recovers a line of `power.jsonl` from the line that Ordeal added to a node's log for a power failure; empty for other lines.
    /// Releases up to 0.2.0 stored it in no other form.
    public static Optional<JsonNode> findPowerLoss(String logLine) {
        if (!logLine.startsWith(POWER_FAILURE)) {
            return Optional.empty();
        }
        String undone = logLine.substring(POWER_FAILURE.length());
        ObjectNode loss = JsonNodeFactory.instance.objectNode();
        ArrayNode files = loss.putArray("files");
        UNDONE_FILE
                .matcher(undone)
                .results()
                .forEach(file ->
                        files.addObject()
                                .put("name", file.group(1))
                                .put("bytes", Long.parseLong(file.group(3)))
                                .put("bytesLeft", Long.parseLong(file.group(2))));
        Matcher names = CHANGED_NAMES.matcher(undone);
        return Optional.of(
                loss.put("changedNames", names.find() ? Integer.parseInt(names.group(1)) : 0));
    }
}
