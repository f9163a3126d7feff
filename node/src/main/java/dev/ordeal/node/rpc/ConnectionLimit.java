package dev.ordeal.node.rpc;

import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Limits the number of open connections to a port, because each one takes a file descriptor and memory, even if it sends nothing.
///
/// When the maximum is reached, each new connection closes another one: the oldest of those without any call, or the one whose last
/// call was the earliest. So clients and members stay connected, and new ones get in, while somebody opens connections without end.
///
/// It handles the events of the listening socket, and intercepts the calls that a client may make.
final class ConnectionLimit extends ChannelInboundHandlerAdapter implements ServerInterceptor {
    private static final long LOG_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final int max;
    private final String advice;
    private final Consumer<String> log;

    // This object's lock guards everything below.

    /// The connections without any call, by the client's address, the oldest first.
    private final Map<SocketAddress, Channel> withoutCalls = new LinkedHashMap<>();

    /// The other connections, the one with the earliest last call first.
    private final Map<SocketAddress, Channel> withCalls = new LinkedHashMap<>();

    private long closed;
    private long loggedNanos;

    /// @param advice what to do if all of these connections are wanted
    /// @param log gets a sentence when connections were closed, at most once a minute
    ConnectionLimit(int max, String advice, Consumer<String> log) {
        this.max = max;
        this.advice = advice;
        this.log = log;
    }

    /// Receives a new connection from the listening socket.
    @Override
    public void channelRead(ChannelHandlerContext listener, Object accepted) {
        Channel connection = (Channel) accepted;
        @Nullable SocketAddress client = connection.remoteAddress();
        if (client == null) {
            connection.unsafe().closeForcibly(); // the client has already gone
            return;
        }
        makeRoom((InetSocketAddress) listener.channel().localAddress());
        synchronized (this) {
            withoutCalls.put(client, connection);
        }
        var _ = connection.closeFuture().addListener(end -> forget(client, connection));
        listener.fireChannelRead(accepted);
    }

    private void makeRoom(InetSocketAddress address) {
        @Nullable Channel worst = null;
        @Nullable String sentence = null;
        synchronized (this) {
            if (withoutCalls.size() + withCalls.size() >= max) {
                // A part of the room is for new clients: each needs a moment until its first call.
                Map<SocketAddress, Channel> some =
                        withCalls.isEmpty() || withoutCalls.size() > max / 4
                                ? withoutCalls
                                : withCalls;
                worst = some.remove(some.keySet().iterator().next());
                closed++;
                long now = System.nanoTime();
                if (closed == 1 || now - loggedNanos > LOG_INTERVAL_NANOS) {
                    loggedNanos = now;
                    sentence =
                            "port %s has %s connections, the maximum, so each new one closes an idle one (%s until now); %s"
                                    .formatted(address.getPort(), max, closed, advice);
                }
            }
        }
        if (sentence != null) {
            log.accept(sentence);
        }
        if (worst != null) {
            close(worst);
        }
    }

    /// Closes the socket at once, past gRPC, which would first wait for open calls.
    private static void close(Channel connection) {
        @Nullable ChannelHandlerContext first = connection.pipeline().firstContext();
        if (first != null) {
            var _ = first.close();
        }
    }

    private synchronized void forget(SocketAddress client, Channel connection) {
        withoutCalls.remove(client, connection);
        withCalls.remove(client, connection);
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        @Nullable SocketAddress client = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        if (client != null) {
            noteCall(client);
        }
        return next.startCall(call, headers);
    }

    private synchronized void noteCall(SocketAddress client) {
        @Nullable Channel connection = withoutCalls.remove(client);
        if (connection == null) {
            connection = withCalls.remove(client);
        }
        if (connection != null) {
            withCalls.put(client, connection);
        }
    }
}
