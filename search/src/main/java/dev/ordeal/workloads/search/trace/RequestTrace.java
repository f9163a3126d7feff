package dev.ordeal.workloads.search.trace;

import dev.ordeal.nemesis.fault.Trigger;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// What all services do from the moment at which a request is sent, in the order of time. Steps after its answer are the work of jobs.
public final class RequestTrace {
    private final List<Step> withNoise;
    private final List<Step> steps;
    private final Set<Step.Id> ids;
    private final long answeredNanos;

    RequestTrace(List<Step> withNoise, long answeredNanos) {
        this.withNoise = withNoise;
        this.answeredNanos = answeredNanos;
        steps = withNoise.stream().filter(step -> step.kind() != Step.Kind.NOISE).toList();
        ids = steps.stream().map(Step::id).collect(Collectors.toSet());
    }

    public List<Step> steps() {
        return steps;
    }

    /// Stored triggers may name [noise][Step.Kind#NOISE], too.
    public List<Step> stepsWithNoise() {
        return withNoise;
    }

    /// Whether it has the same step as another trace.
    public boolean has(Step step) {
        return ids.contains(step.id());
    }

    /// How long after the answer a step came; 0 if it came before.
    public long lateNanos(Step step) {
        return Math.max(0, step.nanos() - answeredNanos);
    }

    public boolean isLate(Step step) {
        return lateNanos(step) > 0;
    }

    /// The remaining steps keep their numbers.
    public RequestTrace keeping(Predicate<Step> isKept) {
        return new RequestTrace(withNoise.stream().filter(isKept).toList(), answeredNanos);
    }

    /// The step at which a trigger fires, in a trace [of its nodes][RunTrace#at].
    public Optional<Step> stepOf(Trigger trigger) {
        return withNoise.stream()
                .filter(step -> step.source().isNamed(trigger.event()))
                .skip(trigger.nth() - 1L)
                .findFirst();
    }
}
