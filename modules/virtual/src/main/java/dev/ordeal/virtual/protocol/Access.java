package dev.ordeal.virtual.protocol;

import java.io.Serializable;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/// What a call may read and write on its server, and when that takes effect.
///
/// @param reads and `writes`: tables, collections, queues, or keys without their ids, in alphabetical order. A commit has all the writes of
///     its transaction
/// @param transaction unique in the run; 0 outside a transaction
/// @param commits whether this call makes a change visible to others. A write within a transaction does not, and neither does the commit of
///     a transaction that has only read
public record Access(
        CallEffect effect,
        List<String> reads,
        List<String> writes,
        int transaction,
        boolean commits)
        implements Serializable {
    /// Stands for data that the call does not name, such as the tables of a stored procedure.
    public static final String ANY = "*";

    public static final Access NONE = of(CallEffect.NONE);

    /// Of a call that is encrypted, or that no decoder understands.
    public static final Access UNKNOWN = of(CallEffect.WRITE, ANY);

    public Access {
        reads = List.copyOf(new TreeSet<>(reads));
        writes = List.copyOf(new TreeSet<>(writes));
    }

    /// Outside a transaction. A write may also read its data, as `INCR` does.
    static Access of(CallEffect effect, String... data) {
        boolean writes = effect == CallEffect.WRITE || effect == CallEffect.PUBLISH;
        return new Access(
                effect,
                effect == CallEffect.PUBLISH ? List.of() : List.of(data),
                writes ? List.of(data) : List.of(),
                0,
                writes);
    }

    /// Both as one call: two statements of a query, or two commands of a pipeline.
    public Access and(Access next) {
        return new Access(
                effect.compareTo(next.effect) < 0 ? next.effect : effect,
                Stream.concat(reads.stream(), next.reads.stream()).toList(),
                Stream.concat(writes.stream(), next.writes.stream()).toList(),
                transaction == 0 ? next.transaction : transaction,
                commits || next.commits);
    }

    public boolean mayWrite() {
        return !writes.isEmpty();
    }

    /// Whether it may change what another call to the same server reads or writes.
    public boolean affects(Access other) {
        return mayWrite()
                && Stream.concat(other.reads.stream(), other.writes.stream())
                        .anyMatch(data ->
                                data.equals(ANY) || writes.contains(ANY) || writes.contains(data));
    }
}
