package dev.ordeal.node.member;

import com.fasterxml.jackson.core.JsonEncoding;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.ordeal.node.machine.Command;
import dev.ordeal.node.machine.CommandId;
import dev.ordeal.node.machine.Result;
import dev.ordeal.node.raft.Entry;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.NodeId;
import dev.ordeal.node.raft.Persisted;
import dev.ordeal.node.raft.Position;
import dev.ordeal.node.raft.Role;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.Locale;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Writes a node's stream files, which the checker judges: `applied.jsonl` with each entry that the state machine applied, and
/// `events.jsonl` with what happened to the node. Each line is a JSON object. A line survives a crash of the process once
/// [#flush()] has returned. Not thread-safe.
public final class Streams implements Journal {
    private static final JsonFactory JSON = new JsonFactory();
    private static final String APPLIED = "applied.jsonl";

    private final String node;
    private final int incarnation;
    private final AppliedLines appliedLines;

    /// Null if the outputs are not files.
    private @Nullable Path appliedFile;

    /// Writes the fields of one applied entry at a time into `entryBytes`.
    private final JsonGenerator applied;

    private final ByteArrayOutputStream entryBytes = new ByteArrayOutputStream();
    private final JsonGenerator events;
    private final LongSupplier clock;
    private boolean unflushed;

    /// Appends to the stream files in this directory.
    ///
    /// @param clock the time of every line: a monotonic clock in nanoseconds, the same for all nodes on one machine
    public Streams(Path directory, NodeId node, int incarnation, LongSupplier clock)
            throws IOException {
        this(
                open(Files.createDirectories(directory).resolve(APPLIED)),
                open(directory.resolve("events.jsonl")),
                node,
                incarnation,
                clock);
        appliedFile = directory.resolve(APPLIED);
    }

    /// Writes to these outputs instead of files.
    public Streams(
            OutputStream applied,
            OutputStream events,
            NodeId node,
            int incarnation,
            LongSupplier clock)
            throws IOException {
        this.node = node.name();
        this.incarnation = incarnation;
        this.clock = clock;
        this.appliedLines = new AppliedLines(applied, node.name(), incarnation);
        this.applied = generator(entryBytes);
        this.events = generator(events);
    }

    private static JsonGenerator generator(OutputStream out) throws IOException {
        return JSON.createGenerator(out, JsonEncoding.UTF8)
                .disable(JsonGenerator.Feature.FLUSH_PASSED_TO_STREAM)
                .setRootValueSeparator(null);
    }

    private static OutputStream open(Path file) throws IOException {
        FileChannel channel =
                FileChannel.open(
                        file,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE);
        long size = channel.size();
        ByteBuffer last = ByteBuffer.allocate(1);
        channel.position(size);
        if (size > 0 && channel.read(last, size - 1) == 1 && last.get(0) != '\n') {
            // An earlier incarnation was killed while it wrote a line. The partial line stays, and
            // the new lines begin after it.
            channel.write(ByteBuffer.wrap(new byte[] {'\n'}));
        }
        return new BufferedOutputStream(
                java.nio.channels.Channels.newOutputStream(channel), 1 << 16);
    }

    // --- Applied entries

    @Override
    public void applied(Entry entry, long digest) throws IOException {
        startApplied(entry.position(), entry.kind().name().toLowerCase(Locale.ROOT));
        if (entry.kind() == Entry.Kind.CONFIGURATION)
            applied.writeStringField("members", Membership.of(entry.payload()).toString());
        applied.writeBooleanField("applied", true);
        endApplied(entry.index(), digest);
    }

    @Override
    public void applied(Entry entry, CommandId id, Command command, Result result, long digest)
            throws IOException {
        startApplied(entry.position(), "command");
        if (id.inSession()) {
            applied.writeStringField("command", id.toString());
        }
        applied.writeStringField("op", operation(command));
        applied.writeStringField("key", command.key());
        applied.writeStringField("value", value(command));
        if (command instanceof Command.Cas cas) {
            applied.writeStringField("expected", cas.expected());
        }
        @Nullable String why = whyNotApplied(result);
        applied.writeBooleanField("applied", why == null);
        if (why != null) {
            applied.writeStringField("result", why);
        }
        endApplied(entry.index(), digest);
    }

    @Override
    public void snapshot(Position last, long digest) throws IOException {
        startApplied(last, "snapshot");
        applied.writeBooleanField("applied", true);
        endApplied(last.index(), digest);
    }

    private void startApplied(Position position, String kind) throws IOException {
        applied.writeStartObject();
        applied.writeNumberField("index", position.index());
        applied.writeNumberField("term", position.term());
        applied.writeStringField("kind", kind);
    }

