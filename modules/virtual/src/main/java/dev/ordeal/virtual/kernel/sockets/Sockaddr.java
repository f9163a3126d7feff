package dev.ordeal.virtual.kernel.sockets;

import static dev.ordeal.virtual.kernel.abi.Sockets.AF_INET;
import static dev.ordeal.virtual.kernel.abi.Sockets.AF_INET6;
import static dev.ordeal.virtual.kernel.abi.Sockets.AF_UNIX;

import dev.ordeal.virtual.kernel.abi.Structs.SockaddrIn;
import dev.ordeal.virtual.kernel.abi.Structs.SockaddrIn6;
import dev.ordeal.virtual.kernel.abi.Structs.SockaddrUn;
import dev.ordeal.virtual.kernel.host.Memory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Addresses of sockets as programs write them in their memory.
final class Sockaddr {

    /// `::ffff:a.b.c.d`: how IPv6 writes an address of IPv4.
    private static final byte[] MAPPED = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1};

    private Sockaddr() {}

    static int family(Memory memory, long at) {
        return memory.i32(at) & 0xffff;
    }

    static boolean isInternet(int family) {
        return family == AF_INET || family == AF_INET6;
    }

    /// An address of IPv4 or IPv6. One of IPv4 is the same in both.
    static InetSocketAddress internet(Memory memory, long at) {
        return internet(
                memory.bytes(
                        at,
                        family(memory, at) == AF_INET6
                                ? SockaddrIn6.SIN6_SCOPE_ID
                                : SockaddrIn.SIN_ZERO));
    }

    static InetSocketAddress internet(byte[] name) {
        int port = ByteBuffer.wrap(name).getChar(SockaddrIn.SIN_PORT);
        byte[] address =
                name[0] == AF_INET6
                        ? Arrays.copyOfRange(name, SockaddrIn6.SIN6_ADDR, SockaddrIn6.SIN6_SCOPE_ID)
                        : Arrays.copyOfRange(name, SockaddrIn.SIN_ADDR, SockaddrIn.SIN_ZERO);
        return new InetSocketAddress(address(address), port);
    }

    /// An address without a port.
    static InetAddress address(byte[] bytes) {
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new IllegalStateException(e); // 4 or 16 bytes are an address.
        }
    }

    /// The path of a Unix socket; `@` and a name if it is in no directory.
    static String local(Memory memory, long at, int size) {
        byte[] bytes =
                memory.bytes(at + SockaddrUn.SUN_PATH, Math.max(0, size - SockaddrUn.SUN_PATH));
        if (bytes.length == 0) {
            return "";
        }
        if (bytes[0] == 0) {
            return "@" + new String(bytes, 1, bytes.length - 1, StandardCharsets.ISO_8859_1);
        }
        int end = 0;
        while (end < bytes.length && bytes[end] != 0) {
            end++;
        }
        return new String(bytes, 0, end, StandardCharsets.UTF_8);
    }

    /// Writes as much of the address as there is room for, and its size.
    static void put(Memory memory, long at, long sizeAt, byte[] name) {
        if (at != 0 && sizeAt != 0) {
            int room = memory.i32(sizeAt);
            memory.put(at, name, 0, Math.max(0, Math.min(room, name.length)));
            memory.putInt(sizeAt, name.length);
        }
    }

    /// @param family of the socket, which writes all addresses in its own way
    static byte[] of(int family, @Nullable InetSocketAddress address) {
        boolean isLong = family == AF_INET6;
        ByteBuffer name =
                ByteBuffer.allocate(isLong ? SockaddrIn6.SIZE : SockaddrIn.SIZE)
                        .order(ByteOrder.BIG_ENDIAN);
        name.put((byte) family).put((byte) 0);
        if (address != null) {
            name.putShort((short) address.getPort());
            if (isLong) {
                name.putInt(0).put(asIpv6(address.getAddress())); // after the flow
            } else {
                name.put(address.getAddress().getAddress());
            }
        }
        return name.array();
    }

    /// The 16 bytes of an address.
    static byte[] asIpv6(InetAddress address) {
        byte[] bytes = address.getAddress();
        return bytes.length == 4 ? ByteBuffer.allocate(16).put(MAPPED).put(bytes).array() : bytes;
    }

    static byte[] of(String path) {
        byte[] text =
                path.getBytes(
                        path.startsWith("@")
                                ? StandardCharsets.ISO_8859_1
                                : StandardCharsets.UTF_8);
        if (path.isEmpty()) {
            return new byte[] {AF_UNIX, 0};
        }
        byte[] name = new byte[text.length + (path.startsWith("@") ? 2 : 3)];
        name[0] = AF_UNIX;
        System.arraycopy(text, 0, name, SockaddrUn.SUN_PATH, text.length);
        if (path.startsWith("@")) {
            name[SockaddrUn.SUN_PATH] = 0;
        }
        return name;
    }
}
