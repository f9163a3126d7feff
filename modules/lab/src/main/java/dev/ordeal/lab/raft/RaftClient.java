package dev.ordeal.lab.raft;

import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.OperationId;
import dev.ordeal.nemesis.system.RepeatedRequests.Repeater;
import dev.ordeal.node.client.Endpoint;
import dev.ordeal.node.client.Request;
import dev.ordeal.node.client.Response;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/// A client of our own service. Its process is a session of the service, which numbers its changes from 1.
final class RaftClient implements Repeater {
    private final Endpoint endpoint;
    private final Session session;

    /// The last change; null before the first.
    private @Nullable Request last;

    /// @param keepsSessions whether no session ends during the run
    RaftClient(Endpoint endpoint, long process, boolean keepsSessions) {
        this.endpoint = endpoint;
        this.session = new Session(process, keepsSessions);
    }

    @Override
    public Completion invoke(Operation operation, Duration timeout) throws Exception {
        Request request = session.request(operation);
        if (!operation.reads()) {
            last = request;
        }
        return Session.completion(request, answer(request, timeout));
    }

    @Override
    public boolean recognizes(OperationId first) {
        return session.recognizes(first);
    }

    @Override
    public Completion again(Operation operation, OperationId first, Duration timeout)
            throws Exception {
        Request request = session.request(operation, first.sequence());
        return Session.completion(request, answer(request, timeout));
    }

    /// The connection answers within the time-out.
    private Response answer(Request request, Duration timeout)
            throws ExecutionException, InterruptedException {
        CompletableFuture<Response> answer = new CompletableFuture<>();
        endpoint.call(request, timeout, answer::complete);
        return answer.get();
    }

    /// Not the first command of a session: after the end of the session it would open another one (docs/inside/decisions.md).
    @Override
    public Optional<Callable<Boolean>> repetition(Duration timeout) {
        Request again = last;
        return again == null || again.sequence() <= 1
                ? Optional.empty()
                : Optional.of(() -> answer(again, timeout) instanceof Response.Done);
    }

    @Override
    public void close() {
        endpoint.close();
    }
}
