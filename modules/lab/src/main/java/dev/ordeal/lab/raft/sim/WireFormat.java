package dev.ordeal.lab.raft.sim;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.node.client.Request;
import dev.ordeal.node.client.Response;
import dev.ordeal.node.raft.Message;
import dev.ordeal.node.raft.Message.AppendAccepted;
import dev.ordeal.node.raft.Message.AppendEntries;
import dev.ordeal.node.rpc.Transmission;
import java.util.function.UnaryOperator;

/// Checks that everything arrives as it was sent. The simulated network passes on objects, so this class encodes and decodes them
/// as real nodes do.
///
/// Encoding takes longer than simulating. Therefore it checks all messages of the rarer kinds, but only some of the others.
final class WireFormat {
    /// One of this many frequent messages is checked. A prime number, so that regular exchanges are not always left out.
    private static final int MESSAGES = 31;

    /// One of this many requests is checked, and one of this many responses.
    private static final int CALLS = 7;

    /// The greatest length of a message in a sentence. Entries come last in it.
    private static final int MOST = 200;

    private final Invariants invariants;
    private long messages;
    private long requests;
    private long responses;

    WireFormat(Invariants invariants) {
        this.invariants = invariants;
    }

    /// Observes a message that a node sends to another.
    void sends(NodeId node, Message message) {
        boolean frequent = message instanceof AppendEntries || message instanceof AppendAccepted;
        if (!frequent || ++messages % MESSAGES == 0) {
            arrives(node, message, Transmission::of);
        }
    }

    /// Observes a request that a node receives.
    void asks(NodeId node, Request request) {
        if (++requests % CALLS == 0) {
            arrives(node, request, Transmission::of);
        }
    }

    /// Observes a node's response to a request.
    void answers(NodeId node, Response response) {
        if (++responses % CALLS == 0) {
            arrives(node, response, Transmission::of);
        }
    }

    private <T> void arrives(NodeId node, T sent, UnaryOperator<T> transmission) {
        String arrived;
        try {
            T received = transmission.apply(sent);
            if (received.equals(sent)) {
                return;
            }
            arrived = "arrives as " + brief(received);
        } catch (IllegalArgumentException e) {
            arrived = "is rejected by its receiver: " + e.getMessage();
        }
        invariants.broken(
                "everything arrives as it was sent",
                "%s from or to %s %s".formatted(brief(sent), node, arrived),
                node);
    }

    private static String brief(Object message) {
        String text = message.toString();
        return text.length() <= MOST ? text : text.substring(0, MOST) + "…";
    }
}
