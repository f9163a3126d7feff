package dev.ordeal.systems.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.Transcript;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.systems.operations.DescribedClient;
import dev.ordeal.systems.operations.Sessions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Gives each operation to whoever the description names for it: a test command, a described call, or the client with code.
final class RoutingClient implements Client {
    private static final Duration SETUP_WAIT = Duration.ofSeconds(30);
    private static final List<Integer> TURNED_AWAY = List.of(401, 403, 404);

    private final Description description;
    private final Placement node;
    private final DescribedClient described;
    private final AtomicLong turnedAway;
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
            AtomicLong turnedAway) {
        this.turnedAway = turnedAway;
        this.description = description;
        this.node = node;
        this.transcript = transcript;
        this.coded = coded;
        described =
                new DescribedClient(
                        description.load.operations.byName,
                        description.database == null
                                ? null
                                : description.database.seenFrom(node, description),
                        node.address(TestedSystem.CLIENT),
                        sessions,
                        process);
    }

    /// Carries out `setup`, or an operation that creates a key.
    ///
    /// @throws IOException if it has not succeeded
    void setUp(Operation operation) throws Exception {
        Completion completion = transcribed(operation, SETUP_WAIT, described);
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
    public Completion invoke(Operation operation, Duration timeout) throws Exception {
        return transcribed(operation, timeout, this::route);
    }

    private Completion transcribed(Operation operation, Duration timeout, Client client)
            throws Exception {
        return transcript == null
                ? client.invoke(operation, timeout)
                : transcript.record(operation, timeout, client);
    }

    private Completion route(Operation operation, Duration timeout) throws Exception {
        ChecksSection.StubRead read = description.checks.stubReads.get(operation.f());
        if (read != null) {
            List<JsonNode> rows =
                    read.wantsAnswers()
                            ? description.outside.effects(read.route())
                            : description.outside.requests(read.route());
            return Completion.saw(new ObjectMapper().convertValue(rows, List.class));
        }
        Tests tests = description.load.tests;
        if (tests != null && tests.isCommand(operation.f())) {
            return new TestClient(tests, description.commands, node).invoke(operation, timeout);
        }
        return coded == null || description.load.operations.call(operation.f()).isPresent()
                ? invokeDescribed(operation, timeout)
                : coded.invoke(operation, timeout);
    }

    private Completion invokeDescribed(Operation operation, Duration timeout) throws IOException {
        Completion completion = described.invoke(operation, timeout);
        boolean isAnswer =
                completion instanceof Completion.Ok || completion instanceof Completion.Refused;
        if (isAnswer && TURNED_AWAY.contains(described.lastStatus())) {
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
