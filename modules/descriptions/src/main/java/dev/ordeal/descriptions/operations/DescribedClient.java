package dev.ordeal.descriptions.operations;

import dev.ordeal.checker.history.Result;
import dev.ordeal.descriptions.http.Endpoint;
import dev.ordeal.descriptions.http.HttpSession;
import dev.ordeal.descriptions.sql.Jdbc;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.ReportingClient;
import dev.ordeal.nemesis.client.ResponseLog;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.system.Address;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Carries out described operations at one node. It connects when an operation needs it.
public final class DescribedClient implements ReportingClient {
    private final Map<String, DescribedOperation> operations;
    private final Address server;
    private final @Nullable Database database;
    private final HttpSession http;
    private final @Nullable SessionClient session;
    private volatile @Nullable Connection sql;

    /// The versions of the values that this client has read last.
    private final ReadVersions readVersions = new ReadVersions();

    /// One operation in progress.
    ///
    /// @param deadline for single calls; within a session each request has the whole timeout
    private record Invocation(
            Operation operation,
            Variables variables,
            Duration timeout,
            long deadline,
            ResponseLog log) {}

    /// Makes a client for operations by their names.
    ///
    /// @param database null: no operation has statements
    public DescribedClient(
            Map<String, DescribedOperation> operations,
            @Nullable Database database,
            Endpoint server) {
        this(operations, database, server, OwnServices.NONE, null, 0);
    }

    /// The same for a process of a run.
    ///
    /// @param sessions null: clients keep nothing, and there is no [Flow]
    public DescribedClient(
            Map<String, DescribedOperation> operations,
            @Nullable Database database,
            Endpoint server,
            OwnServices services,
            @Nullable Sessions sessions,
            long process) {
        this.operations = operations;
        this.database = database;
        this.server = server.address();
        this.http = new HttpSession(server);
        this.session =
                sessions == null ? null : new SessionClient(sessions, process, http, services);
    }

    @Override
    public Completion invoke(Operation operation, Duration timeout, ResponseLog log) {
        long deadline = System.nanoTime() + timeout.toNanos();
        DescribedOperation described = described(operation.f());
        Invocation invocation =
                new Invocation(operation, new Variables(operation), timeout, deadline, log);
        if (described.drawsUuid()) {
            invocation.variables.addUuid(operation);
        }
        Completion completion =
                described.isBuiltIn() && operation.f().equals(Operation.CAS)
                        ? compareAndSet(invocation)
                        : send(
                                SerialMarks.of(operation)
                                        .selectFrom(Objects.requireNonNull(described.call())),
                                invocation);
        if (!described.isBuiltIn()) {
            return completion;
        }
        Completion answer = BuiltIn.answer(operation, completion, described.hasResult());
        if (operation.f().equals(Operation.READ) && answer instanceof Completion.Ok read) {
            readVersions.note(
                    operation.requiredKey(),
                    read.seen(),
                    invocation.variables.get(Variables.VERSION));
        }
        if (completion instanceof Completion.Ok && answer instanceof Completion.Unknown) {
            log.noteUnreadable();
        }
        return answer;
    }

    @Override
    public Completion invoke(Operation operation, Duration timeout) {
        return invoke(operation, timeout, new ResponseLog());
    }

    /// Sends the latest change of this client again, under its number. A compare-and-set must be one that expects a value.
    public Completion sendAgain(Operation operation, long number, Duration timeout) {
        DescribedOperation described = described(operation.f());
        Call call = Objects.requireNonNull(described.call());
        Variables variables = new Variables(operation);
        Objects.requireNonNull(session).prepareCopy(call, number, variables);
        long deadline = System.nanoTime() + timeout.toNanos();
        Completion completion =
                send(
                        call,
                        new Invocation(operation, variables, timeout, deadline, new ResponseLog()));
        return BuiltIn.answer(operation, completion, described.hasResult());
    }

