package dev.ordeal.virtual.world;

import java.net.InetAddress;
import java.util.Arrays;

/// An address of a machine with the length of its subnet's prefix, as in `10.0.0.2/8`.
public record HostAddress(InetAddress address, int prefixLength) {
    boolean isIpv6() {
        return Host.isIpv6(address);
    }

    boolean sharesSubnetWith(InetAddress other) {
        if (isIpv6() != Host.isIpv6(other)) {
            return false;
        }
        byte[] own = address.getAddress();
        byte[] others = other.getAddress();
        int at = Arrays.mismatch(own, others);
        return at < 0
                || Byte.SIZE * at + Integer.numberOfLeadingZeros((own[at] ^ others[at]) << 24)
                        >= prefixLength;
    }
}
