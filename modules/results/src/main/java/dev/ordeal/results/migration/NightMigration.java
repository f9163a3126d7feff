package dev.ordeal.results.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.stream.Stream;

/// Upgrades the files of nights: `nightly.json`, `progress.json` and `signatures.json`. Each format has only added keys, which get
/// their values here. The ids of bugs stay as they are, because users have listed them.
public final class NightMigration {
    private NightMigration() {}

    /// Gives the tree of one of these files today's form, in place. Their keys tell the files apart.
    public static void upgrade(JsonNode tree) {
        tree.path("campaigns").forEach(NightMigration::upgradeCampaign);
        tree.path("signatures").forEach(NightMigration::upgradeSeen);
        tree.path("all").forEach(NightMigration::upgradeSightings);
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
    }

    /// Before format 4, each violation was a group of its own.
    private static void upgradeSeen(JsonNode tree) {
        if (tree instanceof ObjectNode seen && !seen.hasNonNull("group")) {
            seen.set("group", seen.path("id"));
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
