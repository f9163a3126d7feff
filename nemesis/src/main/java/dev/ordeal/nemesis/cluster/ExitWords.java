package dev.ordeal.nemesis.cluster;

import dev.ordeal.nemesis.system.Shell;
import java.util.Map;

/// Explains the exit codes of processes.
public final class ExitWords {
    /// Separates the reason of a crash from the remarks of the simulation, such as an unsupported system call.
    public static final String BEFORE_REMARKS = "; perhaps because of a limit of virtual time: ";

    private static final int SIGNALLED = 128;

    private static final Map<Long, String> SIGNALS =
            Map.of(
                    2L, "SIGINT",
                    4L, "SIGILL",
                    6L, "SIGABRT",
                    7L, "SIGBUS",
                    8L, "SIGFPE",
                    9L, "SIGKILL, as when the machine has no memory left",
                    11L, "SIGSEGV",
                    15L, "SIGTERM");

    private ExitWords() {}

    /// Whether the code stands for one of the signals 1 to 31.
    public static boolean isSignal(int code) {
        return code > SIGNALLED && code < SIGNALLED + 32;
    }

    /// `exit code 2`, or `exit code 139 (SIGSEGV)`.
    public static String of(long code) {
        String signal = SIGNALS.get(code - SIGNALLED);
        return "exit code " + code + (signal == null ? "" : " (" + signal + ")");
    }

    /// How a command failed, with the last line that it printed.
    public static String of(Shell.Exit exit) {
        String last = (exit.output() + exit.errors()).strip().replaceFirst("(?s).*\n", "");
        return (exit.code() == Shell.Exit.TIMED_OUT
                        ? "did not end in time"
                        : "ended with " + of(exit.code()))
                + (last.isEmpty() ? "" : ": " + last);
    }
}
