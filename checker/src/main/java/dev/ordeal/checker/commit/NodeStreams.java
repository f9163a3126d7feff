package dev.ordeal.checker.commit;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.checker.history.HistoryFormatException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The records of one node across all its restarts: the entries that it applied and its events, in the order of writing.
///
/// @param notes unusual properties of the files: a torn line, a missing file
/// @param damages unreadable lines that a killed node cannot have left
public record NodeStreams(
        String node,
        List<Applied> applied,
        List<NodeEvent> events,
        List<String> notes,
        List<String> damages) {
    /// The file with the entries and events that Ordeal took from the lines of a node's log.
    public static final String LOGGED = "logged.jsonl";

    /// The file with the nanoseconds by which the node's monotonic clock was ahead of Ordeal's. It exists only if the node
    /// ran on another kernel, as in the virtual machine of a Docker engine.
    public static final String CLOCK_AHEAD = "monotonic-ahead";

    public NodeStreams {
        applied = applied instanceof AppliedRecords ? applied : List.copyOf(applied);
        events = List.copyOf(events);
        notes = List.copyOf(notes);
        damages = List.copyOf(damages);
    }

    /// The streams of files without damage.
    public NodeStreams(
            String node, List<Applied> applied, List<NodeEvent> events, List<String> notes) {
        this(node, applied, events, notes, List.of());
    }

    /// The last entry that the node applied in a role, before this time by its own clock. O(log n), because there may be many roles,
    /// and the entries are in the order of lives and times.
    @Nullable Applied lastApplied(NodeEvent.Role role, long untilNanos) {
        int life = role.incarnation();
        int from = 0;
        int to = applied.size();
        while (from < to) {
            int middle = (from + to) >>> 1;
            boolean before = applied.get(middle).isBefore(life, untilNanos);
            from = before ? middle + 1 : from;
            to = before ? to : middle;
        }
        Applied last = from == 0 ? null : applied.get(from - 1);
        return last == null || last.isBefore(life, role.nanos() + 1) ? null : last;
    }

    /// Reads `applied.jsonl` and `events.jsonl`. If a node was killed while it wrote a line, the torn line is left out and noted:
    /// at the end of the file, or before the first line after the restart.
    ///
    /// @throws HistoryFormatException with the line, if a file has damage elsewhere
    public static NodeStreams read(String node, Path directory) {
        return read(node, directory, new HashMap<>());
    }

    /// The same for one of several nodes.
    ///
    /// @param shared the entries of the other nodes, to which it adds its own, so that equal entries take memory only once
    public static NodeStreams read(
            String node, Path directory, Map<Applied.Entry, Applied.Entry> shared) {
        List<String> notes = new ArrayList<>();
        try {
            long aheadNanos = clockAhead(directory.resolve(CLOCK_AHEAD));
            InputStream applied = open(directory.resolve("applied.jsonl"), notes);
            return read(
                    node,
                    applied,
                    open(directory.resolve("events.jsonl"), notes),
                    notes,
                    aheadNanos,
                    shared);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long clockAhead(Path file) throws IOException {
        try {
            return Files.exists(file) ? Long.parseLong(Files.readString(file).strip()) : 0;
        } catch (NumberFormatException e) {
            throw new HistoryFormatException(1, CLOCK_AHEAD + " must contain a number");
        }
    }

    /// Reads [#LOGGED], which has lines of both kinds. Unlike the records of a node itself, they need not be complete.
    ///
    /// @throws HistoryFormatException as [#read] does
    public static NodeStreams readLogged(String node, Path directory) {
        List<Applied> applied = new ArrayList<>();
        List<NodeEvent> events = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        List<String> damages = new ArrayList<>();
        Consumer<JsonNode> sink =
                line ->
                        event(line, 0)
                                .ifPresentOrElse(
                                        events::add, () -> applied.add(applied(node, line, 0)));
        try {
            lines(node, open(directory.resolve(LOGGED), notes), LOGGED, notes, damages, sink);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new NodeStreams(node, applied, events, notes, damages);
    }

    /// Reads and closes the two files.
    public static NodeStreams read(String node, InputStream applied, InputStream events) {
        return read(node, applied, events, new ArrayList<>(), 0, new HashMap<>());
    }

    private static NodeStreams read(
            String node,
            InputStream appliedLines,
            InputStream eventLines,
            List<String> notes,
            long aheadNanos,
            Map<Applied.Entry, Applied.Entry> shared) {
        AppliedRecords.Builder applied = new AppliedRecords.Builder(shared);
        List<NodeEvent> events = new ArrayList<>();
        List<String> damages = new ArrayList<>();
        lines(
                node,
                appliedLines,
                "applied.jsonl",
                notes,
                damages,
                it ->
                        applied.add(
                                applied(node, it, aheadNanos),
                                number(it, it.has("replayedFrom") ? "replayedFrom" : "index")));
        lines(
                node,
                eventLines,
                "events.jsonl",
                notes,
                damages,
                it -> event(it, aheadNanos).ifPresent(events::add));
        return new NodeStreams(node, applied.build(), events, notes, damages);
    }

    private static InputStream open(Path file, List<String> notes) throws IOException {
        if (Files.exists(file)) {
            return Files.newInputStream(file);
        }
        notes.add(file.getFileName() + " is missing");
        return InputStream.nullInputStream();
    }

    private static void lines(
            String node,
            InputStream in,
            String name,
            List<String> notes,
            List<String> damages,
            Consumer<JsonNode> sink) {
        var decoder =
                StandardCharsets.UTF_8.newDecoder().onMalformedInput(CodingErrorAction.REPLACE);
        try (var reader = new BufferedReader(new InputStreamReader(in, decoder))) {
            long number = 0;
            long life = 0;
            long torn = 0;
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                number++;
                if (line.isBlank()) {
                    continue;
                }
                JsonNode json = parse(line);
                if (json == null) {
                    // A killed node leaves a torn line. After the restart it continues on the same
                    // line or on the next one.
                    int next = line.indexOf("{\"node\"", 1);
                    json = next < 0 ? null : parse(line.substring(next));
                    if (torn > 0) {
                        damages.add("%s: line %s is not readable".formatted(name, torn));
                    }
                    torn = number;
                    notes.add("%s: line %s is cut off and was left out".formatted(name, number));
                }
                if (json != null) {
                    long now = json.path("incarnation").asLong(life);
                    if (torn > 0 && now <= life) {
                        // No node was killed there, because its records continue.
                        damages.add("%s: line %s is not readable".formatted(name, torn));
                    }
                    torn = 0;
                    life = now;
                    try {
                        sink.accept(json);
                    } catch (IllegalArgumentException e) {
                        throw new HistoryFormatException(
                                number, node + "/" + name + ": " + e.getMessage());
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static @Nullable JsonNode parse(String line) {
        try {
            JsonNode json = JSON.readTree(line);
            return json.isObject() ? json : null;
        } catch (JacksonException e) {
            return null;
        }
    }

    private static Applied applied(String node, JsonNode line, long aheadNanos) {
        String kind = text(line, "kind");
        return new Applied(
                node,
                (int) number(line, "incarnation"),
                number(line, "nanos") - aheadNanos,
                new Applied.Entry(
                        number(line, "index"),
                        number(line, "term"),
                        kind == null ? "command" : kind,
                        text(line, "command"),
                        text(line, "op"),
                        text(line, "key"),
                        value(line.get("value")),
                        line.path("applied").asBoolean(true),
                        text(line, "result"),
                        text(line, "digest")),
                text(line, "line"));
    }

    /// Empty for events that are for readers, and that no rule needs.
    private static Optional<NodeEvent> event(JsonNode line, long aheadNanos) {
        int life = (int) number(line, "incarnation");
        long at = number(line, "nanos") - aheadNanos;
        String source = text(line, "line");
        long confirmed = line.path("confirmed").asLong(NodeEvent.UNCONFIRMED);
        return Optional.ofNullable(
                switch (line.path("event").asText()) {
                    case "started" ->
                            new NodeEvent.Started(
                                    life,
                                    at,
                                    number(line, "term"),
                                    text(line, "vote"),
                                    line.path("lastIndex").asLong(NodeEvent.Started.UNKNOWN),
                                    line.path("lastTerm").asLong(),
                                    source);
                    case "role" -> {
                        String role = line.path("role").asText();
                        yield new NodeEvent.Role(
                                life, at, role, number(line, "term"), text(line, "leader"), source);
                    }
                    case "vote" ->
                            new NodeEvent.Vote(
                                    life, at, number(line, "term"), text(line, "vote"), source);
                    case "term" ->
                            new NodeEvent.Term(life, at, number(line, "term"), confirmed, source);
                    case "configuration" ->
                            new NodeEvent.Configuration(
                                    life,
                                    at,
                                    number(line, "index"),
                                    number(line, "term"),
                                    number(line, "applied"),
                                    line.path("members").asText());
                    case "stopped" -> new NodeEvent.Stopped(life, at, confirmed);
                    default -> null;
                });
    }

    private static long number(JsonNode line, String field) {
        JsonNode value = line.get(field);
        if (value == null || !value.isIntegralNumber()) {
            throw new IllegalArgumentException(
                    "\"" + field + "\" must be a whole number, but is " + value);
        }
        return value.asLong();
    }

    private static @Nullable String text(JsonNode line, String field) {
        return line.hasNonNull(field) ? line.get(field).asText() : null;
    }

    private static @Nullable Object value(@Nullable JsonNode value) {
        if (value == null || value.isNull()) {
            return null;
        }
        if (value.isIntegralNumber()) {
            return value.asLong();
        }
        if (value.isArray()) {
            return value.valueStream().map(it -> String.valueOf(value(it))).toList();
        }
        return value.asText();
    }
}
