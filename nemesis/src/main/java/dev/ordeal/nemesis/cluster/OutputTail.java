package dev.ordeal.nemesis.cluster;

import dev.ordeal.nemesis.system.Shell;

/// The end of what a command has printed. One thread adds to it; it takes no lock, because the supervisor of a simulation may be that thread.
public final class OutputTail {
    private final StringBuilder text = new StringBuilder();

    public void add(String more) {
        text.append(more);
        if (text.length() > 2 * Shell.MOST_BYTES) {
            text.delete(0, text.length() - Shell.MOST_BYTES);
        }
    }

    public void addLine(String line) {
        add(line + "\n");
    }

    @Override
    public String toString() {
        return text.substring(Math.max(0, text.length() - Shell.MOST_BYTES));
    }
}
