package dev.ordeal.nemesis.system;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;

/// How a node is asked to shut down: Linux's number of a signal, and the time after which `SIGKILL` follows.
public record GracefulStop(int signal, Duration gracePeriod) {
    public static final int SIGTERM = 15;

    /// As `docker stop`.
    public static final GracefulStop DEFAULT = new GracefulStop(SIGTERM, Duration.ofSeconds(10));

    /// In the order of their numbers, from 1.
    private static final List<String> SIGNALS =
            List.of(
                    ("HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT"
                                    + " CHLD CONT STOP TSTP TTIN TTOU URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS")
                            .split(" "));

    private static final int SIGRTMIN = 34;
    private static final int SIGRTMAX = 64;

    /// Reads `SIGINT`, `int` or `2`; empty if there is no such signal.
    public static OptionalInt parseSignal(String text) {
        String name = text.toUpperCase(Locale.ROOT).replaceFirst("^SIG", "");
        int number = SIGNALS.indexOf(name) + 1;
        if (name.matches("\\d{1,2}")) {
            number = Integer.parseInt(name);
        } else if (name.matches("RTMIN(\\+\\d{1,2})?|RTMAX(-\\d{1,2})?")) {
            int offset = Integer.parseInt("0" + name.replaceAll("\\D", ""));
            number = name.startsWith("RTMIN") ? SIGRTMIN + offset : SIGRTMAX - offset;
        }
        return number >= 1 && number <= SIGRTMAX ? OptionalInt.of(number) : OptionalInt.empty();
    }

    /// The signal as the command `kill` takes it: `TERM`, or the number of a real-time signal.
    public String signalName() {
        return signal <= SIGNALS.size() ? SIGNALS.get(signal - 1) : Integer.toString(signal);
    }
}
