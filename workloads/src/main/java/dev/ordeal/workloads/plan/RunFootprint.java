package dev.ordeal.workloads.plan;

import dev.ordeal.checker.data.Durability;
import dev.ordeal.workloads.workload.KeyLifetime;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/// Estimates the heap and the disk space that a run needs until its reports are written, without generating its plan. The figures
/// for the heap are about twice the measured live data, because arrays grow by copying and the collector needs room.
/// docs/reference/running.md states the figures.
///
/// @param claim the consistency level that replaces the system's own; empty if none does
/// @param hasFixedKeys whether the user forbids keys to retire
/// @param hasLongValues whether the [variant of the load][LoadVariant#hasLongTexts] has long keys or values
public record RunFootprint(
        RunSpec spec, String claim, boolean hasFixedKeys, boolean hasLongValues) {
    /// The heap that does not depend on the number of operations.
    private static final long BASE_HEAP_BYTES = 64 << 20;

    // Bytes for each operation.
    private static final Bytes REGISTER = new Bytes(240, 350, 20);
    private static final Bytes OTHER_SINGLE_VALUE = new Bytes(350, 400, 50);
    private static final Bytes COLLECTION = new Bytes(500, 650, 200);
    private static final Bytes TRANSACTION = new Bytes(2_500, 550, 100);
    private static final Bytes UNKNOWN_WORKLOAD = new Bytes(1_000, 1_000, 200);
    private static final Bytes LAGGING_READS = new Bytes(200, 0, 0);
    private static final Bytes LONG_VALUES = new Bytes(6_000, 4_500, 1_400);
    private static final Bytes COMMITTED_LOG = new Bytes(600, 0, 0);

    // Bytes for each operation and node.
    private static final Bytes RECORDED_ENTRY = new Bytes(300, 200, 0);
    private static final Bytes LOGGED_ENTRY = new Bytes(1_000, 400, 0);
    private static final Bytes LONG_ENTRY = new Bytes(0, 1_800, 0);

    /// For each operation of one key. The explanation of a violation makes objects of them all.
    private static final Bytes EXPLANATION = new Bytes(600, 0, 0);

    /// For each pair of operations on a key that never retires, if each read returns all that was added to it.
    private static final Bytes GROWING_READS = new Bytes(3, 1, 0.75);

    /// What one operation, or a whole run, needs.
    ///
    /// @param disk for the plan, the history and the nodes' records, but not their logs and data
    /// @param values the part of the heap that the distinct keys and values of the history take
    public record Bytes(double heap, double disk, double values) {
        Bytes plus(Bytes other) {
            return new Bytes(heap + other.heap, disk + other.disk, values + other.values);
        }

        Bytes times(double factor) {
            return new Bytes(heap * factor, disk * factor, values * factor);
        }
    }

    /// The number of operations that the plan has if the load lasts so long.
    public long countOperations(Duration time) {
        return Math.round(spec.rate() * time.toMillis() / 1_000);
    }

    /// Returns the estimate as a function of the length of the load. It reads the description of the system only once.
    public Function<Duration, Bytes> estimate() {
        Bytes ofOperation = ofWorkload().plus(ofChecks());
        Optional<KeyLifetime> lifetime = KeyLifetime.of(spec.workload());
        boolean movesOnByItself = lifetime.equals(Optional.of(KeyLifetime.PLANNED));
        boolean mayRetire = lifetime.isPresent() && !hasFixedKeys;
        return time -> {
            double operations = countOperations(time);
            Bytes total = ofOperation.times(operations).plus(new Bytes(BASE_HEAP_BYTES, 0, 0));
            boolean retires = mayRetire && time.toSeconds() > Scenario.SHORT_RUN_SECONDS;
            return retires || movesOnByItself ? total : total.plus(ofFixedKeys(operations));
        };
    }

    private Bytes ofWorkload() {
        return switch (spec.workload().dataShape()) {
            case REGISTER -> REGISTER;
            case OTHER_SINGLE_VALUE -> OTHER_SINGLE_VALUE;
            case COLLECTION -> COLLECTION;
            case TRANSACTIONS_ON_REGISTERS, TRANSACTIONS_ON_LISTS -> TRANSACTION;
            case UNKNOWN -> UNKNOWN_WORKLOAD;
        };
    }

    private Bytes ofChecks() {
        Bytes sum = new Bytes(0, 0, 0);
        if (spec.staleReadsCheck(claim).isPresent()
                || spec.checks(claim).contains(Durability.NAME)) {
            sum = sum.plus(LAGGING_READS);
        }
        if (spec.checks(claim).contains("commit")) {
            Bytes entry = spec.nodesRecordElections() ? RECORDED_ENTRY : LOGGED_ENTRY;
            sum = sum.plus(COMMITTED_LOG).plus(entry.times(spec.nodes()));
        }
        return hasLongValues ? sum.plus(LONG_VALUES).plus(LONG_ENTRY.times(spec.nodes())) : sum;
    }

    private Bytes ofFixedKeys(double operations) {
        double ofOneKey = operations / spec.keys();
        Bytes explanation = EXPLANATION.times(ofOneKey);
        return ofWorkload().equals(COLLECTION)
                ? explanation.plus(GROWING_READS.times(operations * ofOneKey))
                : explanation;
    }

    public RunFootprint withShortValues() {
        return new RunFootprint(spec, claim, hasFixedKeys, false);
    }
}
