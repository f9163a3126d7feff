package dev.ordeal.nemesis.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// A message between Ordeal and the helper on a host. `host.c` describes the kinds.
final class Frame {
    static final int MAX_PAYLOAD_BYTES = 1 << 20;
    private static final int HEADER_BYTES = 3 * Integer.BYTES;

    /// In the order of `enum kind` in `host.c`.
    enum Kind {
        HEARTBEAT,
        SPAWN,
        CONNECT,
        OPENED,
        DATA,
        ERRORS,
        END_OF_DATA,
        CREDIT,
        SIGNAL,
        CLOSE,
        ENDED
    }

    final Kind kind;
    final int channel;
    final byte[] payload;

    Frame(Kind kind, int channel, byte[] payload) {
        this.kind = kind;
        this.channel = channel;
        this.payload = payload;
    }

    /// A frame whose payload is a text with a zero byte at its end.
    static Frame ofText(Kind kind, int channel, String text) {
        return new Frame(kind, channel, (text + "\0").getBytes(UTF_8));
    }

    String text() {
        return new String(payload, UTF_8);
    }

    static Frame read(InputStream in) throws IOException {
        ByteBuffer header =
                ByteBuffer.wrap(readFully(in, HEADER_BYTES)).order(ByteOrder.LITTLE_ENDIAN);
        int kind = header.getInt();
        int channel = header.getInt();
        int size = header.getInt();
        if (kind < 0 || kind >= Kind.values().length || size < 0 || size > MAX_PAYLOAD_BYTES) {
            throw new IOException("another program has written to the connection");
        }
        return new Frame(Kind.values()[kind], channel, readFully(in, size));
    }

    private static byte[] readFully(InputStream in, int size) throws IOException {
        byte[] bytes = in.readNBytes(size);
        if (bytes.length < size) {
            throw new EOFException();
        }
        return bytes;
    }

    @SuppressWarnings("EnumOrdinal") // The order of the kinds is that of the protocol.
    void write(OutputStream out) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        out.write(header.putInt(kind.ordinal()).putInt(channel).putInt(payload.length).array());
        out.write(payload);
    }
}
