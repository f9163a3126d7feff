package dev.ordeal.search.trace;

import dev.ordeal.nemesis.fault.Trigger;
import java.util.HashSet;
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

    /// The services that answer the client, and those that they call before that. Empty if no answer was seen.
    private final Set<String> serving;

    RequestTrace(List<Step> withNoise, long answeredNanos) {
        this(withNoise, answeredNanos, serving(withNoise, answeredNanos));
    }

    private RequestTrace(List<Step> withNoise, long answeredNanos, Set<String> serving) {
        this.serving = serving;
        this.withNoise = withNoise;
        this.answeredNanos = answeredNanos;
        steps = withNoise.stream().filter(step -> step.kind() != Step.Kind.NOISE).toList();
        ids = steps.stream().map(Step::id).collect(Collectors.toSet());
    }

    private static Set<String> serving(List<Step> steps, long answeredNanos) {
        Set<String> serving =
                steps.stream()
                        .filter(step -> step.kind() == Step.Kind.ANSWER)
                        .map(Step::service)
                        .collect(Collectors.toCollection(HashSet::new));
        for (Step step : steps) {
            if (step.isCall()
                    && step.nanos() <= answeredNanos
                    && serving.contains(step.service())) {
                serving.add(step.peer());
            }
        }
        return serving;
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

    /// Whether a step is the call of a worker: a service that the request does not wait for.
    public boolean isOfWorker(Step step) {
        return step.isCall() && !serving.isEmpty() && !serving.contains(step.service());
    }

    /// Whether a step is background work. A worker may begin its job before the answer has arrived.
    public boolean isOfJob(Step step) {
        return isLate(step) || isOfWorker(step);
    }

    /// The remaining steps keep their numbers.
    public RequestTrace keeping(Predicate<Step> isKept) {
        return new RequestTrace(withNoise.stream().filter(isKept).toList(), answeredNanos, serving);
    }

    /// The step at which a trigger fires, in a trace [of its nodes][RunTrace#at].
    public Optional<Step> stepOf(Trigger trigger) {
        return withNoise.stream()
                .filter(step -> step.source().isNamed(trigger.event()))
                .skip(trigger.nth() - 1L)
                .findFirst();
    }
}
