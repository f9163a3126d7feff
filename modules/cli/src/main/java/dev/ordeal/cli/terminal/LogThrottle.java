package dev.ordeal.cli.terminal;

import static dev.ordeal.checker.history.Nanos.SECOND;

import dev.ordeal.workloads.run.Progress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Selects what a run prints for good while it lasts, so that a log does not have one line dozens of times. Lines count as the same if
/// only their numbers differ.
final class LogThrottle {
    /// The shortest time between two lines of progress.
    private static final long MIN_PAUSE_NANOS = 10 * SECOND;

    /// Some CI services end a job that has printed nothing for ten minutes.
    private static final long MAX_PAUSE_NANOS = 480 * SECOND;

    private static final int MAX_ERRORS = 3;
    private static final int MAX_ERROR_LENGTH = 300;
    private static final Pattern NUMBER = Pattern.compile("\\d+( s\\b| min\\b)?");

    /// When the last line of some wording was printed, and how long the next must wait.
    private record Repetition(long printedNanos, long pauseNanos) {}

    private final Map<String, Repetition> repetitions = new HashMap<>();
    private final Set<String> errors = new HashSet<>();
    private long printedNanos;

    LogThrottle(long nowNanos) {
        printedNanos = nowNanos;
    }

    /// Whether to print a line of progress now. The pause before a line that says the same as an earlier one doubles each time.
    boolean admits(String line, long nowNanos) {
        if (nowNanos - printedNanos < MIN_PAUSE_NANOS) {
            return false;
        }
        String wording = removeNumbers(line.split(Progress.SEPARATOR, 2)[0]);
        Repetition last = repetitions.get(wording);
        if (last != null && nowNanos - last.printedNanos < last.pauseNanos) {
            return false;
        }
        long pauseNanos = 2 * (last == null ? MIN_PAUSE_NANOS : last.pauseNanos);
        repetitions.put(wording, new Repetition(nowNanos, Math.min(pauseNanos, MAX_PAUSE_NANOS)));
        printedNanos = nowNanos;
        return true;
    }

    /// Returns the line to print for a sentence about failing operations; empty if its error, or a few others, were printed before.
    Optional<String> admitError(String sentence) {
        String error = removeNumbers(sentence.substring(sentence.indexOf(": ") + 1));
        if (errors.size() == MAX_ERRORS || !errors.add(error)) {
            return Optional.empty();
        }
        return Optional.of(
                sentence.length() <= MAX_ERROR_LENGTH
                        ? sentence
                        : sentence.substring(0, MAX_ERROR_LENGTH) + "…");
    }

    private static String removeNumbers(String text) {
        return NUMBER.matcher(text).replaceAll("");
    }
}
