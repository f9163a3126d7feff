package dev.ordeal.systems.compose;

import dev.ordeal.nemesis.system.EntryPoint;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;

/// The keys of a service that say how its first process is started and stopped.
final class ServiceProcess {
    /// In the order of their numbers, from 1.
    private static final List<String> SIGNALS =
            List.of(
                    ("HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT"
                                    + " CHLD CONT STOP TSTP TTIN TTOU URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS")
                            .split(" "));

    private static final int SIGTERM = 15;
    private static final int SIGRTMIN = 34;
    private static final int SIGRTMAX = 64;

    final boolean tty;
    private final boolean init;
    private final boolean stdinOpen;
    private final boolean stopsGracefully;
    private final String stopSignal;
    private final Duration gracePeriod;

    ServiceProcess(Value keys) {
        tty = keys.get("tty").isTrue();
        init = keys.get("init").isTrue();
        stdinOpen = keys.get("stdin_open").isTrue();
        stopSignal = keys.get("stop_signal").text();
        gracePeriod = keys.get("stop_grace_period").durationOr(Duration.ofSeconds(10));
        stopsGracefully = !stopSignal.isEmpty() || keys.get("stop_grace_period").exists();
        if (!stopSignal.isEmpty() && signal(stopSignal).isEmpty()) {
            keys.get("stop_signal").problem("this must be a signal, such as SIGINT or 2");
        }
    }

    /// @param imageSignal the `STOPSIGNAL` of its image; empty if that has none
    EntryPoint entryPoint(String imageSignal) {
        int signal = signal(stopSignal.isEmpty() ? imageSignal : stopSignal).orElse(SIGTERM);
        return new EntryPoint(
                init,
                stdinOpen,
                tty,
                stopsGracefully ? new EntryPoint.Stop(signal, gracePeriod) : null);
    }

    private static OptionalInt signal(String text) {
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
}
