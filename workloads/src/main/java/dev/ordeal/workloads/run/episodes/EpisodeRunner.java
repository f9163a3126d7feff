package dev.ordeal.workloads.run.episodes;

import static dev.ordeal.checker.history.Nanos.SECOND;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.applicationchecks.serial.Purpose;
import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.checker.events.EpisodeRecord.Ending;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.Episode.Disruption;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.run.clients.Clients;
import dev.ordeal.workloads.run.clients.RecoveryWait;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.recording.CallResult;
import dev.ordeal.workloads.run.recording.Recorder;
import dev.ordeal.workloads.run.strikes.StrikeProber;
import dev.ordeal.workloads.run.strikes.Strikes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/// Carries out the [Episode]s of a plan, one after the other, and writes an [EpisodeRecord] for each.
public final class EpisodeRunner {
    private static final long RECOVERY_LIMIT_NANOS = 120 * SECOND;

    /// For opening a key while no fault has struck.
    private static final long HEALTHY_LIMIT_NANOS = SECOND;

    private final RunSpec spec;
    private final Cluster cluster;
    private final Clients clients;
    private final Recorder recorder;
    private final LoadTime load;
    private final EpisodeRequests requests;
    private final IdleCalls idle;
    private final Set<String> keysOfRun = new HashSet<>();
    private final Set<String> openedKeys = new LinkedHashSet<>();

    /// Fresh keys that the system does not seem to know. The run does not ask for them again.
    private final Set<String> unknownKeys = new HashSet<>();

    private final List<Strikes> strikes = new ArrayList<>();

    public EpisodeRunner(
            RunSpec spec,
            Cluster cluster,
            Clients clients,
            Recorder recorder,
            CompletableFuture<Void> loadOver) {
        this.spec = spec;
        this.cluster = cluster;
        this.clients = clients;
        this.recorder = recorder;
        load = new LoadTime(cluster.scheduler(), loadOver);
        idle = new IdleCalls(cluster, load);
        requests = new EpisodeRequests(spec.workload(), cluster, clients, load);
        IntStream.rangeClosed(1, spec.keys())
                .mapToObj(spec.workload()::key)
                .forEach(keysOfRun::add);
    }

    /// Completes when the last fault is lifted, with the reason if it could not run all episodes.
    public CompletableFuture<Optional<String>> run(List<Episode> episodes) {
        CompletableFuture<Optional<String>> earlier =
                idle.warmUp().thenApply(warm -> Optional.empty());
        for (int number = 0; number < episodes.size(); number++) {
            Course course = new Course(number, episodes.get(number));
            earlier =
                    earlier.thenCompose(reason ->
                            reason.isPresent() || load.isOver()
                                    ? completedFuture(reason)
                                    : course.run());
        }
        return earlier;
    }

    /// The keys that need final reads because of the episodes.
    public List<String> keys() {
        return openedKeys.stream().filter(key -> !unknownKeys.contains(key)).toList();
    }

    public int sentRequests() {
        return requests.sent;
    }

    public List<Strike> made() {
        return strikes.stream().flatMap(one -> one.made().stream()).toList();
    }

    public Optional<String> inForce() {
        return strikes.isEmpty() ? Optional.empty() : strikes.getLast().inForce();
    }

    /// The state of one episode.
    private final class Course {
        private final int number;
        private final Episode episode;
        private Ending ending = Ending.COMPLETED;
        private String problem = "";
        private boolean reached;
        private boolean opensKey;
        private long earlierAborts;
        private long beginNanos;
        private long requestsNanos;
        private long recoveryNanos;
        private long afterNanos;
        private long readsNanos;

        Course(int number, Episode episode) {
            this.number = number;
            this.episode = episode;
        }

        CompletableFuture<Optional<String>> run() {
            beginNanos = recorder.now();
            earlierAborts = cluster.abortedTransactions();
            opensKey = !keysOfRun.contains(episode.key()) && !openedKeys.contains(episode.key());
            CompletableFuture<Optional<String>> opened =
                    opensKey
                            ? requests.open(
                                    episode.key(),
                                    made().isEmpty() ? HEALTHY_LIMIT_NANOS : RECOVERY_LIMIT_NANOS)
                            : completedFuture(Optional.empty());
            return opened.thenCompose(failure ->
                            failure.isPresent()
                                    ? fail(Ending.NOT_OPENED, failure.get())
                                    : experiment())
                    .thenApply(done -> end());
        }

        private CompletableFuture<Void> experiment() {
            openedKeys.add(episode.key());
            long answeredBefore = clients.ok;
            return requests.sendInTurn(episode.before())
                    .thenCompose(prepared -> {
                        requestsNanos = recorder.now();
                        Disruption disruption = episode.disruption();
                        return disruption == null
                                ? first(0).thenCompose(ended -> during(0))
                                : disrupt(disruption);
                    })
                    .thenCompose(lifted -> {
                        recoveryNanos = recorder.now();
                        noteUnknownKey(clients.ok > answeredBefore);
                        return recover();
                    })
                    .thenCompose(failure ->
                            failure.isPresent()
                                    ? fail(Ending.NOT_RECOVERED, failure.get())
                                    : read());
        }

