package dev.ordeal.checker.failure;

import dev.ordeal.checker.failure.CrashMessage.Kind;
import dev.ordeal.checker.failure.CrashMessage.Place;
import dev.ordeal.checker.failure.NativeStack.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The crash report of a C, C++ or Rust program, or the report of a sanitizer or race detector: its first message, and the stack that belongs to it. What a crash handler prints
/// after them, such as other threads, registers or a second signal, does not change the crash.
public final class NativeCrash {
    /// SIGILL, SIGTRAP, SIGABRT, SIGBUS, SIGFPE and SIGSEGV.
    private static final Set<Integer> CRASH_CODES = Set.of(132, 133, 134, 135, 136, 139);

    private static final int RUST_PANIC_CODE = 101;
    private static final int THREAD_SANITIZER_CODE = 66;

    /// A signal or a stack belongs to a message that the program may have survived only if it follows within this many lines.
    private static final int MAX_GAP = 12;

    private static final Pattern END_OF_REPORT = Pattern.compile("BUG REPORT END|==ABORTING");

    /// The lines of a sanitizer's report that are neither its message nor a stack.
    private static final Pattern FILLER =
            Pattern.compile("$|\\s|==|SUMMARY: |\\w+Sanitizer|note: |Aborted|Exiting$");

    private final int firstLine;

    /// Null if the program printed only a stack.
    private final @Nullable CrashMessage message;

    private @Nullable NativeStack stack;
    private int endLine;
    private boolean isFatal;

    /// Whether the report has said that it is complete, so that later messages belong to another process.
    private boolean isComplete;

    /// Whether the program has logged anything after the report.
    private boolean isOutlived;

    private NativeCrash(int firstLine, @Nullable CrashMessage message) {
        this.firstLine = firstLine;
        this.message = message;
        this.endLine = message == null ? firstLine : message.endLine();
        this.isFatal =
                message != null && (message.kind() == Kind.FATAL || message.kind() == Kind.SIGNAL);
        this.isComplete = message != null && message.kind() == Kind.RACE;
    }

    /// Finds all reports in these lines, in order, also those that the program has survived.
    public static List<NativeCrash> findAll(List<String> output) {
        List<String> lines = output.stream().map(StackTrace::plain).toList();
        List<NativeCrash> crashes = new ArrayList<>();
        for (int index = 0; index < lines.size(); ) {
            NativeCrash last = crashes.isEmpty() ? null : crashes.getLast();
            NativeStack stack = NativeStack.read(lines, index).orElse(null);
            CrashMessage message =
                    stack == null ? CrashMessage.read(lines, index).orElse(null) : null;
            if (stack == null && message == null) {
                if (last != null) {
                    last.noteOtherLine(lines.get(index));
                }
                index++;
                continue;
            }
            if (last == null || !last.isContinuedBy(message, index)) {
                last = new NativeCrash(index, message);
                crashes.add(last);
            }
            if (stack != null) {
                last.add(stack, index > 0 && lines.get(index - 1).endsWith(" *"));
            } else if (message != null) {
                last.add(message);
            }
            index = last.endLine;
        }
        return crashes;
    }

    /// @param next null for a stack
    private boolean isContinuedBy(@Nullable CrashMessage next, int index) {
        if (isComplete) {
            return false;
        }
        if (isFatal) {
            return next == null || next.kind() != Kind.FATAL;
        }
        return (next == null || next.kind() == Kind.SIGNAL)
                && message != null
                && index - endLine <= MAX_GAP;
    }

    /// @param isMarked whether this is the stack of the crashed thread, which Redis marks with an asterisk among those of all threads
    private void add(NativeStack next, boolean isMarked) {
        if (isMarked || findInnermost().isEmpty()) {
            stack = next;
        }
        endLine = next.endLine();
        isOutlived = false;
    }

    private void add(CrashMessage next) {
        isFatal |= next.kind() == Kind.SIGNAL;
        endLine = next.endLine();
    }

    private void noteOtherLine(String line) {
        isComplete = isComplete || (isFatal && END_OF_REPORT.matcher(line).find());
        isOutlived = isOutlived || !FILLER.matcher(line).lookingAt();
    }

    public int firstLine() {
        return firstLine;
    }

    /// Whether the line with this index is part of the report, or announces it.
    public boolean belongsTo(int line) {
        return line >= firstLine - 2 && line < endLine;
    }

    /// Whether the process that wrote it cannot have gone on.
    public boolean isFatal() {
        return isFatal;
    }

    /// Whether it can be the reason why the program has ended with this exit code.
    public boolean explains(int exitCode) {
        boolean isCrashCode = CRASH_CODES.contains(exitCode);
        if (!isCrashCode && (exitCode < 1 || (exitCode >= 128 && exitCode != 255))) {
            return false;
        }
        if (message == null) {
            return isCrashCode && findInnermost().isPresent();
        }
        return switch (message.kind()) {
            case FATAL -> true;
            // Without a stack, the line may be about a child process.
            case SIGNAL -> isCrashCode || stack != null;
            case PANIC -> isFatal || !isOutlived || isCrashCode || exitCode == RUST_PANIC_CODE;
            case WARNING -> isFatal || !isOutlived || exitCode == THREAD_SANITIZER_CODE;
            case RACE -> exitCode == THREAD_SANITIZER_CODE;
        };
    }

    /// Quotes its message, and names the innermost function of the program unless the message does.
    public String headline() {
        String quote = message == null ? "crashed" : message.quote();
        return findInnermost()
                .filter(call -> !quote.contains(call.frame().function()))
                .map(call -> quote + (message == null ? " in " : ", in ") + call.inWords())
                .orElse(quote);
    }

    /// Returns the site of its assertion, or else that of its innermost function.
    ///
    /// @param exit names the error if the report does not, such as `exit code 139 (SIGSEGV)`
    public FailureSite site(String exit) {
        FailureSite stated = message == null ? new FailureSite("", "", "", "") : message.site();
        String error = stated.error().isEmpty() ? exit : stated.error();
        FailureSite withoutStack = new FailureSite("", error, stated.frame(), stated.message());
        Frame innermost = findInnermost().map(Call::frame).orElse(null);
        if (stack == null || innermost == null) {
            return withoutStack;
        }
        return switch (message == null ? Place.UNKNOWN : message.place()) {
            case EXACT -> withoutStack;
            case IN_FILE -> {
                // An offset changes with each build, and the statement is exact enough without it.
                String function = innermost.function().contains("+0x") ? "" : innermost.function();
                Frame frame = new Frame(function, stated.frame(), innermost.origin());
                yield new FailureSite("", error, frame.inWords(), stated.message());
            }
            case UNKNOWN -> {
                List<Frame> frames = stack.calls().stream().map(Call::frame).toList();
                yield new StackTrace(firstLine, endLine, error, stated.message(), frames).site();
            }
        };
    }

    private Optional<Call> findInnermost() {
        return Optional.ofNullable(stack).flatMap(NativeStack::findInnermost);
    }
}
