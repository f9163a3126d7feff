package dev.ordeal.nemesis.cluster.supervision;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.ContainerHost;
import dev.ordeal.nemesis.cluster.ExitWords;
import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.cluster.logs.LogTail;
import dev.ordeal.nemesis.cluster.supervision.RestartState.Status;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.Lifecycle;
import dev.ordeal.nemesis.system.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Stream;

/// The first start of [Containers], as `docker compose up --wait` does it: each node and job has a thread, which waits only for its own
/// dependencies.
public final class ContainerStart {
    /// How long a dependency that need only be started may take to listen before its dependents start. Docker is slow to start the next
    /// container, and many files rely on that. It is limited because the dependency may in turn wait for them.
    private static final Duration HEAD_START = Duration.ofSeconds(10);

    /// A worker counts as ready at once, so this is its time to find that its server is not up yet.
    private static final Duration FIRST_ATTEMPT = Duration.ofMillis(500);

    /// About what `docker exec` takes.
    private static final Duration HOOK_DELAY = Duration.ofMillis(100);

    private static final Duration RECOVERY_POLL = Duration.ofMillis(250);

    private static final int QUOTED_LINES = 12;
    private static final int QUOTED_LOGS = 5;

    private final ClusterSpec spec;
    private final FromImages system;
    private final NodeHost host;
    private final NodeLives lives;
    private final Containers containers;
    private final Map<NodeId, FromImages.Job> jobs = new TreeMap<>();
    private final Map<NodeId, Progress> progress = new TreeMap<>();

    /// The nodes and jobs that have been started and are not ready, with the reason.
    private final Map<NodeId, String> waiting = new ConcurrentSkipListMap<>();

    private volatile long lastReadyNanos = System.nanoTime();

    private record Progress(CountDownLatch started, CountDownLatch healthy, CountDownLatch ready) {
        Progress() {
            this(new CountDownLatch(1), new CountDownLatch(1), new CountDownLatch(1));
        }

        CountDownLatch of(Lifecycle.Await condition) {
            return switch (condition) {
                case STARTED -> started;
                case HEALTHY -> healthy;
                case READY -> ready;
            };
        }
    }

    public ContainerStart(
            ClusterSpec spec,
            FromImages system,
            NodeHost host,
            NodeLives lives,
            Containers containers) {
        this.spec = spec;
        this.system = system;
        this.host = host;
        this.lives = lives;
        this.containers = containers;
        spec.ids()
                .forEach(node ->
                        system.jobsBefore(node).forEach(job -> jobs.put(job.machine(), job)));
        Stream.concat(spec.ids().stream(), jobs.keySet().stream())
                .forEach(machine -> progress.put(machine, new Progress()));
    }

