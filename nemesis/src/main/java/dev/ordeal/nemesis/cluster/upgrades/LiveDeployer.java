package dev.ordeal.nemesis.cluster.upgrades;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.Deployer;
import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.cluster.NodeVersions;
import dev.ordeal.nemesis.cluster.NodeVersions.Version;
import dev.ordeal.nemesis.cluster.Workers;
import dev.ordeal.nemesis.cluster.supervision.ContainerStart;
import dev.ordeal.nemesis.cluster.supervision.Containers;
import dev.ordeal.nemesis.cluster.supervision.NodeLives;
import dev.ordeal.nemesis.cluster.supervision.RestartState;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.FromImages.Job;
import dev.ordeal.nemesis.system.TestedSystem;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/// Installs versions on the nodes of a live cluster, in the order that Compose would use.
public final class LiveDeployer implements Deployer {
    private static final Duration ONE_SHOT_LIMIT = Duration.ofMinutes(10);

    private final ClusterSpec spec;
    private final NodeVersions versions;
    private final NodeHost host;
    private final Workers workers;
    private final NodeLives lives;
    private final Containers containers;

    public LiveDeployer(
            ClusterSpec spec,
            NodeHost host,
            Workers workers,
            NodeLives lives,
            Containers containers) {
        this.spec = spec;
        this.versions = Objects.requireNonNull(spec.versions());
        this.host = host;
        this.workers = workers;
        this.lives = lives;
        this.containers = containers;
    }

    @Override
    public CompletableFuture<Changes> changesTo(Version version) {
        return workers.ask(() -> {
            TestedSystem target = versions.systemOf(version);
            Set<NodeId> differing = new TreeSet<>();
            host.runOutside(() ->
                    differing.addAll(
                            new VersionDifferences(
                                            versions, host::inside, host.haveDifferentImages())
                                    .machines()));
            if (differing.isEmpty()) {
                return new Changes(List.of(), List.of());
            }
            return new Changes(
                    spec.ids().stream()
                            .filter(node -> differing.contains(node) || hasCompleted(node))
                            .filter(node -> versions.has(target, node) || !versions.isAbsent(node))
                            .map(node -> change(node, target))
                            .toList(),
                    versions.jobsOf(target));
        });
    }

    private Change change(NodeId node, TestedSystem target) {
        String service = spec.services().of(node).name();
        if (!versions.has(target, node)) {
            return new Change(node, service, Turn.REMOVAL, 0, versions.jobsOf(target));
        }
        int depth = depth(target, node);
        if (versions.isAbsent(node)
                || versions.jobsOf(target).stream()
                        .anyMatch(job -> needs(target, job.machine(), node))) {
            return new Change(node, service, Turn.PREREQUISITE, depth, jobsBefore(target, node));
        }
        return new Change(
                node,
                service,
                hasCompleted(node) ? Turn.ONE_SHOT : Turn.ANY_TIME,
                depth,
                versions.jobsOf(target));
    }

    private Set<NodeId> dependencies(TestedSystem system, NodeId machine) {
        if (system instanceof FromImages images) {
            return images.lifecycle(machine)
                    .map(lifecycle -> lifecycle.dependencies().keySet())
                    .orElse(Set.of());
        }
        return spec.services().areNamed() ? system.launch(host.inside(machine)).after() : Set.of();
    }

    private int depth(TestedSystem system, NodeId machine) {
        return dependencies(system, machine).stream()
                .mapToInt(other -> 1 + depth(system, other))
                .max()
                .orElse(0);
    }

    private boolean needs(TestedSystem system, NodeId machine, NodeId node) {
        return dependencies(system, machine).stream()
                .anyMatch(other -> other.equals(node) || needs(system, other, node));
    }

    private static List<Job> jobsBefore(TestedSystem system, NodeId node) {
        return system instanceof FromImages images ? images.jobsBefore(node) : List.of();
    }

    private boolean hasCompleted(NodeId node) {
        return containers.is(node, RestartState.Status.COMPLETED);
    }

    @Override
    public CompletableFuture<Void> run(Job job, Version version) {
        return workers.await(() ->
                host.containers()
                        .orElseThrow()
                        .runAgain((FromImages) versions.systemOf(version), job));
    }

    @Override
    public CompletableFuture<Void> install(Collection<NodeId> nodes, Version version) {
        return workers.change(() -> {
            for (NodeId node : nodes) {
                lives.retire(node);
                versions.install(node, version);
                if (!versions.isAbsent(node)) {
                    host.replace(node);
                }
                containers.prepare(node);
            }
        });
    }

    @Override
    public CompletableFuture<Void> finish(Change change) {
        NodeId node = change.node();
        return workers.await(() -> {
            Containers.Tracked container = containers.of(node).orElse(null);
            if (container == null || host.life(node) != NodeHost.Life.RUNNING) {
                return;
            }
            ContainerStart.runHooks(host, node, container.lifecycle().postStart());
            long deadline = System.nanoTime() + ONE_SHOT_LIMIT.toNanos();
            while (change.turn() == Turn.ONE_SHOT
                    && !hasCompleted(node)
                    && !lives.isGone(node)
                    && System.nanoTime() < deadline) {
                Thread.sleep(200);
            }
        });
    }
}
