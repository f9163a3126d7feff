package dev.ordeal.lab.bug;

import dev.ordeal.node.client.Response;
import dev.ordeal.node.member.Hooks;
import java.util.List;
import java.util.function.Consumer;

/// Reports an unknown outcome to the client as a failure (Jepsen's analysis of Redis-Raft). The command may still be committed,
/// and other clients then read a value whose write "failed".
final class TimeoutIsFailure implements Hooks {
    static final Bug BUG =
            new Bug(
                    "timeout-is-failure",
                    "an unknown outcome is reported as a definite failure",
                    "Jepsen's analysis of Redis-Raft",
                    "Response.Broken (an unknown outcome is not a failure; §8)",
                    List.of(Check.LINEARIZABILITY, Check.COMMIT_CONSISTENCY),
                    "kill or isolate the leader",
                    TimeoutIsFailure::new);

    @Override
    public Consumer<Response> answers(Consumer<Response> client) {
        return response ->
                client.accept(
                        response instanceof Response.Broken broken
                                ? new Response.Refused(broken.message(), null)
                                : response);
    }
}
