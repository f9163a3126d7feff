package dev.ordeal.workloads.run.clients;

import dev.ordeal.checker.history.DeletedObjects;
import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.run.recording.CallResult;
import dev.ordeal.workloads.workload.Workload;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Remembers which kinds of operation were answered, and which keys still owe an answer.
public final class AnswerLog {
    /// A kind of operation on one key. Test commands have no key.
    public record Target(String f, @Nullable String key) {}

    private record Failure(Target target, long endedNanos, CallResult result) {}

    private final Workload workload;

    /// By kind, when the latest answered operation began.
    private final Map<String, Long> answeredNanos = new HashMap<>();

    /// The last failure of each target, in the order of their times. Only an operation that begins later removes it: one that was sent
    /// earlier may have had a lock before the failed one took it.
    private final Map<Target, Failure> failures = new LinkedHashMap<>();

    private final DeletedObjects deleted = new DeletedObjects();

    AnswerLog(Workload workload) {
        this.workload = workload;
    }

    void add(Operation operation, long beganNanos, long endedNanos, CallResult result) {
        Target target = new Target(operation.f(), operation.key());
        deleted.add(
                target.f,
                target.key,
                result.completion() instanceof Completion.Ok,
                result.responses());
        if (result.isAnswerIn(workload)) {
            answeredNanos.merge(operation.f(), beganNanos, Math::max);
            failures.computeIfPresent(
                    target, (same, failure) -> failure.endedNanos <= beganNanos ? null : failure);
        } else {
            failures.remove(target);
            failures.put(target, new Failure(target, endedNanos, result));
        }
    }

    /// Lets a key owe no answer.
    public void forget(String key) {
        failures.keySet().removeIf(target -> key.equals(target.key));
    }

    /// Whether some operation has last got an error of GraphQL.
    public boolean hasGraphQlError() {
        return failures.values().stream()
                .anyMatch(failure ->
                        failure.result.responses().errorKind() == ErrorKind.GRAPHQL_ERROR);
    }

    /// For each kind that worked before this time and not since, the target of its last failure, unless that was a rejection.
    public List<Target> stuckKinds(long sinceNanos) {
        Map<String, Failure> last = new LinkedHashMap<>();
        failures.values().forEach(failure -> last.put(failure.target.f, failure));
        return last.values().stream()
                .filter(failure ->
                        answeredNanos.getOrDefault(failure.target.f, Long.MAX_VALUE) < sinceNanos)
                .filter(failure -> !isRejection(failure))
                .map(Failure::target)
                .toList();
    }

    private boolean isRejection(Failure failure) {
        return failure.result.isRejection()
                || deleted.explain(failure.target.key, failure.result.responses());
    }

    /// The targets that still owe an answer, although their kind was answered since this time.
    public List<Target> stuckKeys(long sinceNanos) {
        return failures.values().stream()
                .filter(failure ->
                        answeredNanos.getOrDefault(failure.target.f, Long.MIN_VALUE) >= sinceNanos)
                .filter(failure -> failure.target.key != null && failure.result.isUnserved())
                .filter(failure -> !isRejection(failure))
                .map(Failure::target)
                .toList();
    }

    /// The kinds that have worked before, and failed since this time other than by a rejection.
    public Set<String> failingKinds(long sinceNanos) {
        return failures.values().stream()
                .filter(failure -> failure.endedNanos >= sinceNanos && !isRejection(failure))
                .map(failure -> failure.target.f)
                .filter(answeredNanos::containsKey)
                .collect(Collectors.toSet());
    }
}
