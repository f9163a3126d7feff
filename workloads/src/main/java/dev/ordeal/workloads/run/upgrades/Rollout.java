package dev.ordeal.workloads.run.upgrades;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.events.VersionChange;
import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Deployer;
import dev.ordeal.nemesis.cluster.Deployer.Change;
import dev.ordeal.nemesis.cluster.Deployer.Changes;
import dev.ordeal.nemesis.cluster.Deployer.Turn;
import dev.ordeal.nemesis.cluster.NodeVersions.Version;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Upgrade;
import dev.ordeal.nemesis.system.FromImages.Job;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.run.control.Futures;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.recording.Recorder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Carries out the [Upgrade] of a plan, beside its other [Strikes][dev.ordeal.workloads.run.strikes.Strikes]. The duration of its strike is the time that it spends in mixed states.
///
/// ```
/// rolling   jobs, mixed state, stop a, start a, mixed state, stop b, start b
/// all       stop a, stop b, jobs, start b, start a
/// ```
public final class Rollout {
    /// Sends requests at the moments of a rollout that matter.
    public interface Probes {
        Probes NONE = new Probes() {};

        /// Nothing has been replaced yet. So many states follow: the mixed ones, and the one at the end of the deployment.
        default CompletableFuture<Void> beforeDeployment(int states) {
            return completedFuture(null);
        }

        /// So many stops are about to follow each other.
        default CompletableFuture<Void> beforeStops(int stops) {
            return completedFuture(null);
        }

        /// Nodes are down. The state is in words, as in `during the stop of worker`.
        default CompletableFuture<Void> whileStopped(String state) {
            return completedFuture(null);
        }

        /// All nodes have been started.
        default CompletableFuture<Void> inMixedState(String state) {
            return completedFuture(null);
        }
    }

    private final RunSpec spec;
    private final Strike strike;
    private final Upgrade.Style style;
    private final Cluster cluster;
    private final Deployer deployer;
    private final Recorder recorder;
    private final LoadTime load;
    private final Probes probes;

    /// Completes when the other faults have been lifted; null if there are none.
    private final @Nullable CompletableFuture<Void> otherFaults;

    public Rollout(
            RunSpec spec,
            Strike strike,
            Cluster cluster,
            Recorder recorder,
            LoadTime load,
            Probes probes,
            @Nullable CompletableFuture<Void> otherFaults) {
        this.spec = spec;
        this.strike = strike;
        this.style = ((Upgrade) strike.fault()).style();
        this.cluster = cluster;
        this.deployer = cluster.deployer().orElseThrow();
        this.recorder = recorder;
        this.load = load;
        this.probes = probes;
        this.otherFaults = otherFaults;
    }

    /// Call it when the load begins. Completes when all nodes have the new version, or the load has been stopped.
    public CompletableFuture<Void> run() {
        noteVersion(
                cluster.nodes().stream().filter(node -> !cluster.lost().contains(node)).toList(),
                Version.OLD,
                false);
        List<Version> targets =
                style == Upgrade.Style.ROLLBACK
                        ? List.of(Version.NEW, Version.OLD, Version.NEW)
                        : List.of(Version.NEW);
        return load.waitFor(strike.atNanos())
                .thenCompose(due -> deployer.changesTo(Version.NEW))
                .thenCompose(changes -> {
                    if (changes.nodes().isEmpty() && changes.jobs().isEmpty()) {
                        recorder.recordSkipped(
                                strike, "no service differs between the two versions");
                        return completedFuture(null);
                    }
                    return Futures.times(
                            targets.size(),
                            number ->
                                    deployer.changesTo(targets.get(number))
                                            .thenCompose(due ->
                                                    new Deployment(
                                                                    targets.get(number),
                                                                    due,
                                                                    number == targets.size() - 1)
                                                            .run()));
                })
                .whenComplete((done, failure) -> noteIfProgramFailed(failure));
    }

