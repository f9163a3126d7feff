package dev.ordeal.workloads.session;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.stream.Stream;

/// The CPU time of this process and all that it has started, as Linux counts it.
///
/// @param programSeconds the part of it in the ended children of its living children: in virtual time, the tested programs
public record ProcessorTime(double seconds, double programSeconds) {
    private static final double TICKS_PER_SECOND = 100;

    /// The place of `utime` in `/proc/PID/stat`, behind the name. `stime`, `cutime` and `cstime` follow.
    private static final int UTIME = 11;

    private static final DoubleAdder ORPHANED_SECONDS = new DoubleAdder();

    public static ProcessorTime used() {
        ProcessHandle self = ProcessHandle.current();
        return new ProcessorTime(
                sumSeconds(self) + ORPHANED_SECONDS.sum(),
                self.children().mapToDouble(child -> seconds(child, 2)).sum());
    }

    /// Call it before a child is killed. Its descendants then get another parent, and Linux no longer counts their time as ours.
    public static void keepTimeOfDescendants(ProcessHandle child) {
        ORPHANED_SECONDS.add(child.descendants().mapToDouble(process -> seconds(process, 0)).sum());
    }

    /// Returns the CPU time of a process and its descendants. To find these, it reads all of `/proc`.
    public static double sumSeconds(ProcessHandle root) {
        return Stream.concat(Stream.of(root), root.descendants())
                .mapToDouble(process -> seconds(process, 0))
                .sum();
    }

    /// The part of it in children that have ended. A process inherits that from its launcher, which may have built Ordeal.
    public static double ofEndedChildren() {
        return seconds(ProcessHandle.current(), 2);
    }

    public ProcessorTime since(ProcessorTime earlier) {
        return new ProcessorTime(
                seconds - earlier.seconds, programSeconds - earlier.programSeconds);
    }

    private static double seconds(ProcessHandle process, int firstField) {
        try {
            String stat =
                    Files.readString(
                            Path.of("/proc/" + process.pid() + "/stat"),
                            StandardCharsets.ISO_8859_1);
            String[] fields = stat.substring(stat.lastIndexOf(") ") + 2).split(" ", -1);
            return Arrays.stream(fields, UTIME + firstField, UTIME + 4)
                            .mapToLong(Long::parseLong)
                            .sum()
                    / TICKS_PER_SECOND;
        } catch (IOException ended) {
            return 0;
        }
    }
}
