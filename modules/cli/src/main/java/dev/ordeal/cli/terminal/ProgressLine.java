package dev.ordeal.cli.terminal;

import java.io.PrintWriter;

/// Shows the progress of a command: on a terminal one line that is updated, elsewhere a new line every ten seconds.
public final class ProgressLine implements AutoCloseable {
    private static final int COLUMNS = 80;

    private final PrintWriter out;
    private final boolean watched = Output.isTerminal();
    private long saidNanos = System.nanoTime();

    /// @param out standard output
    public ProgressLine(PrintWriter out) {
        this.out = out;
    }

    public long intervalNanos() {
        return watched ? 200_000_000L : 10_000_000_000L;
    }

    public boolean isDue() {
        return System.nanoTime() - saidNanos >= intervalNanos();
    }

    /// On a terminal it is cut, because a line that wraps cannot be erased.
    public void printIfDue(String line) {
        if (isDue()) {
            print(
                    watched && line.length() >= COLUMNS
                            ? line.substring(0, COLUMNS - 2) + "…"
                            : line);
        }
    }

    public void print(String line) {
        saidNanos = System.nanoTime();
        if (watched) {
            Output.eraseLine(out);
            out.print(line);
            out.flush();
        } else {
            out.println(line);
        }
    }

    @Override
    public void close() {
        if (watched) {
            Output.eraseLine(out);
            out.flush();
        }
    }
}
