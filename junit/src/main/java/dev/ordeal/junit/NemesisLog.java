package dev.ordeal.junit;

import dev.ordeal.checker.history.HistoryLog;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Result;
import org.jspecify.annotations.Nullable;

/// Adds the events of a runner to the calls that a test has recorded. That runner sends no operations of its own.
record NemesisLog(Recorder recorder) implements HistoryLog {
    @Override
    public void nemesis(NemesisEvent event) {
        recorder.nemesis(event);
    }

    @Override
    public void invoke(
            long timeNanos,
            long process,
            String f,
            @Nullable Object key,
            Result argument,
            @Nullable String node,
            @Nullable String session,
            long sequence) {
        throw refuse(f);
    }

    @Override
    public void ok(
            long nanos, long process, String f, @Nullable Object key, Result result, long version) {
        throw refuse(f);
    }

    @Override
    public void mismatch(
            long timeNanos, long process, String f, @Nullable Object key, long version) {
        throw refuse(f);
    }

    @Override
    public void fail(long timeNanos, long process, String f, @Nullable Object key, String error) {
        throw refuse(f);
    }

    @Override
    public void info(long timeNanos, long process, String f, @Nullable Object key, String error) {
        throw refuse(f);
    }

    private static IllegalStateException refuse(String f) {
        return new IllegalStateException("the runner sent " + f + " beside the test's own clients");
    }
}
