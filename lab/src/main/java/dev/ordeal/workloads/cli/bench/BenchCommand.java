package dev.ordeal.workloads.cli.bench;

import picocli.CommandLine.Command;

/// `./ordeal bench`: runs benchmarks, and prints the figures with a description of the machine.
@Command(
        name = "bench",
        description =
                "Benchmarks the Raft service, the runner, the checker, the simulation, the search and startup time.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            NodeBench.class,
            RunnerBench.class,
            RestartBench.class,
            StartBench.class,
            JudgeBench.class,
            SimBench.class,
            VirtualBench.class,
            ExploreBench.class,
            NightsBench.class,
            HourBench.class,
            WorkBench.class
        })
public final class BenchCommand {}
