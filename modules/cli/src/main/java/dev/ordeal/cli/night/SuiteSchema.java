package dev.ordeal.cli.night;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.Predicate;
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
            List<Campaign.Kind> withCommand =
                    kind == Campaign.Kind.TEST
                            ? List.of(Campaign.Kind.EXPLORE, Campaign.Kind.RUN)
                            : List.of(kind);
            for (Campaign.Kind each : withCommand) {
                CommandLine command = ordeal.getSubcommands().get(each.command());
                if (command != null) {
                    addOptions(
                            schema.withObject("/definitions/" + kind.key() + "/properties"),
                            option -> kind.allowsOption(option) && each.allowsOption(option),
                            command);
                }
            }
        }
        return schema.toPrettyString();
    }

    private static void addOptions(
            ObjectNode properties, Predicate<String> isAllowed, CommandLine command) {
        for (OptionSpec option : command.getCommandSpec().options()) {
            boolean takesValue = option.arity().max() > 0;
            for (String name : option.names()) {
                String key = name.replaceFirst("^--", "");
                if (takesValue && name.startsWith("--") && isAllowed.test(key)) {
                    properties
                            .putObject(key)
                            .put("description", String.join("\n", option.description()))
                            .put("$ref", "#/definitions/oneOrMore");
                }
            }
        }
    }
}
