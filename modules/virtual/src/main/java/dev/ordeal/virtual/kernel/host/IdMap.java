package dev.ordeal.virtual.kernel.host;

import java.util.ArrayList;
import java.util.List;

/// How a process sees users or groups: it may be in a namespace that has other numbers for them.
public record IdMap(List<Range> ranges) {
    private static final int NOBODY = 65_534;

    private record Range(long inside, long outside, long count) {}

    /// Reads the map of a process.
    ///
    /// @param which `uid` or `gid`
    public static IdMap of(int process, String which) {
        List<Range> ranges = new ArrayList<>();
        for (String line : Linux.text("/proc/" + process + "/" + which + "_map").split("\n", -1)) {
            String[] parts = line.strip().split("\\s+", 3);
            if (parts.length == 3) {
                ranges.add(
                        new Range(
                                Long.parseLong(parts[0]),
                                Long.parseLong(parts[1]),
                                Long.parseLong(parts[2])));
            }
        }
        return new IdMap(ranges);
    }

    /// Whether the process has a number for one of ours.
    boolean maps(int number) {
        long id = Integer.toUnsignedLong(number);
        return ranges.stream()
                .anyMatch(each -> id >= each.outside && id < each.outside + each.count);
    }

    /// The number that the process sees for one of ours.
    public int seen(int number) {
        long id = Integer.toUnsignedLong(number);
        for (Range each : ranges) {
            if (id >= each.outside && id < each.outside + each.count) {
                return (int) (each.inside + id - each.outside);
            }
        }
        return NOBODY;
    }
}
