package dev.ordeal.results.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Upgrades the files of nights: `nightly.json`, `progress.json` and `signatures.json`. Each format has only added keys, which get
/// their values here. The ids of bugs stay as they are, because users have listed them.
public final class NightMigration {
    private static final String EFFECTIVE = "effective ";
    private static final ObjectMapper JSON = new ObjectMapper();

    private NightMigration() {}

    /// Gives the tree of one of these files today's form, in place. Their keys tell the files apart.
    public static void upgrade(JsonNode tree) {
        tree.path("campaigns").forEach(NightMigration::upgradeCampaign);
        if (tree.path("formatVersion").asInt(Integer.MAX_VALUE) < 8) {
            tree.findValues("campaigns").forEach(list -> list.forEach(NightMigration::addCounted));
        }
        tree.path("signatures").forEach(seen -> upgradeSeen(seen, tree));
        tree.path("all").forEach(NightMigration::upgradeSightings);
        if (tree instanceof ObjectNode memory && memory.has("all")) {
            addLists(memory, "latest");
        }
        if (tree instanceof ObjectNode night && night.has("warnings")) {
            // Before format 7, these were among the warnings, where they stay.
            addLists(night, "bounds", "notes");
        }
        if (tree instanceof ObjectNode progress && progress.has("before")) {
            upgrade(progress.path("before"));
            upgrade(progress.path("night"));
            progress.path("found").forEach(NightMigration::upgradeSightings);
            addLists(progress, "pending");
            addObject(progress, "repetitions");
        }
    }

    /// Upgrades `signatures.json`. Before format 8, only the nights said which ids are one bug, so each id gets its entry in the last night
    /// that has one.
    ///
    /// @param nights lists the files `nightly.json`, the newest first
    public static void upgradeMemory(JsonNode tree, Supplier<List<Path>> nights) {
        if (tree instanceof ObjectNode memory && !memory.has("latest")) {
            Set<String> ids = new HashSet<>();
            List<JsonNode> latest = new ArrayList<>();
            for (Path file : nights.get()) {
                for (JsonNode seen : readNight(file).path("signatures")) {
                    if (ids.add(seen.path("id").asText())) {
                        latest.add(seen);
                    }
                }
            }
            // The first id of a bug may have been gone earlier than the others.
            latest.sort(Comparator.comparing(seen -> !seen.path("id").equals(seen.path("group"))));
            memory.putArray("latest").addAll(latest);
        }
        upgrade(tree);
    }

    /// Returns no tree for a night that is missing or damaged. The pages report that night, and the memory does not depend on it.
    private static JsonNode readNight(Path file) {
        try {
            JsonNode night = JSON.readTree(file.toFile());
            upgrade(night);
            return night;
        } catch (IOException unreadable) {
            return MissingNode.getInstance();
        }
    }

    /// A campaign that did not record what it tested gets `Night.Tested.UNKNOWN`.
    private static void upgradeCampaign(JsonNode tree) {
        if (!(tree instanceof ObjectNode campaign)) {
            return;
        }
        ObjectNode tested = addObject(campaign, "tested");
        if (tested.isEmpty()) {
            tested.put("repeated", 0).putObject("medians");
            addLists(tested, "commands", "records", "searches", "undecided", "notes");
        }
        addLists(tested, "skipped");
        if (!tested.hasNonNull("uncounted")) {
            // Before format 8, only the name told that a record was one of triage.
            tested.putArray("uncounted")
                    .addAll(
                            tested.path("records")
                                    .valueStream()
                                    .filter(name -> name.asText().contains("-shrunk-"))
                                    .toList());
        }
    }

    /// Before format 8, a campaign of runs had only the strikes that counted, by their entry of `--faults`, and called them effective.
    private static void addCounted(JsonNode campaign) {
        if (campaign.path("kind").asText().equals("run")
                && campaign.path("coverage") instanceof ObjectNode coverage) {
            Map<String, Long> byEntry = new LinkedHashMap<>();
            coverage.forEachEntry((name, count) -> {
                if (name.startsWith(EFFECTIVE)) {
                    byEntry.put(name.substring(EFFECTIVE.length()), count.asLong());
                }
            });
            byEntry.keySet().forEach(entry -> coverage.remove(EFFECTIVE + entry));
            byEntry.forEach((entry, strikes) -> {
                String ofKind = EFFECTIVE + entry.split(":", -1)[0];
                coverage.put(ofKind, coverage.path(ofKind).asLong() + strikes);
                coverage.put("counted " + entry, strikes);
            });
        }
    }

    /// Before format 4, each violation was a group of its own. Before format 8, a bug whose listing had expired was new or back, and one
    /// that was gone did not say since when.
    private static void upgradeSeen(JsonNode tree, JsonNode night) {
        if (!(tree instanceof ObjectNode seen) || seen.has("until")) {
            return;
        }
        if (!seen.hasNonNull("group")) {
            seen.set("group", seen.path("id"));
        }
        String state = seen.path("state").asText();
        boolean isListed = !seen.path("issue").asText().isEmpty();
        seen.put("until", "").put("expired", isListed && Set.of("NEW", "BACK").contains(state));
        if (state.equals("GONE") && seen.path("details") instanceof ObjectNode details) {
            details.putObject("goneOn")
                    .put("night", night.path("night").asText())
                    .put("revision", night.path("revision").asText());
        }
    }

    /// A bug without a trail gets `Trail.UNKNOWN`, and one without a system is of our own service.
    private static void upgradeSightings(JsonNode tree) {
        if (!(tree instanceof ObjectNode bug)) {
            return;
        }
        if (bug.path("signature") instanceof ObjectNode signature
                && !signature.hasNonNull("system")) {
            signature.put("system", "");
        }
        addLists(bug, "violations");
        ObjectNode trail = addObject(bug, "trail");
        if (trail.isEmpty()) {
            trail.put("triaged", false)
                    .put("repeatedOn", "")
                    .put("passed", false)
                    .putArray("records");
        }
        addLists(trail, "symptoms", "arguments");
    }

    /// Returns the object under a key, and adds an empty one if the key is missing. Any other value stays, so that the reader reports
    /// the damage.
    private static ObjectNode addObject(ObjectNode parent, String key) {
        if (!parent.hasNonNull(key)) {
            parent.putObject(key);
        }
        return parent.get(key) instanceof ObjectNode object ? object : parent.objectNode();
    }

    /// Adds an empty list for each of these keys that is missing.
    private static void addLists(ObjectNode parent, String... keys) {
        Stream.of(keys).filter(key -> !parent.hasNonNull(key)).forEach(parent::putArray);
    }
}
