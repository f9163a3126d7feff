package dev.ordeal.checker.history;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The operations of clients with their responses, and the nemesis events. It is immutable and columnar: arrays of numbers, about
/// 60 bytes for each operation plus its values, so that ten million operations fit into 2 GiB.
///
/// Operations are numbered by their invocation. All events (invocations and returns) have *ranks*, 0, 1, 2 …, in the order
/// of time; at equal times invocations come first, so that touching intervals are concurrent, which can only excuse.
/// `a` precedes `b` exactly when `returnRank(a) < invokeRank(b)`. An operation whose outcome is unknown never returns.
///
/// Methods with `Id` in their names return numbers in [#values] for the engines; [#operation] is for people.
public final class History {
    /// The return rank of an operation that may still take effect.
    public static final int NEVER = Integer.MAX_VALUE;

    /// The version of an operation without one.
    public static final long NO_VERSION = -1;

    private static final List<Outcome> OUTCOMES = List.of(Outcome.values());

    final HistoryBuilder.Columns columns;
    private final List<String> notes;
    private final int[] invokeRank;
    private final int[] returnRank;
    private final Doubts doubts;

    /// Built on first use. Threads that race build equal ones.
    private volatile @Nullable KeyIndex keyIndex;

    History(
            HistoryBuilder.Columns columns,
            List<String> notes,
            int[] invokeRank,
            int[] returnRank,
            Doubts doubts) {
        this.columns = columns;
        this.notes = List.copyOf(notes);
        this.invokeRank = invokeRank;
        this.returnRank = returnRank;
        this.doubts = doubts;
    }

    /// What the reading of its answers left open.
    public Doubts doubts() {
        return doubts;
    }

    History with(Doubts others) {
        return new History(columns, notes, invokeRank, returnRank, others);
    }

    /// The same for clients whose clocks may differ by this much. An operation came before another one only if it returned so much
    /// earlier that no difference between the clocks explains it. That also holds for the operations of one client.
    public History withClockSkew(long nanos) {
        if (!timed()) {
            throw new HistoryFormatException(
                    "has no times, so clock skew cannot be taken into account");
        }
        int[] invocations = new int[size()];
        int[] returns = new int[size()];
        Arrays.fill(returns, NEVER);
        int rank = 0;
        int next = 0;
        int[] operationAt = operationByRank();
        for (int at = 0; at < operationAt.length; at++) {
            int i = operationAt[at];
            if (at == returnRank(i)) {
                while (next < size() && invokedNanos(next) - returnedNanos(i) <= nanos) {
                    invocations[next++] = rank++;
                }
                returns[i] = rank++;
            }
        }
        while (next < size()) {
            invocations[next++] = rank++;
        }
        List<String> all = new ArrayList<>(notes);
        all.add(
                "operations count as concurrent if the clocks of their clients may explain the order");
        return new History(
                columns,
                all,
                invocations,
                returns,
                doubts.after(other -> other.withClockSkew(nanos)));
    }

    /// The same without the notes on how it was read.
    public History withoutNotes() {
        return new History(columns, List.of(), invokeRank, returnRank, doubts);
    }

    /// The same with one more note.
    History noted(String note) {
        List<String> all = new ArrayList<>(notes);
        all.add(note);
        return new History(columns, all, invokeRank, returnRank, doubts);
    }

    /// The operation that begins or ends at each rank.
    public int[] operationByRank() {
        int[] operationAt = new int[ranks()];
        for (int i = 0; i < size(); i++) {
            operationAt[invokeRank(i)] = i;
            if (returnRank(i) != NEVER) {
                operationAt[returnRank(i)] = i;
            }
        }
        return operationAt;
    }

    public int size() {
        return columns.size;
    }

    /// The same without some kinds of operation, which then never happened.
    public History without(Collection<String> kinds) {
        HistoryCopy copy = new HistoryCopy(this);
        int[] operationAt = operationByRank();
        int left = 0;
        for (int rank = 0; rank < operationAt.length; rank++) {
            int i = operationAt[rank];
            if (!kinds.contains(f(i))) {
                copy.event(rank, i);
            } else if (rank == invokeRank(i)) {
                left++;
            }
        }
        return copy.finished(
                        "%s operations were left out: %s".formatted(left, String.join(", ", kinds)))
                .with(doubts.without(kinds).after(other -> other.without(kinds)));
    }

