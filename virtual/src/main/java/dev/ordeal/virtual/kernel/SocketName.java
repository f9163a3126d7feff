package dev.ordeal.virtual.kernel;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Addresses of sockets as programs write them in their memory.
final class SocketName {
    static final int LOCAL = 1;
    static final int INTERNET = 2;
    static final int INTERNET_6 = 10;

    /// `::ffff:a.b.c.d`: how IPv6 writes an address of IPv4.
    private static final byte[] MAPPED = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1};

    private static final int BYTES = 16;
    private static final int BYTES_6 = 28;

    private SocketName() {}

    static int family(Memory memory, long at) {
        return memory.i32(at) & 0xffff;
    }

    static boolean isInternet(int family) {
        return family == INTERNET || family == INTERNET_6;
    }

    /// An address of IPv4 or IPv6. One of IPv4 is the same in both.
    static InetSocketAddress internet(Memory memory, long at) {
        return internet(memory.bytes(at, family(memory, at) == INTERNET_6 ? 24 : 8));
    }

    static InetSocketAddress internet(byte[] name) {
        int port = ((name[2] & 0xff) << 8) | (name[3] & 0xff);
        byte[] address =
                name[0] == INTERNET_6
                        ? Arrays.copyOfRange(name, 8, 24)
                        : Arrays.copyOfRange(name, 4, 8);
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

    /// The path of a local socket; `@` and a name if it is in no folder.
    static String local(Memory memory, long at, int size) {
        byte[] bytes = memory.bytes(at + 2, Math.max(0, size - 2));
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
        boolean isLong = family == INTERNET_6;
        ByteBuffer name = ByteBuffer.allocate(isLong ? BYTES_6 : BYTES).order(ByteOrder.BIG_ENDIAN);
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
            return new byte[] {LOCAL, 0};
        }
        byte[] name = new byte[text.length + (path.startsWith("@") ? 2 : 3)];
        name[0] = LOCAL;
        System.arraycopy(text, 0, name, 2, text.length);
        if (path.startsWith("@")) {
            name[2] = 0;
        }
        return name;
    }
}
