package dev.ordeal.virtual.world;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A machine: its name, its addresses, its disk and its clocks. Processes that follow each other on it share them.
public final class Host {
    public static final InetAddress LOOPBACK = address(null, 127, 0, 0, 1);
    public static final InetAddress ANY = address(null, 0, 0, 0, 0);

    /// The loopback address of IPv6, `::1`.
    public static final InetAddress LOOPBACK_6 = named(null, lastOf16(1));

    /// All addresses of a machine, those of IPv4 too: `::`.
    public static final InetAddress ANY_6 = named(null, lastOf16(0));

    static final InetAddress BROADCAST = address(null, 255, 255, 255, 255);

    private static final int HOST_NAME_MAX = 64;

    public final String name;

    /// Further names, which other machines may have too.
    public final List<String> aliases = new ArrayList<>();

    /// Further names that only DNS knows, and no `/etc/hosts`.
    public final List<String> dnsNames = new ArrayList<>();

    /// Whether others also reach what listens at its loopback address: clients run on the engine's host, and so does a container in its network.
    public boolean exposesLoopback;

    /// Whether a [watched][Node#isWatched] program has ever opened a UDP port here.
    boolean hasWatchedDatagrams;

    private String hostname;

    /// Those that the user has chosen, or else one of each family. Those of IPv4 come first.
    public final List<HostAddress> addresses;

    /// Its first address of IPv4.
    public final InetAddress address;

    /// Its first address of IPv6. By default it ends as the other one: `fd10::2` beside `10.0.0.2`.
    public final InetAddress address6;

    public final Disk disk;
    public final MachineClock clock;
    public final TimeWait timeWait;
    public final Attachments attachments = new Attachments();

    /// Null unless it is a container.
    @Nullable Resolver resolver;

    /// @param fixed the addresses that the user has chosen, for all machines by their names
    Host(
            String name,
            int number,
            Map<String, List<HostAddress>> fixed,
            MachineClock clock,
            Disk disk) {
        this.name = name;
        this.clock = clock;
        timeWait = new TimeWait(clock);
        this.disk = disk;
        hostname = name;
        byte[] bytes = lastOf16(number);
        bytes[0] = (byte) 0xfd;
        bytes[1] = 0x10;
        List<HostAddress> ipv4 = fixedOrFree(fixed, address(name, 10, 0, number >> 8, number), 8);
        List<HostAddress> ipv6 = fixedOrFree(fixed, named(name, bytes), 64);
        addresses = Stream.concat(ipv4.stream(), ipv6.stream()).toList();
        address = ipv4.getFirst().address();
        address6 = ipv6.getFirst().address();
    }

    /// Its fixed addresses of one family, or else the default one. If another machine has that, 10.0.0.2 becomes 10.1.0.2.
    private List<HostAddress> fixedOrFree(
            Map<String, List<HostAddress>> fixed, InetAddress byDefault, int prefixLength) {
        List<HostAddress> own =
                fixed.getOrDefault(name, List.of()).stream()
                        .filter(each -> each.isIpv6() == isIpv6(byDefault))
                        .toList();
        List<InetAddress> taken =
                fixed.values().stream().flatMap(List::stream).map(HostAddress::address).toList();
        byte[] bytes = byDefault.getAddress();
        while (taken.contains(named(name, bytes))) {
            bytes[bytes.length - 3]++;
        }
        return own.isEmpty() ? List.of(new HostAddress(named(name, bytes), prefixLength)) : own;
    }

    private static InetAddress address(@Nullable String name, int a, int b, int c, int d) {
        return named(name, new byte[] {(byte) a, (byte) b, (byte) c, (byte) d});
    }

    private static byte[] lastOf16(int last) {
        byte[] address = new byte[16];
        address[14] = (byte) (last >> 8);
        address[15] = (byte) last;
        return address;
    }

    static InetAddress named(@Nullable String name, byte[] address) {
        try {
            return InetAddress.getByAddress(name, address);
        } catch (UnknownHostException e) {
            throw new IllegalStateException(e);
        }
    }

    /// What `uname` says: by default its name, as far as Linux has room for it.
    public String hostname() {
        return hostname.substring(0, Math.min(hostname.length(), HOST_NAME_MAX));
    }

    public void setHostname(String hostname) {
        this.hostname = hostname;
    }

    /// Whether packets to this address stay on this machine.
    public boolean has(InetAddress wanted) {
        return wanted.isLoopbackAddress() || wanted.isAnyLocalAddress() || isAt(wanted);
    }

    boolean isNamed(String wanted) {
        return name.equalsIgnoreCase(wanted)
                || Stream.concat(aliases.stream(), dnsNames.stream())
                        .anyMatch(wanted::equalsIgnoreCase);
    }

    /// Whether other machines reach it at this address.
    boolean isAt(InetAddress wanted) {
        for (HostAddress each : addresses) {
            if (each.address().equals(wanted)) {
                return true;
            }
        }
        return false;
    }

    /// Whether it has a route to an address. Of IPv6 it has only its own subnets.
    boolean hasRoute(InetAddress to) {
        return !isIpv6(to)
                || has(to)
                || addresses.stream().anyMatch(each -> each.sharesSubnetWith(to));
    }

    public static boolean isIpv6(InetAddress address) {
        return address instanceof Inet6Address;
    }

    /// What an address means to a program for which the machine has no IPv6.
    public static InetSocketAddress asIpv4(InetSocketAddress address) {
        if (address.isUnresolved() || !isIpv6(address.getAddress())) {
            return address;
        }
        InetAddress own = address.getAddress();
        InetAddress known =
                own.isLoopbackAddress() ? LOOPBACK : own.isAnyLocalAddress() ? ANY : own;
        return new InetSocketAddress(known, address.getPort());
    }

    /// The address from which a socket of this machine sends if its program has not chosen one.
    public InetAddress source(InetAddress to) {
        if (isIpv6(to)) {
            return to.isLoopbackAddress() || to.isAnyLocalAddress()
                    ? LOOPBACK_6
                    : inSubnetOf(to, address6);
        }
        return to.isLoopbackAddress() ? LOOPBACK : inSubnetOf(to, address);
    }

    private InetAddress inSubnetOf(InetAddress other, InetAddress otherwise) {
        for (HostAddress each : addresses) {
            if (each.sharesSubnetWith(other)) {
                return each.address();
            }
        }
        return otherwise;
    }

    @Override
    public String toString() {
        return name;
    }
}
