package dev.ordeal.workloads.triage;

import dev.ordeal.results.night.Signature;

/// The result of a [Triage].
public sealed interface Triaged permits Confirmed, Triaged.Known {
    Violation violation();

    Signature signature();

    /// A violation that turned out to be a known bug. It has no record.
    record Known(Violation violation, Signature signature) implements Triaged {}
}
