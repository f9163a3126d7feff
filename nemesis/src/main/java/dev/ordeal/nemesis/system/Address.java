package dev.ordeal.nemesis.system;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;

/// A host and a port. Its `toString` is `host:port`.
public record Address(String host, int port) {
    public Address {
        if (host.isEmpty() || port < 1 || port > 65_535) {
            throw new IllegalArgumentException("not an address: \"" + host + ":" + port + "\"");
        }
    }

    /// Whether something accepts connections here.
    public boolean accepts(Duration timeout) {
        try (Socket socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(host, port),
                    Math.max(1, Math.toIntExact(timeout.toMillis())));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
