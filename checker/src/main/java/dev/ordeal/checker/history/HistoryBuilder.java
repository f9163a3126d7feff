package dev.ordeal.checker.history;

import dev.ordeal.checker.answers.Fields;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Builds a [History] event by event. It refuses two open calls of a process, a return without a call, and time that goes
/// backwards. One thread. It must not be used after [#build].
public final class HistoryBuilder {
    static final byte OK = 0;
    static final byte FAILED = 1;
    static final byte UNKNOWN = 2;
    static final byte OBSERVED = 1 | 4;

    /// Sequence numbers with more digits remain in the text of the command.
    private static final int MAX_DIGITS = 9;

    static final int MAX_SEQUENCE = 999_999_999;

    /// The columns of a history, with an element for each operation.
    static final class Columns implements Cloneable {
        private static final int FIRST_CAPACITY = 16;

        final Values values = new Values();
        final Values names = new Values();
        final Values processes = new Values();
        final List<NemesisEvent> nemesis = new ArrayList<>();

        /// Says which model will judge it, if the reader knows that.
        Import how = Import.USUAL;

        /// Whether answers are as a client of somebody else printed them, whatever model judges them.
        boolean verbatim;

        /// Whether the times are real.
        boolean timed = true;

        /// Whether it has reads of nil without a result, because the user has said that nil means unknown.
        boolean takesNilForUnknown;

        /// The notes about what the file has, or had, and no check will see.
        final Set<String> omissions = new LinkedHashSet<>();

        long endNanos;
        int size;
        int ranks;
        int[] process = new int[FIRST_CAPACITY];
        int[] f = new int[FIRST_CAPACITY];
        int[] key = new int[FIRST_CAPACITY];
        int[] argument = new int[FIRST_CAPACITY];
        int[] result = new int[FIRST_CAPACITY];

        /// The number of a name plus one, so that 0 means none.
        int[] node = new int[FIRST_CAPACITY];

        byte[] outcome = new byte[FIRST_CAPACITY];
        long[] invoked = new long[FIRST_CAPACITY];
        long[] returned = new long[FIRST_CAPACITY];
        int[] invokeRank = new int[FIRST_CAPACITY];
        int[] returnRank = new int[FIRST_CAPACITY];

        /// Names' numbers plus one. This column and those below grow only where they have something to say.
        int[] error = new int[0];

        /// "c7-12" is kept as the name "c7" (its number plus one) and 12.
        int[] session = new int[0];

        int[] sequence = new int[0];

        /// Versions plus one, so that 0 means none.
        long[] version = new long[0];

        @Nullable Responses[] responses = new Responses[0];

        /// For an operation with an unknown outcome, the time of its completion plus one, so that 0 means that it has none.
        long[] givenUp = new long[0];

        /// The line of each invocation in its file; 0 if it is unknown.
        int[] invocationLine = new int[0];

        /// By their commands, the nodes that answered changes in place of the node that was asked first.
        final Map<String, String> answeringNodes = new HashMap<>();

        /// The operations that their file marks as final reads.
        final BitSet markedFinal = new BitSet();

        /// The line of each return in its file, until the answers are read.
        int[] line = new int[0];

        /// The other fields in the line of each return that has any, until the answers are read.
        Map<Integer, Fields> others = new HashMap<>();

        String place(int operation) {
            return operation < line.length ? "line " + line[operation] : "operation " + operation;
        }

        /// A copy of the columns that the reading of answers changes. It shares the others.
        Columns copy() {
            try {
                Columns copy = (Columns) clone();
                copy.f = Arrays.copyOf(f, size);
                copy.key = Arrays.copyOf(key, size);
                copy.argument = Arrays.copyOf(argument, size);
                copy.result = Arrays.copyOf(result, size);
                copy.outcome = Arrays.copyOf(outcome, size);
                copy.error = error.clone();
                return copy;
            } catch (CloneNotSupportedException e) {
                throw new IllegalStateException(e);
            }
        }

        void resize(int capacity) {
            process = Arrays.copyOf(process, capacity);
            f = Arrays.copyOf(f, capacity);
            key = Arrays.copyOf(key, capacity);
            argument = Arrays.copyOf(argument, capacity);
            result = Arrays.copyOf(result, capacity);
            node = Arrays.copyOf(node, capacity);
            outcome = Arrays.copyOf(outcome, capacity);
            invoked = Arrays.copyOf(invoked, capacity);
            returned = Arrays.copyOf(returned, capacity);
            invokeRank = Arrays.copyOf(invokeRank, capacity);
            returnRank = Arrays.copyOf(returnRank, capacity);
        }
    }

