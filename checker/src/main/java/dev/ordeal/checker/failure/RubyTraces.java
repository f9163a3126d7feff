package dev.ordeal.checker.failure;

import dev.ordeal.checker.failure.Frame.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the uncaught exceptions of Ruby. It prints the cause of an exception as a further trace.
final class RubyTraces {
    private static final Pattern START = Pattern.compile("(\\S+):(\\d+):in [`']([^']+)': (.*)");
    private static final Pattern CLASS = Pattern.compile("(.*) \\(([A-Z][\\w:]*)\\)");
    private static final Pattern CALLER = Pattern.compile("\\s+from (.+?):(\\d+):in [`']([^']+)'");
    private static final Pattern BLOCK =
            Pattern.compile("^((block( \\(\\d+ levels\\))?|rescue|ensure) in )+");

    /// The message, and a hint such as "Did you mean?", may come before the callers.
    private static final int MAX_MESSAGE_LINES = 10;

    private record Call(String path, String line, String label) {
        static Call of(Matcher match) {
            return new Call(match.group(1), match.group(2), match.group(3));
        }

        /// A method that is written in C has the place of its caller.
        boolean isNative(Call caller) {
            return path.equals(caller.path)
                    && line.equals(caller.line)
                    && !BLOCK.matcher(label).find();
        }
    }

    private RubyTraces() {}

    static Optional<StackTrace> at(List<String> lines, int start) {
        Matcher head = START.matcher(lines.get(start));
        if (!head.matches()) {
            return Optional.empty();
        }
        Matcher exception = CLASS.matcher(head.group(4));
        if (!exception.matches()) {
            return Optional.empty();
        }
        List<Call> calls = new ArrayList<>(List.of(Call.of(head)));
        int end = start + 1;
        for (int i = end; i < Math.min(lines.size(), end + MAX_MESSAGE_LINES); i++) {
            Matcher caller = CALLER.matcher(lines.get(i));
            if (caller.matches()) {
                calls.add(Call.of(caller));
                end = i + 1;
            } else if (calls.size() > 1 || START.matcher(lines.get(i)).matches()) {
                break;
            }
        }
        List<Frame> frames = new ArrayList<>();
        for (int i = 0; i < calls.size(); i++) {
            Call call = calls.get(i);
            String method = BLOCK.matcher(call.label).replaceFirst("");
            boolean isNative = i + 1 < calls.size() && call.isNative(calls.get(i + 1));
            frames.add(
                    new Frame(
                            method.startsWith("<") ? "" : method,
                            isNative ? "" : Frame.fileName(call.path),
                            isNative ? Origin.RUNTIME : origin(call.path)));
        }
        return Optional.of(
                new StackTrace(start, end, exception.group(2), exception.group(1), frames));
    }

    private static Origin origin(String path) {
        if (path.contains("/gems/")) {
            return Origin.LIBRARY;
        }
        return path.contains("/lib/ruby/") || path.startsWith("<internal:")
                ? Origin.RUNTIME
                : Origin.OWN;
    }
}
