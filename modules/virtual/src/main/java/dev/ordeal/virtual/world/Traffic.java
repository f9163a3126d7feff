package dev.ordeal.virtual.world;

import dev.ordeal.virtual.protocol.Decoded;
import dev.ordeal.virtual.protocol.DecoderMemory;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The messages between machines, for whoever explains a run afterwards. It only watches: it draws nothing and sets no timer, so a run is
/// the same with and without it. Of a long run it keeps the first messages and the last ones.
public final class Traffic {
    /// So many are kept of the beginning, and as many of the end.
    static final int KEPT = 50_000;

    private record EncryptedLink(String from, Message.End to, String protocol) {}

    final DecoderMemory decoderMemory = new DecoderMemory();

    private final Scheduler scheduler;
    private final FirstAndLast<Message> messages = new FirstAndLast<>(KEPT);
    private final FirstAndLast<Exchange> exchanges = new FirstAndLast<>(KEPT / 2);
    private final Set<String> credentials = new LinkedHashSet<>();
    private final Set<EncryptedLink> encrypted = new LinkedHashSet<>();
    private boolean recording;
    private boolean isUnwanted;
    private long abortedTransactions;

    Traffic(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /// Keeps the messages from now on.
    public void record() {
        recording = !isUnwanted;
    }

    /// Nobody will explain this run, so [#record] does nothing.
    public void neverRecord() {
        isUnwanted = true;
    }

    /// A message that is sent now; null if it is not kept.
    @Nullable Message begin(Host from, int fromPort, Host to, int toPort) {
        if (!recording || from == to) {
            return null;
        }
        Message message =
                new Message(
                        scheduler.nanos(),
                        new Message.End(from.name, fromPort),
                        new Message.End(to.name, toPort));
        messages.add(message);
        return message;
    }

    /// Follows a new connection; null if it is not decoded.
    @Nullable Conversation follow(Endpoint client, Endpoint server) {
        boolean isWanted = recording || client.node.isWatched || server.node.isWatched;
        return isWanted && !client.isLocal()
                ? new Conversation(
                        this,
                        new Message.End(client.node.name, client.local.getPort()),
                        new Message.End(server.node.name, server.local.getPort()))
                : null;
    }

    Exchange.Step step() {
        Strand thread = scheduler.current();
        return new Exchange.Step(scheduler.nanos(), thread == null ? 0 : thread.number);
    }

    void keep(Exchange exchange) {
        if (recording) {
            exchanges.add(exchange);
        }
    }

    void count(Decoded.Response response) {
        abortedTransactions += response.abortsTransaction() ? 1 : 0;
    }

    /// How many decoded responses have reported a deadlock or a serialization failure.
    public long abortedTransactions() {
        return abortedTransactions;
    }

    void keepCredential(String value) {
        if (recording && credentials.size() < KEPT) {
            credentials.add(value);
        }
    }

    /// These few are kept even if nothing else is, because a search reports them too.
    void keepEncrypted(Message.End client, Message.End server, String protocol) {
        encrypted.add(new EncryptedLink(client.machine(), server, protocol));
    }

    /// @param isRead whether a socket takes it
    void arrives(@Nullable Message message, boolean isRead) {
        if (message != null) {
            message.partArrives(scheduler.nanos());
            if (!isRead) {
                message.trouble = Message.Trouble.UNREAD;
            }
        }
    }

    /// Writes a JSON object for each message, in the order in which they were sent. Without messages there is no file.
    public void write(Path file) throws IOException {
        if (!messages.isEmpty()) {
            try (Writer out = Files.newBufferedWriter(file)) {
                messages.write(out, Traffic::json);
            }
        }
    }

    /// The same for decoded requests, after a line for each credential that they carried, and one for each link with TLS.
    public void writeRequests(Path file) throws IOException {
        if (!exchanges.isEmpty() || !encrypted.isEmpty()) {
            try (Writer out = Files.newBufferedWriter(file)) {
                for (String credential : credentials) {
                    new JsonLine().put("credential", credential).writeTo(out);
                }
                for (EncryptedLink link : encrypted) {
                    JsonLine line = new JsonLine().put("encrypted", link.protocol);
                    line.put("from", link.from).put("to", link.to.machine());
                    line.put("toPort", link.to.port()).writeTo(out);
                }
                exchanges.write(out, Exchange::json);
            }
        }
    }

    private static JsonLine json(Message message) {
        JsonLine line = new JsonLine().put("sent", message.sentNanos);
        if (message.arrivedNanos() >= 0) {
            line.put("arrived", message.arrivedNanos());
        }
        line.put("from", message.from.machine()).put("fromPort", message.from.port());
        line.put("to", message.to.machine()).put("toPort", message.to.port());
        line.put("bytes", message.size());
        if (message.trouble != Message.Trouble.NONE) {
            line.put("trouble", message.trouble.name().toLowerCase(Locale.ROOT));
        }
        return line.put("text", message.text());
    }
}
