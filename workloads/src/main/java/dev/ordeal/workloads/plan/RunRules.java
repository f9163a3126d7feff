package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.system.RunPreferences;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/// The rules of a run: what counts as a failure, how long it waits, its further settings, and its probes. A plan stores its rules, so that every
/// run of it goes and is judged in the same way.
public record RunRules(Judging judging, Waits waits, RunSettings settings, ProbePlan probes) {
    public static final RunRules DEFAULT =
            new RunRules(Judging.DEFAULT, Waits.DEFAULT, RunSettings.DEFAULT, ProbePlan.NONE);

    /// Adds checks to the ignored ones.
    public RunRules ignoring(List<String> checks) {
        return with(judging.ignoring(checks));
    }

    /// Adds failures to the allowed ones.
    ///
    /// @throws IllegalArgumentException if one is empty, or an invalid regular expression
    public RunRules allowing(List<String> failures) {
        return with(judging.allowing(failures));
    }

    public RunRules withStartTimeout(Duration timeout) {
        return with(waits.withStartTimeout(timeout));
    }

    /// The same rules with values that are padded to this length; 0: with short ones.
    public RunRules withValueBytes(int bytes) {
        return with(settings.withValueBytes(bytes));
    }

    /// Returns the same rules with `-ea` for the JVMs of the nodes.
    public RunRules enablingAssertions() {
        return with(settings.enablingAssertions());
    }

    public RunRules withSettle(Duration pause) {
        return with(waits.withSettle(pause));
    }

    /// The same rules with the date that the description of the system has today.
    public RunRules withDateOf(RunSpec spec) {
        LocalDate described =
                Optional.of(spec)
                        .filter(run -> run.cluster().isVirtual())
                        .flatMap(run -> KnownSystems.named(run.system()))
                        .flatMap(system -> RunPreferences.of(system).date())
                        .orElse(RunSettings.DEFAULT.date());
        return with(settings.withDate(described));
    }

    /// The same rules with keys that retire, if reads may lag in such a run.
    public RunRules retiringKeysIfReadsLag(RunSpec spec) {
        return spec.staleReadsCheck(judging.claim()).isPresent()
                ? with(settings.retiringKeys())
                : this;
    }

    public RunRules with(Judging other) {
        return new RunRules(other, waits, settings, probes);
    }

    public RunRules with(Waits other) {
        return new RunRules(judging, other, settings, probes);
    }

    public RunRules with(RunSettings other) {
        return new RunRules(judging, waits, other, probes);
    }

    public RunRules with(ProbePlan other) {
        return new RunRules(judging, waits, settings, other);
    }
}
