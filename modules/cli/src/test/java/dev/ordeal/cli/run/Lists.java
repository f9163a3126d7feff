package dev.ordeal.cli.run;

import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.FreshKeys;
import dev.ordeal.workloads.plan.LoadSpec;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.SystemSpec;
import dev.ordeal.workloads.sim.Simulation;
import dev.ordeal.workloads.workload.DescribedWorkload;
import dev.ordeal.workloads.workload.Workload;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// The application `lists.py`, with one of its bugs.
final class Lists {
    private Lists() {}

    static DescribedService in(Path directory, String bug) throws IOException {
        DescribedService service = new DescribedService(directory);
        service.write(
                "lists.py",
                """
                name: lists
                services:
                  store: {start: [python3, lists.py, store, "{data}", BUG], ports: [7000]}
                  web: {start: [python3, lists.py, web, "{data}", BUG], ports: {client: 8000}, after: [store]}
                  worker: {start: [python3, lists.py, worker, "{data}", BUG], after: [store]}
                outside:
                  mail.example:
                    mails: {http: POST /send, answer: []}
                operations:
                  add: {http: "POST /{key}", body: ["{value}"]}
                checks:
                  no element is lost: {each: add, http: "GET /{key}", where: {/: "{value}"}, wait: false}
                """
                        .replace("BUG", bug));
        return service;
    }

    /// A plan with these episodes, on fresh keys.
    static Scenario plan(Path directory, List<Episode> episodes) {
        RunSpec spec =
                new RunSpec(
                        new SystemSpec(
                                directory.resolve("ordeal.yaml").toString(),
                                RunSpec.ClusterKind.VIRTUAL,
                                3),
                        new LoadSpec(
                                new DescribedWorkload(OwnLoad.OPERATIONS, null, 1),
                                Duration.ofSeconds(1),
                                2,
                                1,
                                1,
                                Duration.ofSeconds(10)),
                        List.of(),
                        /* seed= */ 1);
        return Scenario.of(spec, Simulation.calm(spec))
                .withTiming(Timing.CALM.forApplication(0))
                .withEpisodes(onFreshKeys(spec.workload(), episodes));
    }

    /// Episodes that shared a key still share one.
    private static List<Episode> onFreshKeys(Workload workload, List<Episode> episodes) {
        List<String> keys = episodes.stream().map(Episode::key).distinct().toList();
        return FreshKeys.withFreshValues(
                episodes.stream()
                        .map(episode ->
                                episode.onKey(FreshKeys.key(workload, keys.indexOf(episode.key()))))
                        .toList());
    }
}
