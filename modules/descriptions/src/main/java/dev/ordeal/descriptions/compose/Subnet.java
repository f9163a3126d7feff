package dev.ordeal.descriptions.compose;

import inet.ipaddr.AddressStringParameters.RangeParameters;
import inet.ipaddr.IPAddress;
import inet.ipaddr.IPAddressNetwork.IPAddressGenerator;
import inet.ipaddr.IPAddressString;
import inet.ipaddr.IPAddressStringParameters;
import java.net.InetAddress;
import java.util.Optional;
import java.util.stream.Stream;

/// A range of addresses of IPv4 or IPv6, such as `172.20.0.0/16`.
public record Subnet(IPAddress block) {
    /// Only the forms that Docker accepts. By default, the library also reads `1`, `1.2.3` and `1.2.*.4`.
    private static final IPAddressStringParameters AS_IN_DOCKER =
            new IPAddressStringParameters.Builder()
                    .allowEmpty(false)
                    .allowSingleSegment(false)
                    .allowMask(false)
                    .allow_inet_aton(false)
                    .setRangeOptions(RangeParameters.NO_RANGE)
                    .toParams();

    public static Optional<Subnet> parse(String text) {
        return read(text)
                .filter(IPAddress::isPrefixed)
                .map(IPAddress::toPrefixBlock)
                .map(Subnet::new);
    }

    /// Empty unless it is a literal address: no name is looked up.
    static Optional<InetAddress> parseAddress(String text) {
        return read(text).filter(address -> !address.isPrefixed()).map(IPAddress::toInetAddress);
    }

    /// Reads an address, with or without the length of a prefix.
    public static Optional<IPAddress> read(String text) {
        return Optional.ofNullable(new IPAddressString(text, AS_IN_DOCKER).getAddress());
    }

    /// The first of its addresses.
    InetAddress member() {
        return block.toInetAddress();
    }

    int prefixLength() {
        return block.getPrefixLength();
    }

    boolean contains(InetAddress address) {
        return block.contains(new IPAddressGenerator().from(address));
    }

    /// All but the first and the last, in order.
    Stream<InetAddress> hosts() {
        return block.stream()
                .skip(1)
                .filter(address -> !address.equals(block.getUpper()))
                .map(IPAddress::toInetAddress);
    }
}