    public Operation operation(int i) {
        return new Operation(
                i,
                process(i),
                f(i),
                key(i),
                argument(i),
                known(resultId(i)),
                outcome(i),
                invokedNanos(i),
                returnedNanos(i),
                error(i),
                node(i),
                command(i));
    }

    Result known(int number) {
        return number == Values.NONE ? new Result.Unknown() : new Result.Value(value(number));
    }

    /// All operations as views, which are created on demand.
    public List<Operation> operations() {
        return new Views();
    }

    private final class Views extends AbstractList<Operation> implements RandomAccess {
        @Override
        public Operation get(int index) {
            return operation(index);
        }

        @Override
        public int size() {
            return History.this.size();
        }
    }

    /// The nemesis events, in the order of time.
    public List<NemesisEvent> nemesis() {
        return Collections.unmodifiableList(columns.nemesis);
    }

    /// The nemesis events of one kind, in the order of time.
    public <E extends NemesisEvent> Stream<E> nemesis(Class<E> kind) {
        return columns.nemesis.stream().filter(kind::isInstance).map(kind::cast);
    }

    /// Whether the recorded run came to its end.
    public boolean hasEnded() {
        return nemesis(NemesisEvent.PhaseEntered.class).anyMatch(it -> it.phase() == RunPhase.END);
    }

    /// Whether it has reads of nil, which the user has asked to take as reads of any value.
    public boolean takesNilForUnknown() {
        return columns.takesNilForUnknown;
    }

    /// Those of its [#notes] that name a part of its file which no check sees, such as a last line that is cut off.
    public List<String> omissions() {
        return List.copyOf(columns.omissions);
    }

    /// Notes about how this history was read: a torn last line, options that were used.
    public List<String> notes() {
        return notes;
    }

    /// Whether the times are real. If the file had none, a time is the number of the event.
    public boolean timed() {
        return columns.timed;
    }

    /// Whether it was read with [Import.Conventions#strictTypes].
    public boolean hasStrictTypes() {
        return columns.how.conventions().strictTypes();
    }

    public long endNanos() {
        return columns.endNanos;
    }

    public String process(int i) {
        return String.valueOf(columns.processes.get(columns.process[i]));
    }

    /// The process as a number from 0.
    public int processId(int i) {
        return columns.process[i];
    }

    public String f(int i) {
        return String.valueOf(columns.names.get(columns.f[i]));
    }

    /// The kind of operation as a number into [#names].
    public int fId(int i) {
        return columns.f[i];
    }

    /// The object of an operation, or null if the history has only one.
    public @Nullable Object key(int i) {
        return value(columns.key[i]);
    }

    /// The argument of an operation; null if it is absent or there was none.
    public @Nullable Object argument(int i) {
        return value(columns.argument[i]);
    }

    /// The value with this number; null if it is absent or there is none.
    @Nullable Object value(int number) {
        return number == Values.NONE ? null : columns.values.get(number);
    }

    public int keyId(int i) {
        return columns.key[i];
    }

    /// The numbers of all keys that operations have, ascending, with [Values#NONE] if some have none.
    public IntStream keyIds() {
        return keyIndex().keyIds();
    }

    /// The indexes of the operations on a key, ascending. Only the first call passes over the whole history.
    public IntStream operationsOnKey(int keyId) {
        return keyIndex().operationsOn(keyId);
    }

    private KeyIndex keyIndex() {
        KeyIndex index = keyIndex;
        if (index == null) {
            index = new KeyIndex(this);
            keyIndex = index;
        }
        return index;
    }

    /// As [Operation#reads], without decoding an argument that cannot matter.
    public boolean onlyReads(int i) {
        return Operation.reads(f(i), values().isList(argumentId(i)) ? argument(i) : null);
    }

    public int argumentId(int i) {
        return columns.argument[i];
    }

    public int resultId(int i) {
        return columns.result[i];
    }

    public Outcome outcome(int i) {
        return OUTCOMES.get(columns.outcome[i] & 3);
    }

