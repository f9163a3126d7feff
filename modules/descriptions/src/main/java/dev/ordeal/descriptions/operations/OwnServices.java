package dev.ordeal.descriptions.operations;

import dev.ordeal.descriptions.http.Endpoint;
import dev.ordeal.nemesis.system.Address;
import java.io.IOException;
import java.util.Optional;

/// Finds the servers of the described system by the host and port of a URL. Clients send nothing to any other.
public interface OwnServices {
    /// For a client that knows only its own server.
    OwnServices NONE = (host, port) -> Optional.empty();

    /// A port of a node.
    ///
    /// @param isSameService whether it belongs to the service of the client's own node, and so gets the client's cookies
    record Server(Endpoint endpoint, boolean isSameService) {
        Address address() {
            return endpoint.address();
        }
    }

    /// Empty if the system has no such server.
    ///
    /// @throws IOException if it has one, and its address is not known
    Optional<Server> at(String host, int port) throws IOException;

    /// Whether the nodes that clients call are replicas, which redirect a request to their leader.
    default boolean areReplicas() {
        return false;
    }
}
