package dev.ordeal.workloads.run.clients;

import dev.ordeal.checker.history.Result;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.run.recording.CallResult;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Decides whether an answer that the description cannot read is a mistake in the description, which ends the run. Otherwise
/// the run would go on, and blame the system for not answering.
///
/// Two kinds of such answers only make their operation unknown: those that a fault may explain, and those for a key that has not
/// been written yet, such as `{"found": false}`.
final class UnreadableAnswers {
    /// A crash may cut off a few responses before any value has been read.
    private static final int MAX_BEFORE_FIRST_VALUE = 10;

    /// The final reads repeat until they are answered, so a key that is never written reaches this limit.
    private static final int MAX_PER_UNWRITTEN_KEY = 50;

    private final Map<String, Long> firstChangeNanosByKey = new HashMap<>();
    private final Map<String, Integer> countsByUnwrittenKey = new HashMap<>();

    /// The errors of reads of unwritten keys before any fault, without their digits.
    private final Set<String> errorsOfUnwrittenKeys = new HashSet<>();

    private boolean hasReadValue;
    private int countBeforeFirstValue;

    /// Returns the message with which the run must end, if any.
    ///
    /// @param wasDisturbed whether a fault has struck, or a node has failed
    Optional<String> judge(
            Operation operation,
            long beganNanos,
            long endedNanos,
            CallResult result,
            boolean isUnreadable,
            boolean wasDisturbed) {
        if (result.completion() instanceof Completion.Ok ok) {
            hasReadValue |= ok.seen() instanceof Result.Value(var value) && value != null;
            if (!operation.reads() && operation.key() != null) {
                firstChangeNanosByKey.putIfAbsent(operation.key(), endedNanos);
            }
        }
        if (!isUnreadable || result.saysNotLeader()) {
            return Optional.empty();
        }
        String error = String.valueOf(result.error()).replaceAll("\\d+", "");
        if (readsUnwrittenKey(operation, beganNanos)
                && countsByUnwrittenKey.merge(operation.requiredKey(), 1, Integer::sum)
                        <= MAX_PER_UNWRITTEN_KEY) {
            if (!wasDisturbed) {
                errorsOfUnwrittenKeys.add(error);
            }
            return Optional.empty();
        }
        // A written key that answers like a missing one may be a lost write, which an unknown
        // outcome would hide.
        if (wasDisturbed
                && !errorsOfUnwrittenKeys.contains(error)
                && (hasReadValue || ++countBeforeFirstValue <= MAX_BEFORE_FIRST_VALUE)) {
            return Optional.empty();
        }
        return Optional.of(
                "the description cannot read an answer to %s: %s. Correct its result, or tell such answers apart by a text in them, as in  absent: ['200 \"\"'],  fail: [200 busy]  or  ok: [200 value]"
                        .formatted(operation.f(), result.error()));
    }

    /// Whether the operation reads its key, and began before any change of that key was acknowledged. A compare-and-set
    /// reads its key if it compares versions.
    private boolean readsUnwrittenKey(Operation operation, long beganNanos) {
        return (operation.reads() || operation.f().equals(Operation.CAS))
                && operation.key() != null
                && beganNanos
                        <= firstChangeNanosByKey.getOrDefault(operation.key(), Long.MAX_VALUE);
    }
}
