package dev.ordeal.virtual.kernel.sockets;

import static dev.ordeal.virtual.world.Nanos.MILLI;
import static dev.ordeal.virtual.world.Nanos.SECOND;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;

/// The values that a program has given to the options of one socket.
final class SocketOptions {
    private final Map<SocketOption, byte[]> values = new EnumMap<>(SocketOption.class);

    /// Numbers as a program has them in its memory.
    static byte[] ints(int... numbers) {
        ByteBuffer bytes = ByteBuffer.allocate(4 * numbers.length).order(ByteOrder.LITTLE_ENDIAN);
        bytes.asIntBuffer().put(numbers);
        return bytes.array();
    }

    /// An accepted socket has the options of the one that listens.
    void inherit(SocketOptions listeners) {
        values.putAll(listeners.values);
    }

    void set(SocketOption option, byte[] value) {
        switch (option) {
            case SO_SNDBUF, SO_SNDBUFFORCE -> values.put(SocketOption.SO_SNDBUF, room(value));
            case SO_RCVBUF, SO_RCVBUFFORCE -> values.put(SocketOption.SO_RCVBUF, room(value));
            case TCP_CONGESTION -> values.put(option, Arrays.copyOf(value, 16));
            case SO_BINDTODEVICE, IP_OPTIONS -> values.put(option, value);
            default -> values.put(option, Arrays.copyOf(value, Math.max(4, value.length)));
        }
    }

    /// Linux counts its own needs, too.
    private static byte[] room(byte[] wanted) {
        return ints(Math.clamp(2L * numbers(wanted).getInt(), 2304, 8 << 20));
    }

    byte[] get(SocketOption option) {
        byte[] value = values.get(option);
        if (value != null) {
            return value;
        }
        return switch (option) {
            case SO_LINGER, SO_RCVTIMEO, SO_SNDTIMEO, SO_BINDTODEVICE, IP_OPTIONS ->
                    new byte[option.leastSize()];
            case TCP_CONGESTION -> Arrays.copyOf("cubic".getBytes(StandardCharsets.UTF_8), 16);
            default -> ints(option.usual);
        };
    }

    private static ByteBuffer numbers(byte[] value) {
        return ByteBuffer.wrap(value).order(ByteOrder.LITTLE_ENDIAN);
    }

    int number(SocketOption option) {
        return numbers(get(option)).getInt();
    }

    /// The value that the program has set, if it has.
    int numberOr(SocketOption option, int otherwise) {
        return values.containsKey(option) ? number(option) : otherwise;
    }

    boolean isOn(SocketOption option) {
        return number(option) != 0;
    }

    /// Whether closing the socket breaks its connection.
    boolean abortsAtClose() {
        ByteBuffer linger = numbers(get(SocketOption.SO_LINGER));
        return linger.getInt() != 0 && linger.getInt() == 0;
    }

    /// The time of `SO_RCVTIMEO` or `SO_SNDTIMEO`.
    long nanos(SocketOption option) {
        ByteBuffer time = numbers(get(option));
        return time.getLong() * SECOND + time.getLong() * 1_000;
    }

    long secondsAsNanos(SocketOption option) {
        return number(option) * SECOND;
    }

    /// How long sent bytes may stay without an answer; 0: as long as usual.
    long unansweredNanos() {
        return number(SocketOption.TCP_USER_TIMEOUT) * MILLI;
    }

    /// After how long a silence the last probe has failed; 0: none is sent.
    long silenceNanos() {
        if (!isOn(SocketOption.SO_KEEPALIVE)) {
            return 0;
        }
        long idle = secondsAsNanos(SocketOption.TCP_KEEPIDLE);
        long interval = secondsAsNanos(SocketOption.TCP_KEEPINTVL);
        return unansweredNanos() > 0
                ? Math.max(idle + interval, unansweredNanos())
                : idle + interval * number(SocketOption.TCP_KEEPCNT);
    }
}
