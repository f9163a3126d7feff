package dev.ordeal.workloads.cli.run;

import dev.ordeal.nemesis.cluster.OldVersionException;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Upgrade;
import dev.ordeal.workloads.cli.terminal.WrongArgument;
import dev.ordeal.workloads.plan.OldVersion;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.session.OldSystems;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The option `--upgrade-from` of `run` and `explore`.
final class UpgradeOption {
    @Option(
            names = "--upgrade-from",
            paramLabel = "OLD",
            description =
                    "Start the nodes on an old version, and upgrade them under load: a Git revision of your project, another ordeal.yaml, or a version of a built-in system. --faults can choose upgrade:rolling, upgrade:all or upgrade:rollback. run defaults to upgrade:rolling, and explore also tries upgrade:all.")
    private @Nullable String typed;

    /// All runs of a command have the same commit, even if its branch moves meanwhile.
    private @Nullable OldVersion pinned;

    boolean isGiven() {
        return typed != null;
    }

    /// Gives a specification its faults, and with this option also the old version and an upgrade.
    ///
    /// @param defaults the variants of the upgrade if the faults name none
    /// @throws WrongArgument if there is no such revision
    synchronized RunSpec apply(RunSpec calm, List<Fault> faults, List<Fault> defaults) {
        if (typed == null) {
            return calm.with(faults);
        }
        try {
            pinned = pinned == null ? OldSystems.pin(typed, calm) : pinned;
        } catch (OldVersionException e) {
            throw new WrongArgument(e);
        }
        return calm.upgradingFrom(pinned)
                .with(
                        Upgrade.among(faults).isEmpty()
                                ? Stream.concat(faults.stream(), defaults.stream()).toList()
                                : faults);
    }

    /// Builds the old version, if the specification has one, before anything starts.
    static void prepare(RunSpec spec, PrintWriter messages) {
        try {
            OldSystems.prepare(spec, messages::println);
        } catch (OldVersionException e) {
            throw new WrongArgument(e);
        }
    }
}
