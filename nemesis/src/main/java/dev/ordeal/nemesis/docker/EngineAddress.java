package dev.ordeal.nemesis.docker;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/// The address of a Docker engine, as in `DOCKER_HOST`.
public final class EngineAddress {
    private EngineAddress() {}

    /// Why Ordeal cannot use the engine; empty if it runs on this machine. It is not contacted.
    public static Optional<String> whyNot(String address) {
        return isHere(address.strip())
                ? Optional.empty()
                : Optional.of(
                        "the Docker engine at %s runs on another machine, which would publish the ports of the nodes there: run Ordeal on that machine, or unset DOCKER_HOST"
                                .formatted(address.strip()));
    }

    private static boolean isHere(String address) {
        URI uri;
        try {
            uri = URI.create(address);
        } catch (IllegalArgumentException e) {
            return true; // It is no address, which the client of the engine says better.
        }
        if (uri.getHost() == null
                || !List.of("tcp", "http", "https", "ssh").contains(uri.getScheme())) {
            return true; // a socket or a pipe
        }
        try {
            InetAddress host = InetAddress.getByName(uri.getHost());
            return host.isLoopbackAddress()
                    || host.isAnyLocalAddress()
                    || NetworkInterface.getByInetAddress(host) != null;
        } catch (IOException e) {
            return false;
        }
    }
}
