package dev.ordeal.workloads.plan;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.nemesis.simulated.Tuning;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes and reads the conditions in a plan: the settings of the simulator and those of the system, each under its own name.
final class ConditionsJson {
    private static final String TUNING = "tuning";

    static ObjectNode tree(Conditions conditions) {
        ObjectNode tree = PlanJson.JSON.valueToTree(conditions);
        return tree.setAll((ObjectNode) tree.remove(TUNING));
    }

    /// Returns a line for each group of the system's settings, and one for the simulator.
    static Map<String, String> describe(Conditions conditions) {
        ObjectNode simulator = PlanJson.JSON.valueToTree(conditions);
        Map<String, String> lines = new TreeMap<>();
        simulator
                .remove(TUNING)
                .properties()
                .forEach(setting -> lines.put(setting.getKey(), format(setting.getValue())));
        lines.put("the simulated network, disks and clocks", format(simulator));
        return lines;
    }

    private static String format(JsonNode value) {
        return value.isObject()
                ? value.properties().stream()
                        .map(part -> part.getKey() + "=" + format(part.getValue()))
                        .collect(Collectors.joining(", "))
                : value.asText();
    }

    /// @param tuning the record type of the system's tuning
    static Conditions read(JsonNode tree, Class<? extends Tuning> tuning)
            throws JsonProcessingException {
        if (!(tree instanceof ObjectNode all)) {
            JsonParser here = PlanJson.JSON.treeAsTokens(tree);
            throw inConditions(JsonMappingException.from(here, "an object is needed"));
        }
        List<String> settings =
                Stream.of(tuning.getRecordComponents()).map(RecordComponent::getName).toList();
        ObjectNode ofTuning = all.deepCopy().retain(settings);
        ObjectNode figures = all.deepCopy().remove(settings);
        try {
            figures.putPOJO(TUNING, PlanJson.JSON.treeToValue(ofTuning, tuning));
            return PlanJson.JSON.treeToValue(figures, Conditions.class);
        } catch (JsonMappingException e) {
            throw inConditions(e);
        }
    }

    private static JsonMappingException inConditions(JsonMappingException e) {
        e.prependPath(Conditions.class, "conditions");
        return e;
    }
}
