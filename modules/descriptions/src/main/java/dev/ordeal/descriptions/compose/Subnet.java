package dev.ordeal.descriptions.compose;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.stream.Stream;

/// A range of addresses of IPv4 or IPv6, such as `172.20.0.0/16`.
///
/// @param member any of its addresses
record Subnet(InetAddress member, int prefixLength) {
    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";

    static Optional<Subnet> parse(String text) {
        String[] parts = text.split("/", -1);
        if (parts.length != 2 || !parts[1].matches("\\d{1,3}")) {
            return Optional.empty();
        }
        return parseAddress(parts[0])
                .map(member -> new Subnet(member, Integer.parseInt(parts[1])))
                .filter(subnet -> subnet.hostBits() >= 0);
    }

    /// Empty unless it is a literal address: no name is looked up.
    @SuppressWarnings("AddressSelection") // A literal has one address.
    static Optional<InetAddress> parseAddress(String text) {
        boolean isIpv6 = text.matches("\\p{XDigit}*:[\\p{XDigit}:.]+");
        if (!isIpv6 && !text.matches(OCTET + "(\\." + OCTET + "){3}")) {
            return Optional.empty();
        }
        try {
            return Optional.of(InetAddress.getByName(isIpv6 ? "[" + text + "]" : text));
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    boolean contains(InetAddress address) {
        return address.getAddress().length == member.getAddress().length
                && prefixOf(address).equals(prefixOf(member));
    }

    /// All but the first and the last, in order.
    Stream<InetAddress> hosts() {
        BigInteger first = prefixOf(member).shiftLeft(hostBits());
        BigInteger last = first.add(BigInteger.ONE.shiftLeft(hostBits())).subtract(BigInteger.ONE);
        return Stream.iterate(
                        first.add(BigInteger.ONE),
                        number -> number.compareTo(last) < 0,
                        BigInteger.ONE::add)
                .map(this::address);
    }

    private int hostBits() {
        return Byte.SIZE * member.getAddress().length - prefixLength;
    }

    private BigInteger prefixOf(InetAddress address) {
        return new BigInteger(1, address.getAddress()).shiftRight(hostBits());
    }

    private InetAddress address(BigInteger number) {
        byte[] bytes = member.getAddress();
        for (int i = 0; i < bytes.length; i++) {
            bytes[bytes.length - 1 - i] = number.shiftRight(Byte.SIZE * i).byteValue();
        }
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new IllegalStateException(e);
        }
    }
}