    /// Whether a failed operation was an observation: a compare-and-set that found another value.
    public boolean observed(int i) {
        return columns.outcome[i] == HistoryBuilder.OBSERVED;
    }

    /// Whether its file marks it as a final read, as Jepsen's `:final? true` does.
    public boolean isMarkedFinal(int i) {
        return columns.markedFinal.get(i);
    }

    public long invokedNanos(int i) {
        return columns.invoked[i];
    }

    public long returnedNanos(int i) {
        return columns.returned[i];
    }

    /// When an operation returned or, if it never did, when it was invoked.
    public long lastNanos(int i) {
        return returnedNanos(i) == Operation.NEVER ? invokedNanos(i) : returnedNanos(i);
    }

    public int invokeRank(int i) {
        return invokeRank[i];
    }

    public int returnRank(int i) {
        return returnRank[i];
    }

    /// The number of invocations and returns; every rank except [#NEVER] is smaller.
    public int ranks() {
        return columns.ranks;
    }

    public @Nullable String error(int i) {
        return i < columns.error.length ? name(columns.error[i] - 1) : null;
    }

    /// How the application responded; [Responses#NONE] if the history does not say.
    public Responses responses(int i) {
        return i < columns.responses.length
                ? Objects.requireNonNullElse(columns.responses[i], Responses.NONE)
                : Responses.NONE;
    }

    /// As [#lastNanos], but an unknown operation with [#responses] ends when its client gave up.
    public long endedNanos(int i) {
        boolean hasEnd =
                !responses(i).equals(Responses.NONE) && completedNanos(i) != Operation.NEVER;
        return hasEnd ? completedNanos(i) : lastNanos(i);
    }

    /// The time of an operation's completion, also if its outcome is unknown and it may take effect later. It is [Operation#NEVER]
    /// only if the history has no completion for it.
    public long completedNanos(int i) {
        boolean wasGivenUp = i < columns.givenUp.length && columns.givenUp[i] != 0;
        return wasGivenUp ? columns.givenUp[i] - 1 : returnedNanos(i);
    }

    /// The line of the file that has the invocation of an operation, from 1; 0 if it is unknown.
    public int invocationLine(int i) {
        return i < columns.invocationLine.length ? columns.invocationLine[i] : 0;
    }

    public ErrorKind errorKind(int i) {
        ErrorKind stated = responses(i).errorKind();
        return stated == null ? ErrorKind.ofError(error(i)) : stated;
    }

    public @Nullable String node(int i) {
        return name(columns.node[i] - 1);
    }

    /// The node whose answer gave an operation its outcome. It is the [#node] that was asked first, unless the history says that the
    /// operation was [answered elsewhere][AnsweredElsewhere].
    public @Nullable String answeringNode(int i) {
        return columns.answeringNodes.isEmpty()
                ? node(i)
                : columns.answeringNodes.getOrDefault(command(i), node(i));
    }

    public @Nullable String command(int i) {
        if (i >= columns.session.length || columns.session[i] == 0) {
            return null;
        }
        String session = String.valueOf(name(columns.session[i] - 1));
        return columns.sequence[i] < 0 ? session : session + "-" + columns.sequence[i];
    }

    /// The position of the operation in the system's own order of changes, as the system reported it: for a change its own
    /// position, and for an operation that only reads (a read, a compare-and-set that did not match) that of the last change that
    /// it saw. For a Raft service it is the log index, for etcd the revision; [#NO_VERSION] if it is unknown. It is a claim of the
    /// tested system, and must be verified before it is used.
    public long version(int i) {
        return i < columns.version.length ? columns.version[i] - 1 : NO_VERSION;
    }

    private @Nullable String name(int number) {
        return number < 0 ? null : String.valueOf(columns.names.get(number));
    }

    /// All values, keys, arguments and results by number.
    public Values values() {
        return columns.values;
    }

    /// Kinds of operation, nodes and errors by number.
    public Values names() {
        return columns.names;
    }

    /// When the run entered a phase; [Long#MAX_VALUE] if it never did.
    public long enteredNanos(RunPhase phase) {
        return nemesis(NemesisEvent.PhaseEntered.class)
                .filter(entered -> entered.phase() == phase)
                .mapToLong(NemesisEvent.PhaseEntered::timeNanos)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }
}
