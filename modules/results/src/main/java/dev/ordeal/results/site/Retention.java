package dev.ordeal.results.site;

import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.report.files.RunSummary;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// Decides which runs are deleted to save space. Each limit applies by itself.
///
/// @param age how old a kept run may be
/// @param bytes how large all kept runs may be together
/// @param violated whether the limits also apply to runs with a violation
/// @param perBug how many runs are kept of each bug that nights have found, whatever the limits say; 0: no such rule
public record Retention(int runs, Duration age, long bytes, boolean violated, int perBug) {
    public static final Retention ALL =
            new Retention(Integer.MAX_VALUE, Duration.ofDays(1_000_000), Long.MAX_VALUE, false);

    /// An unfinished run that began earlier was certainly killed.
    private static final Duration LONGEST_RUN = Duration.ofDays(1);

    public Retention(int runs, Duration age, long bytes, boolean violated) {
        this(runs, age, bytes, violated, 0);
    }

    /// The runs of a bug that must be kept. Those that an open bug quotes may exceed `perBug`.
    Stream<String> neededBy(Sightings bug) {
        return Stream.concat(
                bug.count().gone() ? bug.recordsOfSmallest() : bug.quotedRecords(),
                bug.recordsByValue().stream().limit(perBug));
    }

    /// @param all the latest first
    /// @param needed the names of runs that must be kept
    /// @param ofNights the names of runs that nights have made
    /// @param size of a run in bytes; called only if the size is limited
    List<Run> deleted(
            List<Run> all,
            Set<String> needed,
            Set<String> ofNights,
            OffsetDateTime now,
            ToLongFunction<Run> size) {
        Predicate<Run> isSurplus =
                run ->
                        perBug > 0
                                && ofNights.contains(run.name())
                                && run.summary().verdict().equals("violated");
        Predicate<Run> mustStay =
                run ->
                        needed.contains(run.name())
                                || (isProtected(run, now) && !isSurplus.test(run));
        // For the limits to hold, the runs that must stay have to be counted first.
        List<Run> ordered =
                perBug == 0
                        ? all
                        : all.stream()
                                .sorted(Comparator.comparing(run -> !mustStay.test(run)))
                                .toList();
        List<Run> deleted = new ArrayList<>();
        int kept = 0;
        long keptBytes = 0;
        for (Run run : ordered) {
            long itsBytes = bytes == Long.MAX_VALUE ? 0 : size.applyAsLong(run);
            boolean over = kept >= runs || keptBytes + itsBytes > bytes || isOlder(run, now, age);

            if ((over || isSurplus.test(run)) && !mustStay.test(run)) {
                deleted.add(run);
            } else {
                kept++;
                keptBytes += itsBytes;
            }
        }
        return deleted;
    }

    private boolean isProtected(Run run, OffsetDateTime now) {
        return switch (run.summary().verdict()) {
            case "violated" -> !violated;
            case RunSummary.UNFINISHED -> !isOlder(run, now, LONGEST_RUN);
            default -> false;
        };
    }

    private static boolean isOlder(Run run, OffsetDateTime now, Duration age) {
        try {
            OffsetDateTime startedAt = OffsetDateTime.parse(run.summary().startedAt());
            return Duration.between(startedAt, now).compareTo(age) > 0;
        } catch (DateTimeException unreadable) {
            return false;
        }
    }
}
