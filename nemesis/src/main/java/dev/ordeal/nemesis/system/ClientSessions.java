package dev.ordeal.nemesis.system;

import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.OperationId;
import dev.ordeal.nemesis.client.Transcript;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A system whose clients log in, and may send several requests for one operation. A session belongs to a client, and outlives its process numbers.
public interface ClientSessions {
    /// Forgets earlier sessions. Called before the cluster starts.
    ///
    /// @param clients process `p` belongs to client `p mod clients`
    /// @param keys those of a built-in workload, which [TestedSystem#prepare] may have to create
    /// @param onFlow gets the value of a `flow` event on the client's thread, before the operation completes
    void beginRun(
            int clients,
            Supplier<List<String>> keys,
            Consumer<Map<String, @Nullable Object>> onFlow);

    /// Whether only the keys that [#beginRun] was given exist.
    default boolean createsKeysAtStart() {
        return false;
    }

    /// The operations that create a key of a built-in workload, in their order; empty if keys need none.
    default List<Operation> creationsOf(String key) {
        return List.of();
    }

    /// Lets the requests that carry a request number come from new clients, whose ids begin at `firstId`. A system that recognizes
    /// repeated requests would otherwise take them for those of an earlier run. Call it while no operation is open.
    default void renumberClients(int firstId) {}

    /// Says which requests carry the number of their client and their own, so that the system can recognize a repetition.
    default Deduplication deduplication() {
        return Deduplication.NONE;
    }

    /// Gives a process a new session of its own, in place of that of its client. Call it before its first operation.
    default void addClient(long process) {}

    /// Returns the client and the number that the next numbered request of a process will carry; empty if requests have no numbers.
    default Optional<OperationId> identifyNextRequest(long process) {
        return Optional.empty();
    }

    /// Each request has the whole timeout, so an operation may take this many timeouts before its client counts as hanging.
    int maxTimeouts();

    /// Whether each client stands for a user. Further clients may then lack an account, so Ordeal [adds][#addClient] one only to repeat a request.
    default boolean hasAccounts() {
        return false;
    }

    /// Lets all clients write what they send and receive, and send no request twice. Called before [#beginRun].
    void transcribeTo(Transcript transcript);
}
