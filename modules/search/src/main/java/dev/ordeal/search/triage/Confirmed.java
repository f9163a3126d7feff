package dev.ordeal.search.triage;

import dev.ordeal.results.night.Signature;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.workloads.session.JudgedRun;

/// A violation that a recorded run has shown again.
public record Confirmed(Violation violation, RunDirectory directory, JudgedRun judged)
        implements Triaged {
    Confirmed notShrunk() {
        return new Confirmed(violation.notShrunk(), directory, judged);
    }

    @Override
    public Signature signature() {
        return violation.bug().toSignature();
    }
}
