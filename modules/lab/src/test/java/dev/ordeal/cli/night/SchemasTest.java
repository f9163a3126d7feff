package dev.ordeal.cli.night;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.cli.Main;
import dev.ordeal.nemesis.system.InvalidSystemException;
import dev.ordeal.nemesis.system.Systems;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/// A new key needs an entry in `ordeal.schema.json` or `suite.schema.json`, and a new map also needs a place in the samples.
final class SchemasTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path SAMPLES = Path.of("src/test/resources/schema");

    @TempDir private Path folder;

    @Test
    void theSchemaOfDescriptionsMatchesTheirReader() throws IOException {
        Files.copy(SAMPLES.resolve("compose.yaml"), folder.resolve("compose.yaml"));
        JsonNode schema = printed("schema");
        compare(schema, "descriptions.yaml", file -> Systems.named(file.toString()))
                .assertSameKeys(schema);
    }

    @Test
    void theSchemaOfSuitesMatchesTheirReaderAndTheCommands() throws IOException {
        ObjectNode schema = printed("schema", "--suite");
        SchemaComparison comparison = compare(schema, "suite.yaml", Suite::read);
        // The reader leaves the keys of a campaign to its command.
        JsonNode campaigns = schema.remove("definitions");
        comparison.assertSameKeys(schema);
        for (Campaign.Kind kind : Campaign.Kind.values()) {
            assertThat(schema.findValuesAsText("$ref")).contains("#/definitions/" + kind.key());
            assertThat(keys(campaigns, kind.key())).contains(kind.key(), "weight", "runs");
        }
        assertThat(keys(campaigns, "run"))
                .contains("system", "cluster", "fsync")
                .doesNotContain("seeds", "help");
        assertThat(keys(campaigns, "explore"))
                .contains("system", "faults")
                .doesNotContain("budget");
        assertThat(keys(campaigns, "sim"))
                .containsExactlyInAnyOrder("sim", "weight", "runs", "time", "bug", "against");
    }

    private static Iterable<String> keys(JsonNode campaigns, String kind) {
        return campaigns.path(kind).path("properties")::fieldNames;
    }

    private static ObjectNode printed(String... arguments) throws IOException {
        StringWriter out = new StringWriter();
        assertThat(Main.commandLine().setOut(new PrintWriter(out)).execute(arguments)).isZero();
        ObjectNode schema = JSON.readValue(out.toString(), ObjectNode.class);
        assertThat(schema.findValuesAsText("$ref"))
                .allMatch(reference -> schema.at(reference.substring(1)).isObject());
        return schema;
    }

    private SchemaComparison compare(JsonNode schema, String samples, Function<Path, ?> reader)
            throws IOException {
        SchemaComparison comparison =
                new SchemaComparison(schema, document -> errors(document, reader));
        new Load(LoadSettings.builder().build())
                .loadAllFromString(Files.readString(SAMPLES.resolve(samples)))
                .forEach(sample -> comparison.probe(JSON.valueToTree(sample)));
        return comparison;
    }

    private String errors(JsonNode document, Function<Path, ?> reader) {
        try {
            Path file = Files.createTempFile(folder, "sample", ".yaml");
            var _ = reader.apply(Files.writeString(file, document.toPrettyString()));
            return "";
        } catch (InvalidSystemException e) {
            return String.join("\n", e.problems());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
