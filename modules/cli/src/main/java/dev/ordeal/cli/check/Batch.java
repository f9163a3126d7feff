package dev.ordeal.cli.check;

import static java.util.Comparator.comparingLong;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.cli.terminal.Interrupt;
import dev.ordeal.cli.terminal.Output;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Judges many inputs: first the small ones in parallel, then the large ones one after the other, because of the heap. Only after a second
/// it shows progress and handles Ctrl-C: installing a signal handler takes as long as judging a small history.
final class Batch<R> implements AutoCloseable {
    private static final long FIRST_NANOS = 1_000_000_000;
    private static final long NEXT_NANOS = 250_000_000;

    private final List<Input> inputs;
    private final Function<Input, R> judge;
    private final Function<Input, R> leftOut;
    private final PrintWriter err;
    private final boolean watched;
    private final int cores = Runtime.getRuntime().availableProcessors();
    private final ExecutorService pool = Executors.newFixedThreadPool(cores);
    private final Map<Thread, String> working = new ConcurrentHashMap<>();
    private final AtomicInteger done = new AtomicInteger();
    private final long startNanos = System.nanoTime();

    private long nextNanos = startNanos + FIRST_NANOS;
    private @Nullable Interrupt interrupt;
    private volatile boolean stopped;

    /// @param leftOut makes the result of an input that had not begun when [#stop] was called
    Batch(
            List<Input> inputs,
            Function<Input, R> judge,
            Function<Input, R> leftOut,
            PrintWriter err,
            boolean watched) {
        this.inputs = inputs;
        this.judge = judge;
        this.leftOut = leftOut;
        this.err = err;
        this.watched = watched;
    }

    List<R> judge() {
        Map<Input, Future<R>> judged = new HashMap<>();
        for (Input input : inputs.stream().sorted(comparingLong(Input::bytes)).toList()) {
            if (input.large()) {
                judged.values().forEach(this::result);
            }
            judged.put(input, pool.submit(() -> judge(input)));
        }
        return inputs.stream().map(it -> result(requireNonNull(judged.get(it)))).toList();
    }

    private R judge(Input input) {
        working.put(Thread.currentThread(), input.path().toString());
        try {
            return stopped ? leftOut.apply(input) : judge.apply(input);
        } finally {
            working.remove(Thread.currentThread());
            done.incrementAndGet();
        }
    }

    private R result(Future<R> judged) {
        while (true) {
            try {
                return judged.get(nextNanos - System.nanoTime(), NANOSECONDS);
            } catch (TimeoutException e) {
                nextNanos = System.nanoTime() + NEXT_NANOS;
                if (interrupt == null) {
                    interrupt = Interrupt.stopping(" the checker", this::stop, err);
                }
                say(progress());
            } catch (ExecutionException | InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /// Interrupts the current inputs, and leaves out the rest. Any thread may call it.
    void stop() {
        stopped = true;
        working.keySet().forEach(Thread::interrupt);
    }

    private String progress() {
        String now = String.join(", ", new TreeSet<>(working.values()));
        long seconds = (System.nanoTime() - startNanos) / 1_000_000_000;
        String counts = "%s of %s checked, %s s".formatted(done.get(), inputs.size(), seconds);
        String line = Printable.line(now.isEmpty() ? counts : counts + ": " + now);
        return line.length() < 80 ? line : line.substring(0, 78) + "…";
    }

    private void say(String text) {
        if (watched) {
            Output.eraseLine(err);
            err.print(text);
            err.flush();
        }
    }

    @Override
    public void close() {
        pool.shutdown();
        if (interrupt != null) {
            interrupt.close();
            say("");
        }
    }
}
