package dev.ordeal.node.rpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ClientStreamTracer;
import io.grpc.ConnectivityState;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Calls one remote server over a gRPC channel. It never retries a call, and it reconnects soon after the network has recovered.
///
/// By default, gRPC waits up to two minutes before it connects again, and TCP waits nearly as long before it resends lost data.
/// This class connects again at the next call after a failure, at most once every [#RETRY_NANOS]. If calls are open but nothing
/// has arrived for [#STALL_NANOS], new calls use a new connection; calls already open stay on the old one until they end.
/// Thread-safe; answers arrive on network threads.
final class Connection implements AutoCloseable {
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long STALL_NANOS = TimeUnit.MILLISECONDS.toNanos(1_000);
    private static final int CONNECT_TIMEOUT_MILLIS = 250;

    private final ManagedChannel channel;

    /// Adds the token, if any, to each call on the channel.
    private final Channel calls;

    private final AtomicInteger open = new AtomicInteger();
    private final AtomicLong retriedNanos = new AtomicLong(System.nanoTime());

    /// The time of the last sign of life from the server, or of the first open call after a time without any.
    private final AtomicLong heardNanos = new AtomicLong(System.nanoTime());

    /// Whether the last call ended without a connection. The next one then continues the wait for it: gRPC has no limit
    /// for a handshake, and TCP does not notice a dead server while nothing is sent.
    private volatile boolean unconnected;

    /// Receives the result of a call.
    interface Answer<T> {
        void reply(T reply);

        /// The call ended without a reply.
        ///
        /// @param neverSent whether the call certainly never reached the network
        void broken(Status status, boolean neverSent);
    }

    Connection(String host, int port, Credentials credentials) {
        channel =
                NettyChannelBuilder.forAddress(
                                host,
                                port,
                                credentials.tls() == null
                                        ? InsecureChannelCredentials.create()
                                        : credentials.tls().channel())
                        .disableRetry()
                        .directExecutor()
                        .proxyDetector(address -> null)
                        .maxInboundMessageSize(Servers.MAX_MESSAGE_BYTES)
                        .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                        .build();
        calls = credentials.token() == null ? channel : withToken(credentials.token(), channel);
    }

    private static Channel withToken(Token token, Channel channel) {
        Metadata headers = new Metadata();
        headers.put(Token.METADATA, token.credentials());
        return ClientInterceptors.intercept(
                channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /// The number of open calls.
    int open() {
        return open.get();
    }

    <Q, A> void call(
            MethodDescriptor<Q, A> method, Q request, long timeoutNanos, Answer<A> answer) {
        long now = System.nanoTime();
        if (open.getAndIncrement() == 0 && !unconnected) {
            heardNanos.set(now);
        }
        recover(now);
        Sent sent = new Sent();
        CallOptions options =
                CallOptions.DEFAULT
                        .withDeadlineAfter(timeoutNanos, TimeUnit.NANOSECONDS)
                        .withStreamTracerFactory(sent);
        ClientCalls.asyncUnaryCall(
                calls.newCall(method, options),
                request,
                new StreamObserver<A>() {
                    private @Nullable A reply;

                    @Override
                    public void onNext(A value) {
                        reply = value;
                    }

                    @Override
                    public void onError(Throwable error) {
                        open.decrementAndGet();
                        Status status =
                                error instanceof StatusRuntimeException known
                                        ? known.getStatus()
                                        : Status.INTERNAL.withDescription(error.toString());
                        unconnected = sent.never();
                        if (status.getCode() != Status.Code.DEADLINE_EXCEEDED && !sent.never()) {
                            heardNanos.set(System.nanoTime());
                        }
                        answer.broken(status, sent.never());
                    }

                    @Override
                    public void onCompleted() {
                        open.decrementAndGet();
                        unconnected = false;
                        heardNanos.set(System.nanoTime());
                        if (reply == null) {
                            answer.broken(Status.INTERNAL.withDescription("an empty reply"), false);
                        } else {
                            answer.reply(reply);
                        }
                    }
                });
    }

    private void recover(long now) {
        long heard = heardNanos.get();
        if (now - heard > STALL_NANOS && heardNanos.compareAndSet(heard, now)) {
            channel.enterIdle();
        }
        long retried = retriedNanos.get();
        if (now - retried > RETRY_NANOS
                && channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE
                && retriedNanos.compareAndSet(retried, now)) {
            channel.resetConnectBackoff();
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }

    /// Records whether gRPC created a stream for the call. Before that, no part of the call can have been sent; afterwards, some
    /// part may have been.
    private static final class Sent extends ClientStreamTracer.Factory {
        private volatile boolean streamCreated;

        boolean never() {
            return !streamCreated;
        }

        @Override
        public ClientStreamTracer newClientStreamTracer(
                ClientStreamTracer.StreamInfo info, Metadata headers) {
            return new ClientStreamTracer() {
                @Override
                public void streamCreated(io.grpc.Attributes transport, Metadata sentHeaders) {
                    streamCreated = true;
                }
            };
        }
    }
}
