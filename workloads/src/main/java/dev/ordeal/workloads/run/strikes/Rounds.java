package dev.ordeal.workloads.run.strikes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.history.NemesisEvent.FaultSkipped;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.run.clients.RecoveryWait;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.recording.Recorder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Runs the [Strikes] of a plan [round][Timing.Round] by round. Most plans have a single one.
///
/// A slow recovery does not postpone the rest of the plan: the strikes that it overlaps are skipped. So a planned time is always a time
/// of the load, which shrinking and mutations rely on.
public final class Rounds {
    /// Why a strike is skipped whose time has passed when its round begins.
    public static final String NOT_RECOVERED =
            "the cluster had not recovered from the previous round";

    private final Cluster cluster;
    private final Recorder recorder;
    private final List<Strike> planned;
    private final RunSpec.ClusterKind kind;
    private final LoadTime load;
    private final StrikeProber prober;
    private final List<Timing.Round> later;
    private final CompletableFuture<Void> firstOver;
    private final List<Strikes> begun = new ArrayList<>();
    private long originNanos;

    /// @param later the rounds after the first
    public Rounds(
            Cluster cluster,
            Recorder recorder,
            List<Strike> planned,
            RunSpec.ClusterKind kind,
            CompletableFuture<Void> loadOver,
            List<Timing.Round> later,
            StrikeProber prober) {
        this.prober = prober;
        this.cluster = cluster;
        this.recorder = recorder;
        this.planned = planned;
        this.kind = kind;
        this.later = later;
        load = new LoadTime(cluster.scheduler(), loadOver);
        firstOver = later.isEmpty() ? loadOver : loadOver.copy();
        begun.add(new Strikes(cluster, recorder, strikesOf(0), kind, firstOver, prober));
    }

    /// The strikes of the round that began last.
    public Strikes current() {
        return begun.getLast();
    }

    /// Lets this order hold back and drop the strikes of the first round. Call it before [#run].
    public void follow(StrikeOrder order) {
        current().follow(order);
    }

    public List<Strike> made() {
        return begun.stream().flatMap(strikes -> strikes.made().stream()).toList();
    }

    /// Call it when the load begins. Completes when the last strike has been lifted.
    ///
    /// @param answers waits between the faults of a round
    /// @param recovery completes when the cluster has recovered, or the load is over
    public CompletableFuture<Void> run(
            RecoveryWait answers, Supplier<CompletableFuture<Void>> recovery) {
        originNanos = load.nanos();
        CompletableFuture<Void> lifted = current().run(answers, originNanos);
        if (!later.isEmpty()) {
            var _ = endOf(0).thenAccept(firstOver::complete);
        }
        for (int number = 1; number <= later.size(); number++) {
            int round = number;
            lifted =
                    CompletableFuture.allOf(lifted, endOf(round - 1))
                            .thenCompose(healed ->
                                    isOver(round) ? completedFuture(null) : recovery.get())
                            .thenCompose(recovered -> begin(round, answers));
        }
        return lifted;
    }

    /// As [#run], but each strike is a round of its own, which [ends at the failover][StrikesUntilFailover].
    public CompletableFuture<Void> runUntilFailovers(RecoveryWait answers) {
        return new StrikesUntilFailover(
                        load,
                        answers,
                        (strike, over) -> {
                            begun.add(
                                    new Strikes(
                                            cluster,
                                            recorder,
                                            List.of(strike),
                                            kind,
                                            over,
                                            prober));
                            return current();
                        })
                .run(planned);
    }

    private CompletableFuture<Void> begin(int round, RecoveryWait answers) {
        List<Strike> remaining = new ArrayList<>();
        for (Strike strike : strikesOf(round)) {
            boolean isPast = originNanos + strike.atNanos() < load.nanos();
            if (isOver(round) || (isPast && strike.trigger() == null)) {
                recorder.recordSkipped(strike, isPast ? NOT_RECOVERED : FaultSkipped.LOAD_OVER);
            } else {
                remaining.add(strike);
            }
        }
        if (isOver(round)) {
            return completedFuture(null);
        }
        cluster.beginRound(later.get(round - 1));
        begun.add(new Strikes(cluster, recorder, remaining, kind, endOf(round), prober));
        return current().run(answers, originNanos);
    }

    private List<Strike> strikesOf(int round) {
        return planned.stream().filter(strike -> roundAt(strike.atNanos()) == round).toList();
    }

    /// The round of a time of the load, counted from 0.
    private long roundAt(long nanos) {
        return later.stream().filter(round -> round.atNanos() <= nanos).count();
    }

    private boolean isOver(int round) {
        return load.isOver() || roundAt(load.nanos() - originNanos) > round;
    }

    private CompletableFuture<Void> endOf(int round) {
        return round == later.size()
                ? load.over()
                : load.waitUntil(originNanos + later.get(round).atNanos());
    }
}
