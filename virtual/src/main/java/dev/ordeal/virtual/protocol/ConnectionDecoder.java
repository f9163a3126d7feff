package dev.ordeal.virtual.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Recognizes the protocol of a TCP connection by its first bytes, on any port, and decodes both directions. It never throws: at TLS, an
/// unknown protocol or malformed bytes it gives up for the rest of the connection.
public final class ConnectionDecoder {
    private final Input fromClient = new Input();
    private final Input fromServer = new Input();
    private final List<Decoded> found = new ArrayList<>();
    private @Nullable Protocol protocol;
    private boolean hasGivenUp;

    /// Returns what these bytes complete.
    public List<Decoded> decode(boolean isFromClient, byte[] bytes) {
        if (hasGivenUp || bytes.length == 0) {
            return List.of();
        }
        try {

            Input input = isFromClient ? fromClient : fromServer;
            input.append(bytes);
            if (protocol == null) {
                protocol = isFromClient ? recognize(input) : new MySql(found::add);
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

    /// Only valid once something was decoded.
    public String protocol() {
        return Objects.requireNonNull(protocol).name();
    }

    /// Null until enough has arrived.
    private @Nullable Protocol recognize(Input input) {
        byte first = input.peek().get();
        Protocol.require(
                first == 0 || first == '*' || (first >= 'A' && first <= 'Z'), "a known protocol");
        return switch (first) {
            case 0 -> new Postgres(found::add);
            case '*' -> new Resp(found::add);
            default -> byFirstLine(input.peekLine());
        };
    }

    private @Nullable Protocol byFirstLine(@Nullable String line) {
        if (line == null) {
            return null;
        }
        return !line.contains(" HTTP/") && Resp.isInlineCommand(line)
                ? new Resp(found::add)
                : new Http(found::add);
    }

    private List<Decoded> takeFound() {
        List<Decoded> taken = List.copyOf(found);
        found.clear();
        return taken;
    }
}