    /// Starts all containers in the order of their dependencies, and waits until they are ready.
    ///
    /// @throws ClusterException at the first failure
    public void run() throws InterruptedException {
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        try {
            CompletionService<NodeId> starts = new ExecutorCompletionService<>(threads);
            for (NodeId machine : progress.keySet()) {
                var _ = starts.submit(() -> start(machine));
            }
            for (int i = 0; i < progress.size(); i++) {
                starts.take().get();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(e.getCause());
        } finally {
            threads.shutdownNow();
        }
        awaitStable();
    }

    private Progress progressOf(NodeId machine) {
        return Objects.requireNonNull(progress.get(machine));
    }

    private NodeId start(NodeId machine) throws InterruptedException {
        Lifecycle lifecycle = system.lifecycle(machine).orElseThrow();
        for (Map.Entry<NodeId, Lifecycle.Await> dependency : lifecycle.dependencies().entrySet()) {
            progressOf(dependency.getKey()).of(dependency.getValue()).await();
        }
        waiting.put(machine, "");
        FromImages.Job job = jobs.get(machine);
        if (job == null) {
            lives.startFirst(machine);
            runHooks(host, machine, lifecycle.postStart());
            awaitReady(machine, /* untilStable= */ false);
        } else {
            progressOf(machine).started.countDown();
            runJob(job, lifecycle);
        }
        lastReadyNanos = System.nanoTime();
        waiting.remove(machine);
        progressOf(machine).started.countDown();
        progressOf(machine).healthy.countDown();
        progressOf(machine).ready.countDown();
        return machine;
    }

    /// Runs a job. If it fails after a fault, it runs again when the nodes are back, as with a second `docker compose up`. Each further
    /// attempt needs a new fault, so a job that cannot recover from its interruption still fails the start. A crash is never repeated.
    private void runJob(FromImages.Job job, Lifecycle lifecycle) throws InterruptedException {
        ContainerHost containerHost = host.containers().orElseThrow();
        int earlierStrikes = 0;
        for (int attempt = 1; ; attempt++) {
            try {
                if (attempt == 1) {
                    containerHost.runOnce(job);
                } else {
                    containerHost.runAgain(system, job);
                    containerHost.note(
                            "the job %s failed after a fault during startup, and succeeded when Ordeal ran it again"
                                    .formatted(job.machine()));
                }
                return;
            } catch (ClusterException.ProgramFailed failed) {
                List<NodeId> struck = containers.struckInStart();
                if (failed.hasCrashed || struck.isEmpty()) {
                    throw failed;
                }
                if (struck.size() == earlierStrikes) {
                    throw new ClusterException(
                            "a job failed after a fault during startup, and again without one: "
                                    + failed.getMessage(),
                            failed);
                }
                earlierStrikes = struck.size();
                awaitNodesOfJob(lifecycle, struck);
            }
        }
    }

    /// Waits until a job's dependencies are ready again, and the struck nodes that had been ready. Other nodes may need the job first.
    private void awaitNodesOfJob(Lifecycle job, List<NodeId> struck) throws InterruptedException {
        List<NodeId> needed =
                spec.ids().stream()
                        .filter(node ->
                                job.dependencies().containsKey(node)
                                        || (struck.contains(node)
                                                && progressOf(node).ready.getCount() == 0))
                        .toList();
        StartPatience patience = lives.patience(needed);
        while (!needed.stream().allMatch(this::isReadyOrCompleted)
                && !patience.isOver(System.nanoTime())) {
            Thread.sleep(RECOVERY_POLL);
        }
    }

    private boolean isReadyOrCompleted(NodeId node) {
        return restartOf(node).hasSucceeded()
                || whyNotReady(node, /* untilStable= */ false).isEmpty();
    }

    public static void runHooks(NodeHost host, NodeId node, List<Lifecycle.Hook> hooks)
            throws InterruptedException {
        for (Lifecycle.Hook hook : hooks) {
            Thread.sleep(HOOK_DELAY);
            String name = "the post_start hook of " + node;
            Shell.Exit exit =
                    ClusterException.attempt(
                            "run " + name, () -> host.containers().orElseThrow().run(node, hook));
            if (exit.code() != 0) {
                throw new ClusterException(name + " " + ExitWords.of(exit));
            }
        }
    }

    /// A node that was ready may have exited since, because another was not.
    private void awaitStable() throws InterruptedException {
        if (spec.ids().stream().anyMatch(containers::mayBeDown)) {
            Thread.sleep(FIRST_ATTEMPT);
        }
        do {
            for (NodeId node : spec.ids()) {
                if (restartOf(node).hasExited()) {
                    awaitReady(node, /* untilStable= */ true);
                    waiting.remove(node);
                }
            }
        } while (spec.ids().stream()
                .map(this::restartOf)
                .anyMatch(restart ->
                        !restart.hasSucceeded() && restart.isOnProbation(System.nanoTime())));
    }

    private RestartState restartOf(NodeId node) {
        return containers.of(node).orElseThrow().restart();
    }

    private void awaitReady(NodeId node, boolean untilStable) throws InterruptedException {
        Lifecycle lifecycle = containers.of(node).orElseThrow().lifecycle();
        // A failing health check may fill the log for ever, so only new data is a sign of progress
        // then.
        Path written =
                spec.nodeDirectory(node).resolve(lifecycle.healthCheck() == null ? "" : "data");
        try {
            awaitReady(node, untilStable, lives.beginLimit(node, written));
        } finally {
            lives.endLimit(node);
        }
    }

    private void awaitReady(NodeId node, boolean untilStable, StartPatience patience)
            throws InterruptedException {
        Containers.Tracked container = containers.of(node).orElseThrow();
        RestartState restart = container.restart();
        long began = System.nanoTime();
        while (!restart.hasSucceeded()) {
            if (restart.status() == Status.EXITED) {
                waiting.put(node, "");
                lives.noteEndWhileStarting(node);
                return;
            }
            long waited = System.nanoTime() - began;
            if (container.readiness().listens()
                    || restart.hasExited()
                    || waited > HEAD_START.toNanos()) {
                progressOf(node).started.countDown();
            }
            Optional<String> whyNot = whyNotReady(node, untilStable);
            if (whyNot.isEmpty()) {
                break;
            }
            if (!container.readiness().awaitsHealthCheck()) {
                progressOf(node).healthy.countDown();
            }
            waiting.put(node, whyNot.get());
            if (isHopeless(restart, patience)) {
                throw new ClusterException(
                        "%s is not ready after %s s: %s"
                                .formatted(node, waited / 1_000_000_000, whyNot.get()));
            }
            Thread.sleep(Duration.ofNanos(Math.clamp(waited / 20, 10_000_000, 250_000_000)));
        }
        lives.noteServed(node, untilStable ? 0 : System.nanoTime() - began);
    }

    private Optional<String> whyNotReady(NodeId node, boolean untilStable) {
        RestartState restart = restartOf(node);
        if (restart.status() == Status.RESTARTING
                || (untilStable && restart.isOnProbation(System.nanoTime()))) {
            return Optional.of(keepsExiting(node));
        }
        return host.life(node) == Life.RUNNING
                ? lives.whyNotReady(node)
                : Optional.of("it does not run");
    }

    /// A node may need any other, whatever `depends_on` says. So it is given up only when no other can still become ready.
    private boolean isHopeless(RestartState restart, StartPatience patience) {
        long now = System.nanoTime();
        if (now - lastReadyNanos < spec.startTimeout().toNanos()
                || waiting.keySet().stream().anyMatch(jobs::containsKey)) {
            return false;
        }
        List<Containers.Tracked> running =
                waiting.keySet().stream()
                        .flatMap(node -> containers.of(node).stream())
                        .filter(other -> !other.restart().isOnProbation(now))
                        .toList();
        if (restart.isOnProbation(now)) {
            return running.isEmpty()
                    && restart.status() == Status.RESTARTING
                    && restart.startedNanos() > lastReadyNanos;
        }
        return running.stream().noneMatch(other -> other.readiness().hasTimeLeft())
                && patience.isOver(now);
    }

    /// Lines to follow the message of a failed start: the ends of the logs that matter, and what the compose file asked for in vain.
    public String explanation() {
        List<NodeId> suspects =
                Stream.of(
                                spec.ids().stream()
                                        .filter(node -> containers.is(node, Status.EXITED)),
                                waiting.keySet().stream().filter(jobs::containsKey),
                                waiting.keySet().stream(),
                                spec.ids().stream()
                                        .filter(node ->
                                                restartOf(node).isOnProbation(System.nanoTime())),
                                spec.services().clientNodes().stream()
                                        .filter(node -> waiting.isEmpty()))
                        .flatMap(Function.identity())
                        .distinct()
                        .limit(QUOTED_LOGS)
                        .toList();
        StringBuilder text = new StringBuilder();
        for (NodeId machine : suspects) {
            host.fetchLog(machine, true);
            Path log =
                    jobs.containsKey(machine)
                            ? spec.directory().resolve(machine + ".log")
                            : spec.nodeDirectory(machine).resolve("node.log");
            String state = jobs.containsKey(machine) ? "" : stateOf(machine);
            List<String> lines = LogTail.of(log, QUOTED_LINES);
            text.append(ClusterException.DETAIL)
                    .append(machine)
                    .append(state.isEmpty() ? "" : " (" + state + ")");
            text.append(
                    lines.isEmpty() ? " has printed nothing" : ", the last lines of " + log + ":");
            lines.forEach(line ->
                    text.append(ClusterException.DETAIL + "    ").append(Printable.line(line)));
        }
        (spec.system() instanceof FromImages images
                        ? images.describeIgnoredSettings()
                        : spec.system().reservation())
                .ifPresent(sentence -> text.append(ClusterException.DETAIL).append(sentence));
        return text.toString();
    }

    private String stateOf(NodeId node) {
        if (containers.is(node, Status.EXITED)) {
            return host.exit(node);
        }
        return restartOf(node).isOnProbation(System.nanoTime())
                ? keepsExiting(node)
                : waiting.getOrDefault(node, "");
    }

    private String keepsExiting(NodeId node) {
        return "it keeps exiting, with %s restarts so far".formatted(restartOf(node).restarts());
    }
}