    /// The name of the operation in the streams.
    public static String operation(Command command) {
        return switch (command) {
            case Command.Write write -> "write";
            case Command.Cas cas -> "cas";
            case Command.Append append -> "append";
            case Command.Declare declare -> "declare";
            case Command.Delete delete -> "delete";
            case Command.Increment increment -> "increment";
        };
    }

    /// The value in the command, as the streams write it; null for a deletion.
    public static @Nullable String value(Command command) {
        return switch (command) {
            case Command.Write write -> write.value();
            case Command.Cas cas -> cas.value();
            case Command.Append append -> append.element();
            case Command.Declare declare -> declare.names().toString();
            case Command.Delete delete -> null;
            case Command.Increment increment -> Long.toString(increment.by());
        };
    }

    /// The reason why a command had no effect, as the streams write it; null if it had one.
    public static @Nullable String whyNotApplied(Result result) {
        return switch (result) {
            case Result.Done() -> null;
            case Result.Counted counted -> null;
            case Result.Mismatch mismatch -> "mismatch";
            case Result.Rejected rejected -> "rejected";
            case Result.SessionEnded ended -> "rejected";
            case Result.Repeated repeated -> "duplicate";
            case Result.Forgotten forgotten -> "duplicate";
        };
    }

    private void endApplied(long index, long digest) throws IOException {
        applied.writeStringField("digest", HexFormat.of().toHexDigits(digest));
        applied.writeEndObject();
        applied.flush();
        appliedLines.add(clock.getAsLong(), index, entryBytes.toByteArray());
        entryBytes.reset();
        unflushed = true;
    }

    // --- Events

    @Override
    public void started(Persisted recovered) throws IOException {
        if (appliedFile != null && !recovered.entries().isEmpty()) {
            appliedLines.expectReplay(appliedFile, recovered.snapshot().last().index());
        }
        Position last = recovered.last();
        startEvent("started", recovered.term());
        events.writeStringField("vote", name(recovered.vote()));
        events.writeNumberField("lastIndex", last.index());
        events.writeNumberField("lastTerm", last.term());
        endLine();
    }

    @Override
    public void role(Role role, long term, @Nullable NodeId leader) throws IOException {
        startEvent("role", term);
        events.writeStringField("role", name(role));
        events.writeStringField("leader", name(leader));
        endLine();
    }

    @Override
    public void term(long term, long confirmed) throws IOException {
        startEvent("term", term);
        events.writeNumberField("confirmed", confirmed);
        endLine();
    }

    @Override
    public void vote(long term, NodeId vote) throws IOException {
        startEvent("vote", term);
        events.writeStringField("vote", vote.name());
        endLine();
    }

    @Override
    public void configured(Position entry, Membership members, long lastApplied)
            throws IOException {
        startEvent("configuration", entry.term());
        events.writeNumberField("index", entry.index());
        events.writeNumberField("applied", lastApplied);
        events.writeStringField("members", members.toString());
        endLine();
    }

    /// Records a regular shutdown; always the last event of an incarnation.
    ///
    /// @param confirmed as in [#term], for the last term
    public void stopped(long confirmed) throws IOException {
        startLine();
        events.writeStringField("event", "stopped");
        events.writeNumberField("confirmed", confirmed);
        endLine();
    }

    /// The name of the role in the streams.
    public static String name(Role role) {
        return switch (role) {
            case FOLLOWER -> "follower";
            case PRE_CANDIDATE -> "pre-candidate";
            case CANDIDATE -> "candidate";
            case LEADER -> "leader";
        };
    }

    private static @Nullable String name(@Nullable NodeId node) {
        return node == null ? null : node.name();
    }

    private void startEvent(String event, long term) throws IOException {
        startLine();
        events.writeStringField("event", event);
        events.writeNumberField("term", term);
    }

    // --- Lines of events

    private void startLine() throws IOException {
        // The checker compares the times of entries with those of events.
        appliedLines.endReplay();
        events.writeStartObject();
        events.writeStringField("node", node);
        events.writeNumberField("incarnation", incarnation);
        events.writeNumberField("nanos", clock.getAsLong());
    }

    private void endLine() throws IOException {
        events.writeEndObject();
        events.writeRaw('\n');
        unflushed = true;
    }

    @Override
    public void flush() throws IOException {
        if (unflushed) {
            appliedLines.flush();
            events.flush();
            ((OutputStream) events.getOutputTarget()).flush();
            unflushed = false;
        }
    }

    @Override
    public void close() throws IOException {
        applied.close();
        appliedLines.close();
        events.close();
    }
}
