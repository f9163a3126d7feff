package dev.ordeal.checker.reach;

import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import java.util.Objects;
import java.util.regex.Pattern;

/// One operation, reduced to what shows whether a node was serving.
///
/// @param toNanos when the client stopped waiting, as far as the history tells
/// @param kind [#READ] or [#WRITE], or the name of one of the user's operations
/// @param error empty if it succeeded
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
                    "(?i)time[d -]*out|deadline|no answer|connection refused|ECONNREFUSED|ConnectException|unreachable|is down|handshake|certificate|\\b(TLS|SSL)|unknown ?host|ENOTFOUND");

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

    static Call of(History history, int i, Goal goal) {
        long from = history.invokedNanos(i);
        long returned = history.returnedNanos(i);
        long to = returned == Operation.NEVER ? from + goal.timeoutNanos() : returned;
        String f = history.f(i);
        String readOrWrite = history.onlyReads(i) ? READ : WRITE;
        Reply reply =
                history.outcome(i) == Outcome.OK
                        ? Reply.SERVED
                        : replyTo(
                                history.operation(i),
                                history.errorKind(i),
                                /* tookWholeTimeout= */ to - from >= goal.timeoutNanos());
        return new Call(
                from,
                to,
                Objects.requireNonNullElse(history.node(i), "a node"),
                f,
                goal.answers() == Goal.Answers.READS_AND_WRITES ? readOrWrite : f,
                reply,
                history.outcome(i) == Outcome.OK
                        ? ""
                        : Objects.requireNonNullElse(history.error(i), ""));
    }

    /// Classifies an operation that did not succeed.
    private static Reply replyTo(
            Operation operation, ErrorKind errorKind, boolean tookWholeTimeout) {
        if (operation.hasMismatch() || errorKind == ErrorKind.REFUSED_HALFWAY) {
            return Reply.SERVED;
        }
        boolean isLate = operation.outcome() == Outcome.FAILED && tookWholeTimeout;
        return isDeclined(operation, errorKind) && !isLate ? Reply.DECLINED : Reply.NONE;
    }

    /// The *shape* of this call, which it shares with many others.
    Call withoutTimes() {
        return withTimes(0, 0);
    }

    Call withTimes(long otherFromNanos, long otherToNanos) {
        return new Call(otherFromNanos, otherToNanos, node, f, kind, reply, error);
    }

    /// Whether an operation ended with an error that came from its node.
    static boolean isDeclined(Operation operation, ErrorKind errorKind) {
        String error = Objects.requireNonNullElse(operation.error(), "");
        return isDeclined(operation.f(), operation.outcome(), error, errorKind);
    }

    static boolean isDeclined(String f, Outcome outcome, String error, ErrorKind errorKind) {
        return !UNREACHED.matcher(error).find()
                && switch (outcome) {
                    case OK -> false;
                    case FAILED -> true;
                    case UNKNOWN ->
                            REDIRECTED.matcher(error).find()
                                    || (errorKind != ErrorKind.OTHER && !isServerError(f, error));
                };
    }

    /// Whether its error sends the client to another node.
    boolean namesLeader() {
        return REDIRECTED.matcher(error).find();
    }

    boolean isServed() {
        return reply == Reply.SERVED;
    }

    /// Whether a store has failed a read or a write with an error that its description does not declare. An application's own
    /// operations may well be answered with such a status.
    private static boolean isServerError(String f, String error) {
        return (f.equals(READ) || f.equals(WRITE) || f.equals("cas"))
                && error.startsWith("HTTP 500");
    }

    /// Whether it has changed the data, as any of the user's operations may. A refused condition, which may have been decided locally, has not.
    boolean isChange() {
        return reply == Reply.SERVED && !kind.equals(READ) && error.isEmpty() && !f.equals("watch");
    }

    boolean isAnswered() {
        return reply != Reply.NONE;
    }

    /// The error as the end of a sentence.
    String quotedError() {
        return error.isEmpty() ? "" : " (%.100s)".formatted(error);
    }
}
