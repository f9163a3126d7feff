package dev.ordeal.cli.results;

import picocli.CommandLine.Command;

@Command(
        name = "results",
        description = "Lists, compares, deletes and publishes the runs in a results directory.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            ListCommand.class,
            CompareCommand.class,
            PruneCommand.class,
            PublishCommand.class
        },
        footer = {"", "results/index.html shows the same runs in a browser."})
public final class ResultsCommand {}
