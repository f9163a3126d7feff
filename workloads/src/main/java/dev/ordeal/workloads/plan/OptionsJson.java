package dev.ordeal.workloads.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;

/// The options of a system in the `spec` of a plan. `fsync` is a field of its own there, and `options` is left out if there are no others.
/// So older versions of Ordeal read such a plan.
final class OptionsJson {
    private static final String OPTIONS = "options";

    private OptionsJson() {}

    /// The fields of a specification as a plan has them.
    static ObjectNode written(RunSpec spec) {
        ObjectNode written = PlanJson.JSON.createObjectNode();
        for (Map.Entry<String, JsonNode> field : PlanJson.JSON.valueToTree(spec).properties()) {
            if (field.getKey().equals(OPTIONS) && field.getValue() instanceof ObjectNode options) {
                written.put(RunSpec.FSYNC, spec.fsync());
                options.remove(RunSpec.FSYNC);
                if (!options.isEmpty()) {
                    written.set(OPTIONS, options);
                }
            } else {
                written.set(field.getKey(), field.getValue());
            }
        }
        return written;
    }

    /// Changes the fields of a plan into the components of a specification. A wrong field stays, so that the reader names it.
    static void complete(ObjectNode spec) {
        spec.putIfAbsent(OPTIONS, spec.objectNode());
        JsonNode fsync = spec.path(RunSpec.FSYNC);
        if (fsync.isBoolean() && spec.get(OPTIONS) instanceof ObjectNode options) {
            spec.remove(RunSpec.FSYNC);
            if (!fsync.booleanValue()) {
                options.put(RunSpec.FSYNC, RunSpec.OFF);
            }
        }
    }
}
