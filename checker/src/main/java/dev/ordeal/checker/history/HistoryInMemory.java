package dev.ordeal.checker.history;

import org.jspecify.annotations.Nullable;

/// A history that is recorded and judged in the same process. It is equal to one that [HistoryWriter] wrote and a reader read.
public final class HistoryInMemory implements HistoryLog {
    private final HistoryBuilder builder = new HistoryBuilder();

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
        int operation = builder.invoke(timeNanos, process, f, key, argument, node, null);
        boolean hasNumber = sequence >= 0 && sequence <= HistoryBuilder.MAX_SEQUENCE;
        if (session != null && !session.isEmpty() && hasNumber) {
            builder.command(operation, session, (int) sequence);
        } else if (session != null) {
            builder.command(operation, session + "-" + sequence);
        }
    }

    @Override
    public void responded(long timeNanos, long process, Responses responses) {
        builder.responses(builder.openOperation(builder.columns.processes.of(process)), responses);
    }

    @Override
    public void ok(
            long nanos, long process, String f, @Nullable Object key, Result result, long version) {
        builder.version(builder.ok(nanos, process, result), version);
    }

    @Override
    public void mismatch(
            long timeNanos, long process, String f, @Nullable Object key, long version) {
        builder.version(builder.mismatch(timeNanos, process), version);
    }

    @Override
    public void fail(long timeNanos, long process, String f, @Nullable Object key, String error) {
        builder.fail(timeNanos, process, error);
    }

    @Override
    public void info(long timeNanos, long process, String f, @Nullable Object key, String error) {
        builder.unknown(timeNanos, process, error);
    }

    @Override
    public void nemesis(NemesisEvent event) {
        builder.nemesis(event);
    }

    /// The recorded history. Called once, at the end.
    public History history() {
        return builder.build();
    }

    /// The same as [Histories#readWrittenExactly] reads it.
    public History exactHistory() {
        builder.columns.how = builder.columns.how.withStrictTypes(true);
        return builder.build();
    }
}
