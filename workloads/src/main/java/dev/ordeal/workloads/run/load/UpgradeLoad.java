package dev.ordeal.workloads.run.load;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.clients.Clients;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.control.RunStop;
import dev.ordeal.workloads.run.recording.Recorder;
import dev.ordeal.workloads.run.upgrades.Rollout;
import dev.ordeal.workloads.run.upgrades.VersionProbes;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Upgrades the nodes during another load, and keeps that load going until all of them run the new version. If the upgrade is the only
/// fault, it may also compare how the two versions answer, before, during and after the [Rollout].
final class UpgradeLoad implements Load {
    private final Load background;
    private final Scenario scenario;
    private final Strike upgrade;
    private final Cluster cluster;
    private final Recorder recorder;
    private final Timetable timetable;
    private final Healing healing;

    /// Null unless the run has the check of compatible versions.
    private final @Nullable VersionProbes versions;

    UpgradeLoad(
            Load background,
            Scenario scenario,
            Cluster cluster,
            Recorder recorder,
            Clients clients,
            Timetable timetable,
            Healing healing) {
        this.background = background;
        this.scenario = scenario;
        this.upgrade = scenario.plan().upgrade().orElseThrow();
        this.cluster = cluster;
        this.recorder = recorder;
        this.timetable = timetable;
        this.healing = healing;
        this.versions =
                scenario.plan().onlyUpgrades() && scenario.spec().versionComparison().isPresent()
                        ? new VersionProbes(scenario, cluster, clients, recorder)
                        : null;
        if (versions != null) {
            timetable.stop().onEarlyEnd(versions::cancel);
        }
    }

    @Override
    public CompletableFuture<Void> run() {
        return versions == null
                ? runWithRollout()
                : versions.probeOldVersion().thenCompose(probed -> runWithRollout());
    }

    private CompletableFuture<Void> runWithRollout() {
        RunStop stop = timetable.stop();
        CompletableFuture<Void> loaded = background.run();
        CompletableFuture<Void> upgraded =
                new Rollout(
                                scenario.spec(),
                                upgrade,
                                cluster,
                                recorder,
                                new LoadTime(cluster.scheduler(), stop.loadOver()),
                                versions == null ? Rollout.Probes.NONE : versions,
                                scenario.plan().onlyUpgrades() ? null : timetable.faultsLifted())
                        .run()
                        .exceptionally(stop::cutShortBecauseOf);
        timetable.holdOpenUntil(upgraded);
        return CompletableFuture.allOf(loaded, upgraded);
    }

    /// Probes the new version. The requests of the healing must come later, because their rows would be counted too.
    @Override
    public CompletableFuture<Void> finishAfterRestart() {
        return versions == null
                ? completedFuture(null)
                : versions.probeNewVersion().thenAccept(healing::addFinalReads);
    }

    @Override
    public List<Strike> strikes() {
        return Stream.concat(background.strikes().stream(), Stream.of(upgrade)).toList();
    }

    @Override
    public Optional<String> faultsInForce() {
        return background.faultsInForce();
    }

    @Override
    public Optional<Scenario> extendedPlan() {
        return background.extendedPlan();
    }
}
