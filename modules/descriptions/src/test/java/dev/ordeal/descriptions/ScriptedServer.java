package dev.ordeal.descriptions;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.nemesis.system.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/// A server that sends the same bytes to each client, whatever it asks, and then keeps the connection open.
public final class ScriptedServer implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    private final byte[] answer;
    private final boolean closes;

    public ScriptedServer(String answer) throws IOException {
        this(answer, false);
    }

    /// A server that closes its side of the connection after the answer.
    public static ScriptedServer closingAfter(String answer) throws IOException {
        return new ScriptedServer(answer, true);
    }

    private ScriptedServer(String answer, boolean closes) throws IOException {
        this.closes = closes;
        this.answer = answer.getBytes(UTF_8);
        Thread.startVirtualThread(() -> {
            while (!server.isClosed()) {
                try {
                    Socket client = server.accept();
                    Thread.startVirtualThread(() -> serve(client));
                } catch (IOException e) {
                    return; // The test is over.
                }
            }
        });
    }

    private void serve(Socket client) {
        try (client) {
            client.getOutputStream().write(answer);
            if (closes) {
                client.shutdownOutput();
            }
            while (client.getInputStream().read() >= 0) {
                // It reads until the client gives up.
            }
        } catch (IOException e) {
            // The client is gone.
        }
    }

    public Address address() {
        return new Address("127.0.0.1", server.getLocalPort());
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
