package dev.ordeal.workloads.run.load;

import dev.ordeal.checker.events.Overload;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.workloads.plan.Arrival;
import dev.ordeal.workloads.plan.LoadPlan;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.SpareClients;
import dev.ordeal.workloads.run.clients.Clients;
import dev.ordeal.workloads.run.clients.RecoveryWait;
import dev.ordeal.workloads.run.control.CpuWait;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.control.Polling;
import dev.ordeal.workloads.run.control.RunStop;
import dev.ordeal.workloads.run.keys.RunKeys;
import dev.ordeal.workloads.run.recovery.Readiness;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Supplies the clients with timed operations: those of the warm-up, those of the plan, and more if the load lasts longer than
/// planned.
public final class Traffic {
    private final Scenario scenario;
    private final Scheduler scheduler;
    private final Clients clients;
    private final RunKeys keys;
    private final Readiness readiness;
    private final Healing healing;
    private final RecoveryWait recoveryWait;

    /// Null in simulated time.
    private final @Nullable CpuMeter cpu;

    /// The specification without the spare clients, which get no operations of their own.
    private final RunSpec regularSpec;

    /// Null unless the run has chosen its rate in a [warm-up][#warmUp].
    private @Nullable RateControl rate;

    /// Null until the load begins.
    private @Nullable Arrivals ofLoad;

    public Traffic(
            Scenario scenario,
            Cluster cluster,
            Clients clients,
            RunKeys keys,
            Readiness readiness,
            Healing healing) {
        this.scenario = scenario;
        this.scheduler = cluster.scheduler();
        this.clients = clients;
        this.keys = keys;
        this.readiness = readiness;
        this.healing = healing;
        this.regularSpec = SpareClients.removedFrom(scenario);
        this.recoveryWait = RecoveryWait.of(scenario, clients, readiness.waits());
        this.cpu =
                scheduler instanceof EventLoop && scenario.spec().cluster().isRealTime()
                        ? new CpuMeter(
                                scheduler, CpuWait::read, () -> cluster.findWait().isPresent())
                        : null;
    }

    /// Waits for the cluster between faults, and holds back operations while it is silent.
    public RecoveryWait recoveryWait() {
        return recoveryWait;
    }

    /// Sends a rising load until a rate is chosen or the run is stopped. Completes when its operations have ended.
    ///
    /// @param hasFault whether a fault is in force that may keep nodes from answering
    public CompletableFuture<Void> warmUp(BooleanSupplier hasFault, RunStop stop) {
        RunSpec spec = scenario.spec();
        RateControl control =
                new RateControl(
                        spec.rate(),
                        spec.operationTimeout(),
                        scheduler,
                        hasFault,
                        () -> cpu != null && cpu.isShortOfCpu());
        rate = control;
        Polling polling = new Polling(scheduler);
        CompletableFuture<Void> warm =
                polling.until(
                                polling.patience(RateControl.MAX_WARM_UP.toNanos()),
                                () -> control.sustainsPlannedRate() || stop.loadOver().isDone())
                        .thenRun(control::endWarmUp);
        var _ =
                readiness
                        .waits()
                        .track(
                                "the warm-up to choose a rate",
                                RateControl.MAX_WARM_UP.toNanos(),
                                warm);
        measureCpuUntil(warm);
        sendUnplanned(LoadPlan.warmUp(regularSpec, RateControl.MAX_WARM_UP), arrivalsUntil(warm));
        long timeoutNanos = spec.operationTimeout().toNanos();
        return warm.thenCompose(
                        chosen -> polling.until(polling.patience(timeoutNanos), clients::idle))
                .thenAccept(idle -> {});
    }

    private void measureCpuUntil(CompletableFuture<Void> end) {
        if (cpu != null) {
            cpu.measureUntil(end);
        }
    }

    /// Finds whether the machine had too few CPUs during the load.
    Optional<Overload> findOverload() {
        double perSecond = chosenRate().map(ChosenRate::perSecond).orElse(scenario.spec().rate());
        return Optional.ofNullable(cpu)
                .flatMap(meter -> meter.findOverload(perSecond))
                .map(overload -> rate == null ? overload : overload.despiteChosenRate());
    }

    /// Empty unless the warm-up has ended.
    public Optional<ChosenRate> chosenRate() {
        return Optional.ofNullable(rate).flatMap(RateControl::result);
    }

    /// Sends the operations of the plan, each at its time after `startedNanos`, until the load is over.
    void sendPlanned(long startedNanos, CompletableFuture<Void> loadOver) {
        measureCpuUntil(loadOver);
        ofLoad = arrivalsUntil(loadOver);
        ofLoad.send(scenario.plan().arrivals(), startedNanos);
    }

    /// Sends further operations from now on, because the planned ones are used up.
    ///
    /// @param number of this extension of the load, from 1
    void sendExtension(int number) {
        sendUnplanned(LoadPlan.moreArrivals(regularSpec, number), arrivalsOfLoad());
    }

    /// Has the counts of the load. Call it after [#sendPlanned].
    Arrivals arrivalsOfLoad() {
        return Objects.requireNonNull(ofLoad);
    }

    private Arrivals arrivalsUntil(CompletableFuture<Void> end) {
        return new Arrivals(
                scenario,
                clients,
                keys,
                new LoadTime(scheduler, end),
                recoveryWait,
                readiness.templates(),
                rate);
    }

    /// Sends operations that the plan does not list, and has their keys read at the end.
    private void sendUnplanned(List<Arrival> more, Arrivals arrivals) {
        for (Arrival arrival : more) {
            scenario.spec().workload().keys(arrival.operation()).forEach(healing::addFinalReadsOf);
        }
        arrivals.send(more, scheduler.nanos());
    }
}
