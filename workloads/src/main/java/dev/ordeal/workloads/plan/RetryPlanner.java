package dev.ordeal.workloads.plan;

import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.checker.reach.Premise;
import dev.ordeal.nemesis.system.Deduplication;
import dev.ordeal.nemesis.system.RepeatedRequests;
import dev.ordeal.workloads.workload.Mistakes;
import dev.ordeal.workloads.workload.Sus;
import dev.ordeal.workloads.workload.Watch;
import dev.ordeal.workloads.workload.Workload;
import java.util.ArrayList;
import java.util.List;

/// Works out whether the run of a plan tests that a repeated request takes effect once.
public final class RetryPlanner {
    private final Deduplication promise;
    private final boolean isStated;
    private final boolean showsSecondEffect;
    private final boolean hasCurrentReads;
    private final boolean isPlanned;

    /// @param ofWorkload the other mistakes of the run
    RetryPlanner(Scenario scenario, List<Mistake> ofWorkload) {
        RunSpec spec = scenario.spec();
        this.promise = findPromise(spec);
        this.isStated = !ofWorkload.isEmpty() && isStatedFor(spec);
        this.showsSecondEffect = showsSecondEffect(spec.workload(), ofWorkload);
        this.hasCurrentReads = ofWorkload.contains(Mistake.STALE_READ);
        this.isPlanned = scenario.rules().probes().probesPromises();
    }

    private static Deduplication findPromise(RunSpec spec) {
        return KnownSystems.named(spec.system()).map(Deduplication::of).orElse(Deduplication.NONE);
    }

    /// Whether a run must hold its system to the promise.
    static boolean isPromisedFor(RunSpec spec) {
        return KnownSystems.named(spec.system())
                        .filter(RepeatedRequests.class::isInstance)
                        .isPresent()
                || (isStatedFor(spec) && !findPromise(spec).isTurnedOff());
    }

    /// Whether the workload is a built-in one, and the system numbers one of its changes.
    private static boolean isStatedFor(RunSpec spec) {
        Workload workload = spec.workload();
        Deduplication promise = findPromise(spec);
        return !promise.equals(Deduplication.NONE)
                && Mistakes.isBuiltIn(workload)
                && (promise.covers().test(workload.change(workload.key(1), "1").f())
                        || Mistakes.sampleRound(workload, spec.lacking()).changeCases().stream()
                                .anyMatch(each -> promise.covers().test(each.change().get().f())));
    }

    /// Current reads show a second effect, and so do a queue and a watch that deliver each element once. A second declaration has none.
    private static boolean showsSecondEffect(Workload workload, List<Mistake> mistakes) {
        return (mistakes.contains(Mistake.STALE_READ) && !(workload instanceof Sus))
                || mistakes.contains(Mistake.ELEMENT_DELIVERED_TWICE)
                || workload instanceof Watch;
    }

    public boolean hasProbe() {
        return isStated && showsSecondEffect && !promise.isTurnedOff() && isPlanned;
    }

    /// Whether the probe also repeats requests that were lost. Only a current read shows whether such a copy has had its effect.
    public boolean probesLostRequests() {
        return hasProbe() && hasCurrentReads;
    }

    /// Whether the probe repeats the operations of this name.
    public boolean repeats(String operation) {
        return promise.covers().test(operation);
    }

    /// Lists the mistakes about retries. If the run can test none, the first one stands for all.
    List<Mistake> listMistakes() {
        if (!isStated) {
            return List.of();
        }
        return hasProbe() ? Mistake.OF_RETRIES : List.of(Mistake.REPEAT_APPLIED);
    }

    /// Lists the premises of those mistakes that hold.
    List<Premise> listPremises() {
        List<Premise> premises = new ArrayList<>();
        if (isStated && !promise.isTurnedOff()) {
            premises.add(Premise.DEDUPLICATES);
        }
        if (isStated && showsSecondEffect) {
            premises.add(Premise.SHOWS_SECOND_EFFECT);
        }
        if (isStated && hasCurrentReads) {
            premises.add(Premise.SHOWS_MISSING_EFFECT);
        }
        return premises;
    }
}