    private void noteIfProgramFailed(@Nullable Throwable failure) {
        if (failure != null
                && failure.getCause() instanceof ClusterException.ProgramFailed failed) {
            String service =
                    spec.services().areNamed() ? failed.machine.replaceFirst("-\\d+$", "") : "";
            recorder.add(now ->
                    NodeFailed.notDeployed(
                            now, failed.machine, service, String.valueOf(failed.getMessage())));
        }
    }

    private void noteVersion(Collection<NodeId> nodes, Version version, boolean isLast) {
        String installed =
                version == Version.NEW
                        ? "new version"
                        : "old version, " + Objects.requireNonNull(spec.upgradeFrom()).label();
        String words =
                !nodes.isEmpty() && cluster.lost().containsAll(nodes) ? "not running" : installed;
        recorder.add(now ->
                new VersionChange(now, nodes.stream().map(NodeId::name).toList(), words, isLast)
                        .event());
    }

    /// One change of all nodes to a version.
    private final class Deployment {
        private final Version target;
        private final Changes changes;
        private final boolean isLast;
        private final Set<NodeId> jobsDone = new LinkedHashSet<>();
        private final List<NodeId> nodesDone = new ArrayList<>();

        Deployment(Version target, Changes changes, boolean isLast) {
            this.target = target;
            this.changes = changes;
            this.isLast = isLast;
        }

        CompletableFuture<Void> run() {
            return probes.beforeDeployment(states())
                    .thenCompose(ready ->
                            style == Upgrade.Style.ALL ? replaceAllAtOnce() : replaceOneByOne())
                    .thenCompose(replaced -> runJobs(changes.jobs()))
                    .thenRun(() -> {
                        if (isLast && !load.isOver()) {
                            noteVersion(List.of(), target, true);
                        }
                    });
        }

        /// One after each node, and one before each node that has jobs which have not run yet.
        private int states() {
            if (style == Upgrade.Style.ALL || changes.nodes().isEmpty()) {
                return 1;
            }
            Set<NodeId> jobs = new TreeSet<>();
            int states = 0;
            for (Change change : rollingOrder()) {
                states += jobs.addAll(change.jobs().stream().map(Job::machine).toList()) ? 2 : 1;
            }
            return states;
        }

        /// Two choices that differ only in their lowest bit give opposite orders, so two runs have each pair of services both ways.
        private List<Change> shuffled() {
            List<Change> nodes = new ArrayList<>(changes.nodes());
            Collections.shuffle(nodes, new SplittableRandom(strike.choice() >> 1));
            return (strike.choice() & 1) == 0 ? nodes : nodes.reversed();
        }

        private List<Change> rollingOrder() {
            return shuffled().stream()
                    .sorted(
                            Comparator.comparing(Change::turn)
                                    .thenComparingInt(change ->
                                            change.turn() == Turn.ANY_TIME ? 0 : change.depth()))
                    .toList();
        }

        private CompletableFuture<Void> replaceOneByOne() {
            return Futures.inTurn(
                    rollingOrder(),
                    change -> load.isOver() ? completedFuture(null) : replace(change));
        }

        private CompletableFuture<Void> replace(Change change) {
            int earlierJobs = jobsDone.size();
            return runJobs(change.jobs())
                    .thenCompose(done ->
                            jobsDone.size() > earlierJobs ? stayMixed() : completedFuture(null))
                    .thenCompose(done -> probes.beforeStops(1))
                    .thenCompose(done -> stop(List.of(change)))
                    .thenCompose(done -> start(List.of(change)))
                    .thenCompose(done ->
                            isLast && nodesDone.size() == changes.nodes().size()
                                    ? completedFuture(null)
                                    : stayMixed());
        }

