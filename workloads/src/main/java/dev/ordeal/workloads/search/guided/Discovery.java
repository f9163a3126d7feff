package dev.ordeal.workloads.search.guided;

import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.results.night.Signature;
import dev.ordeal.workloads.triage.Confirmed;
import dev.ordeal.workloads.triage.Triaged;
import dev.ordeal.workloads.triage.Violation;
import org.jspecify.annotations.Nullable;

/// A bug that a search has found.
///
/// @param index of the try
/// @param run the directory of its record, with the shrunk `plan.json`; empty if the bug was known
/// @param cpuSeconds what the command had used on this machine when the try was judged
/// @param hasPowerFailure whether the shrunk plan has one
/// @param signature null in the files of earlier releases
public record Discovery(
        int index,
        String cause,
        String sentence,
        String run,
        long cpuSeconds,
        boolean hasPowerFailure,
        @Nullable Signature signature) {
    static Discovery of(int index, Triaged found, long cpuSeconds) {
        Violation violation = found.violation();
        return new Discovery(
                index,
                violation.bug().toSignature().violation(),
                violation.sentence(),
                found instanceof Confirmed confirmed ? confirmed.directory().path().toString() : "",
                cpuSeconds,
                violation.plan().plan().needs(Control.POWER),
                found.signature());
    }

    /// Its id and title.
    public String label() {
        return signature == null ? cause : signature.id() + " " + signature.title();
    }
}