    final Columns columns = new Columns();
    private final List<String> notes = new ArrayList<>();

    /// Most operations have the same responses, and share them.
    private final Map<Responses, Responses> sharedResponses = new HashMap<>();

    /// The open operation of each process, plus one.
    private int[] open = new int[16];

    /// Operations that returned at the current time. Their ranks come after those of all invocations at that time.
    private final List<Integer> returning = new ArrayList<>();

    /// The number of operations that were invoked at the time of a return.
    private long touching;

    private long nowNanos = Long.MIN_VALUE;

    /// The numbers of values, for readers that do not make objects.
    public Values values() {
        return columns.values;
    }

    /// Adds a note about this history for readers of the verdict.
    public void note(String note) {
        notes.add(note);
    }

    /// Adds a note about a part of the file that was left out, although it could show a violation.
    public void noteOmission(String note) {
        note(note);
        columns.omissions.add(note);
    }

    /// Notes that the file had no times, so that event numbers replace them.
    public void untimed() {
        columns.timed = false;
    }

    /// Adds the call of an operation without an argument, such as a read. Returns the number of the operation.
    public int invoke(long timeNanos, Object process, String f, Object key) {
        return invoke(timeNanos, process, f, key, new Result.Unknown(), null, null);
    }

    /// Adds the call of an operation with an argument: a text, a number, or a record, list or map of these. Returns the number of the
    /// operation.
    public int invoke(long timeNanos, Object process, String f, Object key, Object argument) {
        return invoke(timeNanos, process, f, key, toResult(argument), null, null);
    }

    /// Adds the successful return of the process's call, without a value.
    public int ok(long timeNanos, Object process) {
        return ok(timeNanos, process, new Result.Unknown());
    }

    /// Adds the successful return of the process's call, with a value. `Absent.ABSENT`, an empty `Optional` and null all say that
    /// the key had none.
    public int returned(long timeNanos, Object process, @Nullable Object value) {
        return ok(timeNanos, process, toResult(value));
    }

    /// Adds the end of a call that certainly had no effect.
    public int fail(long timeNanos, Object process) {
        return fail(timeNanos, process, null);
    }

    /// Adds the end of a call whose outcome is unknown, as after a timeout.
    public int unknown(long timeNanos, Object process) {
        return unknown(timeNanos, process, null);
    }

    /// Values that come from Java objects have their types, so the number 5 is not taken for a text "5" that was written.
    private Result toResult(@Nullable Object value) {
        if (!columns.how.conventions().strictTypes()) {
            columns.how = columns.how.withStrictTypes(true);
        }
        return value instanceof Result result
                ? result
                : new Result.Value(PlainValues.convert(value));
    }

    /// A process calls an operation, with an argument or [Result.Unknown]. Returns the number of the operation.
    public int invoke(
            long timeNanos,
            Object process,
            String f,
            @Nullable Object key,
            Result argument,
            @Nullable String node,
            @Nullable String command) {
        int caller = columns.processes.of(process);
        int keyId = key == null ? Values.NONE : columns.values.of(key);
        int operation = invoke(timeNanos, caller, columns.names.ofText(f), keyId, number(argument));
        if (node != null) {
            columns.node[operation] = columns.names.ofText(node) + 1;
        }
        if (command != null) {
            command(operation, command);
        }
        return operation;
    }

    /// A call returned successfully.
    public int ok(long timeNanos, Object process, Result result) {
        return complete(timeNanos, process, OK, result, null);
    }

    /// A call certainly had no effect.
    public int fail(long timeNanos, Object process, @Nullable String error) {
        return complete(timeNanos, process, FAILED, new Result.Unknown(), error);
    }

    /// A compare-and-set had no effect because it found another value.
    public int mismatch(long timeNanos, Object process) {
        return mismatch(timeNanos, process, new Result.Unknown());
    }

    /// The same, with the value that it found.
    public int mismatch(long timeNanos, Object process, Result found) {
        return complete(timeNanos, process, OBSERVED, found, "mismatch");
    }

    /// A call ended with an unknown outcome. It counts as if it never returned.
    public int unknown(long timeNanos, Object process, @Nullable String error) {
        return complete(timeNanos, process, UNKNOWN, new Result.Unknown(), error);
    }

    private int complete(
            long timeNanos, Object process, byte outcome, Result result, @Nullable String error) {
        int operation = complete(timeNanos, columns.processes.of(process), outcome, number(result));
        if (error != null) {
            error(operation, columns.names.ofText(error));
        }
        return operation;
    }

    public void nemesis(NemesisEvent event) {
        advance(event.timeNanos());
        passed(event);
    }

