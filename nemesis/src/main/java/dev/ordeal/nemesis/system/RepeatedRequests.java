package dev.ordeal.nemesis.system;

import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.OperationId;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;

/// A system that carries out a repeated request only once. A run probes that, the fault `network duplicate` needs it, and its
/// clients are [Repeater]s.
public interface RepeatedRequests {
    /// A client that can send a request again.
    interface Repeater extends Client {
        /// Sends the last successful operation again under its number, and tells whether it was answered; empty if it must not be repeated.
        default Optional<Callable<Boolean>> repetition(Duration timeout) {
            return Optional.empty();
        }

        /// Whether the system would recognize a repetition of this operation.
        default boolean recognizes(OperationId first) {
            return false;
        }

        /// Carries out an operation that another client of the same process has sent before, under its first number. It is called only
        /// if the system [recognizes][#recognizes] it.
        default Completion again(Operation operation, OperationId first, Duration timeout)
                throws Exception {
            throw new UnsupportedOperationException("no repetition of " + operation.f());
        }
    }
}
