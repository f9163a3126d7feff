package dev.ordeal.workloads.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.nemesis.simulated.SimulatedSystems;
import dev.ordeal.nemesis.simulated.Tuning;
import java.util.List;

/// Converts the tree of an older `plan.json` or regression file to today's format. The plan keeps its operations and faults, and today's
/// runner runs it.
///
/// Most versions only added fields that a plan may leave out:
///
/// | version | change |
/// |---|---|
/// | 3 | the system; new names for some fields of arrivals and strikes |
/// | 4 | retries, limits of sessions and files, stragglers, and strikes that wait for a moment |
/// | 5 | the kind of disk, timing and triggers |
/// | 6 | rules and generated demands |
/// | 7 | the date and episodes |
/// | 8 | upgrades and roles |
/// | 9 | requested faults |
/// | 10 | probes |
/// | 11 | no rules that imitate an earlier runner |
/// | 12 | optional strikes, and assertions of JVM nodes; the probes of retries and members; nodes join during faults |
public final class PlanMigration {
    /// The oldest version that can be converted.
    public static final int MIN_VERSION = 2;

    /// The only system that version 2 could test.
    private static final String FIRST_SYSTEM = "ordeal-raft";

    /// The settings of a simulated system that were added over time. A plan without them gets the system's defaults.
    private static final List<String> ADDED_TUNING =
            List.of("maxSessions", "segmentBytes", "bufferedBytes", "limits");

    /// With these, versions 7 to 10 made the runner imitate the release that first stored the plan.
    private static final List<String> REMOVED_RULES =
            List.of("hasLegacyReads", "hasShortWaits", "plannedInVersion", "replaySettings");

    private PlanMigration() {}

    /// Whether the arrivals of a plan with this version have today's form, so that they need not become a part of the tree.
    public static boolean keepsArrivals(int version) {
        return version >= 3;
    }

    /// Converts a plan in place. A field of the wrong type stays as it is, for the reader to report.
    ///
    /// @param json the mapper of plans
    public static void migrate(ObjectNode plan, ObjectMapper json) {
        int version = plan.path("version").intValue();
        if (version < 3) {
            renameFieldsOfOperations(plan);
        }
        if (version < 4 && plan.path("spec") instanceof ObjectNode spec) {
            spec.putIfAbsent("system", spec.textNode(FIRST_SYSTEM));
        }
        if (version < 11) {
            // These changes came without a new version, so any earlier one may need them.
            renameFieldsOfStrikes(plan);
            completeConditions(plan, json);
            if (plan.path("rules") instanceof ObjectNode rules) {
                rules.remove(REMOVED_RULES);
            }
        }
        if (version < 12 && changesMembers(plan)) {
            plan.putIfAbsent("rules", plan.objectNode());
            if (plan.path("rules") instanceof ObjectNode rules) {
                rules.put("joinsDuringFaults", false);
            }
        }
    }

    private static boolean changesMembers(ObjectNode plan) {
        return plan.findValuesAsText("fault").stream()
                .anyMatch(fault -> fault.startsWith("membership"));
    }

    private static void renameFieldsOfOperations(ObjectNode plan) {
        plan.path("arrivals").forEach(arrival -> rename(arrival, "action", "operation"));
        for (JsonNode operation : plan.findParents("f")) {
            rename(operation, "element", "value");
            rename(operation, "names", "value");
        }
    }

    private static void renameFieldsOfStrikes(ObjectNode plan) {
        for (JsonNode strike : plan.path("strikes")) {
            rename(strike, "wound", "course");
            rename(strike, "injection", "course");
            rename(strike.path("course"), "trouble", "impairment");
        }
    }

    private static void completeConditions(ObjectNode plan, ObjectMapper json) {
        if (plan.path("conditions") instanceof ObjectNode conditions) {
            conditions.putIfAbsent("stragglers", conditions.numberNode(0.0));
            Tuning defaults = SimulatedSystems.tuning(plan.at("/spec/system").asText());
            json.<ObjectNode>valueToTree(defaults)
                    .retain(ADDED_TUNING)
                    .properties()
                    .forEach(field -> conditions.putIfAbsent(field.getKey(), field.getValue()));
        }
    }

    private static void rename(JsonNode parent, String oldName, String newName) {
        if (parent instanceof ObjectNode fields && fields.has(oldName) && !fields.has(newName)) {
            fields.set(newName, fields.remove(oldName));
        }
    }
}
