package dev.ordeal.virtual.agent;

import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The options of a socket. They are kept, so that programs find what they set; only `SO_LINGER` has an effect.
final class Options {
    private static final int BUFFER_BYTES = 128 << 10;

    static final Set<SocketOption<?>> STREAM =
            Set.of(
                    StandardSocketOptions.SO_KEEPALIVE,
                    StandardSocketOptions.SO_LINGER,
                    StandardSocketOptions.SO_RCVBUF,
                    StandardSocketOptions.SO_REUSEADDR,
                    StandardSocketOptions.SO_REUSEPORT,
                    StandardSocketOptions.SO_SNDBUF,
                    StandardSocketOptions.IP_TOS,
                    StandardSocketOptions.TCP_NODELAY);
    static final Set<SocketOption<?>> LISTENER =
            Set.of(
                    StandardSocketOptions.SO_RCVBUF,
                    StandardSocketOptions.SO_REUSEADDR,
                    StandardSocketOptions.SO_REUSEPORT);
    static final Set<SocketOption<?>> DATAGRAM =
            Set.of(
                    StandardSocketOptions.SO_BROADCAST,
                    StandardSocketOptions.SO_RCVBUF,
                    StandardSocketOptions.SO_REUSEADDR,
                    StandardSocketOptions.SO_REUSEPORT,
                    StandardSocketOptions.SO_SNDBUF,
                    StandardSocketOptions.IP_TOS,
                    StandardSocketOptions.IP_MULTICAST_IF,
                    StandardSocketOptions.IP_MULTICAST_TTL,
                    StandardSocketOptions.IP_MULTICAST_LOOP);

    /// What an option is that nobody has set, unless it is false or 0.
    private static final Map<SocketOption<?>, Object> USUAL =
            Map.of(
                    StandardSocketOptions.SO_LINGER,
                    -1,
                    StandardSocketOptions.SO_RCVBUF,
                    BUFFER_BYTES,
                    StandardSocketOptions.SO_SNDBUF,
                    BUFFER_BYTES,
                    StandardSocketOptions.IP_MULTICAST_TTL,
                    1,
                    StandardSocketOptions.IP_MULTICAST_LOOP,
                    true);

    private final Map<SocketOption<?>, Object> values = new HashMap<>();
    private final Set<SocketOption<?>> supported;

    Options(Set<SocketOption<?>> supported) {
        this.supported = supported;
    }

    <T> void set(SocketOption<T> option, @Nullable T value) {
        check(option);
        values.put(option, value);
    }

    @SuppressWarnings("unchecked") // set() takes only values of the option's type
    <T> @Nullable T get(SocketOption<T> option) {
        check(option);
        Object value = values.getOrDefault(option, USUAL.get(option));
        if (value == null && option.type().equals(Boolean.class)) {
            value = false;
        } else if (value == null && option.type().equals(Integer.class)) {
            value = 0;
        }
        return (T) value;
    }

    private void check(SocketOption<?> option) {
        if (!supported.contains(option)) {
            throw new UnsupportedOperationException("'" + option.name() + "' not supported");
        }
    }

    /// Whether closing resets the connection.
    boolean aborts() {
        return Integer.valueOf(0).equals(values.get(StandardSocketOptions.SO_LINGER));
    }
}
