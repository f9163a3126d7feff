package dev.ordeal.systems.zookeeper;

import dev.ordeal.descriptions.NodeSocket;
import dev.ordeal.nemesis.system.Address;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/// A session with one ZooKeeper server, in ZooKeeper's own protocol. It sends one request at a time and never uses another server.
/// ZooKeeper's library would try others, and would add a whole server to the class path.
final class Session extends NodeSocket {
    interface Fields {
        void write(DataOutputStream out) throws IOException;
    }

    /// @param zxid the last transaction of the server
    /// @param error 0: none
    record Reply(long zxid, int error, DataInputStream fields) {}

    private int requests;

    /// @param life how long the server keeps the session without a request
    /// @throws IOException if the server accepts no session, for example without a leader
    Session(Address server, Duration timeout, Duration life) throws IOException {
        super(server, timeout);
        try {
            send(out -> {
                out.writeInt(0); // version of the protocol
                out.writeLong(0); // last transaction seen
                out.writeInt(millis(life));
                out.writeLong(0); // a new session
                buffer(out, new byte[16]); // and so without a password
            });
            receive();
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /// The response to a command that needs no session.
    static String srvr(Address server, Duration timeout) throws IOException {
        try (NodeSocket socket = new NodeSocket(server, timeout)) {
            socket.send("srvr".getBytes(StandardCharsets.US_ASCII));
            return socket.rest();
        }
    }

    Reply ask(int type, Fields fields, Duration timeout) throws IOException {
        waitFor(timeout);
        int number = ++requests;
        send(out -> {
            out.writeInt(number);
            out.writeInt(type);
            fields.write(out);
        });
        DataInputStream answer = receive();
        if (answer.readInt() != number) {
            throw new IOException("the answer to another request");
        }
        return new Reply(answer.readLong(), answer.readInt(), answer);
    }

    private void send(Fields fields) throws IOException {
        ByteArrayOutputStream request = new ByteArrayOutputStream();
        fields.write(new DataOutputStream(request));
        ByteArrayOutputStream frame = new ByteArrayOutputStream();
        buffer(new DataOutputStream(frame), request.toByteArray());
        send(frame.toByteArray());
    }

    private DataInputStream receive() throws IOException {
        return new DataInputStream(new ByteArrayInputStream(buffer(in)));
    }

    static void buffer(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    static byte[] buffer(DataInputStream in) throws IOException {
        byte[] bytes = new byte[in.readInt()];
        in.readFully(bytes);
        return bytes;
    }

    static void text(DataOutputStream out, String text) throws IOException {
        buffer(out, text.getBytes(StandardCharsets.UTF_8));
    }

    static String text(DataInputStream in) throws IOException {
        return new String(buffer(in), StandardCharsets.UTF_8);
    }
}
