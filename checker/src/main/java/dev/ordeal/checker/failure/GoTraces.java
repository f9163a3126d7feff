package dev.ordeal.checker.failure;

import dev.ordeal.checker.failure.Frame.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the panics and fatal errors of Go, with the goroutine that had them.
final class GoTraces {
    private static final Pattern START = Pattern.compile("(panic|fatal error): (.*)");
    private static final Pattern GOROUTINE = Pattern.compile("goroutine \\d+ .*\\]:");
    private static final Pattern CALL = Pattern.compile("(\\S+)\\([^()]*\\)");
    private static final Pattern RUNTIME_ERROR = Pattern.compile("runtime error: [a-z ]*[a-z]");

    /// The compiler numbers closures in the order of the source.
    private static final Pattern CLOSURE =
            Pattern.compile("\\[\\.\\.\\.]|\\.(func|gowrap|deferwrap)\\d+(\\.\\d+)*");

    /// A module's path need not have a dot, so only their names tell these from the program's packages.
    private static final Set<String> STANDARD_LIBRARY =
            Set.of(
                    ("archive bufio bytes compress container context crypto database encoding errors fmt hash html"
                                    + " internal io iter log maps math mime net os path reflect regexp runtime slices"
                                    + " sort strconv strings sync syscall testing text time unicode")
                            .split(" "));

    private static final Pattern DEPENDENCY = Pattern.compile("/pkg/mod/|/vendor/|@v\\d");

    /// These only panic for their callers, like the package `log`.
    private static final Pattern LOGGER =
            Pattern.compile("/(zap|logrus|zerolog|capnslog|klog|glog)[/.]");

    /// The message, and the stack of the runtime itself, may come before the goroutine.
    private static final int MAX_LINES_BEFORE_GOROUTINE = 60;

    private GoTraces() {}

    static Optional<StackTrace> at(List<String> lines, int start) {
        Matcher head = START.matcher(lines.get(start));
        int goroutine = head.matches() ? goroutineAfter(lines, start) : -1;
        if (goroutine < 0) {
            return Optional.empty();
        }
        List<Frame> frames = new ArrayList<>();
        int line = goroutine + 1;
        for (; line + 1 < lines.size(); line += 2) {
            Matcher call = CALL.matcher(lines.get(line));
            if (!call.matches()) {
                break;
            }
            if (call.group(1).equals("panic")) {
                frames.clear(); // The calls so far recovered, and panicked again.
            } else {
                frames.add(frame(call.group(1), lines.get(line + 1)));
            }
        }
        return Optional.of(new StackTrace(start, line, error(head), head.group(2), frames));
    }

    /// -1 if there is none.
    private static int goroutineAfter(List<String> lines, int start) {
        int end = Math.min(lines.size(), start + MAX_LINES_BEFORE_GOROUTINE);
        for (int i = start + 1; i < end && !START.matcher(lines.get(i)).matches(); i++) {
            if (GOROUTINE.matcher(lines.get(i)).matches()) {
                return i;
            }
        }
        return -1;
    }

    /// The messages of the runtime name a kind of error. Those of the program may contain its data.
    private static String error(Matcher head) {
        if (!head.group(1).equals("panic")) {
            return head.group();
        }
        Matcher ofRuntime = RUNTIME_ERROR.matcher(head.group(2));
        return ofRuntime.lookingAt() ? ofRuntime.group() : "panic";
    }

    static Frame frame(String function, String path) {
        String name = function.substring(function.lastIndexOf('/') + 1);
        return new Frame(CLOSURE.matcher(name).replaceAll(""), "", origin(function, path));
    }

    private static Origin origin(String function, String path) {
        if (STANDARD_LIBRARY.contains(function.split("[/.]", 2)[0])
                || LOGGER.matcher(function).find()) {
            return Origin.RUNTIME;
        }
        return DEPENDENCY.matcher(path).find() ? Origin.LIBRARY : Origin.OWN;
    }
}
