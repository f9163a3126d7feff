package dev.ordeal.nemesis.ssh;

import dev.ordeal.nemesis.cluster.RunThreads;
import dev.ordeal.nemesis.process.Doors;
import dev.ordeal.nemesis.process.Splice;
import dev.ordeal.nemesis.system.Address;
import java.io.IOException;
import java.nio.channels.SocketChannel;

/// A port of a node, which clients reach through the SSH connection. So no firewall needs to let them in.
record RemotePort(Machine machine, Address port) implements Doors.Target {
    private Channel connect() throws IOException {
        return machine.host.connect(machine.channel.id, port.host(), port.port());
    }

    @Override
    public void requireListener() throws IOException {
        connect().close();
    }

    @Override
    public void serve(SocketChannel client) throws IOException {
        try (Channel node = connect()) {
            Thread requests =
                    RunThreads.virtual("requests").start(() -> copyRequests(client, node));
            node.incoming.transferTo(client.socket().getOutputStream());
            client.shutdownOutput();
            requests.join();
            Splice.close(client);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            Splice.reset(client);
        }
    }

    private static void copyRequests(SocketChannel client, Channel node) {
        try {
            client.socket().getInputStream().transferTo(node.outgoing);
            node.outgoing.close();
        } catch (IOException e) {
            node.close(); // That also ends the copying of the responses.
        }
    }
}
