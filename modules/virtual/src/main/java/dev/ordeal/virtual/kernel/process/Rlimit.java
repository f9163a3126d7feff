package dev.ordeal.virtual.kernel.process;

import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The resources of getrlimit(2). Their default limits are the same on each host, because programs act on
/// them.
public enum Rlimit {
    CPU(0, "cpu time", "seconds", Limit.NONE),
    FSIZE(1, "file size", "bytes", Limit.NONE),
    DATA(2, "data size", "bytes", Limit.NONE),
    STACK(3, "stack size", "bytes", new Limit(8 << 20, Limit.INFINITY)),
    CORE(4, "core file size", "bytes", new Limit(0, Limit.INFINITY)),
    RSS(5, "resident set", "bytes", Limit.NONE),
    NPROC(6, "processes", "processes", Limit.NONE),
    NOFILE(7, "open files", "files", new Limit(1024, 1 << 20)),
    MEMLOCK(8, "locked memory", "bytes", Limit.NONE),
    AS(9, "address space", "bytes", Limit.NONE),
    LOCKS(10, "file locks", "locks", Limit.NONE),
    SIGPENDING(11, "pending signals", "signals", new Limit(4096, 4096)),
    MSGQUEUE(12, "msgqueue size", "bytes", new Limit(819_200, 819_200)),
    NICE(13, "nice priority", "", new Limit(0, 0)),
    RTPRIO(14, "realtime priority", "", new Limit(0, 0)),
    RTTIME(15, "realtime timeout", "us", Limit.NONE);

    /// A `struct rlimit`, whose numbers are unsigned.
    public record Limit(long soft, long hard) {
        static final long INFINITY = -1;
        static final Limit NONE = new Limit(INFINITY, INFINITY);
    }

    final int number;
    private final String description;
    private final String unit;

    @SuppressWarnings("ImmutableEnumChecker") // A record of two numbers.
    private final Limit byDefault;

    Rlimit(int number, String description, String unit, Limit byDefault) {
        this.number = number;
        this.description = description;
        this.unit = unit;
        this.byDefault = byDefault;
    }

    static @Nullable Rlimit of(int number) {
        return Stream.of(values()).filter(each -> each.number == number).findFirst().orElse(null);
    }

    /// The limits with which a program starts.
    static Map<Rlimit, Limit> defaultsWith(Map<Rlimit, Limit> configured) {
        Map<Rlimit, Limit> limits = new EnumMap<>(Rlimit.class);
        for (Rlimit each : values()) {
            limits.put(each, configured.getOrDefault(each, each.byDefault));
        }
        return limits;
    }

    /// Whether the real process gets the limit. The others are only reported: they count real time, or what the host's user has elsewhere.
    boolean isEnforced() {
        return this == FSIZE || this == DATA || this == STACK || this == NOFILE || this == AS;
    }

    /// The text of `/proc/PID/limits`.
    public static String table(Map<Rlimit, Limit> limits) {
        StringBuilder table = new StringBuilder(row("Limit", "Soft Limit", "Hard Limit", "Units"));
        limits.forEach((resource, limit) ->
                table.append(
                        row(
                                "Max " + resource.description,
                                text(limit.soft),
                                text(limit.hard),
                                resource.unit)));
        return table.toString();
    }

    private static String row(String name, String soft, String hard, String unit) {
        return "%-25s %-20s %-20s %-10s\n".formatted(name, soft, hard, unit);
    }

    private static String text(long value) {
        return value == Limit.INFINITY ? "unlimited" : Long.toUnsignedString(value);
    }
}
