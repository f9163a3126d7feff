package dev.ordeal.cli.run;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.nemesis.cluster.OldVersionException;
import dev.ordeal.nemesis.cluster.upgrades.ReplacedServices;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Upgrade;
import dev.ordeal.workloads.plan.OldVersion;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.session.OldSystems;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options `--upgrade-from` and `--skip-unchanged` of `run` and `explore`.
final class UpgradeOption {
    @Option(
            names = "--upgrade-from",
            paramLabel = "OLD",
            description =
                    "Start the nodes on an old version, and upgrade them under load: a Git revision of your project, another ordeal.yaml, or a version of a built-in system. --faults can choose upgrade:rolling, upgrade:all or upgrade:rollback. run defaults to upgrade:rolling, and explore also tries upgrade:all.")
    private @Nullable String typed;

    @Option(
            names = "--skip-unchanged",
            description =
                    "With --upgrade-from: if no service differs between the versions, print \"skipped\" and exit with 0.")
    private boolean skipsUnchanged;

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
            WrongArgument.when(skipsUnchanged, "--skip-unchanged needs --upgrade-from");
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

    /// Builds the old version, if the specification has one, before anything starts, and says which services differ.
    ///
    /// @param out gets the result as JSON if the command is skipped
    /// @return false if the command is skipped
    boolean prepare(RunSpec spec, RecordOptions record, PrintWriter out) {
        if (spec.upgradeFrom() == null) {
            return true;
        }
        try {
            boolean isSkipped =
                    (skipsUnchanged && OldSystems.hasSameSources(spec))
                            || !prepareAndCompare(spec, record.messages());
            if (isSkipped) {
                String why =
                        "no service differs from the old version " + spec.upgradeFrom().label();
                record.messages().println("skipped: " + why);
                if (record.json()) {
                    out.println(
                            JsonNodeFactory.instance
                                    .objectNode()
                                    .put("verdict", "skipped")
                                    .put("sentence", why)
                                    .put("exitCode", 0));
                }
            }
            return !isSkipped;
        } catch (OldVersionException e) {
            throw new WrongArgument(e);
        }
    }

    /// @return false if the command is skipped
    private boolean prepareAndCompare(RunSpec spec, PrintWriter messages) {
        OldSystems.prepare(spec, messages::println);
        if (!skipsUnchanged && !spec.services().areNamed()) {
            return true;
        }
        ReplacedServices services = OldSystems.replacedServices(spec, messages::println);
        if (services.replaced().isEmpty() && skipsUnchanged) {
            return false;
        }
        if (services.replaced().isEmpty()) {
            messages.println(
                    "the upgrade replaces no service, so it can prove nothing. With --skip-unchanged, that is a success");
        } else if (spec.services().areNamed()) {
            messages.println(
                    "the upgrade replaces "
                            + String.join(", ", services.replaced())
                            + (services.unchanged().isEmpty()
                                    ? ""
                                    : "; unchanged and not replaced: "
                                            + String.join(", ", services.unchanged())));
        }
        return true;
    }
}
