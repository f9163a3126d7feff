package dev.ordeal.descriptions.http;

import dev.ordeal.nemesis.system.Address;
import org.jspecify.annotations.Nullable;

/// A port of a server, and how to speak to it.
///
/// @param tls null for plain HTTP
public record Endpoint(Address address, @Nullable Tls tls) {
    public static Endpoint plain(Address address) {
        return new Endpoint(address, null);
    }
}
