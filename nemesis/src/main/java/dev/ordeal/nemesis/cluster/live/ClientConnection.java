package dev.ordeal.nemesis.cluster.live;

import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.checker.history.Responses;
import dev.ordeal.checker.history.Result;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Connection;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.OperationId;
import dev.ordeal.nemesis.client.ReportingClient;
import dev.ordeal.nemesis.client.ResponseLog;
import dev.ordeal.nemesis.cluster.Cancellable;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.RunThreads;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.system.NodeEvidence;
import dev.ordeal.nemesis.system.RepeatedRequests;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// Drives a blocking [Client] on its own virtual thread. An exception is an unknown outcome, except a [ClusterException], which ends the
/// run. If a client exceeds its time-out, the operation is unknown and the thread is interrupted. An operation whose client did not
/// open has failed, because it was never sent.
final class ClientConnection implements Connection {
    /// A client that respects its time-out can best explain the missing response, so it gets a little more time.
    private static final long GRACE_NANOS = 100_000_000;

    private static final String NOT_OPENED = "no client could be opened: ";

    private final Scheduler scheduler;
    private final Callable<Client> opener;
    private final long process;
    private final @Nullable NodeEvidence evidence;
    private final Repeats repeats;
    private final LongPredicate hasNodeEndedSince;
    private final int maxTimeouts;
    private final ExecutorService thread;
    private long changes;

    /// Used only by the client's thread, except for closing.
    private volatile @Nullable Client client;

    private volatile boolean closed;

    /// Of the last call; null unless its client reports responses.
    private volatile @Nullable ResponseLog log;

    /// @param evidence names operations as the nodes record them; null: they record nothing
    /// @param hasNodeEndedSince tells whether any node has gone down since a `System.nanoTime()`
    /// @param maxTimeouts how many timeouts an operation of several requests may take
    ClientConnection(
            Scheduler scheduler,
            Callable<Client> opener,
            long process,
            @Nullable NodeEvidence evidence,
            Repeats repeats,
            LongPredicate hasNodeEndedSince,
            int maxTimeouts) {
        this.maxTimeouts = maxTimeouts;
        this.scheduler = scheduler;
        this.opener = opener;
        this.process = process;
        this.evidence = evidence;
        this.repeats = repeats;
        this.hasNodeEndedSince = hasNodeEndedSince;
        this.thread =
                Executors.newSingleThreadExecutor(
                        RunThreads.of(scheduler, Thread.ofVirtual().name("client-" + process)));
    }

    @Override
    public Optional<OperationId> identify(Operation operation) {
        return evidence == null ? Optional.empty() : evidence.identify(process, operation, changes);
    }

    @Override
    public boolean isOpen() {
        return client != null;
    }

    @Override
    public void open(Duration limit, Consumer<Completion> onCompletion) {
        begin(
                opened -> Completion.done(),
                limit,
                outcome ->
                        onCompletion.accept(
                                outcome instanceof Completion.Unknown(String why)
                                        ? new Completion.Failed(NOT_OPENED + why)
                                        : outcome));
    }

    @Override
    public void call(Operation operation, Duration timeout, Consumer<Completion> onCompletion) {
        if (!operation.reads()) {
            changes++;
        }
        log = null;
        begin(
                open -> invoke(open, operation, timeout),
                timeout.multipliedBy(maxTimeouts),
                completion -> {
                    onCompletion.accept(completion);
                    repeat(operation, completion, timeout);
                });
    }

    private Completion invoke(Client open, Operation operation, Duration timeout) throws Exception {
        if (!(open instanceof ReportingClient reporting)) {
            return open.invoke(operation, timeout);
        }
        ResponseLog ofCall = new ResponseLog();
        log = ofCall;
        long beganNanos = System.nanoTime();
        Completion completion = reporting.invoke(operation, timeout, ofCall);
        // Any node counts, because the one that was asked may pass on the response of another.
        if (ofCall.hasUnframedValue()
                && restsOnValue(completion)
                && hasNodeEndedSince.test(beganNanos)) {
            return new Completion.Unknown(
                    "the response has no Content-Length, and may be cut off, because "
                            + Excuse.BODY_CUT.words());
        }
        return completion;
    }

    /// An acknowledgement needs only its status. A compare-and-set may be refused because of a value that it has read first.
    private static boolean restsOnValue(Completion completion) {
        return switch (completion) {
            case Completion.Ok done -> done.seen() instanceof Result.Value;
            case Completion.Refused refused -> true;
            case Completion.Failed failed -> false;
            case Completion.Unknown unknown -> false;
        };
    }

