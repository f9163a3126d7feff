package dev.ordeal.checker.failure;

import dev.ordeal.checker.failure.Frame.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the stack traces of Node.js.
final class NodeTraces {
    private static final Pattern CALL =
            Pattern.compile(
                    "\\s+at (?:async )?(?:(.+?) \\()?([^()]+?)(?::\\d+:\\d+)?\\)?(?: \\{)?");

    /// With the code of a failed system call, such as `ENOENT`, which is its real kind.
    private static final Pattern ERROR =
            Pattern.compile(
                    "(?:^|[\\s\\[])(\\w*(?:Error|Exception)|error)(?: \\[\\w+])?(?:: ((?:\\w+ )?(E[A-Z]{3,}\\b)?.*)|$)");

    /// An error whose name does not say that it is one, such as `NotFound`.
    private static final Pattern NAMED = Pattern.compile("([A-Z]\\w*)(?:: (.*))?");

    /// Names that are no label in the last line of a long message, as `Received` is.
    private static final Pattern NAME_OF_ERROR =
            Pattern.compile("([A-Z][a-z]+){2,}|Forbidden|Unauthorized|Conflict|Timeout");

    /// What V8 calls a function without a name.
    private static final Pattern ANONYMOUS =
            Pattern.compile(".*<anonymous>|Timeout\\._onTimeout|Immediate\\._onImmediate");

    private static final Pattern RUNTIME =
            Pattern.compile("node:.*|internal/.*|<anonymous>|native|index \\d+");

    /// A failed comparison prints both values before the calls.
    private static final int MAX_MESSAGE_LINES = 40;

    private NodeTraces() {}

    static Optional<StackTrace> at(List<String> lines, int firstCall) {
        List<Frame> frames = new ArrayList<>();
        int end = firstCall;
        for (; end < lines.size(); end++) {
            Matcher call = CALL.matcher(lines.get(end));
            if (!call.matches()) {
                break;
            }
            frames.add(frame(Objects.requireNonNullElse(call.group(1), ""), call.group(2)));
        }
        if (frames.isEmpty()) {
            return Optional.empty();
        }
        end = afterProperties(lines, end);
        Matcher named = NAMED.matcher(firstCall > 0 ? lines.get(firstCall - 1) : "");
        int maxLines =
                named.matches() && NAME_OF_ERROR.matcher(named.group(1)).matches()
                        ? 1
                        : MAX_MESSAGE_LINES;
        for (int start = firstCall - 1;
                start >= Math.max(0, firstCall - maxLines)
                        && !precedesError(lines.get(start), named);
                start--) {
            Matcher error = ERROR.matcher(lines.get(start));
            if (error.find()) {
                String kind = error.group(1) + (error.group(3) == null ? "" : " " + error.group(3));
                String message = Objects.requireNonNullElse(error.group(2), "");
                return Optional.of(new StackTrace(start, end, kind, message, frames));
            }
        }
        if (!named.matches()) {
            return Optional.empty();
        }
        String message = Objects.requireNonNullElse(named.group(2), "");
        return Optional.of(new StackTrace(firstCall - 1, end, named.group(1), message, frames));
    }

    /// Whether a line is the end of an earlier trace, or the mark below the source of an uncaught error that has a name.
    private static boolean precedesError(String line, Matcher named) {
        return CALL.matcher(line).matches() || (named.matches() && line.strip().equals("^"));
    }

    /// The properties of an error follow its calls in braces.
    private static int afterProperties(List<String> lines, int end) {
        int brace =
                lines.get(end - 1).endsWith("{")
                        ? lines.subList(end, lines.size()).indexOf("}")
                        : -1;
        return end + brace + 1;
    }

    private static Frame frame(String function, String path) {
        String name = function.replaceFirst(" \\[as \\w+]$", "").replaceFirst("^Object\\.", "");
        if (RUNTIME.matcher(path).matches()) {
            return new Frame(name.isEmpty() ? path : name, "", Origin.RUNTIME);
        }
        return new Frame(
                ANONYMOUS.matcher(name).matches() ? "" : name,
                Frame.fileName(path),
                path.contains("/node_modules/") ? Origin.LIBRARY : Origin.OWN);
    }
}
