package dev.ordeal.checker.history;

/// Reports a file that is not a valid history: the line, the problem, and what to do.
public final class HistoryFormatException extends RuntimeException {
    private final long line;
    private final String problem;

    public HistoryFormatException(long line, String problem) {
        super((line > 0 ? "line " + line + ": " : "") + problem);
        this.line = line;
        this.problem = problem;
    }

    /// A problem of the whole file, or of a line whose number the [reader][#within] adds.
    public HistoryFormatException(String problem) {
        this(0, problem);
    }

    /// Does what concerns one line, and adds its number to the problem if there is one.
    public static void within(long line, Runnable work) {
        try {
            work.run();
        } catch (HistoryFormatException e) {
            throw e.in(line);
        }
    }

    /// The same problem in this line, unless it has a line already.
    public HistoryFormatException in(long number) {
        return line > 0 ? this : new HistoryFormatException(number, problem);
    }

    /// The line, from 1; 0 for the whole file.
    public long line() {
        return line;
    }

    /// The problem, without the line.
    public String problem() {
        return problem;
    }
}
