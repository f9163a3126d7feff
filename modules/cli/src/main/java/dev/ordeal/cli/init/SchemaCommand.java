package dev.ordeal.cli.init;

import dev.ordeal.cli.night.SuiteSchema;
import dev.ordeal.cli.terminal.OrdealCommand;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "schema",
        description =
                "Prints the JSON schema of ordeal.yaml or of a suite, for completion in editors.",
        footer = {
            "",
            "Save it beside your file:",
            "  ordeal schema > " + SchemaCommand.FILE,
            "Then begin the file with this line:",
            "  # yaml-language-server: $schema=" + SchemaCommand.FILE
        })
public final class SchemaCommand extends OrdealCommand {
    static final String FILE = "ordeal.schema.json";

    @Option(names = "--suite", description = "Print the schema of a suite for ordeal nightly.")
    private boolean suite;

    @Override
    public Integer call() throws IOException {
        out().println(
                        suite
                                ? SuiteSchema.json(commandLine().getParent())
                                : InitCommand.resource(FILE).strip());
        return 0;
    }
}