    @Override
    public Responses responses(Completion outcome) {
        ResponseLog ofCall = log;
        return ofCall == null ? Responses.NONE : ofCall.responses(outcome);
    }

    @Override
    public boolean hasUnreadableAnswer() {
        ResponseLog ofCall = log;
        return ofCall != null && ofCall.isUnreadable();
    }

    /// A client that does not know whether the system recognizes the repetition sends nothing, and the outcome is unknown.
    @Override
    public boolean repeat(
            Operation operation,
            OperationId first,
            Duration timeout,
            Consumer<Completion> onCompletion) {
        begin(
                open ->
                        open instanceof RepeatedRequests.Repeater repeater
                                        && repeater.recognizes(first)
                                ? repeater.again(operation, first, timeout)
                                : NOT_REPEATED,
                timeout.multipliedBy(maxTimeouts),
                onCompletion);
        return true;
    }

    private interface Attempt {
        Completion by(Client client) throws Exception;
    }

    /// How far an attempt has come. Its thread and its timer compete for each step, so an attempt that was reported as not sent never is.
    private enum Stage {
        NOT_SENT,
        SENT,
        OVER
    }

    private void begin(Attempt attempt, Duration timeout, Consumer<Completion> onCompletion) {
        AtomicReference<Stage> stage = new AtomicReference<>(Stage.NOT_SENT);
        Runnable giveUp =
                () -> {
                    Stage reached = stage.getAndSet(Stage.OVER);
                    if (reached != Stage.OVER) {
                        thread.shutdownNow();
                        onCompletion.accept(timedOut(reached, timeout));
                    }
                };
        Cancellable timer = scheduler.after(timeout.toNanos() + GRACE_NANOS, giveUp);
        try {
            thread.execute(() -> {
                Completion completion = runGuarded(attempt, stage);
                if (stage.getAndSet(Stage.OVER) != Stage.OVER) {
                    scheduler.after(0, timer::cancel);
                    onCompletion.accept(completion);
                }
            });
        } catch (RejectedExecutionException e) {
            if (stage.getAndSet(Stage.OVER) != Stage.OVER) {
                timer.cancel();
                onCompletion.accept(new Completion.Failed("the client is closed"));
            }
        }
    }

    private Completion timedOut(Stage reached, Duration timeout) {
        long millis = timeout.toMillis();
        if (reached == Stage.SENT) {
            return new Completion.Unknown(
                    "no answer within " + millis + " ms, and the client hangs");
        }
        return new Completion.Failed(
                (isOpen() ? "not sent: " : NOT_OPENED) + "timed out after " + millis + " ms");
    }

    /// Runs an attempt, and ends the run if the client throws an error.
    private Completion runGuarded(Attempt attempt, AtomicReference<Stage> stage) {
        try {
            return openAndRun(attempt, stage);
        } catch (LinkageError | AssertionError | VirtualMachineError e) {
            return broken(new ClusterException("the client of the system is broken: " + e, e));
        }
    }

    /// The client is broken, not the system, so there is nothing to judge and the run ends.
    private Completion broken(ClusterException e) {
        scheduler.after(
                0,
                () -> {
                    throw e;
                });
        return new Completion.Unknown(said(e));
    }

    private Completion openAndRun(Attempt attempt, AtomicReference<Stage> stage) {
        Client open = client;
        if (open == null) {
            try {
                open = opener.call();
            } catch (Exception e) {
                return new Completion.Failed(NOT_OPENED + said(e));
            }
            client = open;
            if (closed) {
                open.close();
            }
        }
        if (!stage.compareAndSet(Stage.NOT_SENT, Stage.SENT)) {
            return new Completion.Failed("its time was over");
        }
        try {
            return attempt.by(open);
        } catch (ClusterException e) {
            return broken(e);
        } catch (Exception e) {
            return new Completion.Unknown(said(e));
        }
    }

    /// The message of an exception, or its name if it has none.
    static String said(Exception e) {
        return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
    }

    private void repeat(Operation operation, Completion completion, Duration timeout) {
        if (completion instanceof Completion.Ok && !operation.reads()) {
            Client open = client;
            if (open != null) {
                repeats.maybe(open, timeout);
            }
        }
    }

    /// Closing a client may hang too.
    @Override
    public void close() {
        closed = true;
        thread.shutdownNow();
        Client open = client;
        if (open != null) {
            Thread.ofVirtual().name("close-client-" + process).start(open::close);
        }
    }
}
