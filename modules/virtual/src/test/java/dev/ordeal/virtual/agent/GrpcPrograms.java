package dev.ordeal.virtual.agent;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/// A server and a client that speak gRPC, and with it Netty, for [GrpcTest]. Each has a class loader of its own.
public final class GrpcPrograms extends InSimulation {
    private static final long SECOND = 1_000_000_000L;

    private static final MethodDescriptor.Marshaller<String> TEXT =
            new MethodDescriptor.Marshaller<>() {
                @Override
                public InputStream stream(String value) {
                    return new ByteArrayInputStream(value.getBytes(StandardCharsets.UTF_8));
                }

                @Override
                public String parse(InputStream stream) {
                    try {
                        return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }
            };

    private static final MethodDescriptor<String, String> SHOUT =
            MethodDescriptor.<String, String>newBuilder()
                    .setType(MethodDescriptor.MethodType.UNARY)
                    .setFullMethodName("test.Voice/Shout")
                    .setRequestMarshaller(TEXT)
                    .setResponseMarshaller(TEXT)
                    .build();

    public static void main(String[] args) throws Exception {
        run(new GrpcPrograms(), args[0]);
    }

    /// What the server's process runs.
    public static final class Server {
        public static void main(String[] args) throws Exception {
            NettyServerBuilder.forPort(7000)
                    .addService(
                            ServerServiceDefinition.builder("test.Voice")
                                    .addMethod(
                                            SHOUT,
                                            ServerCalls.asyncUnaryCall((what, answer) -> {
                                                answer.onNext(what.toUpperCase(Locale.ROOT));
                                                answer.onCompleted();
                                            }))
                                    .build())
                    .build()
                    .start()
                    .awaitTermination();
        }
    }

    /// What the client's process runs: a call every two seconds.
    public static final class Client {
        public static void main(String[] args) throws Exception {
            ManagedChannel channel =
                    NettyChannelBuilder.forAddress("server", 7000).usePlaintext().build();
            for (int i = 1; i <= 4; i++) {
                Thread.sleep(i * 2_000L - System.nanoTime() / 1_000_000);
                try {
                    CallOptions options =
                            CallOptions.DEFAULT.withDeadlineAfter(1, TimeUnit.SECONDS);
                    System.out.println(
                            ClientCalls.blockingUnaryCall(channel, SHOUT, options, "call " + i));
                } catch (StatusRuntimeException e) {
                    System.out.println(e.getStatus().getCode());
                }
            }
            System.exit(0);
        }
    }

    public void calls() {
        sim().console((node, line) -> say(node + ": " + line));
        VirtualNode server = sim().node("server");
        VirtualNode client = sim().node("client");
        server.main(ChildJvm.classPath(), Server.class.getName());
        client.main(ChildJvm.classPath(), Client.class.getName());
        sim().world.after(3 * SECOND, () -> sim().world.net.cutOne(server, client, true));
        sim().world.after(5 * SECOND, () -> sim().world.net.cutOne(server, client, false));
        sim().world.after(7 * SECOND, () -> sim().world.crash(server));
    }
}