    private DescribedOperation described(String name) {
        DescribedOperation described = operations.get(name);
        if (described == null) {
            throw new ClusterException(
                    "the workload needs the operation " + name + ": add it to operations");
        }
        return described;
    }

    /// A refusal tells the judge that the expected value was not there. So it counts only where the server has compared exactly that.
    private Completion compareAndSet(Invocation invocation) {
        Operation cas = invocation.operation;
        DescribedOperation described = described(Operation.CAS);
        Call ifAbsent = described.ifAbsent();
        if (cas.expected() == null && ifAbsent != null) {
            return send(ifAbsent, invocation);
        }
        Call call = Objects.requireNonNull(described.call());
        boolean byVersion = call.variables().contains(Variables.VERSION);
        if (!byVersion && cas.expected() == null) {
            // An empty {expected} could mean "whatever is there" to the server.
            return new Completion.Failed("not sent: cas has no if_absent");
        }
        return byVersion ? compareVersions(call, invocation) : send(call, invocation);
    }

    /// Reads the key, and sends the request with the version of the expected value. That of an absent one is 0.
    private Completion compareVersions(Call call, Invocation invocation) {
        Operation cas = invocation.operation;
        Variables variables = invocation.variables;
        variables.put(Variables.VERSION, 0);
        Completion read =
                send(Objects.requireNonNull(described(Operation.READ).call()), invocation);
        if (session == null
                && read instanceof Completion.Unknown(String why)
                && invocation.log.responses(read).status() == 0) {
            return new Completion.Failed("the version was not read: " + why);
        }
        if (!(BuiltIn.answer(Operation.read(cas.requiredKey()), read, true)
                        instanceof Completion.Ok ok)
                || !variables.has(Variables.VERSION)) {
            return new Completion.Failed("read gave no version");
        }
        if (ok.seen().equals(new Result.Value(cas.expected()))) {
            Completion completion = send(call, invocation);
            return completion instanceof Completion.Refused
                    ? new Completion.Failed("the version has changed")
                    : completion;
        }
        // The read has shown the mismatch already. An old version tests that the server compares.
        Optional<Object> old = readVersions.findOld(cas, variables.get(Variables.VERSION));
        if (old.isEmpty()) {
            return new Completion.Refused(Completion.NO_VERSION);
        }
        variables.put(Variables.VERSION, old.get());
        return send(call, invocation);
    }

    private Completion send(Call call, Invocation invocation) {
        Variables variables = invocation.variables;
        if (session == null) {
            return call instanceof SqlCall statements
                    ? execute(statements, invocation, invocation.deadline)
                    : ((HttpCall) call)
                            .withPointers(variables)
                            .send(http, variables, invocation.deadline, invocation.log);
        }
        Operation operation = invocation.operation;
        Duration timeout = invocation.timeout;
        SessionClient client = session.forUserOf(operation);
        Optional<String> obstacle =
                client.prepare(operation, call, variables, timeout, invocation.log);
        if (obstacle.isPresent()) {
            return new Completion.Failed(obstacle.get());
        }
        return call instanceof SqlCall statements
                ? execute(statements, invocation, System.nanoTime() + timeout.toNanos())
                : client.run(
                        operation,
                        described(operation.f()).isBuiltIn(),
                        Flow.of(call),
                        variables,
                        timeout,
                        invocation.log);
    }

    private Completion execute(SqlCall statements, Invocation invocation, long deadline) {
        Database login = Objects.requireNonNull(database);
        Connection connection = sql;
        try {
            if (connection == null || connection.isClosed()) {
                connection = login.connect(server);
                sql = connection;
            }
        } catch (SQLException | IOException e) {
            return new Completion.Failed("no connection: " + e.getMessage());
        }
        return new Transaction(
                        statements,
                        connection,
                        login.driver(),
                        invocation.variables,
                        invocation.log)
                .run(deadline);
    }

    @Override
    public void close() {
        http.close();
        Connection connection = sql;
        if (connection != null) {
            Jdbc.close(connection);
        }
    }
}