        /// A fresh key is unknown as long as no request on it was answered, if no fault can be the reason.
        private void noteUnknownKey(boolean wasAnswered) {
            if (wasAnswered) {
                unknownKeys.remove(episode.key());
            } else if (opensKey && episode.first() != null && made().isEmpty()) {
                unknownKeys.add(episode.key());
            }
            if (unknownKeys.contains(episode.key())) {
                clients.answers.forget(episode.key());
            }
        }

        private CompletableFuture<Void> disrupt(Disruption disruption) {
            Strike strike = disruption.strike();
            long extraNanos = strike.durationNanos();
            CompletableFuture<Void> over = new CompletableFuture<>();
            var unused = load.over().thenAccept(over::complete);
            Strikes own =
                    new Strikes(
                            cluster,
                            recorder,
                            List.of(strike),
                            spec.cluster(),
                            over,
                            StrikeProber.NONE);
            strikes.add(own);
            CompletableFuture<Void> lifted =
                    own.run(RecoveryWait.brief(() -> clients.ok), load.nanos());
            CompletableFuture<Void> struckOrSkipped =
                    own.firstInForce.runAfterEither(lifted, () -> {});
            CompletableFuture<Void> first =
                    strike.trigger() == null
                            ? struckOrSkipped.thenCompose(struck -> first(extraNanos))
                            : first(extraNanos);
            unused =
                    first.thenCompose(ended -> load.waitFor(disruption.waitNanos()))
                            .thenRun(() -> {
                                if (!own.firstInForce.isDone()) {
                                    over.complete(null);
                                }
                            });
            CompletableFuture<Void> during =
                    struckOrSkipped
                            .thenCompose(either -> during(extraNanos))
                            .thenRun(() -> {
                                if (disruption.endsWithRequests()) {
                                    over.complete(null);
                                }
                            });
            return CompletableFuture.allOf(first, during, lifted)
                    .thenRun(() -> reached = own.wasEffective(strike));
        }

        private CompletableFuture<Void> first(long extraNanos) {
            return episode.first() == null
                    ? completedFuture(null)
                    : requests.send(episode.first(), extraNanos).thenAccept(completion -> {});
        }

        private CompletableFuture<Void> during(long extraNanos) {
            List<CompletableFuture<CallResult>> sent =
                    episode.during().stream()
                            .map(request -> requests.send(request, extraNanos))
                            .toList();
            return CompletableFuture.allOf(sent.toArray(CompletableFuture[]::new));
        }

        private CompletableFuture<Optional<String>> recover() {
            Episode.Recovery recovery = episode.recovery();
            return (load.isOver()
                            ? CompletableFuture.<Void>completedFuture(null)
                            : cluster.restart())
                    .thenCompose(restarted ->
                            recovery == null
                                    ? completedFuture(Optional.empty())
                                    : requests.prove(recovery, RECOVERY_LIMIT_NANOS)
                                            .thenCompose(failure ->
                                                    failure.isEmpty()
                                                            ? idle.awaitRest()
                                                            : completedFuture(failure)));
        }

        private CompletableFuture<Void> read() {
            afterNanos = recorder.now();
            return requests.sendInTurn(episode.after())
                    .thenCompose(ended -> load.waitFor(episode.pauseNanos()))
                    .thenCompose(later -> {
                        readsNanos = recorder.now();
                        return requests.sendInTurn(episode.reads());
                    });
        }

        private CompletableFuture<Void> fail(Ending how, String why) {
            ending = how;
            problem = why;
            return completedFuture(null);
        }

        /// @return why no further episode can run
        private Optional<String> end() {
            if (load.isOver()) {
                ending = Ending.CUT_SHORT;
            }
            String fault =
                    episode.strike().map(strike -> Recorder.fault(strike).fault()).orElse("");
            recorder.add(now ->
                    new EpisodeRecord(
                                    number,
                                    episode.purpose(),
                                    episode.key(),
                                    fault,
                                    reached,
                                    ending,
                                    problem,
                                    beginNanos,
                                    orElse(requestsNanos, now),
                                    orElse(recoveryNanos, now),
                                    orElse(afterNanos, now),
                                    orElse(readsNanos, now),
                                    now,
                                    overlaps() && cluster.abortedTransactions() > earlierAborts)
                            .event());
            boolean isBroken =
                    ending == Ending.NOT_RECOVERED
                            || (ending == Ending.NOT_OPENED && !made().isEmpty());
            if (ending == Ending.NOT_OPENED && !isBroken) {
                clients.answers.forget(episode.key());
            }
            String last =
                    made().isEmpty()
                            ? "episode " + number
                            : Recorder.fault(made().getLast()).fault();
            return isBroken
                    ? Optional.of("the system did not recover from " + last + ": " + problem)
                    : Optional.empty();
        }

        private boolean overlaps() {
            return Purpose.ofLabel(episode.purpose()).filter(Purpose::overlaps).isPresent();
        }

        private static long orElse(long nanos, long ifNever) {
            return nanos == 0 ? ifNever : nanos;
        }
    }
}
