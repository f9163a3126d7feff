package dev.ordeal.cli.terminal;

import dev.ordeal.workloads.session.ExitCode;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jline.utils.Signals;

/// Handles Ctrl-C and SIGTERM while it is open: the first signal calls `stopEarly`, and one that comes later ends the process. `timeout`
/// sends two at once, to the process and to its group.
public final class Interrupt implements AutoCloseable {
    private static final long TOGETHER_NANOS = 1_000_000_000;

    private final AtomicLong firstNanos = new AtomicLong();
    private final Map<String, Object> before = new HashMap<>();

    /// For a command that does not end at once: what stops, and what follows.
    public static Interrupt stopping(String what, Runnable stopEarly, PrintWriter out) {
        String message = "stopping%s (press Ctrl-C again to quit at once)".formatted(what);
        return new Interrupt(message, stopEarly, out);
    }

    /// For a command that asks [#happened()].
    public static Interrupt stopping(String what, PrintWriter out) {
        return stopping(what, () -> {}, out);
    }

    public Interrupt(String message, Runnable stopEarly, PrintWriter out) {
        Runnable handler =
                () -> {
                    long nanos = System.nanoTime() | 1; // Never zero.
                    if (!firstNanos.compareAndSet(0, nanos)) {
                        if (nanos - firstNanos.get() > TOGETHER_NANOS) {
                            System.exit(ExitCode.FAILED.number());
                        }
                        return;
                    }
                    out.println("\n" + message);
                    stopEarly.run();
                };
        for (String name : List.of("INT", "TERM")) {
            Object previous = Signals.register(name, handler);
            if (previous != null) {
                before.put(name, previous);
            }
        }
    }

    public boolean happened() {
        return firstNanos.get() != 0;
    }

    @Override
    public void close() {
        before.forEach(Signals::unregister);
    }
}
