package dev.ordeal.nemesis.helper;

import static java.util.stream.Collectors.joining;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ProcessMark;
import dev.ordeal.nemesis.system.ClockReading;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.system.WallClocks;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// The wall clocks of nodes, which their helpers shift. A clock keeps its setting while its node is down. If a clock cannot be set, the
/// next [reading][#reader] fails with the reason, so that the probe of the strike reports it. Thread-safe.
public final class ShiftedClocks {
    /// A helper keeps a rate by itself, so it gets a new setting only if the old one is off by more than this.
    private static final long TOLERANCE_NANOS = 5_000_000;

    /// The helper takes the difference from the right rate in this many parts.
    private static final int DRIFT_UNITS = 1024;

    private final Map<NodeId, Clock> clocks = new ConcurrentHashMap<>();

    private record Setting(long aheadNanos, double rate, long sinceNanos) {
        long aheadNanosNow() {
            return aheadNanos + (long) ((rate - 1) * (System.nanoTime() - sinceNanos));
        }

        boolean isRight() {
            return aheadNanos == 0 && rate == 1;
        }
    }

    private static final class Clock {
        final ReentrantLock lock = new ReentrantLock();
        volatile Setting setting = new Setting(0, 1, 0);
        volatile @Nullable HelperProcess helper;
        volatile Optional<String> failure = Optional.of("it was never started");
        String marks = "";
    }

    private Clock of(NodeId node) {
        return clocks.computeIfAbsent(node, first -> new Clock());
    }

    /// Gives a node that was just started its clock.
    ///
    /// @param marks of the node's processes; none if the helper is in its container
    public void started(NodeId node, HelperProcess helper, List<ProcessMark> marks) {
        Clock clock = of(node);
        change(
                clock,
                () -> {
                    clock.helper = helper;
                    clock.marks = marks.stream().map(mark -> " " + mark.limit()).collect(joining());
                });
    }

    /// Notes why the clock of a node that was just started cannot be set.
    public void refuse(NodeId node, String reason) {
        Clock clock = of(node);
        change(
                clock,
                () -> {
                    clock.helper = null;
                    clock.failure = Optional.of(reason);
                });
    }

    /// Sets a clock this far ahead of the right time.
    ///
    /// @param rate the clock's speed from now on, as a multiple of the right one
    public void set(NodeId node, long aheadNanos, double rate) {
        Clock clock = of(node);
        Setting old = clock.setting;
        if (rate != old.rate || Math.abs(aheadNanos - old.aheadNanosNow()) > TOLERANCE_NANOS) {
            Setting wanted = new Setting(aheadNanos, rate, System.nanoTime());
            change(clock, () -> clock.setting = wanted);
        }
    }

    private static void change(Clock clock, Runnable change) {
        clock.lock.lock();
        try {
            change.run();
            HelperProcess helper = clock.helper;
            if (helper != null) {
                long drift = Math.round((clock.setting.rate - 1) * DRIFT_UNITS);
                helper.ask("clock " + clock.setting.aheadNanosNow() + " " + drift + clock.marks);
                clock.failure = Optional.empty();
            }
        } catch (IOException e) {
            clock.failure = Optional.of(String.valueOf(e.getMessage()));
        } finally {
            clock.lock.unlock();
        }
    }

    public boolean isShifted(NodeId node) {
        return !of(node).setting.isRight();
    }

    /// Asks the node itself if its system can tell the time. Otherwise the helper reads the clock in the memory of each of its processes.
    /// The right time is the helper's, since an engine in a virtual machine has a clock of its own.
    public WallClocks reader(TestedSystem system) {
        return new WallClocks() {
            @Override
            public ClockReading clock(Placement node, Duration timeout) throws IOException {
                long ahead = aheadNanos(node, timeout);
                return new ClockReading(rightNanos(helperOf(node.id())) + ahead, System.nanoTime());
            }

            @Override
            public long aheadNanos(Placement node, Duration timeout) throws IOException {
                HelperProcess helper = helperOf(node.id());
                if (system instanceof WallClocks own) {
                    long before = rightNanos(helper);
                    return own.clock(node, timeout).aheadNanos(before, rightNanos(helper));
                }
                String[] processesAndAhead = helper.ask("ahead").split(" ", 2);
                if (processesAndAhead[0].equals("0")) {
                    throw new IOException("it has no process");
                }
                return Long.parseLong(processesAndAhead[1]);
            }
        };
    }

    private HelperProcess helperOf(NodeId node) throws IOException {
        Clock clock = of(node);
        HelperProcess helper = clock.helper;
        Optional<String> failure = clock.failure;
        if (helper == null || failure.isPresent()) {
            throw new IOException("its clock cannot be set: " + failure.orElse(""));
        }
        return helper;
    }

    private static long rightNanos(HelperProcess helper) throws IOException {
        return Long.parseLong(helper.ask("time"));
    }
}
