package dev.ordeal.workloads.run.load;

import java.util.Optional;

/// The rate that a run has chosen for itself, in operations per second.
///
/// @param lowest the rate to which it has slowed down at most; the same if it was never overloaded
public record ChosenRate(double perSecond, double lowest) {
    /// A note for the record; empty unless the run has slowed down.
    public Optional<String> slowdown() {
        return lowest < perSecond
                ? Optional.of(
                        "to fit the system and the CPUs, the load slowed down at times from %s to as few as %s operations per second"
                                .formatted(Math.round(perSecond), Math.round(lowest)))
                : Optional.empty();
    }
}
