package dev.ordeal.lab.raft.sim;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.node.client.Request;
import dev.ordeal.node.client.Response;
import dev.ordeal.node.member.Limits;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Counts the requests that a node has not answered, and compares this with the node's own counters. A node that forgets to release a
/// request refuses all new ones in the end, long after a simulated run.
final class OpenRequests {
    /// Texts count twice: a character has two bytes at most.
    private static final long CHARACTER_BYTES = 2;

    private final Invariants invariants;
    private final NodeId node;
    private final Limits limits;
    private int requests;
    private long bytes;

    OpenRequests(Invariants invariants, NodeId node, Limits limits) {
        this.invariants = invariants;
        this.node = node;
        this.limits = limits;
    }

    /// Whether the node has room for another request.
    boolean fits(Request request) {
        return requests < limits.openRequests() && bytes + size(request) <= limits.openBytes();
    }

    /// Observes a request that arrives, and its response, which passes through the returned consumer.
    Consumer<Response> arrives(Request request, Consumer<Response> onResponse) {
        long size = size(request);
        requests++;
        bytes += size;
        return response -> {
            requests--;
            bytes -= size;
            onResponse.accept(response);
        };
    }

    /// A node accepts requests up to its limits, and refuses further ones.
    ///
    /// @param fits whether there was room before the request arrived
    void admitted(boolean accepted, boolean fits) {
        if (accepted != fits) {
            invariants.broken(
                    "a node accepts requests up to its limit",
                    "%s %s a request, with %s requests and %s bytes unanswered, and takes %s requests and %s bytes"
                            .formatted(
                                    node,
                                    accepted ? "accepts" : "refuses",
                                    requests,
                                    bytes,
                                    limits.openRequests(),
                                    limits.openBytes()),
                    node);
        }
    }

    /// Observes the node's own counters at the end of a step.
    void counts(int countedRequests, long countedBytes) {
        if (countedRequests > requests || (requests == 0 && countedBytes != 0)) {
            invariants.broken(
                    "answered requests are forgotten",
                    "%s has %s requests to answer, and counts %s open ones with %s bytes"
                            .formatted(node, requests, countedRequests, countedBytes),
                    node);
        }
    }

    private static long size(Request request) {
        return CHARACTER_BYTES
                * switch (request) {
                    case Request.Read(var key) -> length(key);
                    case Request.Write write -> length(write.key()) + length(write.value());
                    case Request.Cas cas ->
                            length(cas.key()) + length(cas.expected()) + length(cas.value());
                    case Request.Append append -> length(append.key()) + length(append.element());
                    case Request.Declare declare ->
                            length(declare.key())
                                    + declare.names().stream()
                                            .mapToLong(OpenRequests::length)
                                            .sum();
                    case Request.Delete delete -> length(delete.key());
                    case Request.Increment increment -> length(increment.key());
                };
    }

    private static long length(@Nullable String text) {
        return text == null ? 0 : text.length();
    }
}
