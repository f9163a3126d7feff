package dev.ordeal.workloads.run.load;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.workloads.plan.Thinning;
import dev.ordeal.workloads.run.clients.Retries;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Chooses the rate of a run on real nodes whose user has set none. The plan has the highest rate, and this class admits a
/// share of its operations.
///
/// In the warm-up, it raises the rate until that of the plan is reached or the answers fall behind. During the load, it
/// lowers the rate quickly while the system is overloaded, and then slowly returns to the chosen one. It also keeps the rate below the
/// one at which the machine runs short of CPUs, because late timers and answers would then decide what the run sees.
final class RateControl {
    /// The warm-up ends earlier if the system easily sustains the highest rate.
    static final Duration MAX_WARM_UP = Duration.ofSeconds(8);

    private static final long INTERVAL_NANOS = 500_000_000L;
    private static final double FIRST_RATE = 20;
    private static final double MIN_RATE = 1;

    /// The share of the rate that is kept when the machine is short of CPUs.
    private static final double CPU_SHARE = 0.7;

    /// The share of the best throughput that is chosen. Faults and restarts need the rest.
    private static final double SUSTAINED_SHARE = 0.75;

    /// A single reading may be due to a burst, such as the answers of a node that was paused.
    private static final int OVERLOADED_READINGS = 2;

    /// A slight overload needs some time to show as a delay.
    private static final int EASY_READINGS = 3;

    private final Scheduler scheduler;
    private final BooleanSupplier hasFault;
    private final BooleanSupplier isShortOfCpu;
    private final LoadMeter meter;
    private final double plannedRate;
    private Thinning thinning = new Thinning();
    private long nextReadingNanos;
    private double rate;

    /// It falls while nothing is answered, and rises again with the answers.
    private double limitOfOutage;

    /// It falls while the machine is short of CPUs, and rises again when it is not. It never falls below the first rate: if that is too
    /// much, other programs have taken the CPUs.
    private double limitOfCpu;

    private boolean hasAnswer;

    /// From a fault until the answer to a change that began after it.
    private boolean isFailingOver;

    private boolean isWarmingUp = true;
    private double lastThroughput = Double.NaN;
    private double bestThroughput;

    /// The readings in a row that were easy at the highest rate in the warm-up, or overloaded during the load.
    private int streak;

    private double chosenRate;
    private double lowestRate;

    /// @param hasFault whether a fault is in force that may keep nodes from answering
    /// @param isShortOfCpu whether the runner has just had to wait for a CPU too much
    RateControl(
            double plannedRate,
            Duration timeout,
            Scheduler scheduler,
            BooleanSupplier hasFault,
            BooleanSupplier isShortOfCpu) {
        this.isShortOfCpu = isShortOfCpu;
        this.limitOfCpu = plannedRate;
        this.scheduler = scheduler;
        this.hasFault = hasFault;
        this.meter = new LoadMeter(timeout, scheduler.nanos());
        this.plannedRate = plannedRate;
        this.limitOfOutage = plannedRate;
        this.nextReadingNanos = scheduler.nanos() + INTERVAL_NANOS;
        setRate(FIRST_RATE, plannedRate);
    }

    /// Whether to send the planned operation that is due now.
    boolean admitsOperation() {
        long now = scheduler.nanos();
        if (now >= nextReadingNanos) {
            nextReadingNanos = now + INTERVAL_NANOS;
            adjustToCpu();
            meter.read(now).ifPresent(isWarmingUp ? this::adjustWarmUp : this::adjustLoad);
            adjustToSilence();
        }
        return thinning.keepsNext(
                Math.min(rate, Math.min(limitOfOutage, limitOfCpu)) / plannedRate);
    }

