package dev.ordeal.junit;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opentest4j.AssertionFailedError;

/// What another JVM says of a test that it ran in virtual time. The trace stands for all that happened: it is the same in every run of a seed.
///
/// @param race a data race; null if there was none
/// @param interleaving what threads did last with what they share; empty if it was not asked for
record Reply(
        long trace,
        @Nullable String race,
        List<String> interleaving,
        List<String> checks,
        List<String> answers,
        boolean empty,
        long succeeded,
        boolean hasNodes,
        boolean hasFaults,
        @Nullable Thrown thrown,
        @Nullable Thrown failure,
        List<String> printed) {
    /// Of a test in this JVM.
    static Reply of(Ordeal ordeal) {
        return of(ordeal, 0, null, List.of(), null, List.of());
    }

    /// @param failure what the test threw; null if it ended well
    static Reply of(
            Ordeal ordeal,
            long trace,
            @Nullable String race,
            List<String> interleaving,
            @Nullable Throwable failure,
            List<String> printed) {
        Recorder recorder = ordeal.recorder();
        return new Reply(
                trace,
                race,
                interleaving,
                List.copyOf(ordeal.checks),
                List.copyOf(ordeal.answers),
                recorder.isEmpty(),
                recorder.succeeded.get(),
                ordeal.chaos != null,
                ordeal.chaos != null && ordeal.chaos.hasFaults(),
                Thrown.of(recorder.firstThrown),
                Thrown.of(failure),
                List.copyOf(printed));
    }

    /// An exception of the other JVM.
    record Thrown(
            String type,
            @Nullable String message,
            boolean assertion,
            List<StackTraceElement> stack,
            @Nullable Thrown cause) {
        static @Nullable Thrown of(@Nullable Throwable thrown) {
            if (thrown == null) {
                return null;
            }
            List<StackTraceElement> stack =
                    Stream.of(thrown.getStackTrace())
                            .filter(it -> !it.getClassName().startsWith("dev.ordeal.virtual."))
                            .toList();
            String type = thrown.getClass().getName();
            boolean assertion = thrown instanceof AssertionError;
            return new Thrown(type, thrown.getMessage(), assertion, stack, of(thrown.getCause()));
        }

        /// The same with more to say, if its message is what people read.
        Thrown saying(String more) {
            String all = message == null ? more : message + System.lineSeparator() + more;
            return assertion ? new Thrown(type, all, true, stack, cause) : this;
        }

        /// An exception that says the same, of the same type where this JVM can make one.
        Throwable here() {
            Throwable made = made();
            made.setStackTrace(stack.toArray(StackTraceElement[]::new));
            if (cause != null && made.getCause() == null) {
                try {
                    made.initCause(cause.here());
                } catch (IllegalStateException e) {
                    made.addSuppressed(cause.here()); // It has decided to have none.
                }
            }
            return made;
        }

        private Throwable made() {
            try {
                Class<? extends Throwable> same = Class.forName(type).asSubclass(Throwable.class);
                return message == null
                        ? same.getConstructor().newInstance()
                        : same.getConstructor(String.class).newInstance(message);
            } catch (ReflectiveOperationException | LinkageError | ClassCastException e) {
                if (assertion) {
                    return new AssertionFailedError(message);
                }
                return new IllegalStateException(message == null ? type : type + ": " + message);
            }
        }
    }
}
