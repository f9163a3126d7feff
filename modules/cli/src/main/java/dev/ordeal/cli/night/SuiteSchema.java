package dev.ordeal.cli.night;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/// The JSON schema of a [Suite]. A resource has the fixed keys, and each kind of campaign gets the options of its command.
public final class SuiteSchema {
    private SuiteSchema() {}

    public static String json(CommandLine ordeal) throws IOException {
        JsonNode schema;
        try (InputStream in = SuiteSchema.class.getResourceAsStream("suite.schema.json")) {
            schema = JSON.readTree(in);
        }
        for (Campaign.Kind kind : Campaign.Kind.values()) {
            CommandLine command = ordeal.getSubcommands().get(kind.command());
            if (command != null) {
                addOptions(
                        schema.withObject("/definitions/" + kind.key() + "/properties"),
                        kind,
                        command);
            }
        }
        return schema.toPrettyString();
    }

    private static void addOptions(ObjectNode properties, Campaign.Kind kind, CommandLine command) {
        for (OptionSpec option : command.getCommandSpec().options()) {
            boolean takesValue = option.arity().max() > 0;
            for (String name : option.names()) {
                String key = name.replaceFirst("^--", "");
                if (takesValue && name.startsWith("--") && kind.allowsOption(key)) {
                    properties
                            .putObject(key)
                            .put("description", String.join("\n", option.description()))
                            .put("$ref", "#/definitions/oneOrMore");
                }
            }
        }
    }
}
