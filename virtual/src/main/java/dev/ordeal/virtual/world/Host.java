package dev.ordeal.virtual.world;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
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

    public final String name;

    /// Further names, which other machines may have too.
    public final List<String> aliases = new ArrayList<>();

    public final InetAddress address;

    /// Its address of IPv6, which ends as the other one: `fd10::2` beside `10.0.0.2`.
    public final InetAddress address6;

    public final Disk disk;
    public final MachineClock clock;
    public final TimeWait timeWait;
    public final Attachments attachments = new Attachments();

    Host(String name, int number, MachineClock clock, Disk disk) {
        this.name = name;
        this.clock = clock;
        timeWait = new TimeWait(clock);
        this.disk = disk;
        address = address(name, 10, 0, number >> 8, number);
        byte[] bytes = lastOf16(number);
        bytes[0] = (byte) 0xfd;
        bytes[1] = 0x10;
        address6 = named(name, bytes);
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

    /// Whether packets to this address stay on this machine.
    public boolean has(InetAddress wanted) {
        return wanted.isLoopbackAddress() || wanted.isAnyLocalAddress() || isAt(wanted);
    }

    boolean isNamed(String wanted) {
        return name.equalsIgnoreCase(wanted) || aliases.stream().anyMatch(wanted::equalsIgnoreCase);
    }

    /// Whether other machines reach it at this address.
    boolean isAt(InetAddress wanted) {
        return wanted.equals(address) || wanted.equals(address6);
    }

    /// Whether it has a route to an address. Of IPv6 it has only the network of the machines.
    boolean hasRoute(InetAddress to) {
        return !isIpv6(to)
                || has(to)
                || Arrays.equals(to.getAddress(), 0, 8, address6.getAddress(), 0, 8);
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
            return to.isLoopbackAddress() || to.isAnyLocalAddress() ? LOOPBACK_6 : address6;
        }
        return to.isLoopbackAddress() ? LOOPBACK : address;
    }

    @Override
    public String toString() {
        return name;
    }
}