    private int number(Result it) {
        return it instanceof Result.Value(Object value) ? columns.values.of(value) : Values.NONE;
    }

    int invoke(long timeNanos, int process, int f, int key, int argument) {
        advance(timeNanos);
        touching += returning.isEmpty() ? 0 : 1;
        if (process >= open.length) {
            open = Arrays.copyOf(open, Math.max(process + 1, open.length * 2));
        }
        int other = openOperation(process);
        if (other >= 0) {
            Object called = columns.names.get(columns.f[other]);
            throw new HistoryFormatException(
                    "process %s invokes %s while its %s, invoked at %s ns, is still open: a process has one call at a time, give each client its own number"
                            .formatted(
                                    columns.processes.get(process),
                                    columns.names.get(f),
                                    called,
                                    columns.invoked[other]));
        }
        int operation = columns.size;
        if (operation == columns.outcome.length) {
            columns.resize(operation + (operation >> 1));
        }
        columns.size++;
        open[process] = operation + 1;
        columns.process[operation] = process;
        columns.f[operation] = f;
        columns.key[operation] = key;
        columns.argument[operation] = argument;
        columns.result[operation] = Values.NONE;
        columns.outcome[operation] = UNKNOWN;
        columns.invoked[operation] = timeNanos;
        columns.returned[operation] = Operation.NEVER;
        columns.invokeRank[operation] = columns.ranks++;
        columns.returnRank[operation] = History.NEVER;
        return operation;
    }

    int complete(long timeNanos, int process, byte outcome, int result) {
        advance(timeNanos);
        int operation = openOperation(process);
        if (operation < 0) {
            throw new HistoryFormatException(
                    "process %s returns from a call that it did not make: every return needs an invoke line before it"
                            .formatted(columns.processes.get(process)));
        }
        open[process] = 0;
        columns.outcome[operation] = outcome;
        columns.result[operation] = result;
        if (outcome == OK && columns.values.isFalse(result) && comparesNoBooleans(operation)) {
            columns.outcome[operation] = OBSERVED;
            columns.result[operation] = Values.NONE;
            error(operation, columns.names.ofText("mismatch"));
        }
        if (outcome != UNKNOWN) {
            columns.returned[operation] = timeNanos;
            returning.add(operation);
        } else {
            giveUp(operation, timeNanos);
        }
        return operation;
    }

    /// Sets the time at which the client stopped waiting for an operation whose outcome is unknown.
    ///
    /// @param timeNanos [Operation#NEVER] if it never did
    void giveUp(int operation, long timeNanos) {
        if (operation >= columns.givenUp.length) {
            columns.givenUp = Arrays.copyOf(columns.givenUp, columns.outcome.length);
        }
        columns.givenUp[operation] = timeNanos == Operation.NEVER ? 0 : timeNanos + 1;
    }

    /// Whether an operation is a compare-and-set for which the answer `false` is no value: it found another one.
    private boolean comparesNoBooleans(int operation) {
        return "cas".equals(columns.names.get(columns.f[operation]))
                && columns.argument[operation] != Values.NONE
                && columns.values.get(columns.argument[operation]) instanceof List<?> pair
                && pair.stream().noneMatch(Boolean.class::isInstance);
    }

    /// Notes that the times are too coarse, if they are.
    void noteCoarseTimes() {
        if (columns.timed && touching > 1 && touching * 4 >= columns.size) {
            note(
                    "%s of %s operations began at the very time at which another one had returned, and were taken to overlap with it: the times are too coarse to order them. Without times, the order of lines counts"
                            .formatted(touching, columns.size));
        }
    }

    /// The open operation of a process, or -1.
    int openOperation(int process) {
        return process < open.length ? open[process] - 1 : -1;
    }

    void error(int operation, int name) {
        if (operation >= columns.error.length) {
            columns.error = Arrays.copyOf(columns.error, columns.outcome.length);
        }
        columns.error[operation] = name + 1;
    }

    void line(int operation, long line) {
        if (operation >= columns.line.length) {
            columns.line = Arrays.copyOf(columns.line, columns.outcome.length);
        }
        columns.line[operation] = (int) line;
    }

    void invocationLine(int operation, long line) {
        if (operation >= columns.invocationLine.length) {
            columns.invocationLine = Arrays.copyOf(columns.invocationLine, columns.outcome.length);
        }
        columns.invocationLine[operation] = (int) line;
    }

    /// Sets the version of an operation ([History#version]).
    public void version(int operation, long version) {
        if (operation >= columns.version.length) {
            columns.version = Arrays.copyOf(columns.version, columns.outcome.length);
        }
        columns.version[operation] = version + 1;
    }

