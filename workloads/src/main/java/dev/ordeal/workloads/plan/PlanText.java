package dev.ordeal.workloads.plan;

import static dev.ordeal.workloads.plan.PlanJson.JSON;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter.NopIndenter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SequenceWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.POJONode;
import dev.ordeal.workloads.migration.PlanMigration;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Converts between the JSON tree of a plan and its text, in which each setting, strike and operation has its own line.
///
/// The arrivals of an hour would take gigabytes as a tree. So they are streamed, and the tree only has them [embedded][#embedArrivals].
/// They are a part of the tree only if the migration may have to change them.
final class PlanText {
    private static final String ARRIVALS = "arrivals";

    /// Writes a value in one line, with a space behind each comma and colon.
    private static final ObjectWriter LINE =
            JSON.writer(
                            new DefaultPrettyPrinter(
                                            Separators.createDefaultInstance()
                                                    .withRootSeparator("")
                                                    .withObjectFieldValueSpacing(
                                                            Separators.Spacing.AFTER)
                                                    .withObjectEntrySpacing(
                                                            Separators.Spacing.AFTER)
                                                    .withArrayValueSpacing(Separators.Spacing.AFTER)
                                                    .withObjectEmptySeparator("")
                                                    .withArrayEmptySeparator(""))
                                    .withObjectIndenter(NopIndenter.instance)
                                    .withArrayIndenter(NopIndenter.instance))
                    .without(SerializationFeature.FLUSH_AFTER_WRITE_VALUE);

    /// Reads one value in the middle of the text.
    private static final ObjectReader PART =
            JSON.reader().without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private PlanText() {}

    /// @param problem why one of the arrivals could not be read; null: all were read. It is reported only after the version of the plan
    /// has been accepted, since another version may have other arrivals.
    private record EmbeddedArrivals(List<Arrival> list, @Nullable JsonMappingException problem) {}

    static void embedArrivals(ObjectNode plan, List<Arrival> arrivals) {
        plan.putPOJO(ARRIVALS, new EmbeddedArrivals(arrivals, null));
    }

    /// Returns the embedded arrivals, and leaves an empty array in their place. Empty if they are not embedded.
    static Optional<List<Arrival>> takeArrivals(ObjectNode plan) throws JsonMappingException {
        if (!(plan.get(ARRIVALS) instanceof POJONode node
                && node.getPojo() instanceof EmbeddedArrivals embedded)) {
            return Optional.empty();
        }
        if (embedded.problem != null) {
            throw embedded.problem;
        }
        plan.putArray(ARRIVALS);
        return Optional.of(embedded.list);
    }

    /// Writes the version first, and then the other fields in their order. It closes `out`.
    static void write(ObjectNode plan, Writer out) throws IOException {
        try (JsonGenerator json = LINE.createGenerator(out);
                SequenceWriter values = LINE.writeValues(json)) {
            json.writeRaw("{\n  \"version\": " + plan.get("version"));
            for (Map.Entry<String, JsonNode> field : plan.properties()) {
                if (!field.getKey().equals("version")) {
                    json.writeRaw(",\n  \"" + field.getKey() + "\": ");
                    writeField(field.getValue(), json, values);
                }
            }
            json.writeRaw("\n}\n");
        }
    }

    private static void writeField(JsonNode field, JsonGenerator json, SequenceWriter values)
            throws IOException {
        if (field instanceof POJONode node && node.getPojo() instanceof EmbeddedArrivals embedded) {
            writeLines(embedded.list, json, values);
        } else if (field.isArray()) {
            writeLines(field, json, values);
        } else if (field.isObject()) {
            json.writeRaw('{');
            String separator = "\n    ";
            for (Map.Entry<String, JsonNode> setting : field.properties()) {
                json.writeRaw(separator + "\"" + setting.getKey() + "\": ");
                values.write(setting.getValue());
                separator = ",\n    ";
            }
            json.writeRaw("\n  }");
        } else {
            values.write(field);
        }
    }

    private static void writeLines(Iterable<?> elements, JsonGenerator json, SequenceWriter values)
            throws IOException {
        json.writeRaw('[');
        String separator = "\n    ";
        for (Object element : elements) {
            json.writeRaw(separator);
            values.write(element);
            separator = ",\n    ";
        }
        json.writeRaw("\n  ]");
    }

    /// Reads the tree of a plan. Text that is JSON but no object gives an empty tree.
    ///
    /// @throws JacksonException if the text is not JSON
    static ObjectNode read(BufferedReader text) throws IOException {
        ObjectNode plan = JSON.createObjectNode();
        try (JsonParser json = JSON.createParser(text)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                json.skipChildren();
                return plan;
            }
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                String name = json.currentName();
                if (json.nextToken() == JsonToken.START_ARRAY
                        && name.equals(ARRIVALS)
                        && PlanMigration.keepsArrivals(plan.path("version").intValue())) {
                    plan.putPOJO(name, readArrivals(json));
                } else {
                    plan.set(name, PART.readTree(json));
                }
            }
            if (json.nextToken() != null) {
                throw new JsonParseException(json, "there is more text after its end");
            }
        }
        return plan;
    }

    private static EmbeddedArrivals readArrivals(JsonParser json) throws IOException {
        ArrivalList.Builder arrivals = new ArrivalList.Builder();
        JsonMappingException problem = null;
        for (int index = 0; json.nextToken() != JsonToken.END_ARRAY; index++) {
            JsonNode arrival = PART.readTree(json);
            try {
                if (problem == null) {
                    arrivals.add(toArrival(arrival));
                }
            } catch (JsonMappingException e) {
                e.prependPath(arrivals, index);
                e.prependPath(arrivals, ARRIVALS);
                problem = e;
            }
        }
        return new EmbeddedArrivals(arrivals.build(), problem);
    }

    private static Arrival toArrival(JsonNode arrival) throws IOException {
        if (!(arrival instanceof ObjectNode fields)) {
            throw JsonMappingException.from(
                    arrival.traverse(), "expected an object, not " + arrival);
        }
        fields.putIfAbsent("retries", fields.arrayNode());
        return JSON.treeToValue(fields, Arrival.class);
    }
}
