package dev.ordeal.workloads.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.ordeal.nemesis.simulated.SimulatedSystems;
import dev.ordeal.nemesis.simulated.Tuning;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.nemesis.system.ReplaySetting;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Converts the tree of a plan in an older version of `plan.json` to the current version. This is the only class that knows how the
/// versions differ. Where a release changed what a run does, the plans from before it get a [ReplaySetting].
///
/// Most versions only added fields, which [PlanJson] completes with their defaults:
///
/// | version | added |
/// |---|---|
/// | 3 | the system. Some fields of operations and strikes got new names, and [PlanJson] still accepts the old ones |
/// | 4 | retries, limits of sessions and files, stragglers, and strikes that wait for a moment |
/// | 5 | the kind of disk, timing and triggers |
/// | 6 | rules and generated demands |
/// | 7 | the date and episodes |
/// | 8 | upgrades and roles |
/// | 9 | requested faults, and `plannedInVersion` for an older plan that is stored again |
/// | 10 | probes; `replaySettings`, in place of `plannedInVersion`, `hasLegacyReads` and `hasShortWaits` |
final class OldPlans {
    /// The oldest version that can be converted.
    static final int MIN_VERSION = 2;

    private static final List<String> TUNING_SINCE_4 = List.of("maxSessions", "segmentBytes");

    /// These apply only to the user's own operations and tests.
    private static final List<ReplaySetting> BEFORE_7 =
            List.of(
                    ReplaySetting.FINAL_READS_WAIT_FOR_SETTLE,
                    ReplaySetting.CHECKS_SEND_ONLY_REQUIRED_READS,
                    ReplaySetting.CHECKS_REPEAT_ALL_READS,
                    ReplaySetting.WORDING_DECIDES_LATENESS,
                    ReplaySetting.HISTORY_OMITS_INTERRUPTED_FLOWS);

    private static final List<ReplaySetting> BEFORE_9 =
            List.of(
                    ReplaySetting.FINAL_READS_ASK_ONE_NODE,
                    ReplaySetting.HEALING_IGNORES_FOLLOWERS,
                    ReplaySetting.TRIGGERS_IGNORE_DATAGRAMS,
                    ReplaySetting.NO_SPARE_CLIENTS,
                    ReplaySetting.CLIENTS_STAY_ON_THEIR_NODE,
                    ReplaySetting.CLIENTS_TOLERATE_UNREADABLE_ANSWERS,
                    ReplaySetting.REDIRECTS_IGNORE_REPLICAS,
                    ReplaySetting.NO_LEADER_FROM_LOGS,
                    ReplaySetting.UNCLEAR_LEADER_ANSWER_MEANS_YES,
                    ReplaySetting.VERSION_CHECK_REPEATS_NOTHING,
                    ReplaySetting.VERSION_CHECK_USES_ONLY_FRESH_KEYS,
                    ReplaySetting.TABLES_ARE_READ_PLAINLY);

    private OldPlans() {}

    /// Converts a plan in place. One in the current version stays as it is.
    ///
    /// @throws IllegalArgumentException if a field that only older versions have is wrong
    static void convert(ObjectNode plan) {
        int version = plan.path("version").intValue();
        if (version < 4) {
            addSystemAndTuning(plan);
        }
        if (version < 10) {
            addReplaySettings(plan, version);
        }
        plan.put("version", PlanJson.VERSION);
    }

    private static void addSystemAndTuning(ObjectNode plan) {
        if (plan.path("spec") instanceof ObjectNode spec
                && plan.path("conditions") instanceof ObjectNode conditions) {
            spec.putIfAbsent("system", TextNode.valueOf(RunSpec.DEFAULT_SYSTEM));
            Tuning defaults = SimulatedSystems.tuning(spec.path("system").asText());
            PlanJson.JSON
                    .<ObjectNode>valueToTree(defaults)
                    .retain(TUNING_SINCE_4)
                    .properties()
                    .forEach(field -> conditions.putIfAbsent(field.getKey(), field.getValue()));
        }
    }

    /// Adds the settings that follow from the version of the file. If a later release has stored an older plan again, that release
    /// noted the plan's age in three fields of the rules, which the settings replace.
    private static void addReplaySettings(ObjectNode plan, int version) {
        plan.putIfAbsent("rules", plan.objectNode());
        if (!(plan.get("rules") instanceof ObjectNode rules)) {
            return; // PlanJson reports the wrong type.
        }
        List<ReplaySetting> settings = new ArrayList<>();
        if (takeFlag(rules, "hasLegacyReads") || (version < 7 && hasOwnLoad(plan))) {
            settings.addAll(BEFORE_7);
        }
        if (takeFlag(rules, "hasShortWaits")
                || (version < 8 && runsOn(plan, ClusterKind::isRealTime))) {
            settings.add(ReplaySetting.FAULTS_WAIT_BRIEFLY);
        }
        if (takeFirstVersion(rules, version) < 9) {
            settings.addAll(BEFORE_9);
        }
        settings.add(ReplaySetting.CAS_SENDS_ONLY_CURRENT_VERSION);
        // More reads would change the course of a simulation. Real nodes never repeat theirs, and
        // may have the data of the run that stored this plan.
        if (runsOn(plan, ClusterKind::isVirtual)) {
            settings.add(ReplaySetting.KEYS_ARE_ASSUMED_EMPTY);
        }
        rules.putIfAbsent("replaySettings", rules.arrayNode());
        if (rules.get("replaySettings") instanceof ArrayNode names) {
            settings.forEach(setting -> names.add(setting.toString()));
        }
    }

    private static boolean hasOwnLoad(ObjectNode plan) {
        return List.of(OwnLoad.OPERATIONS, OwnLoad.TESTS)
                .contains(plan.at("/spec/workload").asText());
    }

    private static boolean runsOn(ObjectNode plan, Predicate<ClusterKind> kinds) {
        return ClusterKind.named(plan.at("/spec/cluster").asText()).filter(kinds).isPresent();
    }

    /// Removes a flag from the rules, and returns whether it was set.
    private static boolean takeFlag(ObjectNode rules, String name) {
        JsonNode flag = rules.remove(name);
        if (flag != null && !flag.isBoolean()) {
            throw new IllegalArgumentException(
                    "rules: %s must be true or false, not %s".formatted(name, flag));
        }
        return flag != null && flag.booleanValue();
    }

    /// Removes `plannedInVersion` from the rules, and returns the version in which the plan was first stored.
    private static int takeFirstVersion(ObjectNode rules, int versionOfFile) {
        JsonNode first = rules.remove("plannedInVersion");
        if (first != null && !first.isInt()) {
            throw new IllegalArgumentException(
                    "rules: plannedInVersion must be a whole number, not " + first);
        }
        return first == null ? versionOfFile : first.intValue();
    }
}
