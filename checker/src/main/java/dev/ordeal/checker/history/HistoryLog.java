package dev.ordeal.checker.history;

import org.jspecify.annotations.Nullable;

/// Receives the history of a run, for a file ([HistoryWriter]) or in memory ([HistoryInMemory]). One thread. Times must not decrease.
/// Values may be null (absent), Boolean, numbers, text, lists and maps of these.
public interface HistoryLog {
    /// A call begins.
    ///
    /// @param argument its value, or [Result.Unknown] if there is none, as for a read
    /// @param session of the command that the system commits for it; null if it commits none
    /// @param sequence of that command in its session
    void invoke(
            long timeNanos,
            long process,
            String f,
            @Nullable Object key,
            Result argument,
            @Nullable String node,
            @Nullable String session,
            long sequence);

    /// Says how the application responded to the open call of a process. The completion of that call, at the same time, must be the next event.
    default void responded(long timeNanos, long process, Responses responses) {}

    /// A call succeeded, with a version ([History#version]).
    void ok(long nanos, long process, String f, @Nullable Object key, Result result, long version);

    /// A compare-and-set found another value, with a version.
    void mismatch(long timeNanos, long process, String f, @Nullable Object key, long version);

    /// A call certainly had no effect. The error `mismatch` says that a compare-and-set found another value.
    void fail(long timeNanos, long process, String f, @Nullable Object key, String error);

    /// The outcome of a call is unknown. Its process number must not be used again.
    void info(long timeNanos, long process, String f, @Nullable Object key, String error);

    void nemesis(NemesisEvent event);
}
