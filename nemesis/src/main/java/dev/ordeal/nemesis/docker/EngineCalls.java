package dev.ordeal.nemesis.docker;

import dev.ordeal.checker.history.Incident.Kind;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Deadline;
import dev.ordeal.nemesis.cluster.Incidents;
import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Gives every call of one cluster to the Docker engine a deadline. Neither docker-java on a Unix socket nor the command `docker` has
/// one. An engine that misses the deadline, or stays unreachable, is lost: that is an incident, and all calls then fail at once.
///
/// Each call has a thread of its own. An interrupt of the caller does not end the call, because the engine would carry it out anyway,
/// and a container could then appear after the clean-up. Any thread may use this class.
public final class EngineCalls {
    /// The deadline after an interrupt. Stopping a container takes two seconds of it.
    private static final Duration HURRIED = Duration.ofSeconds(8);

    /// After an interrupt, a call that takes longer than this is given up unless the engine answers a ping within [#HURRIED_PING].
    private static final Duration HURRIED_WITHOUT_PING = Duration.ofSeconds(2);

    private static final Duration HURRIED_PING = Duration.ofSeconds(3);

    /// The limit for building or pulling an image.
    private static final Duration LONG_LIMIT = Duration.ofHours(1);

    /// On an overloaded machine, a call gets its deadline up to this many times while the engine answers other requests.
    private static final int OVERLOADED_DEADLINES = 3;

    private static final long RETRY_NANOS = 200_000_000;
    private static final int BUFFER_BYTES = 64 << 10;

    /// What the command `docker` prints when it has no connection.
    private static final Pattern DISCONNECTED =
            Pattern.compile(
                    "(?i)connect to the docker (daemon|API)|error during connect|unexpected EOF");

    private static final Pattern HTTP_ERROR =
            Pattern.compile(
                    "Status \\d{3}: ?(?:\\{.*?\"message\": ?\"((?:\\\\.|[^\"\\\\])*+)\".*})?");

    public interface Request<T> {
        T send() throws IOException;
    }

    private final Incidents incidents;
    private final Duration limit;

    /// How long the engine may be unreachable, and how long it may take to show that it is alive.
    private final Duration reconnectLimit;

    private volatile @Nullable Request<?> ping;

    /// Why the engine is lost; null while it is not.
    private volatile @Nullable String loss;

    private volatile boolean isHurried;

    public EngineCalls(Incidents incidents) {
        this(incidents, Deadline.LIMIT);
    }

    EngineCalls(Incidents incidents, Duration limit) {
        this.incidents = incidents;
        this.limit = limit;
        this.reconnectLimit = limit.dividedBy(6);
    }

    /// Sets a cheap request by which a slow engine is told from a dead one.
    void pingWith(Request<?> request) {
        ping = request;
    }

    /// Shortens the deadlines, also of the calls in progress.
    public void hurry() {
        isHurried = true;
    }

    /// Returns whether the engine can be used for the clean-up. A lost one gets another chance, unless the user is waiting.
    public boolean isUsable() {
        if (loss != null && !isHurried && answersPing()) {
            loss = null;
        }
        return loss == null;
    }

    /// Sends a request that must not be sent twice.
    ///
    /// @param what the name of the request for the user, such as `start n1`
    /// @throws ClusterException.EnvironmentFailed if the engine is lost
    public <T> T once(String what, Request<T> request) throws IOException {
        long beganNanos = System.nanoTime();
        try {
            return send(what, request);
        } catch (IOException | RuntimeException e) {
            if (isDisconnection(e)) {
                throw loseConnection(beganNanos, e);
            }
            throw e;
        }
    }

    /// The same for a request that may be repeated if its connection breaks.
    public <T> T repeating(String what, Request<T> request) throws IOException {
        long beganNanos = System.nanoTime();
        Deadline reconnect = Deadline.after(reconnectLimit);
        for (int attempt = 1; ; attempt++) {
            try {
                T response = send(what, request);
                // A single failure is usual for a pooled connection that the engine has closed.
                if (attempt > 2) {
                    incidents.report(
                            Kind.ENGINE_RECONNECTED,
                            beganNanos,
                            "the Docker engine was unreachable for a moment");
                }
                return response;
            } catch (IOException | RuntimeException e) {
                if (!isDisconnection(e)) {
                    throw e;
                }
                if (reconnect.isOver() || (isHurried && attempt > 1)) {
                    throw loseConnection(beganNanos, e);
                }
            }
            // An interrupted thread would not pause.
            new CompletableFuture<Boolean>()
                    .completeOnTimeout(true, RETRY_NANOS, TimeUnit.NANOSECONDS)
                    .join();
        }
    }

    /// Does work that may take minutes, such as a build, for as long as the engine answers other requests. An interrupt abandons it.
    public <T> T lengthy(String what, Request<T> work) throws IOException {
        long beganNanos = System.nanoTime();
        FutureTask<T> call = begin(work);
        try {
            while (!Deadline.after(reconnectLimit).await(Deadline.completionOf(call))) {
                Request<?> request = ping;
                if (request != null) {
                    var _ = repeating(what, request);
                }
                if (System.nanoTime() - beganNanos > LONG_LIMIT.toNanos()) {
                    throw loseSilent(what, beganNanos);
                }
            }
            return resultOf(call);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the cluster is being closed");
        } catch (IOException | RuntimeException e) {
            if (isDisconnection(e)) {
                throw loseConnection(beganNanos, e);
            }
            throw e;
        } finally {
            call.cancel(true);
        }
    }

