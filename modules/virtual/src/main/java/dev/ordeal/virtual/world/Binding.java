package dev.ordeal.virtual.world;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/// The address and port at which a socket takes packets, and what it leaves to others.
///
/// @param shared whether others that say so too can have the same port (`SO_REUSEPORT`)
/// @param onlyIpv6 whether `::` leaves out the addresses of IPv4 (`IPV6_V6ONLY`)
public record Binding(InetSocketAddress at, boolean shared, boolean onlyIpv6) {
    /// Without options. No address means any port at all addresses of IPv4.
    public static Binding of(@Nullable InetSocketAddress at) {
        return new Binding(at == null ? new InetSocketAddress(Host.ANY, 0) : at, false, false);
    }

    Binding movedTo(InetSocketAddress other) {
        return new Binding(other, shared, onlyIpv6);
    }

    /// Whether both, on one machine, would get the same packets.
    public boolean overlaps(Binding other) {
        return at.getPort() == other.at.getPort()
                && (covers(other.at.getAddress()) || other.covers(at.getAddress()));
    }

    private boolean covers(InetAddress other) {
        InetAddress own = at.getAddress();
        if (!own.isAnyLocalAddress()) {
            return own.equals(other);
        }
        return Host.isIpv6(other) ? Host.isIpv6(own) : !(Host.isIpv6(own) && onlyIpv6);
    }
}
