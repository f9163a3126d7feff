package dev.ordeal.junit;

import dev.ordeal.checker.history.PlainValues;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.nodes.FailedAssertions;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.system.FaultStep;
import dev.ordeal.nemesis.system.Placement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Says how to connect to a node with a client library, and how to run each operation with it, for [SystemOrdeal#client]. It is
/// immutable: each method returns a changed copy.
///
/// ```java
/// TestClient.of(node -> new StoreClient(node.address("client")))
///         .operation("read", (store, op) -> store.get(op.key()))
///         .action("write", (store, op) -> store.put(op.key(), op.text()))
/// ```
///
/// Each client of a run has its own connection and its own thread, so operations may block. One that exceeds the
/// [timeout][SystemOrdeal#timeout] is interrupted. An exception or a timeout means that the outcome is unknown, and the client then
/// gets a new connection. A failed assertion is a violation. Turn off the retries of the library: a repeated write is a second operation, which the history lacks.
///
/// @param <C> the connection; it is closed if it is [AutoCloseable]
public final class TestClient<C> {

    /// Opens a connection.
    ///
    /// @param <C> the connection
    @FunctionalInterface
    public interface Connector<C> {

        /// Connects to this node only. If it throws, the client's operation counts as not sent.
        C connect(Placement node) throws Exception;
    }

    /// The code of an operation with a result.
    ///
    /// @param <C> the connection
    @FunctionalInterface
    public interface Query<C> {

        /// Runs the operation, and returns its result or a [Completion].
        @Nullable Object apply(C connection, Operation operation) throws Exception;
    }

    /// The code of an operation without a result.
    ///
    /// @param <C> the connection
    @FunctionalInterface
    public interface Action<C> {

        /// Runs the operation, and returns when the system has acknowledged it.
        void run(C connection, Operation operation) throws Exception;
    }

    /// Code that uses a connection outside the history.
    ///
    /// @param <C> the connection
    @FunctionalInterface
    public interface Task<C> {

        /// Does the work, and throws if it fails.
        void run(C connection) throws Exception;
    }

    /// The built-in operations that have a condition, and no boolean result.
    private static final Set<String> CONDITIONAL =
            Set.of(
                    Operation.CAS,
                    Operation.DECLARE,
                    Operation.TRANSFER,
                    Operation.ACQUIRE,
                    Operation.RELEASE);

    /// The packages whose frames stand between an assertion and the code that has made it.
    private static final Pattern ASSERTION_LIBRARY =
            Pattern.compile(
                    "(java|jdk|kotlin|org\\.(junit|opentest4j|assertj|hamcrest|testng)|com\\.google\\.common\\.truth)\\.");

    private final Connector<C> connector;
    private final Map<String, Query<C>> operations;
    private final List<Task<C>> setups;
    private final Predicate<Throwable> hadNoEffect;

    private TestClient(
            Connector<C> connector,
            Map<String, Query<C>> operations,
            List<Task<C>> setups,
            Predicate<Throwable> hadNoEffect) {
        this.connector = connector;
        this.operations = operations;
        this.setups = setups;
        this.hadNoEffect = hadNoEffect;
    }

    /// Describes a client without operations. Connecting has a time limit of its own, and is not part of an operation.
    public static <C> TestClient<C> of(Connector<C> connector) {
        return new TestClient<>(connector, Map.of(), List.of(), thrown -> false);
    }

    /// Adds an operation with a result, or replaces the one with this name.
    ///
    /// The code returns a text, a number, a boolean, an enum, null for an absent value, or a record, list, set or map of these. It
    /// may also return a [Completion], such as [Completion#refused()] if a condition was not met. For `cas`, `declare`, `transfer`,
    /// `acquire` and `release`, true means done and false means refused.
    public TestClient<C> operation(String name, Query<C> code) {
        if (name.isBlank()) {
            throw new IllegalArgumentException("an operation needs a name");
        }
        Map<String, Query<C>> all = new LinkedHashMap<>(operations);
        all.put(name, code);
        return new TestClient<>(connector, all, setups, hadNoEffect);
    }

    /// Adds an operation without a result, such as a write, or replaces the one with this name.
    public TestClient<C> action(String name, Action<C> code) {
        return operation(
                name,
                (connection, operation) -> {
                    code.run(connection, operation);
                    return Completion.done();
                });
    }

    /// Adds work that is done once, when all nodes are ready, such as creating a table. While it throws, it is repeated at one node
    /// after the other, so it must accept what already exists.
    public TestClient<C> setup(Task<C> task) {
        List<Task<C>> all = new ArrayList<>(setups);
        all.add(task);
        return new TestClient<>(connector, operations, all, hadNoEffect);
    }

    /// Names an exception after which an operation certainly had no effect and never will, such as a refused connection. It also
    /// counts as the cause of another exception. A wrong entry here causes false alarms.
    public TestClient<C> noEffect(Class<? extends Throwable> type) {
        return noEffect(type, thrown -> true);
    }

    /// The same for those exceptions of a type that meet a condition, such as an SQL state.
    public <E extends Throwable> TestClient<C> noEffect(
            Class<E> type, Predicate<? super E> condition) {
        Predicate<Throwable> matches =
                thrown -> type.isInstance(thrown) && condition.test(type.cast(thrown));
        return new TestClient<>(connector, operations, setups, hadNoEffect.or(matches));
    }

    /// Creates a step of a [fault of your own][SystemOrdeal#fault(String, FaultStep...)], which runs a task on a new connection to
    /// the step's node. It is not part of the history. If it throws, the run is undecided.
    ///
    /// @param text what reports call the step
    public FaultStep step(String text, Task<C> task) {
        return FaultStep.run(
                text,
                scope -> {
                    try (Session session = open(scope.outside(scope.node()))) {
                        task.run(session.connection);
                    }
                    return "";
                });
    }

    /// The names of the operations, in the order in which they were added.
    List<String> operationNames() {
        return List.copyOf(operations.keySet());
    }

    Session open(Placement node) throws Exception {
        return new Session(connector.connect(node));
    }

    /// One open connection.
    final class Session implements Client {
        private final C connection;

        private Session(C connection) {
            this.connection = connection;
        }

        void runSetups() throws Exception {
            for (Task<C> setup : setups) {
                setup.run(connection);
            }
        }

        @Override
        public Completion invoke(Operation operation, Duration timeout) {
            Query<C> code = operations.get(operation.f());
            if (code == null) {
                throw new ClusterException(
                        "the test's client has no operation \"%s\", only %s"
                                .formatted(operation.f(), String.join(", ", operations.keySet())));
            }
            Object result;
            try {
                result = code.apply(connection, operation);
            } catch (Exception | AssertionError e) {
                return toFailure(e);
            }
            return toCompletion(operation, result);
        }

        private Completion toFailure(Throwable thrown) {
            List<Throwable> causes =
                    Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).toList();
            for (Throwable cause : causes) {
                if (cause instanceof AssertionError assertion) {
                    return new Completion.Unknown(describe(assertion));
                }
            }
            return causes.stream().anyMatch(hadNoEffect)
                    ? new Completion.Failed(Recorder.error(thrown))
                    : new Completion.Unknown(Recorder.error(thrown));
        }

        @Override
        public void close() {
            if (connection instanceof AutoCloseable closeable) {
                try {
                    closeable.close();
                } catch (Exception e) {
                    // A broken connection may not close, and is not used again anyway.
                }
            }
        }
    }

    /// Names a failed assertion by the class that has made it. Its line would give the bug another id after each edit.
    private static String describe(AssertionError assertion) {
        String place =
                Stream.of(assertion.getStackTrace())
                        .map(StackTraceElement::getClassName)
                        .filter(type -> !ASSERTION_LIBRARY.matcher(type).lookingAt())
                        .findFirst()
                        .map(type -> type.substring(type.lastIndexOf('.') + 1))
                        .orElse("the-test");
        return FailedAssertions.toError(place, AssertedCheck.formatMessage(assertion));
    }

    private static Completion toCompletion(Operation operation, @Nullable Object result) {
        try {
            return switch (result) {
                case Completion.Ok(Result.Value(Object value), long version) ->
                        Completion.saw(PlainValues.convert(value), version);
                case Completion completion -> completion;
                case Boolean isDone when CONDITIONAL.contains(operation.f()) ->
                        isDone ? Completion.done() : Completion.refused();
                case null, default -> Completion.saw(PlainValues.convert(result));
            };
        } catch (PlainValues.NoValueException e) {
            throw new ClusterException(
                    "the result of %s cannot be recorded: %s. If it has no result, add it with action(…)"
                            .formatted(operation.f(), e.getMessage()),
                    e);
        }
    }
}
