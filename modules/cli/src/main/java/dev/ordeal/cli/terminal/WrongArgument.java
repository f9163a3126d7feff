package dev.ordeal.cli.terminal;

import dev.ordeal.results.record.RecordException;
import dev.ordeal.workloads.run.control.RunException;
import java.io.IOException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Thrown if a command cannot accept an argument. The message is for the user, and the exit code is that of bad arguments.
public final class WrongArgument extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    public WrongArgument(String message) {
        super(message);
    }

    @SuppressWarnings("AnnotateFormatMethod")
    public WrongArgument(String format, @Nullable Object... values) {
        super(String.format(Locale.ROOT, format, values));
    }

    public WrongArgument(String message, Throwable cause) {
        super(message, cause);
    }

    public WrongArgument(Exception cause) {
        super(cause.getMessage(), cause);
    }

    @SuppressWarnings("AnnotateFormatMethod")
    public static void when(boolean isWrong, String format, @Nullable Object... values) {
        if (isWrong) {
            throw new WrongArgument(format, values);
        }
    }

    @FunctionalInterface
    public interface Use<T> {
        T result() throws IOException;
    }

    /// If the use of an argument fails, the message of the failure is the user's.
    public static <T> T ifRefused(Use<T> use) {
        try {
            return use.result();
        } catch (IOException | RecordException | RunException | IllegalArgumentException e) {
            throw new WrongArgument(e);
        }
    }
}
