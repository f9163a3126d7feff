package dev.ordeal.nemesis.cluster.supervision;

import dev.ordeal.checker.failure.FailureOutput;
import dev.ordeal.checker.failure.NativeCrash;
import dev.ordeal.checker.failure.SanitizerReports;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/// The lines that a node has logged since its last start, with the times at which they were read. For one thread at a time.
final class LifeLog {
    /// The simulation begins its own lines in a log with this, such as those about a call that it refused.
    static final String REMARK = "ordeal: ";

    /// A program that reports its failure ends within this time, or not at all. It may have much to write.
    static final long TO_END_NANOS = 2_000_000_000L;

    /// A crash handler may take this long to resolve symbols or to test the memory. An older report is that of a child process.
    private static final long CRASH_REPORT_NANOS = 30_000_000_000L;

    /// The message and the stack of a crash are within this many lines of its report.
    private static final int KEPT_REPORT_LINES = 500;

    private final List<String> lines = new ArrayList<>();
    private final List<Long> readNanos = new ArrayList<>();

    /// Whether the line is the simulation's remark that a thread is still computing, as a crash handler may do for long. A faster machine
    /// does not write that remark, so a history that quoted it would not repeat.
    static boolean dependsOnMachine(String line) {
        return line.startsWith(REMARK) && line.endsWith(" seconds so far");
    }

    List<String> lines() {
        return Collections.unmodifiableList(lines);
    }

    void add(String line, long nanos) {
        lines.add(line);
        readNanos.add(nanos);
    }

    /// Forgets the oldest lines, except for the beginning of a crash report that the program may still be writing.
    void forgetFirst(int count, long nowNanos) {
        int late = Math.min(count, findFirstLateLine(nowNanos));
        int report =
                NativeCrash.findAll(lines.subList(late, count)).stream()
                        .filter(NativeCrash::isFatal)
                        .mapToInt(crash -> late + crash.firstLine())
                        .max()
                        .orElse(count);
        remove(Math.min(count, report + KEPT_REPORT_LINES), count);
        remove(0, report);
    }

    /// Whether the line with this index begins a sanitizer's report whose rest is still to be expected.
    boolean awaitsRestOfReport(int index, long nowNanos) {
        return index >= 0
                && nowNanos - readNanos.get(index) < CRASH_REPORT_NANOS
                && SanitizerReports.isUnfinished(lines, index);
    }

    /// Finds the first line that is late enough to begin the crash report of a program that ends at this time.
    int findFirstLateLine(long endNanos) {
        return firstSince(endNanos - CRASH_REPORT_NANOS);
    }

    private void remove(int from, int to) {
        lines.subList(from, to).clear();
        readNanos.subList(from, to).clear();
    }

    void clear() {
        remove(0, lines.size());
    }

    /// The lines that were read shortly before the last one, without remarks.
    List<String> lastLines() {
        return lines.isEmpty()
                ? List.of()
                : ownLines(firstSince(readNanos.getLast()), lines.size());
    }

    /// What the node wrote before its end, from a time on.
    FailureOutput outputOfEnd(String exit, long sinceNanos, Predicate<String> isFailure) {
        List<String> since = ownLines(firstSince(sinceNanos), lines.size());
        return FailureOutput.ofEnd(exit, since, lastLines().size(), isFailure);
    }

    /// What the node wrote about the failure in a line, from a time on.
    FailureOutput outputOfLine(int index, long sinceNanos) {
        List<String> since =
                new ArrayList<>(ownLines(Math.min(index, firstSince(sinceNanos)), index));
        int own = since.size();
        since.addAll(lines.subList(index, lines.size()));
        return FailureOutput.ofLine(since, own);
    }

    /// A line is dated by the beginning of the read that found it, so it may seem a little older than it is.
    private int firstSince(long nanos) {
        int first = lines.size();
        while (first > 0 && nanos - readNanos.get(first - 1) <= TO_END_NANOS) {
            first--;
        }
        return first;
    }

    private List<String> ownLines(int from, int to) {
        return lines.subList(from, to).stream().filter(line -> !line.startsWith(REMARK)).toList();
    }
}
