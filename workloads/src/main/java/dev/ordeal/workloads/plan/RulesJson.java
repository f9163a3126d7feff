package dev.ordeal.workloads.plan;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;

/// The `rules` of a plan: one object with the components of all parts of the [RunRules].
final class RulesJson {
    /// The fields that are written even if they have their default value, because users edit them.
    private static final List<String> ALWAYS_WRITTEN =
            List.of("ignoredChecks", "allowedFailures", "startTimeout");

    private RulesJson() {}

    static ObjectNode write(RunRules rules) {
        ObjectNode defaults = flatten(RunRules.DEFAULT);
        ObjectNode fields = flatten(rules);
        fields.properties()
                .removeIf(field ->
                        !ALWAYS_WRITTEN.contains(field.getKey())
                                && field.getValue().equals(defaults.get(field.getKey())));
        return fields;
    }

    private static ObjectNode flatten(RunRules rules) {
        ObjectNode fields = PlanJson.JSON.createObjectNode();
        PlanJson.JSON.valueToTree(rules).forEach(part -> fields.setAll((ObjectNode) part));
        return fields;
    }

    /// Reads the rules. A missing field has its default value.
    ///
    /// @throws IllegalArgumentException with a message that names the wrong field
    static RunRules read(ObjectNode stored) {
        ObjectNode unread = stored.deepCopy();
        RunRules rules =
                new RunRules(
                        takePart(unread, Judging.DEFAULT, Judging.class),
                        takePart(unread, Waits.DEFAULT, Waits.class),
                        takePart(unread, RunSettings.DEFAULT, RunSettings.class),
                        takePart(unread, ProbePlan.NONE, ProbePlan.class));
        if (!unread.isEmpty()) {
            throw new IllegalArgumentException(
                    "rules: there is no rule \"%s\"".formatted(unread.fieldNames().next()));
        }
        return rules;
    }

    /// Reads one part, and removes its fields from `unread`.
    private static <T> T takePart(ObjectNode unread, T defaults, Class<T> type) {
        ObjectNode part = PlanJson.JSON.valueToTree(defaults);
        for (Map.Entry<String, JsonNode> field : part.properties()) {
            if (unread.has(field.getKey())) {
                field.setValue(unread.remove(field.getKey()));
            }
        }
        try {
            return PlanJson.JSON.treeToValue(part, type);
        } catch (JacksonException e) {
            throw new IllegalArgumentException("rules: " + PlanJson.problem(e), e);
        }
    }
}
