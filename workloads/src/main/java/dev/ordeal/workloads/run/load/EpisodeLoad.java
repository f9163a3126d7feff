package dev.ordeal.workloads.run.load;

import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.clients.Clients;
import dev.ordeal.workloads.run.control.RunStop;
import dev.ordeal.workloads.run.episodes.EpisodeRunner;
import dev.ordeal.workloads.run.recording.Recorder;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// A load of [Episode]s, which run one after the other. It has no planned time, and ends with the last one.
final class EpisodeLoad implements Load {
    private final List<Episode> episodes;
    private final Timetable timetable;
    private final RunStop stop;
    private final Healing healing;
    private final EpisodeRunner runner;

    EpisodeLoad(
            Scenario scenario,
            Cluster cluster,
            Recorder recorder,
            Clients clients,
            Timetable timetable,
            Healing healing) {
        this.episodes = scenario.plan().episodes();
        this.timetable = timetable;
        this.stop = timetable.stop();
        this.healing = healing;
        this.runner =
                new EpisodeRunner(scenario.spec(), cluster, clients, recorder, stop.loadOver());
    }

    @Override
    public CompletableFuture<Void> run() {
        timetable.begin();
        return CompletableFuture.allOf(
                timetable.run(() -> timetable.end(timetable.elapsedNanos(), runner.sentRequests())),
                runEpisodes().exceptionally(stop::cutShortBecauseOf));
    }

    private CompletableFuture<Void> runEpisodes() {
        return runner.run(episodes)
                .thenAccept(whyIncomplete -> {
                    runner.keys().forEach(healing::addFinalReadsOf);
                    stop.endLoad(whyIncomplete.orElse(LoadEnded.ON_TIME));
                });
    }

    @Override
    public List<Strike> strikes() {
        return Stream.concat(timetable.strikes().stream(), runner.made().stream()).toList();
    }

    @Override
    public Optional<String> faultsInForce() {
        return timetable.faultsInForce().or(runner::inForce);
    }
}
