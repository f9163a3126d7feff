package dev.ordeal.lab.bug;

import dev.ordeal.node.client.Response;
import dev.ordeal.node.member.Hooks;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/// Sends responses to clients in the order of their requests, as on a pipeline, although requests finish in another order. If a
/// later request finishes first, another client gets its response.
final class SwappedReplies implements Hooks {
    static final Bug BUG =
            new Bug(
                    "swapped-replies",
                    "the response to one request goes to another client",
                    "a classic",
                    "Member.admit: each request gets its own response",
                    List.of(Check.LINEARIZABILITY, Check.COMMIT_CONSISTENCY),
                    "many concurrent requests of different kinds",
                    SwappedReplies::new);

    private final Queue<Consumer<Response>> clients = new ConcurrentLinkedQueue<>();

    @Override
    public Consumer<Response> answers(Consumer<Response> client) {
        clients.add(client);
        return response -> clients.remove().accept(response);
    }
}
