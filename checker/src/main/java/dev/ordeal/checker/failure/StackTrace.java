package dev.ordeal.checker.failure;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.ordeal.checker.failure.Frame.Origin;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/// A stack trace of Python, Go, Rust, Ruby, the JVM or Node.js in a program's output.
public final class StackTrace {
    /// Each reads the trace that it recognizes at a line. The frames of Node.js have the loosest form, so it comes last.
    private static final List<BiFunction<List<String>, Integer, Optional<StackTrace>>> READERS =
            List.of(
                    PythonTraces::at,
                    GoTraces::at,
                    RustTraces::at,
                    RubyTraces::at,
                    JvmTraces::at,
                    NodeTraces::at);

    /// The call that happens to allocate last is not the one that leaks.
    private static final Pattern OUT_OF_MEMORY = Pattern.compile("MemoryError|out of memory");

    private static final JsonFactory JSON = new JsonFactory();

    private static final Pattern COLOUR = Pattern.compile("\\e\\[[0-9;]*m");

    /// Longer lines are no part of a trace, and would make the patterns slow.
    private static final int MAX_LINE_LENGTH = 600;

    private final int firstLine;
    private final int endLine;
    private final String error;
    private final String message;
    private final List<Frame> frames;

    /// @param endLine the index after its last line
    /// @param frames the innermost call first
    StackTrace(int firstLine, int endLine, String error, String message, List<Frame> frames) {
        this.firstLine = firstLine;
        this.endLine = endLine;
        this.error = error;
        this.message = message;
        this.frames = List.copyOf(frames);
    }

    /// All traces in these lines, in order.
    public static List<StackTrace> allIn(List<String> output) {
        List<String> lines = output.stream().map(StackTrace::plain).toList();
        List<StackTrace> traces = new ArrayList<>();
        for (int line = 0; line < lines.size(); ) {
            int index = line;
            Optional<StackTrace> trace =
                    inJson(output.get(line))
                            .map(inside -> inside.spanning(index, index + 1))
                            .or(() -> at(lines, index));
            trace.ifPresent(traces::add);
            line = Math.max(line + 1, trace.map(StackTrace::endLine).orElse(0));
        }
        return traces;
    }

    /// The first trace in the strings of a structured log line.
    private static Optional<StackTrace> inJson(String line) {
        int start = line.indexOf("{\"");
        if (start < 0 || !line.contains("\\n")) {
            return Optional.empty();
        }
        try (JsonParser json = JSON.createParser(line.substring(start))) {
            while (json.nextToken() != null) {
                if (json.hasToken(JsonToken.VALUE_STRING) && json.getText().contains("\n")) {
                    List<StackTrace> traces = allIn(json.getText().lines().toList());
                    if (!traces.isEmpty()) {
                        return Optional.of(traces.getFirst());
                    }
                }
            }
        } catch (IOException e) {
            // It only began like JSON, or it was cut off.
        }
        return Optional.empty();
    }

    static String plain(String line) {
        String start = line.substring(0, Math.min(line.length(), MAX_LINE_LENGTH));
        return COLOUR.matcher(start).replaceAll("").stripTrailing();
    }

    private static Optional<StackTrace> at(List<String> lines, int line) {
        return READERS.stream().flatMap(reader -> reader.apply(lines, line).stream()).findFirst();
    }

    /// The index after its last line.
    public int endLine() {
        return endLine;
    }

    String message() {
        return message;
    }

    /// `KeyError: 'id'`
    public String headline() {
        return message.isEmpty() ? error : error + ": " + message;
    }

    /// Whether the line with this index is part of the trace, or announces it.
    public boolean belongsTo(int line) {
        return line >= firstLine - 1 && line < endLine;
    }

    /// The same error, for a trace that also has its causes or wrappers.
    StackTrace spanning(int first, int end) {
        return new StackTrace(first, end, error, message, frames);
    }

    boolean hasOwnFrame() {
        return frames.stream().anyMatch(frame -> frame.origin() == Origin.OWN);
    }

    /// The kind of error, and the innermost frame of the program's own code. A program that is installed as a package has only frames of
    /// libraries, and then these count as its own.
    public FailureSite site() {
        if (OUT_OF_MEMORY.matcher(error).find()) {
            return new FailureSite("", error, "", "");
        }
        Origin origin = hasOwnFrame() ? Origin.OWN : Origin.LIBRARY;
        List<Frame> own = frames.stream().filter(frame -> frame.origin() == origin).toList();
        if (own.isEmpty()) {
            return new FailureSite("", error, "", message);
        }
        Frame top = own.getFirst();
        if (top.function().isEmpty()) {
            return ofUnnamed(top);
        }
        boolean isPassedOn = origin == Origin.OWN && frames.indexOf(top) > 0 && top.wrapsLibrary();
        return own.stream()
                .filter(caller ->
                        isPassedOn
                                ? !caller.wrapsLibrary()
                                : top.raisesForCaller() && !caller.raisesForCaller())
                .findFirst()
                .map(caller -> ofCall(top, caller))
                .orElseGet(() -> new FailureSite("", error, top.inWords(), ""));
    }

    /// A file may have many anonymous functions, or only launch a library. What it called tells its failures apart, or else the message.
    private FailureSite ofUnnamed(Frame caller) {
        List<Frame> called = frames.subList(0, frames.indexOf(caller));
        return called.stream()
                .filter(frame -> frame.origin() == Origin.LIBRARY)
                .findFirst()
                .or(() -> called.reversed().stream().findFirst())
                .map(callee -> ofCall(callee, caller))
                .orElseGet(() -> new FailureSite("", error, caller.inWords(), message));
    }

    private FailureSite ofCall(Frame callee, Frame caller) {
        return new FailureSite(
                "", error, callee.inWords() + ", called from " + caller.inWords(), "");
    }
}
