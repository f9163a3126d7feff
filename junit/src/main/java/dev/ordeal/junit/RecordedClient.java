package dev.ordeal.junit;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryLog;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Result;
import dev.ordeal.junit.Recorder.Event;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A client whose calls are recorded. For one thread at a time.
///
/// If a call throws, its outcome is unknown, unless the exception is one of those that [had no effect][Recorder#noEffect]. A
/// time-out is never a failure. Errors, such as those of assertions, are thrown on.
public final class RecordedClient {
    /// A call with a result.
    @FunctionalInterface
    public interface Call<T> {
        @Nullable T call() throws Exception;
    }

    /// A call without a result.
    @FunctionalInterface
    public interface Action {
        void run() throws Exception;
    }

    private final Recorder recorder;
    private final List<Event> events;
    private final RandomGenerator random;
    private final RandomGenerator timing;
    private long process;

    private long lastCallNanos;

    /// The number of its calls that have thrown.
    long failures;

    RecordedClient(Recorder recorder, List<Event> events, long seed) {
        this.recorder = recorder;
        this.events = events;
        this.random = new SplittableRandom(seed);
        this.timing = new SplittableRandom(~seed);
        this.process = recorder.processes.getAndIncrement();
    }

    /// The random numbers of this client, from the seed.
    public RandomGenerator random() {
        return random;
    }

    /// A text that nobody wrote before. Unique values show which write a read saw.
    public String fresh() {
        return "v" + recorder.values.incrementAndGet();
    }

    /// One of the names `k1`, `k2`, … `kN`.
    public String key(int keys) {
        return "k" + (1 + random.nextInt(keys));
    }

    /// Chooses one of these actions, by the seed, and runs it.
    public void oneOf(Action... actions) throws Exception {
        actions[random.nextInt(actions.length)].run();
    }

    /// Reads a register, a counter, a list or a set.
    public <T> Answer<T> read(Object key, Call<T> call) {
        return call("read", key, null, call);
    }

    /// Writes a register.
    public Answer<Void> write(Object key, @Nullable Object value, Action action) {
        return act("write", key, value, action);
    }

    /// Replaces the value of a register if it is the expected one.
    ///
    /// @param call returns whether it replaced the value
    public Answer<Boolean> cas(
            Object key, @Nullable Object expected, @Nullable Object value, Call<Boolean> call) {
        Result change = value(Arrays.asList(expected, value));
        Call<Boolean> met = () -> Boolean.TRUE.equals(call.call());
        return call("cas", key, change, met, it -> it ? new Result.Unknown() : null);
    }

    /// Adds to a counter.
    public Answer<Void> increment(Object key, long by, Action action) {
        return act("increment", key, by, action);
    }

    /// Appends to a list.
    public Answer<Void> append(Object key, Object element, Action action) {
        return act("append", key, element, action);
    }

    /// Adds to a set.
    public Answer<Void> add(Object key, Object element, Action action) {
        return act("add", key, element, action);
    }

    /// Enqueues an element.
    public Answer<Void> enqueue(Object key, Object element, Action action) {
        return act("enqueue", key, element, action);
    }

    /// Dequeues an element; null: the queue was empty.
    public <T> Answer<T> dequeue(Object key, Call<T> call) {
        return call("dequeue", key, null, call);
    }

    /// Any operation of a model, by its name, with a result.
    ///
    /// @param argument null: there is none
    public <T> Answer<T> call(
            String f, @Nullable Object key, @Nullable Object argument, Call<T> call) {
        Result given = argument == null ? new Result.Unknown() : value(argument);
        return call(f, key, given, call, RecordedClient::value);
    }

    /// The same for an operation without a result.
    public Answer<Void> act(
            String f, @Nullable Object key, @Nullable Object argument, Action action) {
        Call<Void> call =
                () -> {
                    action.run();
                    return null;
                };
        return call(f, key, value(argument), call, nothing -> new Result.Unknown());
    }

    private static Result value(@Nullable Object value) {
        return new Result.Value(Plain.of(value));
    }

    private void record(long nanos, Consumer<HistoryLog> line) {
        events.add(new Recorder.Event(nanos, line));
    }

    /// @param seen the result that the response shows; null if the condition of the operation was not met
    private <T> Answer<T> call(
            String f,
            @Nullable Object key,
            Result argument,
            Call<T> call,
            Function<T, @Nullable Result> seen) {
        Object name = Plain.of(key);
        long caller = process;
        // Every second call begins in the middle of another one, if that takes as long as the last.
        recorder.meeting.arrive(timing.nextBoolean() ? timing.nextLong(lastCallNanos + 1) : 0);
        long began = recorder.nanos();
        record(began, log -> log.invoke(began, caller, f, name, argument, null, null, 0));
        T value;
        try {
            value = call.call();
        } catch (Exception e) {
            return thrown(f, name, e, began);
        } catch (Error e) {
            var _ = thrown(f, name, e, began);
            throw e;
        }
        long now = recorder.nanos();
        lastCallNanos = now - began;
        Result result;
        try {
            result = seen.apply(value);
        } catch (IllegalArgumentException e) {
            // The test is wrong, and not the system.
            var _ = thrown(f, name, e, began);
            throw e;
        }
        recorder.succeeded.incrementAndGet();
        record(
                now,
                result == null
                        ? log -> log.mismatch(now, caller, f, name, History.NO_VERSION)
                        : log -> log.ok(now, caller, f, name, result, History.NO_VERSION));
        OwnClients watcher = recorder.watcher;
        if (watcher != null && result != null) {
            Object given = argument instanceof Result.Value(var plain) ? plain : null;
            watcher.noteServed(f, Operation.reads(f, given), began);
        }
        return new Answer.Ok<>(value);
    }

    private <T> Answer<T> thrown(String f, @Nullable Object key, Throwable thrown, long began) {
        long now = recorder.nanos();
        lastCallNanos = now - began;
        long caller = process;
        failures++;
        recorder.thrown(thrown);
        if (thrown instanceof InterruptedException) {
            Thread.currentThread().interrupt();
        }
        String error = Recorder.error(thrown);
        if (recorder.hadNoEffect(thrown)) {
            record(now, log -> log.fail(now, caller, f, key, error));
            return new Answer.Failed<>(error);
        }
        record(now, log -> log.info(now, caller, f, key, error));
        // The process remains in that call for ever.
        process = recorder.processes.getAndIncrement();
        return new Answer.Unknown<>(thrown);
    }
}
