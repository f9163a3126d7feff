package dev.ordeal.lab.cli.bench;

import picocli.CommandLine.Command;

/// `./ordeal bench`: runs benchmarks, and prints the figures with a description of the machine.
@Command(
        name = "bench",
        description =
                "Runs a benchmark. A release has only the one of the simulation; a clone has all.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = VirtualBench.class)
public final class BenchCommand {}
