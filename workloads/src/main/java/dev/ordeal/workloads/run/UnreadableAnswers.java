package dev.ordeal.workloads.run;

import dev.ordeal.checker.history.Result;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import java.util.Optional;

/// Decides whether an answer that the description cannot read is a mistake in the description, which ends the run.
/// It is, unless a fault may explain it. Otherwise the run would go on, and blame the system for not answering.
final class UnreadableAnswers {
    /// A crash may cut off a few responses before any value has been read.
    private static final int MAX_BEFORE_FIRST_VALUE = 10;

    private boolean hasReadValue;
    private int count;

    /// Returns the message with which the run must end, if any.
    ///
    /// @param wasDisturbed whether a fault has struck, or a node has failed
    Optional<String> judge(
            Operation operation, CallResult result, boolean isUnreadable, boolean wasDisturbed) {
        hasReadValue |=
                result.completion() instanceof Completion.Ok ok
                        && ok.seen() instanceof Result.Value(var value)
                        && value != null;
        if (!isUnreadable
                || result.saysNotLeader()
                || (wasDisturbed && (hasReadValue || ++count <= MAX_BEFORE_FIRST_VALUE))) {
            return Optional.empty();
        }
        return Optional.of(
                "the description cannot read an answer to %s: %s. Correct its result, or tell such answers apart by a text in them, as in  absent: ['200 \"\"'],  fail: [200 busy]  or  ok: [200 value]"
                        .formatted(operation.f(), result.error()));
    }
}
