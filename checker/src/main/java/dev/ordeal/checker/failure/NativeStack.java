package dev.ordeal.checker.failure;

import dev.ordeal.checker.failure.Frame.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A stack of C or C++ in a program's output, as sanitizers, gdb, glog and `backtrace_symbols` print it.
///
/// @param endLine the index after its last line
/// @param calls the innermost first
record NativeStack(int endLine, List<Call> calls) {
    /// @param line its number in the frame's source file; empty if the stack does not give it
    record Call(Frame frame, String line) {
        String inWords() {
            return line.isEmpty()
                    ? frame.inWords()
                    : "%s (%s:%s)".formatted(frame.function(), frame.file(), line);
        }
    }

    /// `#1 0x55d0 in append /app/log.c:12`, or `#1 0x55d0 (/app/store+0x153e)`.
    private static final Pattern NUMBERED =
            Pattern.compile(
                    " *#\\d+ +(?=0x|.*\\+0x)(?:0x\\p{XDigit}+ +)?(?:in )?(?<function>.*?)(?: at)?"
                            + "(?: (?<path>\\S+?):(?<line>\\d+)(?::\\d+)?| <null>)?"
                            + " *(?:\\((?<module>[^ ()]+)(?<offset>\\+0x\\p{XDigit}+)\\))?(?: \\(BuildId: \\w+\\))?");

    /// `/app/store(append+0x1d)[0x55d0]`, or `/app/store(+0x153e)[0x55d0]`.
    private static final Pattern SYMBOL =
            Pattern.compile(
                    "(?<module>.*)\\((?<function>[^ ()+]*)(?<offset>\\+0x\\p{XDigit}+)\\) ?\\[0x\\p{XDigit}+]");

    /// `@ 0x55d0 store::Log::Append()`. Abseil puts the size of the frame before the name.
    private static final Pattern OF_GLOG =
            Pattern.compile(
                    "(?:PC:)? +@ +0x\\p{XDigit}+ +(?:(?:\\d+|\\(unknown\\)) +)?(?<function>.*)");

    /// The JVM names only the innermost frame of a crash in a native library.
    private static final Pattern OF_JVM =
            Pattern.compile(
                    "# C +\\[(?<module>[^ +]+)(?<offset>\\+0x\\p{XDigit}+)] *(?<function>.*?)(?:\\+0x\\p{XDigit}+)?");

    private static final Pattern RUNTIME_FUNCTION =
            Pattern.compile(
                    "_+(interceptor|[almt]san|ubsan|sanitizer|libc|GI|IO|int|pthread|assert|cxa|cxx|gnu|restore|mem|str|rust)"
                            + "|(std|core|alloc|google|absl)::|operator (new|delete)"
                            + "|(_start|start_thread|clone3?|abort|raise|gsignal|pthread_kill|malloc|calloc|realloc|free"
                            + "|mem(cpy|move|set|cmp)|strn?(len|cmp|cpy))$");

    private static final Pattern RUNTIME_PATH =
            Pattern.compile(
                    "libsanitizer/|compiler-rt/|/include/c\\+\\+/|sysdeps/|/rustc/|ld-musl|linux-vdso"
                            + "|^(\\./)?(nptl|malloc|stdlib|assert|libio|stdio-common)/"
                            + "|(^|/)lib(c|m|pthread|stdc\\+\\+|c\\+\\+(abi)?|gcc_s|([almt]|ub)san|jemalloc)(-[\\d.]+)?\\.so");

    /// A signal handler that prints the stack has at most this many frames of its own.
    private static final int MAX_HANDLER_FRAMES = 5;

    /// Reads the stack that begins at a line.
    static Optional<NativeStack> read(List<String> lines, int start) {
        List<Call> calls = new ArrayList<>();
        for (int line = start; line < lines.size(); line++) {
            Optional<Call> call = readCall(lines.get(line));
            if (call.isEmpty()) {
                break;
            }
            calls.add(call.get());
        }
        if (calls.isEmpty()) {
            return Optional.empty();
        }
        boolean hasHandler = SYMBOL.matcher(lines.get(start)).matches();
        return Optional.of(
                new NativeStack(start + calls.size(), hasHandler ? dropHandler(calls) : calls));
    }

    /// Drops the frames of the signal handler that has printed the stack. A frame of the C library separates them from the interrupted code.
    private static List<Call> dropHandler(List<Call> calls) {
        for (int i = 0; i <= MAX_HANDLER_FRAMES && i < calls.size(); i++) {
            if (calls.get(i).frame().origin() == Origin.RUNTIME) {
                List<Call> interrupted = calls.subList(i, calls.size());
                return findOwn(interrupted).isPresent() ? interrupted : calls;
            }
        }
        return calls;
    }

    private static Optional<Call> readCall(String line) {
        if (!line.contains("0x")) {
            return Optional.empty();
        }
        Matcher numbered = NUMBERED.matcher(line);
        if (numbered.matches()) {
            String path = numbered.group("path");
            return Optional.of(
                    path == null
                            ? toCallInModule(numbered)
                            : toCallInSource(
                                    numbered.group("function"), path, numbered.group("line")));
        }
        Matcher ofGlog = OF_GLOG.matcher(line);
        if (ofGlog.matches()) {
            return Optional.of(toCallInSource(ofGlog.group("function"), "", ""));
        }
        return List.of(SYMBOL.matcher(line), OF_JVM.matcher(line)).stream()
                .filter(Matcher::matches)
                .findFirst()
                .map(NativeStack::toCallInModule);
    }

    /// Returns the call of a function in a source file, with the function's name as [NativeNames] simplifies it.
    static Call toCallInSource(String signature, String path, String line) {
        String function = NativeNames.simplify(signature);
        return new Call(new Frame(function, Frame.fileName(path), classify(function, path)), line);
    }

    /// A function without a symbol is named by its offset in the binary. That changes with the build, but its caller would give
    /// all crashes in a library one site.
    private static Call toCallInModule(Matcher frame) {
        // A program may add its state to the name of its process.
        String module = Objects.requireNonNullElse(frame.group("module"), "").split(" ", 2)[0];
        String function = NativeNames.simplify(frame.group("function"));
        if (function.isEmpty() && !module.isEmpty()) {
            function = Frame.fileName(module) + frame.group("offset");
        }
        return new Call(new Frame(function, "", classify(function, module)), "");
    }

    private static Origin classify(String function, String path) {
        boolean isRuntime =
                (function.isEmpty() && path.isEmpty())
                        || RUNTIME_FUNCTION.matcher(function).lookingAt()
                        || RUNTIME_PATH.matcher(path).find();
        return isRuntime ? Origin.RUNTIME : Origin.OWN;
    }

    /// Finds the innermost call that is not in the runtime or the standard library.
    Optional<Call> findInnermost() {
        return findOwn(calls);
    }

    private static Optional<Call> findOwn(List<Call> calls) {
        return calls.stream().filter(call -> call.frame().origin() == Origin.OWN).findFirst();
    }
}
