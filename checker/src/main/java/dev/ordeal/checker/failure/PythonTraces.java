package dev.ordeal.checker.failure;

import dev.ordeal.checker.failure.Frame.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the tracebacks of Python.
final class PythonTraces {
    private static final String START = "Traceback (most recent call last):";
    private static final String GROUP_START = "Exception Group " + START;
    private static final Pattern BOX = Pattern.compile(" +[|+] ?");
    private static final String CAUSED = "The above exception was the direct cause";
    private static final String WHILE_HANDLING = "During handling of the above exception";
    private static final Pattern FRAME =
            Pattern.compile("\\s+File \"([^\"]+)\", line \\d+, in (.+)");
    private static final Pattern EXCEPTION = Pattern.compile("([\\w.<>]+)(?:: ?(.*))?");
    private static final Pattern STANDARD_LIBRARY =
            Pattern.compile("/lib(64)?/python\\d[\\d.]*/|^<frozen ");

    /// The message of an exception may have so many lines before the next one of its chain.
    private static final int MAX_MESSAGE_LINES = 20;

    private PythonTraces() {}

    /// Of a chain, it reads the cause of an exception that was raised `from` another, and otherwise the last exception.
    static Optional<StackTrace> at(List<String> lines, int start) {
        Optional<StackTrace> chosen = single(lines, start);
        while (chosen.isPresent()) {
            StackTrace earlier = chosen.get();
            int link = linkAfter(lines, earlier.endLine());
            StackTrace later = link < 0 ? null : single(lines, link + 2).orElse(null);
            if (later == null) {
                break;
            }
            boolean isCause = lines.get(link).startsWith(CAUSED) && earlier.hasOwnFrame();
            chosen = Optional.of((isCause ? earlier : later).spanning(start, later.endLine()));
        }
        return chosen;
    }

    /// The line that links a traceback to the next; -1 if there is none.
    private static int linkAfter(List<String> lines, int end) {
        for (int i = end; i < Math.min(lines.size() - 2, end + MAX_MESSAGE_LINES); i++) {
            if (lines.get(i).startsWith(CAUSED) || lines.get(i).startsWith(WHILE_HANDLING)) {
                return i;
            }
            if (lines.get(i).endsWith(START)) {
                break;
            }
        }
        return -1;
    }

    private static Optional<StackTrace> single(List<String> lines, int start) {
        if (!lines.get(start).endsWith(START)) {
            return Optional.empty();
        }
        if (lines.get(start).endsWith(GROUP_START)) {
            return ofGroup(lines, start);
        }
        List<Frame> frames = new ArrayList<>();
        int line = start + 1;
        for (; line < lines.size() && lines.get(line).startsWith(" "); line++) {
            Matcher frame = FRAME.matcher(lines.get(line));
            if (frame.matches()) {
                frames.addFirst(frame(frame.group(1), frame.group(2)));
            }
        }
        Matcher exception = EXCEPTION.matcher(line < lines.size() ? lines.get(line) : "");
        if (!exception.matches()) {
            return Optional.empty();
        }
        String message = Objects.requireNonNullElse(exception.group(2), "");
        return Optional.of(new StackTrace(start, line + 1, exception.group(1), message, frames));
    }

    /// Reads the first exception of a group, such as that of a `TaskGroup`. The group's own frames and message are the same for all tasks.
    private static Optional<StackTrace> ofGroup(List<String> lines, int start) {
        List<String> unboxed = new ArrayList<>();
        for (String line : lines.subList(start + 1, lines.size())) {
            Matcher box = BOX.matcher(line);
            if (!box.lookingAt()) {
                break;
            }
            unboxed.add(line.substring(box.end()));
        }
        int first = unboxed.indexOf(START);
        return (first < 0 ? Optional.<StackTrace>empty() : at(unboxed, first))
                .map(trace -> trace.spanning(start, start + 1 + unboxed.size()));
    }

    private static Frame frame(String path, String function) {
        return new Frame(
                function.startsWith("<") ? "" : function, Frame.fileName(path), origin(path));
    }

    private static Origin origin(String path) {
        if (path.contains("/site-packages/") || path.contains("/dist-packages/")) {
            return Origin.LIBRARY;
        }
        return STANDARD_LIBRARY.matcher(path).find() ? Origin.RUNTIME : Origin.OWN;
    }
}
