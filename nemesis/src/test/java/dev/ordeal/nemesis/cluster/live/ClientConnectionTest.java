package dev.ordeal.nemesis.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.OperationId;
import dev.ordeal.nemesis.client.ReportingClient;
import dev.ordeal.nemesis.client.ResponseLog;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.system.NodeEvidence;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
final class ClientConnectionTest {
    /// A time-out for responses that come, even on a busy machine.
    private static final Duration WAIT = Duration.ofSeconds(15);

    /// A time-out for responses that never come.
    private static final Duration SHORT = Duration.ofMillis(50);

    private final EventLoop loop = new EventLoop();
    private final Repeats repeats = new Repeats(loop, new SplittableRandom(1));
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile boolean hasNodeEnded;

    private interface Invocation {
        Completion invoke(Operation operation) throws Exception;
    }

    private Client client(Invocation invocation) {
        return new Client() {
            @Override
            public Completion invoke(Operation operation, Duration timeout) throws Exception {
                return invocation.invoke(operation);
            }

            @Override
            public void close() {
                closed.countDown();
            }
        };
    }

    private ClientConnection connection(Callable<Client> opener, @Nullable NodeEvidence evidence) {
        return new ClientConnection(loop, opener, 7, evidence, repeats, nanos -> hasNodeEnded, 1);
    }

    private Completion call(ClientConnection connection) {
        return call(connection, WAIT);
    }

    private Completion call(ClientConnection connection, Duration timeout) {
        CompletableFuture<Completion> done = new CompletableFuture<>();
        connection.call(
                Operation.write("x", "1"),
                timeout,
                completion -> loop.after(0, () -> done.complete(completion)));
        return loop.runUntil(done);
    }

    private static Client answeringWithoutLength(Completion answer) {
        return new ReportingClient() {
            @Override
            public Completion invoke(Operation operation, Duration timeout, ResponseLog log) {
                log.noteUnframedValue();
                return answer;
            }

            @Override
            public void close() {}
        };
    }

    @Test
    void anUnframedValueIsUnknownOnlyIfANodeWentDown() {
        ClientConnection reader =
                connection(() -> answeringWithoutLength(Completion.saw("1")), null);
        ClientConnection writer = connection(() -> answeringWithoutLength(Completion.done()), null);
        assertThat(call(reader)).isEqualTo(Completion.saw("1"));

        hasNodeEnded = true;

        assertThat(call(reader)).isInstanceOf(Completion.Unknown.class);
        assertThat(call(writer)).isEqualTo(Completion.done());
    }

    @Test
    void whatTheClientSaysIsTheCompletion() {
        assertThat(call(connection(() -> client(operation -> new Completion.Refused(4)), null)))
                .isEqualTo(new Completion.Refused(4));
    }

    @Test
    void whatAClientThrowsIsUnknown() {
        assertThat(
                        call(
                                connection(
                                        () ->
                                                client(operation -> {
                                                    throw new IOException("reset");
                                                }),
                                        null)))
                .isEqualTo(new Completion.Unknown("reset"));
    }

    @Test
    void aBrokenEnvironmentEndsTheRun() {
        ClientConnection connection =
                connection(
                        () ->
                                client(operation -> {
                                    throw new ClusterException("the program ended");
                                }),
                        null);
        assertThatThrownBy(
                        () -> {
                            call(connection);
                            loop.runUntil(new CompletableFuture<>());
                        })
                .isInstanceOf(ClusterException.class)
                .hasMessage("the program ended");
    }

    /// Nobody else would answer: the thread of the client is gone.
    @Test
    void anErrorOfTheClientEndsTheRunAndIsNamed() {
        ClientConnection connection =
                connection(
                        () -> {
                            throw new NoClassDefFoundError("org/example/Library");
                        },
                        null);
        assertThatThrownBy(
                        () -> {
                            call(connection);
                            loop.runUntil(new CompletableFuture<>());
                        })
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining("is broken: ")
                .hasMessageContaining("org/example/Library");
    }

    @Test
    void whatAClientThatCannotBeOpenedWasAskedHadNoEffect() {
        assertThat(
                        call(
                                connection(
                                        () -> {
                                            throw new IOException("refused");
                                        },
                                        null)))
                .isEqualTo(new Completion.Failed("no client could be opened: refused"));
    }

    @Test
    void aClientThatHangsIsGivenUpAndItsOperationIsUnknown() throws InterruptedException {
        CountDownLatch interrupted = new CountDownLatch(1);
        ClientConnection connection =
                connection(
                        () ->
                                client(operation -> {
                                    try {
                                        new CountDownLatch(1).await();
                                    } catch (InterruptedException e) {
                                        interrupted.countDown();
                                    }
                                    return Completion.done(1);
                                }),
                        null);
        assertThat(call(connection, SHORT)).isInstanceOf(Completion.Unknown.class);
        interrupted.await();
        connection.close();
        closed.await();
    }

    @Test
    void anOperationWhoseClientOpensTooLateFailsAndIsNeverSent() throws InterruptedException {
        Semaphore mayOpen = new Semaphore(0);
        CompletableFuture<Thread> threadOfClient = new CompletableFuture<>();
        AtomicInteger sent = new AtomicInteger();
        ClientConnection connection =
                connection(
                        () -> {
                            threadOfClient.complete(Thread.currentThread());
                            mayOpen.acquireUninterruptibly();
                            return client(operation -> Completion.done(sent.incrementAndGet()));
                        },
                        null);

        assertThat(call(connection, SHORT)).isInstanceOf(Completion.Failed.class);

        mayOpen.release();
        threadOfClient.join().join();
        assertThat(sent).hasValue(0);
    }

    @Test
    void aClientCanBeOpenedWithoutAnOperation() {
        AtomicInteger sent = new AtomicInteger();
        ClientConnection connection =
                connection(
                        () -> client(operation -> Completion.done(sent.incrementAndGet())), null);
        CompletableFuture<Completion> opened = new CompletableFuture<>();
        assertThat(connection.isOpen()).isFalse();

        connection.open(WAIT, opened::complete);

        assertThat(loop.runUntil(opened)).isInstanceOf(Completion.Ok.class);
        assertThat(connection.isOpen()).isTrue();
        assertThat(sent).hasValue(0);
    }

    @Test
    void aClientIsOpenedOnceAndClosedWithItsConnection() throws InterruptedException {
        AtomicInteger opened = new AtomicInteger();
        ClientConnection connection =
                connection(
                        () -> {
                            opened.incrementAndGet();
                            return client(operation -> Completion.done(1));
                        },
                        null);
        call(connection);
        call(connection);
        assertThat(opened).hasValue(1);
        connection.close();
        closed.await();
        assertThat(call(connection)).isInstanceOf(Completion.Failed.class);
    }

    @Test
    void operationsAreIdentifiedByTheirProcessAndTheChangesBefore() {
        NodeEvidence evidence =
                (process, operation, changes) ->
                        Optional.of(new OperationId("s" + process, changes));
        ClientConnection connection =
                connection(() -> client(operation -> Completion.done(1)), evidence);
        Operation write = Operation.write("x", "1");
        assertThat(connection.identify(write)).contains(new OperationId("s7", 0));
        call(connection);
        assertThat(connection.identify(write)).contains(new OperationId("s7", 1));
    }
}
