package dev.ordeal.descriptions.yaml;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.applicationchecks.serial.RowsRead;
import dev.ordeal.applicationchecks.serial.VersionCheck;
import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.descriptions.operations.Database;
import dev.ordeal.descriptions.operations.DescribedClient;
import dev.ordeal.descriptions.operations.Sessions;
import dev.ordeal.descriptions.rows.RowReader;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.OperationId;
import dev.ordeal.nemesis.client.ReportingClient;
import dev.ordeal.nemesis.client.ResponseLog;
import dev.ordeal.nemesis.client.Transcript;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.RepeatedRequests.Repeater;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Gives each operation to whoever the description names for it: a test command, a described call, or the client with code.
final class RoutingClient implements ReportingClient, Repeater {
    private static final Duration SETUP_WAIT = Duration.ofSeconds(30);
    private static final List<Integer> TURNED_AWAY = List.of(401, 403, 404);
    private static final Pattern CODE =
            Pattern.compile("HTTP (?<http>[1-5]\\d\\d)|SQLSTATE (?<sql>\\w+)");

    private final Description description;
    private final Placement node;
    private final DescribedClient described;
    private final AtomicLong turnedAway;
    private final RowReader rows;
    private final @Nullable Transcript transcript;

    /// That of `client` or `client_of`; null: there is none.
    final @Nullable Client coded;

    RoutingClient(
            Description description,
            Placement node,
            long process,
            @Nullable Sessions sessions,
            @Nullable Transcript transcript,
            @Nullable Client coded,
            AtomicLong turnedAway,
            RowReader rows) {
        this.rows = rows;
        this.turnedAway = turnedAway;
        this.description = description;
        this.node = node;
        this.transcript = transcript;
        this.coded = coded;
        DescribedServices services = new DescribedServices(description, node);
        described =
                new DescribedClient(
                        description.load.operations.byName,
                        description.database == null
                                ? null
                                : description.database.seenFrom(node, description),
                        services.own(),
                        services,
                        sessions,
                        process);
    }

    /// Carries out `setup`, or an operation that creates a key.
    ///
    /// @throws IOException if it has not succeeded
    void setUp(Operation operation) throws Exception {
        Completion completion = transcribed(operation, SETUP_WAIT, described, new ResponseLog());
        String failure =
                switch (completion) {
                    case Completion.Failed(String why) -> why;
                    case Completion.Unknown(String why) -> why;
                    case Completion.Ok done -> null;
                    case Completion.Refused doneBefore -> null;
                };
        if (failure == null) {
            return;
        }
        // A run repeats it until the start timeout. Somebody who debugs it should not wait for
        // that.
        if (transcript != null && !Transcript.mayBeStarting(completion)) {
            throw new ClusterException("the other operations need " + operation.f());
        }
        throw new IOException(operation.f() + ": " + failure);
    }

    @Override
    public Completion invoke(Operation operation, Duration timeout, ResponseLog log)
            throws Exception {
        return transcribed(operation, timeout, this::route, log);
    }

    @Override
    public boolean recognizes(OperationId first) {
        return true;
    }

    @Override
    public Completion again(Operation operation, OperationId first, Duration timeout) {
        return described.sendAgain(operation, first.sequence(), timeout);
    }

    private Completion transcribed(
            Operation operation, Duration timeout, ReportingClient client, ResponseLog log)
            throws Exception {
        return transcript == null
                ? client.invoke(operation, timeout, log)
                : transcript.record(operation, timeout, client, log);
    }

    private Completion route(Operation operation, Duration timeout, ResponseLog log)
            throws Exception {
        ChecksSection.StubRead read = description.checks.stubReads.get(operation.f());
        if (read != null) {
            List<JsonNode> rows =
                    read.wantsAnswers()
                            ? description.outside.effects(read.route())
                            : description.outside.requests(read.route());
            return Completion.saw(JSON.convertValue(rows, List.class));
        }
        boolean counts = operation.f().equals(VersionCheck.COUNT_ROWS);
        if ((counts || operation.f().equals(RowsRead.OPERATION)) && description.database != null) {
            Database database = description.database.seenFrom(node, description);
            RowReader.Connector connector =
                    () -> database.connect(node.address(TestedSystem.CLIENT));
            return counts
                    ? rows.count(connector, database.driver(), timeout)
                    : rows.read(connector, database.driver(), timeout);
        }
        Tests tests = description.load.tests;
        if (tests != null && tests.isCommand(operation.f())) {
            return new TestClient(tests, description.commands, node).invoke(operation, timeout);
        }
        return coded == null || description.load.operations.call(operation.f()).isPresent()
                ? invokeDescribed(operation, timeout, log)
                : withReportedCode(coded.invoke(operation, timeout), log);
    }

    /// A client program tells the status or the SQLSTATE of an error at the start of its message.
    private static Completion withReportedCode(Completion completion, ResponseLog log) {
        Matcher code =
                CODE.matcher(
                        switch (completion) {
                            case Completion.Failed(String why) -> why;
                            case Completion.Unknown(String why) -> why;
                            case Completion.Ok done -> "";
                            case Completion.Refused refused -> "";
                        });
        if (code.lookingAt()) {
            log.failedWith(
                    code.group("sql") == null
                            ? ErrorKind.ofStatus(Integer.parseInt(code.group("http")))
                            : ErrorKind.ofSqlState(code.group("sql")));
        }
        return completion;
    }

    private Completion invokeDescribed(Operation operation, Duration timeout, ResponseLog log)
            throws IOException {
        Completion completion = described.invoke(operation, timeout, log);
        boolean isAnswer =
                completion instanceof Completion.Ok || completion instanceof Completion.Refused;
        if (isAnswer && TURNED_AWAY.contains(log.responses(completion).status())) {
            turnedAway.incrementAndGet();
        }
        return completion;
    }

    @Override
    public void close() {
        described.close();
        if (coded != null) {
            coded.close();
        }
    }
}
