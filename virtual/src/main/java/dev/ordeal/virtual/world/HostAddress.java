package dev.ordeal.virtual.world;

import java.math.BigInteger;
import java.net.InetAddress;

/// An address of a machine with the length of its subnet's prefix, as in `10.0.0.2/8`.
public record HostAddress(InetAddress address, int prefixLength) {
    boolean isIpv6() {
        return Host.isIpv6(address);
    }

    boolean sharesSubnetWith(InetAddress other) {
        byte[] bytes = address.getAddress();
        BigInteger difference = new BigInteger(1, bytes).xor(new BigInteger(1, other.getAddress()));
        return isIpv6() == Host.isIpv6(other)
                && difference.bitLength() <= Byte.SIZE * bytes.length - prefixLength;
    }
}
