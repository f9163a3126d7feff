package dev.ordeal.virtual.protocol;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/// What the decoders of one network share, because a client may learn or begin something on one connection and use it on another.
public final class DecoderMemory {
    /// The names of Kafka's topics, by their ids.
    final Map<UUID, String> kafkaTopics = new HashMap<>();

    private final Map<String, Transactions> sessions = new HashMap<>();
    private int lastTransaction;

    /// For a session that ends with its connection.
    Transactions newSession() {
        return new Transactions(() -> ++lastTransaction);
    }

    /// For a session that each of its requests names.
    Transactions session(String id) {
        return sessions.computeIfAbsent(id, first -> newSession());
    }
}
