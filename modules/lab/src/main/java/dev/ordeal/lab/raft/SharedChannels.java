package dev.ordeal.lab.raft;

import dev.ordeal.nemesis.system.Address;
import dev.ordeal.node.client.Endpoint;
import dev.ordeal.node.client.Request;
import dev.ordeal.node.client.Response;
import dev.ordeal.node.rpc.ServiceClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// Lets the clients of a node share one gRPC channel. A client is opened again after each failure, and a channel with its
/// handshake costs the tool and the node several times as much as a request.
final class SharedChannels {
    /// A channel without a connection waits before it tries again, so new clients get it only while it is younger than this.
    private static final long RETRY_NANOS = 200_000_000L;

    private final Map<Address, Channel> newest = new HashMap<>();

    private static final class Channel {
        final ServiceClient client;
        final long openedNanos = System.nanoTime();
        volatile boolean isConnected;
        int users;

        Channel(Address node) {
            client = new ServiceClient(node.host(), node.port());
        }

        boolean takesNewUsers() {
            return isConnected || System.nanoTime() - openedNanos < RETRY_NANOS;
        }
    }

    synchronized Endpoint open(Address node) {
        Channel channel =
                newest.compute(
                        node,
                        (address, known) ->
                                known != null && known.takesNewUsers()
                                        ? known
                                        : new Channel(address));
        channel.users++;
        AtomicBoolean isClosed = new AtomicBoolean();
        return new Endpoint() {
            @Override
            public void call(Request request, Duration timeout, Consumer<Response> onResponse) {
                channel.client.call(
                        request,
                        timeout,
                        response -> {
                            channel.isConnected =
                                    !(response instanceof Response.Broken broken
                                            && broken.neverSent());
                            onResponse.accept(response);
                        });
            }

            @Override
            public void close() {
                if (!isClosed.getAndSet(true)) {
                    release(node, channel);
                }
            }
        };
    }

    private synchronized void release(Address node, Channel channel) {
        if (--channel.users == 0) {
            newest.remove(node, channel);
            channel.client.close();
        }
    }
}