    /// Notes the beginning of an operation, and returns what takes its end.
    Consumer<Completion> track(NodeId node, Operation operation) {
        long began = scheduler.nanos();
        boolean hadFault = hasFault.getAsBoolean();
        boolean wasExcused = isExcused();
        return completion -> {
            if (Retries.isCertain(completion)) {
                hasAnswer = true;
                isFailingOver &= hadFault || operation.reads();
            }
            meter.noteEnd(
                    node,
                    operation,
                    completion,
                    scheduler.nanos() - began,
                    wasExcused || isExcused());
        };
    }

    void noteSkipped() {
        if (!isExcused()) {
            meter.noteSkipped();
        }
    }

    /// Whether a fault or the failover after it explains missing answers.
    private boolean isExcused() {
        isFailingOver |= hasFault.getAsBoolean();
        return isFailingOver;
    }

    private void adjustWarmUp(LoadMeter.Reading reading) {
        double throughput = reading.throughput();
        bestThroughput =
                Math.max(
                        bestThroughput,
                        Double.isNaN(lastThroughput)
                                ? throughput
                                : (lastThroughput + throughput) / 2);
        lastThroughput = throughput;
        boolean isAtPlannedRate = Math.min(rate, limitOfCpu) == plannedRate;
        streak = reading.strain() == LoadMeter.Strain.LOW && isAtPlannedRate ? streak + 1 : 0;
        setRate(
                switch (reading.strain()) {
                    case LOW -> 2 * rate;
                    case HIGH -> 1.1 * Math.min(rate, bestThroughput);
                    case OVERLOAD -> Math.min(rate, bestThroughput) / 2;
                },
                plannedRate);
    }

    boolean sustainsPlannedRate() {
        return isWarmingUp && streak >= EASY_READINGS;
    }

    void endWarmUp() {
        // Without a reading, the system has hardly answered, and nothing says that the load is the
        // reason.
        double sustained =
                bestThroughput == 0 ? FIRST_RATE : Math.floor(SUSTAINED_SHARE * bestThroughput);
        // The CPUs may have kept the throughput down, and then they alone set the rate.
        boolean isLimitedByCpu = limitOfCpu < rate;
        setRate(sustainsPlannedRate() || isLimitedByCpu ? plannedRate : sustained, limitOfCpu);
        chosenRate = rate;
        lowestRate = rate;
        isWarmingUp = false;
        streak = 0;
        thinning = new Thinning();
    }

    private void adjustLoad(LoadMeter.Reading reading) {
        streak = reading.strain() == LoadMeter.Strain.OVERLOAD ? streak + 1 : 0;
        if (streak == OVERLOADED_READINGS) {
            streak = 0;
            setRate(
                    Math.clamp(SUSTAINED_SHARE * reading.throughput(), rate / 4, rate / 2),
                    chosenRate);
            lowestRate = Math.min(lowestRate, rate);
        } else if (reading.strain() == LoadMeter.Strain.LOW) {
            setRate(1.1 * rate + 1, chosenRate);
        }
    }

    private void adjustToCpu() {
        if (!isShortOfCpu.getAsBoolean()) {
            limitOfCpu = Math.min(plannedRate, Math.ceil((isWarmingUp ? 1.5 : 1.1) * limitOfCpu));
            return;
        }
        double lowered = Math.max(FIRST_RATE, Math.floor(CPU_SHARE * Math.min(rate, limitOfCpu)));
        limitOfCpu = Math.min(plannedRate, lowered);
        lowestRate = Math.min(lowestRate, limitOfCpu);
    }

    /// Nodes that start again need the CPU that refused connections would take, and their code is cold at first.
    private void adjustToSilence() {
        limitOfOutage =
                hasAnswer || isWarmingUp
                        ? Math.min(plannedRate, 2 * limitOfOutage)
                        : Math.max(FIRST_RATE, limitOfOutage / 2);
        hasAnswer = false;
    }

    private void setRate(double wanted, double limit) {
        rate = Math.min(limit, Math.max(MIN_RATE, wanted));
    }

    /// Empty during the warm-up.
    Optional<ChosenRate> result() {
        return isWarmingUp ? Optional.empty() : Optional.of(new ChosenRate(chosenRate, lowestRate));
    }
}
