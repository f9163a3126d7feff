package dev.ordeal.workloads.run.clients;

import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.reach.Refusals;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.workloads.run.recording.CallResult;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Finds the followers that refuse reads by design, so that the final reads need not wait for them.
///
/// The text of an error does not tell such a node from one that is still recovering, and may yet show a loss. So a refusal counts only
/// if the node has never answered that kind of operation, or if some node refused it and answered none before the first fault.
public final class RefusingNodes {
    /// For how long a node must have refused the final reads, without any other outcome in between.
    private static final long MIN_REFUSAL_NANOS = 1_000_000_000L;

    /// A client program may report a broken connection as a definite failure, but it is no answer of the node.
    private static final Pattern BROKEN_CONNECTION =
            Pattern.compile(
                    "(?i)reset|closed|disconnect|broken pipe|EPIPE|hang up|\\bEOF|no route");

    /// A kind of operation at one node.
    private record Target(NodeId node, String f) {}

    /// An unbroken series of refusals, with the error of the last one.
    private record Streak(long firstNanos, long lastNanos, String error) {}

    private final Set<Target> answered = new HashSet<>();
    private final Set<Target> onlyRefusedBeforeFaults = new HashSet<>();
    private final Map<Target, Streak> streaks = new HashMap<>();
    private final SortedMap<String, String> skipped = new TreeMap<>();

    /// @param wasDisturbed whether a fault has begun or a node has failed so far
    void noteResult(NodeId node, String f, CallResult result, long nowNanos, boolean wasDisturbed) {
        Target target = new Target(node, f);
        Optional<String> refusal = findRefusal(f, result);
        if (refusal.isPresent()) {
            streaks.merge(
                    target,
                    new Streak(nowNanos, nowNanos, refusal.get()),
                    (earlier, last) -> new Streak(earlier.firstNanos, last.lastNanos, last.error));
        } else {
            streaks.remove(target);
        }
        if (result.error() == null) {
            answered.add(target);
        }
        if (wasDisturbed) {
            return;
        }
        if (answered.contains(target)) {
            onlyRefusedBeforeFaults.remove(target);
        } else if (refusal.isPresent()) {
            onlyRefusedBeforeFaults.add(target);
        }
    }

    /// Returns the error with which the node has refused an operation; empty for any other outcome.
    private static Optional<String> findRefusal(String f, CallResult result) {
        Outcome outcome =
                result.completion() instanceof Completion.Failed ? Outcome.FAILED : Outcome.UNKNOWN;
        ErrorKind kind =
                Objects.requireNonNullElse(result.responses().errorKind(), ErrorKind.OTHER);
        return Optional.ofNullable(result.error())
                .filter(error -> Refusals.isRefusal(f, outcome, error, kind))
                .filter(error ->
                        kind != ErrorKind.OTHER || !BROKEN_CONNECTION.matcher(error).find());
    }

    /// Begins a round of final reads. Every node is asked again, whatever it has refused before.
    public void beginFinalReads() {
        streaks.clear();
        skipped.clear();
    }

    /// Returns whether a final read of this kind may skip the node, and remembers the node if so.
    boolean trySkip(NodeId node, String f) {
        Target target = new Target(node, f);
        Streak streak = streaks.get(target);
        if (streak == null
                || streak.lastNanos - streak.firstNanos < MIN_REFUSAL_NANOS
                || !refusesByDesign(target)) {
            return false;
        }
        skipped.put(node.name(), streak.error);
        return true;
    }

    private boolean refusesByDesign(Target target) {
        return !answered.contains(target)
                || onlyRefusedBeforeFaults.stream().anyMatch(other -> other.f.equals(target.f));
    }

    /// The last error of each node that this round of final reads has skipped, by the node's name.
    public SortedMap<String, String> skipped() {
        return new TreeMap<>(skipped);
    }
}
