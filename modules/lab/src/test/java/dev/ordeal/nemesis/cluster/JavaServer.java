package dev.ordeal.nemesis.cluster;

import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import org.opentest4j.ValueWrapper;

/// A system without an image, whose server is a class of the tests and needs a library from outside of the project.
public final class JavaServer implements TestedSystem {
    /// What the server logs.
    public static final String GREETING = "the library was found";

    public static void main(String[] arguments) throws IOException {
        System.out.println(ValueWrapper.create(GREETING).getStringRepresentation());
        try (ServerSocket listener = new ServerSocket(Integer.parseInt(arguments[0]))) {
            while (true) {
                try (Socket client = listener.accept()) {
                    client.getOutputStream().write(1);
                } catch (IOException e) {
                    // The client has not waited for the byte.
                }
            }
        }
    }

    @Override
    public String name() {
        return "java-server";
    }

    @Override
    public List<Port> ports() {
        return List.of(new Port(CLIENT, 8000));
    }

    @Override
    public Launch launch(Placement node) {
        return Launch.java(JavaServer.class, "" + node.listen(CLIENT).port());
    }

    @Override
    public boolean ready(Placement node, Duration timeout) throws IOException {
        try (Socket server = new Socket(node.address(CLIENT).host(), node.address(CLIENT).port())) {
            server.setSoTimeout((int) Math.max(1, timeout.toMillis()));
            return server.getInputStream().read() == 1;
        }
    }

    @Override
    public Client open(Placement node, long process) {
        return (operation, timeout) -> new Completion.Failed("nobody asks");
    }
}