        private CompletableFuture<Void> replaceAllAtOnce() {
            Collection<List<Change>> services =
                    shuffled().stream()
                            .collect(
                                    Collectors.groupingBy(
                                            Change::service,
                                            LinkedHashMap::new,
                                            Collectors.toList()))
                            .values();
            List<List<Change>> byDependencies =
                    services.stream()
                            .sorted(
                                    Comparator.comparing(
                                            List::getFirst,
                                            Comparator.comparing((Change change) ->
                                                            change.turn() != Turn.PREREQUISITE)
                                                    .thenComparingInt(Change::depth)))
                            .toList();
            return load.isOver()
                    ? completedFuture(null)
                    : probes.beforeStops(services.size())
                            .thenCompose(done -> Futures.inTurn(services, this::stop))
                            .thenCompose(done ->
                                    Futures.inTurn(
                                            byDependencies,
                                            service ->
                                                    runJobs(service.getFirst().jobs())
                                                            .thenCompose(ran -> start(service))));
        }

        private CompletableFuture<Void> stop(List<Change> nodes) {
            Injection stopped = stopOf(nodes);
            return cluster.strike(stopped)
                    .thenCompose(signalled -> {
                        recorder.recordInjected(strike, stopped);
                        return cluster.probe(stopped, true);
                    })
                    .thenCompose(exit -> {
                        // A node that was down already is replaced all the same.
                        recorder.recordProbe(strike, new ProbeResult(true, exit.evidence()));
                        return probes.whileStopped("during the stop of " + names(stopped.nodes()));
                    });
        }

        private CompletableFuture<Void> start(List<Change> nodes) {
            Injection stopped = stopOf(nodes);
            return deployer.install(stopped.nodes(), target)
                    .thenCompose(installed -> {
                        stopped.nodes().forEach(node -> noteVersion(List.of(node), target, false));
                        return cluster.heal(stopped);
                    })
                    .thenCompose(started -> Futures.inTurn(nodes, deployer::finish))
                    .thenRun(() -> {
                        recorder.recordLifted(strike, stopped.nodes());
                        nodesDone.addAll(stopped.nodes());
                    });
        }

        private CompletableFuture<Void> runJobs(List<Job> jobs) {
            return Futures.inTurn(
                    jobs,
                    job ->
                            !load.isOver() && jobsDone.add(job.machine())
                                    ? runJob(job)
                                    : completedFuture(null));
        }

        /// A job may fail because of another fault. It then runs once more when all are lifted, as its operator would make it.
        private CompletableFuture<Void> runJob(Job job) {
            Injection replaced = new Injection.Stopped(new TreeSet<>(Set.of(job.machine())));
            recorder.recordInjected(strike, replaced);
            recorder.recordProbe(
                    strike, new ProbeResult(true, "the job " + job.machine() + " runs again"));
            return deployer.run(job, target)
                    .exceptionallyCompose(failure ->
                            otherFaults == null
                                    ? CompletableFuture.failedFuture(failure)
                                    : otherFaults
                                            .thenCompose(lifted -> cluster.restart())
                                            .thenCompose(ready -> deployer.run(job, target)))
                    .thenRun(() -> recorder.recordLifted(strike, replaced.nodes()));
        }

        private CompletableFuture<Void> stayMixed() {
            return load.waitFor(strike.durationNanos() / changes.nodes().size())
                    .thenCompose(later -> probes.inMixedState(state()));
        }

        private String state() {
            List<NodeId> left =
                    changes.nodes().stream()
                            .map(Change::node)
                            .filter(node -> !nodesDone.contains(node))
                            .toList();
            boolean isForward = target == Version.NEW;
            String done =
                    "after the %s of %s"
                            .formatted(
                                    isForward ? "upgrade" : "rollback",
                                    names(
                                            Stream.concat(jobsDone.stream(), nodesDone.stream())
                                                    .toList()));
            return left.isEmpty()
                    ? done
                    : "%s, with %s still on the %s version"
                            .formatted(done, names(left), isForward ? "old" : "new");
        }
    }

    private static Injection stopOf(List<Change> changes) {
        return new Injection.Stopped(new TreeSet<>(changes.stream().map(Change::node).toList()));
    }

    private static String names(Collection<NodeId> nodes) {
        return nodes.stream().map(NodeId::name).collect(Collectors.joining(", "));
    }
}
