package dev.ordeal.cli.run;

import dev.ordeal.cli.terminal.Choices;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.nemesis.cluster.DiskKind;
import dev.ordeal.workloads.plan.Scenario;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The option of `run` and `replay` that fixes the kind of disk.
final class DiskOption {
    @Option(
            names = "--disk",
            paramLabel = "KIND",
            description = {
                "How the disks of --cluster virtual behave under power and disk faults. Default: chosen by the seed, or taken from the plan.",
                "strict: models most of the ways in which ext4, XFS and btrfs can lose unsynced data.",
                "lenient: any fsync makes all earlier directory changes durable, and there are no short writes."
            })
    private @Nullable String name;

    /// The scenario with the chosen disks; without the option, as it is.
    Scenario applyTo(Scenario scenario) {
        if (name == null) {
            return scenario;
        }
        DiskKind kind = kind(name);
        Scenario chosen = scenario.withDisk(kind);
        WrongArgument.when(
                !scenario.spec().cluster().isVirtual() || chosen.disk() != kind,
                "--disk %s needs --cluster virtual",
                name);
        return chosen;
    }

    static DiskKind kind(String name) {
        new Choices(() -> Stream.of(DiskKind.values()).map(DiskKind::toString).toList())
                .requireFor("--disk", name);
        return DiskKind.named(name).orElseThrow();
    }

    /// The end of a command line that has this option.
    String typed() {
        return name == null ? "" : " --disk " + name;
    }
}
