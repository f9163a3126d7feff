package dev.ordeal.nemesis.cluster;

import dev.ordeal.nemesis.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/// The threads of a live cluster: one for changes, and one for each question to a node. Results return to the scheduler's thread.
public final class Workers implements AutoCloseable {
    private final Scheduler scheduler;
    private final ExecutorService changes;
    private final ExecutorService questions;

    public Workers(Scheduler scheduler) {
        this.scheduler = scheduler;
        ThreadFactory threads = RunThreads.of(scheduler, Thread.ofVirtual().name("cluster"));
        this.changes = Executors.newSingleThreadExecutor(threads);
        this.questions = Executors.newThreadPerTaskExecutor(threads);
    }

    public interface Task {
        void run() throws Exception;
    }

    public CompletableFuture<Void> change(Task work) {
        return run(changes, work);
    }

    public <T> CompletableFuture<T> changeWithResult(Callable<T> work) {
        return on(changes, work);
    }

    /// Waits for something beside the changes, so that they go on.
    public CompletableFuture<Void> await(Task wait) {
        return run(questions, wait);
    }

    public CompletableFuture<Void> run(ExecutorService threads, Task work) {
        return on(
                threads,
                () -> {
                    work.run();
                    return null;
                });
    }

    public <T> CompletableFuture<T> ask(Callable<T> question) {
        return on(questions, question);
    }

    public CompletableFuture<Void> onEach(Collection<NodeId> victims, Consumer<NodeId> work) {
        return change(() -> forEach(victims, work));
    }

    /// Does this work for all at the same time.
    public static <K extends Comparable<K>> void forEach(Collection<K> subjects, Consumer<K> work)
            throws InterruptedException {
        ofEach(
                subjects,
                subject -> {
                    work.accept(subject);
                    return subject;
                });
    }

    /// Asks about all at the same time. If a question fails, the exception is thrown when all have ended.
    public static <K extends Comparable<K>, T> SortedMap<K, T> ofEach(
            Collection<K> subjects, Function<K, T> question) throws InterruptedException {
        List<K> asked = List.copyOf(subjects);
        SortedMap<K, T> answers = new TreeMap<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Callable<T>> questions = new ArrayList<>();
            asked.forEach(subject -> questions.add(() -> question.apply(subject)));
            Iterator<Future<T>> ended = threads.invokeAll(questions).iterator();
            for (K subject : asked) {
                answers.put(subject, ended.next().get());
            }
            return answers;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(e.getCause());
        }
    }

    <T> CompletableFuture<T> on(ExecutorService threads, Callable<T> work) {
        CompletableFuture<T> outcome = new CompletableFuture<>();
        threads.execute(() -> {
            try {
                T result = work.call();
                scheduler.after(0, () -> outcome.complete(result));
            } catch (Error error) {
                // Callers would take it for a fault that could not be injected.
                RunThreads.fail(scheduler, "a task", error);
            } catch (Exception thrown) {
                scheduler.after(0, () -> outcome.completeExceptionally(thrown));
            }
        });
        return outcome;
    }

    /// A change in progress must not start a node during closing.
    @Override
    public void close() {
        changes.shutdownNow();
        questions.shutdownNow();
        try {
            if (!changes.awaitTermination(30, TimeUnit.SECONDS)) {
                throw new ClusterException(
                        "a change to the cluster did not end within 30 s of being interrupted");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
