package dev.ordeal.workloads.cli.bench;

import picocli.CommandLine.Command;

/// `./ordeal bench`: runs benchmarks, and prints the figures with a description of the machine.
@Command(
        name = "bench",
        description =
                "Runs benchmarks of our own Raft service, the judge, the simulation, and the start of this command.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            NodeBench.class,
            RestartBench.class,
            StartBench.class,
            JudgeBench.class,
            UndecidedBench.class,
            SimBench.class,
            VirtualBench.class,
            ExploreBench.class,
            WorkBench.class
        })
public final class BenchCommand {}
