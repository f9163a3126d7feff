package dev.ordeal.checker.reach;

import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// One operation, reduced to what shows whether a node was serving.
///
/// @param toNanos when the client stopped waiting, as far as the history tells
/// @param kind [#READ] or [#WRITE], or the name of one of the user's operations
/// @param error empty if it was served
record Call(
        long fromNanos,
        long toNanos,
        String node,
        String f,
        String kind,
        Reply reply,
        String error) {
    static final String READ = "read";
    static final String WRITE = "write";

    /// Clients report failures as text. These mean that the request or its answer did not get through.
    private static final Pattern UNREACHED =
            Pattern.compile(
                    "(?i)time[d -]*out|deadline|no answer|connection refused|ECONNREFUSED|ConnectException|unreachable|is down");

    /// A client may report a redirect as an unknown outcome, if it cannot be sure that nothing was changed.
    private static final Pattern REDIRECTED =
            Pattern.compile("(?i)leader|primary|follower|redirect|moved|read.?only");

    enum Reply {
        /// It succeeded, or its condition did not hold.
        SERVED,
        /// The node promptly declined it, for example because it is not the leader.
        DECLINED,
        NONE
    }

    /// The calls of a history, in the order of their invocations. The reads of the user's checks are left out.
    static List<Call> allIn(History history, Goal goal) {
        return IntStream.range(0, history.size())
                .filter(i -> !history.f(i).startsWith(Operation.OF_CHECK))
                .mapToObj(i -> of(history.operation(i), history.errorKind(i), goal))
                .toList();
    }

    private static Call of(Operation operation, ErrorKind errorKind, Goal goal) {
        long from = operation.invokedNanos();
        long to =
                operation.returnedNanos() == Operation.NEVER
                        ? from + goal.timeoutNanos()
                        : operation.returnedNanos();
        String readOrWrite = Operation.reads(operation.f(), operation.argument()) ? READ : WRITE;
        String error = Objects.requireNonNullElse(operation.error(), "");
        Reply reply;
        if (operation.outcome() == Outcome.OK
                || operation.hasMismatch()
                || errorKind == ErrorKind.REFUSED_HALFWAY) {
            reply = Reply.SERVED;
        } else {
            boolean isLate =
                    operation.outcome() == Outcome.FAILED && to - from >= goal.timeoutNanos();
            reply = isDeclined(operation, errorKind) && !isLate ? Reply.DECLINED : Reply.NONE;
        }
        return new Call(
                from,
                to,
                Objects.requireNonNullElse(operation.node(), "a node"),
                operation.f(),
                goal.answers() == Goal.Answers.READS_AND_WRITES ? readOrWrite : operation.f(),
                reply,
                reply == Reply.SERVED ? "" : error);
    }

    /// Whether an operation ended with an error that came from its node.
    static boolean isDeclined(Operation operation, ErrorKind errorKind) {
        String error = Objects.requireNonNullElse(operation.error(), "");
        return !UNREACHED.matcher(error).find()
                && switch (operation.outcome()) {
                    case OK -> false;
                    case FAILED -> true;
                    case UNKNOWN ->
                            errorKind != ErrorKind.OTHER || REDIRECTED.matcher(error).find();
                };
    }

    boolean isServed() {
        return reply == Reply.SERVED;
    }

    boolean isAnswered() {
        return reply != Reply.NONE;
    }

    /// The error as the end of a sentence.
    String quotedError() {
        return error.isEmpty() ? "" : " (%.100s)".formatted(error);
    }
}