    /// Gives each read of a response's body a deadline.
    InputStream guard(String what, InputStream body) {
        return new BufferedInputStream(
                new FilterInputStream(body) {
                    @Override
                    public int read(byte[] bytes, int offset, int length) throws IOException {
                        return once(what, () -> body.read(bytes, offset, length));
                    }

                    @Override
                    public long skip(long count) throws IOException {
                        return once(what, () -> body.skip(count));
                    }

                    // docker-java reads the rest of the body when it is closed.
                    @Override
                    public void close() throws IOException {
                        var _ =
                                once(
                                        what,
                                        () -> {
                                            body.close();
                                            return true;
                                        });
                    }
                },
                BUFFER_BYTES);
    }

    private <T> T send(String what, Request<T> request) throws IOException {
        requireEngine();
        long beganNanos = System.nanoTime();
        FutureTask<T> call = begin(request);
        try {
            for (int round = 1; !awaitResponse(call); round++) {
                requireEngine();
                if (isHurried
                        || round == OVERLOADED_DEADLINES
                        || !isOverloaded()
                        || !answersPing()) {
                    throw loseSilent(what, beganNanos);
                }
            }
            return resultOf(call);
        } catch (Deadline.Exceeded e) {
            throw loseSilent(what, beganNanos);
        } finally {
            call.cancel(true);
        }
    }

    private static <T> FutureTask<T> begin(Request<T> request) {
        FutureTask<T> call = new FutureTask<>(request::send);
        Thread.ofVirtual().name("engine").start(call);
        return call;
    }

    /// Returns whether the call ended within its deadline.
    private boolean awaitResponse(Future<?> call) {
        if (awaitEnd(call, limit, HURRIED_WITHOUT_PING) || !isHurried) {
            return call.isDone();
        }
        return answersPing()
                ? awaitEnd(call, limit, HURRIED.minus(HURRIED_WITHOUT_PING))
                : call.isDone();
    }

    /// Returns whether the call ended in time. It keeps an interrupt for the caller.
    ///
    /// @param hurriedPatience the limit once the user has interrupted the run
    private boolean awaitEnd(Future<?> call, Duration patience, Duration hurriedPatience) {
        Deadline usual = Deadline.after(patience);
        Deadline hurried = Deadline.after(hurriedPatience);
        boolean wasLost = loss != null;
        boolean wasInterrupted = false;
        while (!call.isDone()
                && !usual.isOver()
                && !(hurried.isOver() && isHurried)
                && (wasLost || loss == null)) {
            try {
                var _ = Deadline.completionOf(call).await(100, TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                wasInterrupted = true;
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
        return call.isDone();
    }

    private static <T> T resultOf(Future<T> done) throws IOException {
        if (done.state() == Future.State.SUCCESS) {
            return done.resultNow();
        }
        switch (done.exceptionNow()) {
            case IOException failure -> throw failure;
            case RuntimeException failure -> throw failure;
            case Error failure -> throw failure;
            case Throwable other -> throw new IllegalStateException(other);
        }
    }

    private boolean answersPing() {
        Request<?> request = ping;
        if (request == null) {
            return false;
        }
        FutureTask<?> call = begin(request);
        boolean hasAnswered =
                awaitEnd(call, reconnectLimit, HURRIED_PING)
                        && call.state() == Future.State.SUCCESS;
        call.cancel(true);
        return hasAnswered;
    }

    private static boolean isOverloaded() {
        return ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage()
                > 2 * Runtime.getRuntime().availableProcessors();
    }

    private void requireEngine() {
        String why = loss;
        if (why != null) {
            throw new ClusterException.EnvironmentFailed(why);
        }
    }

    private ClusterException loseSilent(String what, long beganNanos) {
        long seconds = (System.nanoTime() - beganNanos) / 1_000_000_000;
        return lose(
                Kind.ENGINE_FAILED,
                beganNanos,
                "the Docker engine did not answer the request \"%s\" within %s s"
                        .formatted(what, seconds));
    }

    private ClusterException loseConnection(long beganNanos, Throwable cause) {
        // Which command has noticed it does not matter.
        String reason =
                describe(root(cause))
                        .replaceFirst("^docker .*? (failed|exit code \\d+): ", "")
                        // docker-java gives a Unix socket this address.
                        .replace(
                                "localhost:2375 failed to respond",
                                "it was closed before the response");
        return lose(
                Kind.ENGINE_LOST,
                beganNanos,
                "the connection to the Docker engine was lost (%s)".formatted(reason));
    }

    private ClusterException lose(Kind kind, long beganNanos, String sentence) {
        // The run must have the incident before any other call fails.
        ClusterException failure = incidents.fail(kind, beganNanos, sentence);
        loss = sentence;
        return failure;
    }

    /// docker-java wraps the failure of a connection in a plain [RuntimeException].
    private static boolean isDisconnection(Throwable failure) {
        return switch (failure) {
            case IOException command -> DISCONNECTED.matcher(describe(command)).find();
            case ClusterException ours -> false;
            default -> root(failure) instanceof IOException;
        };
    }

    static Throwable root(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root;
    }

    /// Returns the message of a failure in one line. Of an HTTP error, it keeps only the engine's own words.
    public static String describe(Throwable failure) {
        String line =
                Objects.requireNonNullElse(failure.getMessage(), "no reason was given")
                        .replaceAll("\\s+", " ")
                        .strip();
        return HTTP_ERROR
                .matcher(line)
                .replaceFirst(error ->
                        Matcher.quoteReplacement(
                                Objects.toString(error.group(1), "")
                                        .replace("\\\"", "\"")
                                        .replace("\\n", " ")))
                .strip();
    }
}
