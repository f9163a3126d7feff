package dev.ordeal.node.server;

import dev.ordeal.node.raft.Settings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses the values of flags. An invalid value throws an [IllegalArgumentException] whose message names the flag and the valid
/// values.
final class Flags {
    private static final Pattern ADDRESS =
            Pattern.compile("\\[?(?<host>[^\\[\\]]+)]?:(?<port>\\d{1,5})");
    private static final Pattern DURATION =
            Pattern.compile(
                    "(?:%1$sh)?(?:%1$sm)?(?:%1$ss)?(?:%1$sms)?".formatted("(\\d*\\.?\\d+)"));

    /// The units of the groups of [#DURATION].
    private static final long[] UNIT_MILLIS = {3_600_000, 60_000, 1_000, 1};

    /// About 30 years, so that the nanoseconds fit into a `long`.
    private static final double MAX_MILLIS = 1e12;

    private static final int TICKS_PER_HEARTBEAT = 5;

    /// The defaults for the number of unanswered messages with entries for each follower, and for their size.
    private static final int MESSAGES_IN_FLIGHT = 8;

    private static final int MESSAGE_BYTES = 512 << 10;

    private Flags() {}

    record Range(Duration from, Duration to) {}

    /// Parses an address without resolving it, because a peer's name may not be in DNS yet.
    static InetSocketAddress address(String flag, String text) {
        Matcher matcher = ADDRESS.matcher(text);
        if (!matcher.matches() || Integer.parseInt(matcher.group("port")) > 65_535) {
            throw new IllegalArgumentException(flag + " takes host:port, not '" + text + "'");
        }
        return InetSocketAddress.createUnresolved(
                matcher.group("host"), Integer.parseInt(matcher.group("port")));
    }

    /// Parses and resolves an address of this machine.
    static InetSocketAddress bindable(String flag, String text) {
        InetSocketAddress address = address(flag, text);
        try {
            return new InetSocketAddress(
                    InetAddress.getByName(address.getHostString()), address.getPort());
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(
                    flag + ": unknown host " + address.getHostString(), e);
        }
    }

    static boolean onOff(String flag, String text) {
        return switch (text) {
            case "on" -> true;
            case "off" -> false;
            default ->
                    throw new IllegalArgumentException(
                            flag + " must be on or off, not '" + text + "'");
        };
    }

    /// Parses a time such as `50ms`, `2.5s` or `1m30s`. This module depends on no other, so it cannot use the parser of the tool.
    static Duration duration(String flag, String text) {
        Matcher matcher = DURATION.matcher(text);
        double millis = 0;
        if (matcher.matches()) {
            for (int unit = 0; unit < UNIT_MILLIS.length; unit++) {
                String number = matcher.group(unit + 1);
                millis += number == null ? 0 : Double.parseDouble(number) * UNIT_MILLIS[unit];
            }
        }
        if (millis < 1 || millis > MAX_MILLIS) {
            throw new IllegalArgumentException(
                    flag
                            + " takes a time such as 50ms, 2.5s or 1m30s, of at least 1ms, not '"
                            + text
                            + "'");
        }
        return Duration.ofMillis(Math.round(millis));
    }

    static Range range(String flag, String text) {
        int dots = text.indexOf("..");
        if (dots < 0) {
            throw new IllegalArgumentException(
                    flag + " takes a range such as 150ms..300ms, not '" + text + "'");
        }
        Range range =
                new Range(
                        duration(flag, text.substring(0, dots)),
                        duration(flag, text.substring(dots + 2)));
        if (range.from.compareTo(range.to) > 0) {
            throw new IllegalArgumentException(flag + ": " + text + " ends before it begins");
        }
        return range;
    }

    /// Converts the times to ticks. A tick is a fifth of a heartbeat (at least 1 ms): short enough for randomized election
    /// time-outs, long enough to cost almost no CPU time.
    ///
    /// @param leaseDrift the maximum clock drift with leases; null for no leases
    static Settings settings(
            Duration heartbeat, Range election, int snapshotEntries, @Nullable Double leaseDrift) {
        if (election.from.compareTo(heartbeat.multipliedBy(2)) < 0) {
            throw new IllegalArgumentException(
                    "--election must begin at two heartbeats or later; otherwise one late heartbeat"
                            + " can depose a leader: "
                            + election.from.toMillis()
                            + " ms against "
                            + heartbeat.toMillis()
                            + " ms");
        }
        long tickNanos = Math.max(1_000_000, heartbeat.toNanos() / TICKS_PER_HEARTBEAT);
        Settings settings =
                new Settings(
                                ticksIn(election.from, tickNanos),
                                ticksIn(election.to, tickNanos),
                                ticksIn(heartbeat, tickNanos),
                                MESSAGE_BYTES,
                                MESSAGES_IN_FLIGHT,
                                snapshotEntries)
                        .withTickNanos(tickNanos);
        if (leaseDrift == null) {
            return settings;
        }
        if (!(leaseDrift >= 0 && leaseDrift <= 1)) {
            throw new IllegalArgumentException(
                    "--lease-drift must be from 0 to 1, such as 0.1 for 10 %, not " + leaseDrift);
        }
        return settings.withLeases(leaseDrift);
    }

    private static int ticksIn(Duration time, long tickNanos) {
        return Math.toIntExact(Math.max(1, Math.round((double) time.toNanos() / tickNanos)));
    }
}
