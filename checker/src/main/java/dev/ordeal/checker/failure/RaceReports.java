package dev.ordeal.checker.failure;

import static java.util.stream.Collectors.joining;

import dev.ordeal.checker.failure.CrashMessage.Kind;
import dev.ordeal.checker.failure.CrashMessage.Place;
import dev.ordeal.checker.failure.Frame.Origin;
import dev.ordeal.checker.failure.NativeStack.Call;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the reports of data races, from Go and ThreadSanitizer, and those of locks that are taken in opposite orders.
///
/// Such a report has a stack for each of the conflicting accesses, and their order depends on which thread came first. So its site
/// names the innermost function of each, in alphabetical order.
final class RaceReports {
    private static final String DATA_RACE = "data race";

    private static final Pattern THREAD_SANITIZER =
            Pattern.compile("WARNING: ThreadSanitizer: (?<error>data race|lock-order-inversion)");

    /// Matches the line above the stack of an access. The other stacks say where a thread, a mutex or a block was created.
    private static final Pattern ACCESS =
            Pattern.compile(
                    "(?i) *((previous )?(atomic )?(read|write) (at|of size) |mutex \\w+ acquired here)");

    private static final String END = "==================";

    private static final Pattern GO_FUNCTION = Pattern.compile(" +(\\S.*)\\(\\)");
    private static final Pattern GO_TYPE_ARGUMENTS = Pattern.compile("\\[.*]");

    /// Functions of the C library that ThreadSanitizer wraps. Clang links the wrappers into the program, under these names.
    private static final Pattern WRAPPER =
            Pattern.compile(
                    "(pthread|sem|epoll)_\\w+|p?(read|write)v?(64)?|(send|recv)(to|from|msg)?|open|close|accept4?|connect"
                            + "|(mem|str)(n?(cat|dup|casecmp)|r?chr|str)|bcmp|v?(f|s|sn)?printf|f(read|write|puts|close)");

    private RaceReports() {}

    /// Reads the report that begins at a line.
    static Optional<CrashMessage> read(List<String> lines, int start) {
        Matcher ofGo = SanitizerReports.GO_RACE.matcher(lines.get(start));
        Matcher ofSanitizer = THREAD_SANITIZER.matcher(lines.get(start));
        boolean isGo = ofGo.find();
        if (!isGo && !ofSanitizer.find()) {
            return Optional.empty();
        }
        Matcher head = isGo ? ofGo : ofSanitizer;
        List<String> body = readBody(lines, start, head.start());
        List<Call> calls = findInnermostCalls(body, isGo);
        String functions = joinSorted(calls.stream().map(call -> call.frame().inWords()));
        String places = joinSorted(calls.stream().map(Call::inWords));
        return Optional.of(
                new CrashMessage(
                        Kind.RACE,
                        start + 1 + body.size(),
                        head.group() + (places.isEmpty() ? "" : ", in " + places),
                        new FailureSite("", isGo ? DATA_RACE : head.group("error"), functions, ""),
                        Place.EXACT));
    }

    /// Returns the lines of a report after its first one. A report that was cut off has only those of its accesses.
    ///
    /// @param prefixLength the length of what a logger has put before each line
    private static List<String> readBody(List<String> lines, int start, int prefixLength) {
        List<String> body = new ArrayList<>();
        int endOfStacks = 0;
        for (String line : lines.subList(start + 1, lines.size())) {
            if (line.endsWith(END)) {
                return body;
            }
            if (SanitizerReports.isFirstLine(line)) {
                break;
            }
            String text = line.substring(Math.min(prefixLength, line.length()));
            boolean isOfStack = text.isEmpty() || text.startsWith(" ") || isAccess(text);
            if (isOfStack && endOfStacks == body.size()) {
                endOfStacks++;
            }
            body.add(text);
        }
        return body.subList(0, endOfStacks);
    }

    private static boolean isAccess(String line) {
        return ACCESS.matcher(line).lookingAt();
    }

    private static List<Call> findInnermostCalls(List<String> body, boolean isGo) {
        List<Call> calls = new ArrayList<>();
        for (int i = 0; i < body.size(); i++) {
            if (isAccess(body.get(i))) {
                // The program's other threads may log between the lines of a stack.
                List<String> stack =
                        body.subList(i + 1, body.size()).stream()
                                .takeWhile(line -> !line.isEmpty() && !isAccess(line))
                                .filter(line -> line.startsWith(" "))
                                .toList();
                (isGo ? findInnermostOfGo(stack) : findInnermostOfC(stack)).ifPresent(calls::add);
            }
        }
        return calls;
    }

    /// Prefers the program's own code to its dependencies, and those to the standard library.
    private static Optional<Call> findInnermostOfGo(List<String> stack) {
        List<Frame> frames = new ArrayList<>();
        for (int i = 0; i + 1 < stack.size(); i++) {
            Matcher function = GO_FUNCTION.matcher(stack.get(i));
            if (function.matches()) {
                String name = GO_TYPE_ARGUMENTS.matcher(function.group(1)).replaceAll("");
                frames.add(GoTraces.frame(name, stack.get(i + 1)));
            }
        }
        return frames.stream()
                .min(Comparator.comparing(Frame::origin))
                .map(frame -> new Call(frame, ""));
    }

    private static Optional<Call> findInnermostOfC(List<String> stack) {
        return NativeStack.read(stack, 0).stream()
                .flatMap(parsed -> parsed.calls().stream())
                .filter(call -> call.frame().origin() == Origin.OWN && !isWrapper(call.frame()))
                .findFirst();
    }

    private static boolean isWrapper(Frame frame) {
        return frame.file().isEmpty() && WRAPPER.matcher(frame.function()).matches();
    }

    private static String joinSorted(Stream<String> names) {
        return names.distinct().sorted().collect(joining(" and "));
    }
}
