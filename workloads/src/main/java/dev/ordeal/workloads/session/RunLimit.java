package dev.ordeal.workloads.session;

import dev.ordeal.workloads.plan.RunFootprint;
import dev.ordeal.workloads.plan.RunFootprint.Bytes;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/// The heap and the disk space that a run may use. It refuses a run that would exhaust them, which would otherwise show only
/// when the load is over and its record is checked.
public record RunLimit(long heapBytes, long diskBytes) {
    /// A run with so few operations is never refused. What it needs hardly depends on them.
    private static final long FEW_OPERATIONS = 10_000;

    /// A history keeps its values in one array.
    private static final long MAX_VALUE_BYTES = Integer.MAX_VALUE;

    /// The advised time leaves this share of the free disk space, so that it still fits when the user tries it.
    private static final double DISK_SLACK = 0.05;

    /// A collector may keep a ninth of `-Xmx` for itself.
    private static final double USABLE_HEAP = 0.88;

    private static final long MIB = 1 << 20;
    private static final long GIB = 1 << 30;

    /// From this length on, the advised time is in whole minutes.
    private static final long ROUNDED_SECONDS = 600;

    /// Where the user has asked for the run, which decides how the advice is worded.
    public enum Origin {
        COMMAND_LINE,
        /// A command whose seeds may draw long values. Its advice must also work with the next seed.
        COMMAND_LINE_WITH_DRAWN_LOAD,
        JUNIT
    }

    /// The limit of this JVM, for runs whose records go to this folder, which need not exist yet.
    public static RunLimit of(Path results) {
        return new RunLimit(Runtime.getRuntime().maxMemory(), findFreeSpace(results));
    }

    private static long findFreeSpace(Path folder) {
        Path existing = folder.toAbsolutePath();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        try {
            FileStore store = Files.getFileStore(existing);
            // Some network file systems report no sizes at all.
            return store.getTotalSpace() > 0 ? store.getUsableSpace() : Long.MAX_VALUE;
        } catch (IOException unknown) {
            return Long.MAX_VALUE;
        }
    }

    /// Says why the run does not fit, with the longest time that does; empty if it fits.
    public Optional<String> findRefusal(RunFootprint run, Origin origin) {
        Duration time = run.spec().time();
        long operations = run.countOperations(time);
        if (operations <= FEW_OPERATIONS) {
            return Optional.empty();
        }
        Bytes needed = run.estimate().apply(time);
        if (holds(needed)) {
            return Optional.empty();
        }
        return Optional.of(
                String.format(
                        Locale.ROOT,
                        "this run is too long: its %,d operations%s need %s. %s%s",
                        operations,
                        run.hasLongValues() ? " with long values" : "",
                        String.join(", and ", describeShortages(needed)),
                        adviseShorterRun(run, origin),
                        adviseMoreRoom(needed, origin)));
    }

    private boolean holds(Bytes needed) {
        return needed.heap() <= heapBytes
                && needed.disk() <= diskBytes
                && needed.values() <= MAX_VALUE_BYTES;
    }

    /// The longest time up to the requested one at which the run fits; empty if not even a second does. It tries them all,
    /// because a shorter run may need more if its keys do not retire.
    private Optional<Duration> findLongestTime(RunFootprint run) {
        RunLimit withSlack = new RunLimit(heapBytes, (long) (diskBytes * (1 - DISK_SLACK)));
        Function<Duration, Bytes> estimate = run.estimate();
        for (long seconds = run.spec().time().toSeconds(); seconds > 0; seconds--) {
            Duration time = Duration.ofSeconds(seconds);
            if ((seconds < ROUNDED_SECONDS || seconds % 60 == 0)
                    && (run.countOperations(time) <= FEW_OPERATIONS
                            || withSlack.holds(estimate.apply(time)))) {
                return Optional.of(time);
            }
        }
        return Optional.empty();
    }

    private List<String> describeShortages(Bytes needed) {
        List<String> shortages = new ArrayList<>();
        if (needed.heap() > heapBytes) {
            shortages.add(
                    "about %s of heap, but the JVM has %s"
                            .formatted(formatSize(needed.heap()), formatSize((double) heapBytes)));
        }
        if (needed.disk() > diskBytes) {
            shortages.add(
                    "about %s of disk space for the record, but %s is free"
                            .formatted(formatSize(needed.disk()), formatSize((double) diskBytes)));
        }
        if (needed.values() > MAX_VALUE_BYTES) {
            shortages.add(
                    "about %s for their values, but a history holds at most 2 GiB"
                            .formatted(formatSize(needed.values())));
        }
        return shortages;
    }

    private String adviseShorterRun(RunFootprint run, Origin origin) {
        return findLongestTime(run.withShortValues())
                .map(time ->
                        "At this rate, the longest run that fits is " + formatTime(time, origin))
                .orElse("At this rate, not even one second fits: lower the rate");
    }

    private String adviseMoreRoom(Bytes needed, Origin origin) {
        if (needed.values() > MAX_VALUE_BYTES) {
            return "";
        }
        List<String> remedies = new ArrayList<>();
        if (needed.heap() > heapBytes) {
            String option =
                    "-Xmx%sg".formatted((long) Math.ceil(needed.heap() / USABLE_HEAP / GIB));
            remedies.add(
                    origin == Origin.JUNIT
                            ? "start the JVM of the tests with " + option
                            : "set ORDEAL_JAVA_OPTS=" + option);
        }
        if (needed.disk() > diskBytes) {
            remedies.add(
                    origin == Origin.JUNIT
                            ? "free that space"
                            : "free that space or put --results on another disk");
        }
        return ". For the whole time, " + String.join(", and ", remedies);
    }

    private static String formatTime(Duration time, Origin origin) {
        boolean inMinutes = time.toSecondsPart() == 0;
        long count = inMinutes ? time.toMinutes() : time.toSeconds();
        String option = "--time " + count + (inMinutes ? "m" : "s");
        return switch (origin) {
            case COMMAND_LINE -> option;
            case COMMAND_LINE_WITH_DRAWN_LOAD -> option + " --load plain";
            case JUNIT ->
                    "time(Duration.of%s(%s))".formatted(inMinutes ? "Minutes" : "Seconds", count);
        };
    }

    private static String formatSize(double bytes) {
        return bytes < GIB
                ? Math.round(bytes / MIB) + " MiB"
                : String.format(Locale.ROOT, "%,.2f GiB", bytes / GIB);
    }
}
