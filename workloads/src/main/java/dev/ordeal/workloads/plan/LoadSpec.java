package dev.ordeal.workloads.plan;

import static dev.ordeal.workloads.plan.SpecValidation.require;
import static dev.ordeal.workloads.plan.SpecValidation.requireUpTo;

import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.workloads.workload.DescribedWorkload;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;

/// The part of a [RunSpec] that says what the clients do, and for how long.
///
/// @param time the duration of load and faults, without healing, final reads and judging
/// @param clients the number of clients, each with at most one open operation; client `i` is connected to node `i mod nodes`
/// @param rate the operations that all clients together begin each second
/// @param keys the number of keys in use at one time
/// @param timeout how long a client waits for a response
public record LoadSpec(
        Workload workload, Duration time, int clients, double rate, int keys, Duration timeout) {
    /// @throws IllegalArgumentException with a message for the user, which names the wrong option
    public LoadSpec {
        requireUpTo(RunSpec.MAX_CLIENTS, "--clients", clients);
        require(
                rate > 0 && rate <= 100_000,
                "--rate must be above 0 and at most 100000 operations a second, not " + rate);
        requireUpTo(100_000, "--keys", keys);
        require(
                time.toMillis() >= 1_000 && time.compareTo(Duration.ofHours(24)) <= 0,
                "--time must be 1s to 24h");
        require(
                timeout.toMillis() >= 10 && timeout.compareTo(RunSpec.MAX_TIMEOUT) <= 0,
                "--timeout must be 10ms to 1m");
    }

    /// Fills a workload that systems bring with the operations of this system, and lowers the rate to what its description allows.
    LoadSpec describedBy(String system) {
        if (!(workload instanceof DescribedWorkload described)) {
            return this;
        }
        Workload filled = described.of(KnownSystems.named(system).orElseThrow(), keys);
        int maxRate =
                filled.own().map(OwnLoad::pace).map(OwnLoad.Pace::rate).orElse(Integer.MAX_VALUE);
        return new LoadSpec(filled, time, clients, Math.min(rate, maxRate), keys, timeout);
    }

    LoadSpec withTime(Duration other) {
        return new LoadSpec(workload, other, clients, rate, keys, timeout);
    }

    LoadSpec withClients(int count) {
        return new LoadSpec(workload, time, count, rate, keys, timeout);
    }

    LoadSpec withPace(double otherRate, Duration otherTimeout) {
        return new LoadSpec(workload, time, clients, otherRate, keys, otherTimeout);
    }
}
