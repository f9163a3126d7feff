package dev.ordeal.workloads.run.recording;

import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.checker.history.Responses;
import dev.ordeal.checker.history.Result;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.workload.Workload;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// How an operation ended: its outcome, and the application's responses.
public record CallResult(Completion completion, Responses responses) {
    private static final Pattern NOT_LEADER =
            Pattern.compile(
                    "(?i)(\\bno|not|isn't).{0,5}(leader|primary|master)|to.?leader|wrong.?leader|leadership");

    /// Whether the error says that the node does not lead, in one of the usual wordings.
    public boolean saysNotLeader() {
        String error = error();
        return error != null && NOT_LEADER.matcher(error).find();
    }

    /// Also a flow that was refused halfway has got a regular answer.
    public boolean isAnswerIn(Workload workload) {
        return workload.isAnswer(completion) || responses.errorKind() == ErrorKind.REFUSED_HALFWAY;
    }

    public boolean isRejection() {
        return responses.errorKind() == ErrorKind.REJECTED;
    }

    /// Whether the application did not get to an answer of its own. A client program that reports a definite failure, such as "sold
    /// out", has usually got one.
    public boolean isUnserved() {
        return switch (Objects.requireNonNullElse(responses.errorKind(), ErrorKind.OTHER)) {
            case REFUSED_HALFWAY, REJECTED, UNEXPECTED_RESPONSE, GRAPHQL_ERROR -> false;
            case NOT_SERVED -> true;
            case OTHER -> completion instanceof Completion.Unknown;
        };
    }

    public @Nullable String error() {
        return switch (completion) {
            case Completion.Ok done -> null;
            case Completion.Refused refused -> null;
            case Completion.Failed(String why) -> why;
            case Completion.Unknown(String why) -> why;
        };
    }

    /// What this operation has seen; empty if it did not succeed. A read whose successful response has no value counts as one of an
    /// absent key, because many stores answer that way. It is a guess, so it is only for operations before the load.
    public Optional<Result> seenBy(Operation operation) {
        if (completion instanceof Completion.Ok ok) {
            return Optional.of(ok.seen());
        }
        return completion instanceof Completion.Unknown
                        && operation.reads()
                        && responses.status() / 100 == 2
                ? Optional.of(new Result.Value(null))
                : Optional.empty();
    }
}
