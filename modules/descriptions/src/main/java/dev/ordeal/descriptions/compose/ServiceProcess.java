package dev.ordeal.descriptions.compose;

import dev.ordeal.nemesis.system.EntryPoint;
import dev.ordeal.nemesis.system.EntryPoint.Ulimit;
import dev.ordeal.nemesis.system.GracefulStop;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The keys of a service that say how its first process is started and stopped.
final class ServiceProcess {
    private static final List<String> RESOURCES =
            List.of(
                    "as",
                    "core",
                    "cpu",
                    "data",
                    "fsize",
                    "locks",
                    "memlock",
                    "msgqueue",
                    "nice",
                    "nofile",
                    "nproc",
                    "rss",
                    "rtprio",
                    "rttime",
                    "sigpending",
                    "stack");

    final boolean tty;
    private final boolean init;
    private final boolean stdinOpen;
    private final boolean stopsGracefully;
    private final String stopSignal;
    private final Duration gracePeriod;
    private final Map<String, Ulimit> ulimits = new TreeMap<>();

    ServiceProcess(Value keys) {
        tty = keys.get("tty").isTrue();
        init = keys.get("init").isTrue();
        stdinOpen = keys.get("stdin_open").isTrue();
        stopSignal = keys.get("stop_signal").text();
        gracePeriod = keys.get("stop_grace_period").durationOr(GracefulStop.DEFAULT.gracePeriod());
        stopsGracefully = !stopSignal.isEmpty() || keys.get("stop_grace_period").exists();
        if (!stopSignal.isEmpty() && GracefulStop.parseSignal(stopSignal).isEmpty()) {
            keys.get("stop_signal").problem("this must be a signal, such as SIGINT or 2");
        }
        keys.get("ulimits").map().forEach(this::readUlimit);
    }

    private void readUlimit(String resource, Value value) {
        Ulimit limit = new Ulimit(amount(value.orUnder("soft")), amount(value.orUnder("hard")));
        if (!RESOURCES.contains(resource)) {
            value.problem("this must be one of " + String.join(", ", RESOURCES));
        } else if (Long.compareUnsigned(limit.soft(), limit.hard()) > 0) {
            value.problem("the soft limit must not be above the hard one");
        } else {
            ulimits.put(resource, limit);
        }
    }

    private static long amount(Value value) {
        try {
            return Math.max(-1, Long.parseLong(value.text()));
        } catch (NumberFormatException e) {
            value.problem("this must be a number, or -1 for no limit");
            return 0;
        }
    }

    /// @param imageSignal the `STOPSIGNAL` of its image; empty if that has none
    EntryPoint entryPoint(String imageSignal) {
        int signal =
                GracefulStop.parseSignal(stopSignal.isEmpty() ? imageSignal : stopSignal)
                        .orElse(GracefulStop.SIGTERM);
        return new EntryPoint(
                init,
                stdinOpen,
                tty,
                new GracefulStop(signal, gracePeriod),
                stopsGracefully,
                ulimits);
    }
}
