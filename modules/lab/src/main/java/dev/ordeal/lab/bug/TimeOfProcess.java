package dev.ordeal.lab.bug;

import dev.ordeal.node.machine.Value;
import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Bytes;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Counts the time from the start of the process. With the next leader the time of the log leaps, and sessions in use end; or it stands, and idle ones do not.
final class TimeOfProcess implements Hooks {
    static final Bug BUG =
            new Bug(
                    "time-of-process",
                    "the time in the log is that of the leader's process, not that of the log",
                    "our own service: commands had the time of an earlier leadership",
                    "LogTime (thesis §6.3)",
                    List.of(Check.INVARIANTS),
                    "a change of leaders, sessions that may end",
                    TimeOfProcess::new);

    private LongSupplier nanos = () -> 0;
    private long began;

    @Override
    public LongSupplier clock(LongSupplier monotonic, LongSupplier wall) {
        nanos = monotonic;
        began = monotonic.getAsLong();
        return monotonic;
    }

    @Override
    public Bytes proposed(Bytes command, Function<String, @Nullable Value> state) {
        long passed = TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - began);
        return LoggedTimes.at(command, passed);
    }
}
