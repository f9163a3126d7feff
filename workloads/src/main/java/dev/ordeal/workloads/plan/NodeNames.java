package dev.ordeal.workloads.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.ordeal.nemesis.fault.AtService;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.Service;
import java.util.Map;
import java.util.Set;

/// Renames the nodes in a plan. It works on the JSON form, so that it covers every kind of injection.
public final class NodeNames {
    private static final Set<String> NODE_FIELDS = Set.of("node", "nodes", "targets", "from", "to");

    private NodeNames() {}

    /// Renames the nodes in the strikes and deliveries of a plan file, in place. Names that are not in the map stay.
    public static void rename(ObjectNode plan, Map<String, String> names) {
        renamed(plan.path("strikes"), "", names);
        renamed(plan.path("deliveries"), "", names);
        plan.path("episodes").forEach(episode -> renamed(episode.path("disruption"), "", names));
    }

    public static Strike renamed(Strike strike, Map<String, String> names) {
        ObjectNode json = PlanJson.JSON.valueToTree(strike);
        json.putIfAbsent("trigger", json.nullNode());
        json.putIfAbsent("primary", json.nullNode());
        // Only its system knows a fault that it defines, so another one stands in for it.
        json.put("fault", "kill one");
        return PlanJson.JSON
                .convertValue(renamed(json, "", names), Strike.class)
                .withFault(strike.fault());
    }

    /// The same strike with two nodes in each other's places.
    public static Strike swapped(Strike strike, String one, String other) {
        Map<String, String> names = Map.of(one, other, other, one);
        Strike renamed = renamed(strike, names);
        Fault fault =
                strike.fault() instanceof AtService aimed
                        ? new AtService(
                                aimed.fault(),
                                names.getOrDefault(
                                        Service.nodeName(aimed.service()), aimed.service()))
                        : strike.fault();
        return renamed.withFault(fault);
    }

    private static JsonNode renamed(JsonNode json, String field, Map<String, String> names) {
        if (json instanceof ObjectNode object) {
            object.properties()
                    .forEach(child ->
                            child.setValue(renamed(child.getValue(), child.getKey(), names)));
        } else if (json instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, renamed(array.get(i), field, names));
            }
        } else if (json.isTextual() && NODE_FIELDS.contains(field)) {
            return TextNode.valueOf(names.getOrDefault(json.asText(), json.asText()));
        }
        return json;
    }
}
