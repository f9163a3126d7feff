package dev.ordeal.virtual.world;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The DNS server that a container has at 127.0.0.11, over UDP and TCP. It knows the names of the machines and forwards nothing. Like
/// Docker's, it leaves port 53 free for the container's programs.
final class Resolver {
    static final InetSocketAddress ADDRESS =
            new InetSocketAddress(Host.named(null, new byte[] {127, 0, 0, 11}), 53);

    private static final int MAX_UDP_BYTES = 512;
    private static final int MAX_TCP_BYTES = 65_535;

    final Listener listener;
    private final Host host;
    private final Machines machines;
    private final Consumer<String> onUnknownName;

    /// How often each name with several addresses was answered, by name and type.
    private final Map<String, Integer> rotations = new HashMap<>();

    Resolver(Host host, Machines machines, Consumer<String> onUnknownName) {
        this.host = host;
        this.machines = machines;
        this.onUnknownName = onUnknownName;
        listener = new Listener(new Node(host, new SplittableRandom(0)), Binding.of(ADDRESS), 0);
        listener.waiters.add(this::accept);
    }

    /// Empty if the packet is no query.
    Optional<byte[]> answerDatagram(byte[] packet) {
        return DnsQuery.parse(packet).map(query -> answer(query, MAX_UDP_BYTES));
    }

    private void accept() {
        Endpoint connection = listener.accept();
        if (connection != null) {
            connection.waiters.add(() -> serve(connection));
        }
    }

    /// Over TCP, each message follows its length.
    private void serve(Endpoint connection) {
        if (connection.isClosed()) {
            return;
        }
        try {
            while (hasMessage(connection)) {
                byte[] message = read(connection, lengthOf(read(connection, Short.BYTES)));
                byte[] answer =
                        answer(
                                DnsQuery.parse(message).orElseThrow(SocketException::new),
                                MAX_TCP_BYTES);
                var _ =
                        connection.write(
                                ByteBuffer.allocate(Short.BYTES + answer.length)
                                        .putShort((short) answer.length)
                                        .put(answer)
                                        .flip());
            }
            if (connection.hasEnded() || connection.isBroken()) {
                connection.close(false);
            }
        } catch (SocketException e) {
            connection.close(true);
        }
    }

    private static boolean hasMessage(Endpoint connection) {
        int afterLength = connection.available() - Short.BYTES;
        return afterLength >= 0 && afterLength >= lengthOf(connection.peek(Short.BYTES));
    }

    private static int lengthOf(byte[] prefix) {
        return ByteBuffer.wrap(prefix).getChar();
    }

    private static byte[] read(Endpoint connection, int count) throws SocketException {
        byte[] bytes = new byte[count];
        var _ = connection.read(ByteBuffer.wrap(bytes));
        return bytes;
    }

    private byte[] answer(DnsQuery query, int maxBytes) {
        if (query.type == DnsQuery.PTR && query.name.endsWith(".arpa")) {
            return machines.all().stream()
                    .filter(other ->
                            other.addresses.stream()
                                    .anyMatch(each -> reverseName(each).equals(query.name)))
                    .findFirst()
                    .map(other -> query.answer(List.of(DnsQuery.encode(other.name)), maxBytes))
                    .orElseGet(query::noSuchName);
        }
        List<InetAddress> addresses = addressesOf(query.name);
        if (addresses.isEmpty()) {
            // Clients try names such as _grpc_config.api before they use api itself.
            String wanted = query.name.replaceFirst("^(_[^.]*\\.)+", "");
            if (!wanted.isEmpty() && addressesOf(wanted).isEmpty()) {
                onUnknownName.accept(wanted.replaceAll("[^!-~]", "?"));
            }
            return query.noSuchName();
        }
        List<byte[]> records = new ArrayList<>();
        for (InetAddress each : addresses) {
            if (query.type == (Host.isIpv6(each) ? DnsQuery.AAAA : DnsQuery.A)) {
                records.add(each.getAddress());
            }
        }
        if (records.size() > 1) {
            Collections.rotate(
                    records, 1 - rotations.merge(query.name + " " + query.type, 1, Integer::sum));
        }
        return query.answer(records, maxBytes);
    }

    private List<InetAddress> addressesOf(String name) {
        if (name.equals("localhost") || name.endsWith(".localhost")) {
            return List.of(Host.LOOPBACK);
        }
        return machines.all().stream()
                .filter(other -> other.isNamed(name))
                .flatMap(this::visibleAddresses)
                .distinct()
                .toList();
    }

    /// An address of IPv4, if possible in a common subnet, and one of IPv6 only if the user has chosen a common subnet.
    private Stream<InetAddress> visibleAddresses(Host other) {
        List<InetAddress> common =
                machines.fixed.getOrDefault(other.name, List.of()).stream()
                        .filter(its ->
                                host.addresses.stream()
                                        .anyMatch(own -> its.sharesSubnetWith(own.address())))
                        .map(HostAddress::address)
                        .toList();
        InetAddress ipv4 =
                common.stream()
                        .filter(each -> !Host.isIpv6(each))
                        .findFirst()
                        .orElse(other.address);
        return Stream.concat(Stream.of(ipv4), common.stream().filter(Host::isIpv6).limit(1));
    }

    private static String reverseName(HostAddress address) {
        StringBuilder name = new StringBuilder(address.isIpv6() ? "ip6.arpa" : "in-addr.arpa");
        for (byte each : address.address().getAddress()) {
            name.insert(
                    0,
                    address.isIpv6()
                            ? Integer.toHexString(each & 15)
                                    + "."
                                    + Integer.toHexString(each >> 4 & 15)
                                    + "."
                            : (each & 0xff) + ".");
        }
        return name.toString();
    }
}
