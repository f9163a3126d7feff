package dev.ordeal.virtual.protocol;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Recognizes the protocol of a TCP connection by its first bytes, on any port, and decodes both directions. It never throws: at TLS, an
/// unknown protocol or malformed bytes it gives up for the rest of the connection.
public final class ConnectionDecoder {
    /// A record of the type handshake, and the major version (RFC 8446, 5.1).
    private static final short TLS_HANDSHAKE = 0x1603;

    private static final int TLS_CLIENT_HELLO = 1;

    private final DecoderMemory memory;
    private final Input fromClient = new Input();
    private final Input fromServer = new Input();
    private final List<Decoded> found = new ArrayList<>();
    private @Nullable Protocol protocol;
    private boolean hasGivenUp;

    public ConnectionDecoder(DecoderMemory memory) {
        this.memory = memory;
    }

    /// Returns what these bytes complete.
    public List<Decoded> decode(boolean isFromClient, byte[] bytes) {
        if (hasGivenUp || bytes.length == 0) {
            return List.of();
        }
        try {
            Input input = isFromClient ? fromClient : fromServer;
            input.append(bytes);
            if (protocol == null) {
                protocol = isFromClient ? recognize(input) : new MySql(found::add, memory);
            }
            boolean advanced = true;
            while (protocol != null && advanced && input.available() > 0) {
                advanced = isFromClient ? protocol.readClient(input) : protocol.readServer(input);
            }
        } catch (RuntimeException e) {
            // The tested programs may send anything, and that must not end their run.
            hasGivenUp = true;
        }
        return takeFound();
    }

    /// Completes an HTTP response that has no length.
    public List<Decoded> serverClosed() {
        if (protocol != null && !hasGivenUp) {
            protocol.serverClosed();
        }
        return takeFound();
    }

    public boolean hasGivenUp() {
        return hasGivenUp;
    }

    public boolean followsProtocol() {
        return protocol != null && !hasGivenUp;
    }

    /// Only valid once something was decoded.
    public String protocol() {
        return Objects.requireNonNull(protocol).name();
    }

    /// Null until enough has arrived.
    private @Nullable Protocol recognize(Input input) {
        ByteBuffer head = input.peek();
        if (head.limit() < 6) {
            return null;
        }
        if (MongoDb.mayBeginWith(head)) {
            return new MongoDb(found::add, memory);
        }
        if (head.getInt(0) == Amqp.MAGIC) {
            return new Amqp(found::add, memory);
        }
        if (head.getShort(0) == TLS_HANDSHAKE && head.get(5) == TLS_CLIENT_HELLO) {
            found.add(new Decoded.Encrypted(""));
        }
        byte first = head.get(0);
        Protocol.require(
                first == 0 || first == '*' || (first >= 'A' && first <= 'Z'), "a known protocol");
        return switch (first) {
            case 0 -> postgresOrKafka(head);
            case '*' -> new Resp(found::add, memory);
            default -> byFirstLine(input.peekLine());
        };
    }

    /// Both begin with a length. PostgreSQL's protocol version looks like Kafka's key for Metadata, but the name of a parameter follows.
    private @Nullable Protocol postgresOrKafka(ByteBuffer head) {
        if (head.getShort(4) == Postgres.SPECIAL_REQUEST) {
            return new Postgres(found::add, memory);
        }
        if (head.limit() < 9) {
            return null;
        }
        return head.getShort(4) == 3 && head.get(8) >= 'A'
                ? new Postgres(found::add, memory)
                : new Kafka(found::add, memory);
    }

    private @Nullable Protocol byFirstLine(@Nullable String line) {
        if (line == null) {
            return null;
        }
        return !line.contains(" HTTP/") && Resp.isInlineCommand(line)
                ? new Resp(found::add, memory)
                : new Http(found::add);
    }

    private List<Decoded> takeFound() {
        List<Decoded> taken = List.copyOf(found);
        found.clear();
        return taken;
    }
}
