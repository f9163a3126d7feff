package dev.ordeal.lab.raft.sim;

import dev.ordeal.lab.raft.Session;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.OperationId;
import dev.ordeal.nemesis.simulated.SimulatedClient;
import dev.ordeal.node.client.Request;
import dev.ordeal.node.client.Response;
import java.util.Optional;

/// A client of our simulated service.
final class RaftClient implements SimulatedClient {
    private final Session session;

    /// @param keepsSessions whether no session ends during the run
    RaftClient(long process, boolean keepsSessions) {
        this.session = new Session(process, keepsSessions);
    }

    @Override
    public Optional<Object> again(Operation operation, OperationId first) {
        return session.recognizes(first)
                ? Optional.of(session.request(operation, first.sequence()))
                : Optional.empty();
    }

    @Override
    public Optional<OperationId> identify(Operation operation) {
        return session.identify(operation);
    }

    @Override
    public Request request(Operation operation) {
        return session.request(operation);
    }

    @Override
    public Completion completion(Object request, Object response) {
        return Session.completion((Request) request, (Response) response);
    }
}