    void responses(int operation, Responses responses) {
        if (responses.equals(Responses.NONE)) {
            return;
        }
        if (operation >= columns.responses.length) {
            columns.responses = Arrays.copyOf(columns.responses, columns.outcome.length);
        }
        columns.responses[operation] = sharedResponses.computeIfAbsent(responses, first -> first);
    }

    void command(int operation, String command) {
        int dash = command.lastIndexOf('-');
        int digits = command.length() - dash - 1;
        boolean numbered = dash > 0 && digits > 0 && digits <= MAX_DIGITS;
        int sequence = 0;
        for (int i = dash + 1; numbered && i < command.length(); i++) {
            char c = command.charAt(i);
            numbered = c >= '0' && c <= '9' && (c != '0' || digits == 1 || i > dash + 1);
            sequence = sequence * 10 + (c - '0');
        }
        command(
                operation,
                numbered ? command.substring(0, dash) : command,
                numbered ? sequence : -1);
    }

    /// The same for a command in two parts, as the simulator has millions; without a number its sequence is -1.
    void command(int operation, String name, int sequence) {
        if (operation >= columns.session.length) {
            columns.session = Arrays.copyOf(columns.session, columns.outcome.length);
            columns.sequence = Arrays.copyOf(columns.sequence, columns.outcome.length);
        }
        columns.session[operation] = columns.names.ofText(name) + 1;
        columns.sequence[operation] = sequence;
    }

    private void advance(long timeNanos) {
        if (timeNanos < nowNanos) {
            throw new HistoryFormatException(
                    "time goes backwards, from %s to %s ns: lines must be in the order of time, or be put into it with --sort"
                            .formatted(nowNanos, timeNanos));
        }
        if (timeNanos > nowNanos) {
            separate();
            nowNanos = timeNanos;
        }
    }

    /// Adds an event of a history that is copied, whose time may have passed.
    void passed(NemesisEvent event) {
        columns.nemesis.add(event);
        AnsweredElsewhere.of(event)
                .ifPresent(answer -> columns.answeringNodes.put(answer.command(), answer.node()));
    }

    /// Says that what returned now did so before whatever is invoked next, even at the same time.
    void separate() {
        for (int operation : returning) {
            columns.returnRank[operation] = columns.ranks++;
        }
        returning.clear();
    }

    /// The finished history. Calls that are still open have an unknown outcome.
    public History build() {
        separate();
        Doubts doubts = Answers.read(this);
        columns.line = new int[0];
        forgetReturns();
        Spellings.unify(columns).forEach(this::note);
        if (columns.how.model().equals("semaphore") && Permits.replaceTokens(columns)) {
            noteOmission(
                    "a release names the token of an acquire, and returns its permits; the tokens themselves were not checked");
        }
        if (columns.how.model().endsWith("lock")) {
            Owners.name(columns);
        }
        return Drains.asDequeues(finished(Math.max(0, nowNanos))).with(doubts);
    }

    /// The history with its answers as they were recorded.
    History snapshot() {
        return new History(
                columns.copy(), notes, columns.invokeRank, columns.returnRank, Doubts.NONE);
    }

    /// Takes the ranks from the returns of operations whose outcome turned out to be unknown.
    private void forgetReturns() {
        int[] gone =
                IntStream.range(0, columns.size)
                        .filter(i -> columns.outcome[i] == UNKNOWN)
                        .map(i -> columns.returnRank[i])
                        .filter(rank -> rank != History.NEVER)
                        .sorted()
                        .toArray();
        if (gone.length == 0) {
            return;
        }
        // A snapshot shares the old arrays.
        columns.resize(columns.size);
        for (int i = 0; i < columns.size; i++) {
            columns.invokeRank[i] += Arrays.binarySearch(gone, columns.invokeRank[i]) + 1;
            if (columns.outcome[i] == UNKNOWN) {
                if (columns.returned[i] != Operation.NEVER) {
                    giveUp(i, columns.returned[i]);
                }
                columns.returned[i] = Operation.NEVER;
                columns.returnRank[i] = History.NEVER;
            } else {
                // The search answers minus one, less the number of smaller ranks.
                columns.returnRank[i] += Arrays.binarySearch(gone, columns.returnRank[i]) + 1;
            }
        }
        columns.ranks -= gone.length;
    }

    History finished(long endNanos) {
        separate();
        // A short history uses little of its first arrays.
        if (columns.size > Columns.FIRST_CAPACITY) {
            columns.resize(columns.size);
        }
        columns.endNanos = endNanos;
        return new History(columns, notes, columns.invokeRank, columns.returnRank, Doubts.NONE);
    }
}
