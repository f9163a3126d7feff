package dev.ordeal.systems.operations;

import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.checker.history.Responses;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.ResponseLog;
import java.util.List;

/// Tells a [ResponseLog] about the replies to the steps of an operation.
record ResponseNotes(ResponseLog log) {
    /// Returns the copy that decides the step.
    ///
    /// @param step from 1, or [Responses#LOGIN]
    Reply add(int step, List<Reply> copies) {
        for (int i = 0; i < copies.size(); i++) {
            log.add(new Responses.Response(step, i + 1, copies.get(i).status()));
        }
        Reply reply = Reply.deciding(copies);
        log.decidedBy(reply.status(), 0, "");
        log.failedWith(
                reply.outcome() instanceof Completion.Ok ? ErrorKind.OTHER : reply.errorKind());
        return reply;
    }

    /// Among several requests, one without a response shows that the application did not serve it.
    void stoppedAt(Reply reply) {
        log.failedWith(
                reply.errorKind() == ErrorKind.OTHER ? ErrorKind.NOT_SERVED : reply.errorKind());
    }
}
