package dev.ordeal.checker.failure;

import dev.ordeal.checker.failure.Frame.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the panics of Rust. Without `RUST_BACKTRACE`, a panic names only its file.
final class RustTraces {
    /// Before Rust 1.73, the message came before the place. Now it is in the next line.
    private static final Pattern START =
            Pattern.compile("thread '.*panicked at (?:'(.*)', )?(\\S+):\\d+:\\d+:?");

    private static final Pattern CALL = Pattern.compile("\\s+\\d+: +(?:0x\\p{XDigit}+ - )?(.+)");
    private static final Pattern GENERATED =
            Pattern.compile(
                    "::h\\p{XDigit}{16}$|\\[\\p{XDigit}{8,16}]|::\\{\\{closure}}|::\\{closure#\\d+}");

    /// Also a trait's method for a type without a crate, such as `<usize as …>::index`.
    private static final Pattern STANDARD_LIBRARY =
            Pattern.compile("<?&?(std|core|alloc|__rustc)::|<[^:]* as |[^:]*$");

    private static final int MAX_MESSAGE_LINES = 20;

    private RustTraces() {}

    static Optional<StackTrace> at(List<String> lines, int start) {
        Matcher head = START.matcher(lines.get(start));
        if (!head.matches()) {
            return Optional.empty();
        }
        int line = start + 1;
        String message = head.group(1);
        if (message == null) {
            message = line < lines.size() ? lines.get(line++) : "";
        }
        List<Frame> frames = new ArrayList<>();
        int backtrace = backtraceAfter(lines, line);
        if (backtrace >= 0) {
            for (line = backtrace + 1;
                    line < lines.size() && lines.get(line).startsWith(" ");
                    line++) {
                Matcher call = CALL.matcher(lines.get(line));
                if (call.matches()) {
                    frames.add(
                            frame(
                                    call.group(1),
                                    line + 1 < lines.size() ? lines.get(line + 1) : ""));
                }
            }
        }
        if (frames.stream().allMatch(frame -> frame.origin() == Origin.RUNTIME)) {
            String path = head.group(2);
            String file = path.startsWith("/") ? Frame.fileName(path) : path;
            frames = List.of(new Frame("", file, Origin.OWN));
        }
        return Optional.of(new StackTrace(start, line, "panic", message, frames));
    }

    /// -1 if there is none.
    private static int backtraceAfter(List<String> lines, int from) {
        int end = Math.min(lines.size(), from + MAX_MESSAGE_LINES);
        for (int i = from; i < end && !START.matcher(lines.get(i)).matches(); i++) {
            if (lines.get(i).equals("stack backtrace:")) {
                return i;
            }
        }
        return -1;
    }

    /// @param nextLine has the path of the function, if the program has debug information
    private static Frame frame(String function, String nextLine) {
        String name = GENERATED.matcher(function).replaceAll("");
        if (STANDARD_LIBRARY.matcher(name).lookingAt() || nextLine.contains(" at /rustc/")) {
            return new Frame(name, "", Origin.RUNTIME);
        }
        return new Frame(name, "", nextLine.contains("cargo/") ? Origin.LIBRARY : Origin.OWN);
    }
}
