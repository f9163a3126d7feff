package dev.ordeal.systems.yaml;

import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.systems.operations.DescribedClient;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Gives each operation to whoever the description names for it: a test command, a described call, or the client with code.
final class RoutingClient implements Client {
    private static final Duration SETUP_WAIT = Duration.ofSeconds(30);

    private final Description description;
    private final Placement node;
    private final Client described;

    /// That of `client` or `client_of`; null: there is none.
    final @Nullable Client coded;

    RoutingClient(Description description, Placement node, @Nullable Client coded) {
        this.description = description;
        this.node = node;
        this.coded = coded;
        described =
                new DescribedClient(
                        description.load.operations.byName,
                        description.load.operations.database,
                        node.address(TestedSystem.CLIENT));
    }

    /// Carries out the described `setup`.
    ///
    /// @throws IOException if it has not succeeded
    void setUp() throws Exception {
        switch (described.invoke(new Operation(Operations.SETUP, null, null), SETUP_WAIT)) {
            case Completion.Failed(String why) -> throw new IOException("setup: " + why);
            case Completion.Unknown(String why) -> throw new IOException("setup: " + why);
            case Completion.Ok done -> {}
            case Completion.Refused doneBefore -> {}
        }
    }

    @Override
    public Completion invoke(Operation operation, Duration timeout) throws Exception {
        Tests tests = description.load.tests;
        if (tests != null && tests.commands.containsKey(operation.f())) {
            return new TestClient(tests, description.commands, node).invoke(operation, timeout);
        }
        return coded == null || description.load.operations.call(operation.f()).isPresent()
                ? described.invoke(operation, timeout)
                : coded.invoke(operation, timeout);
    }

    @Override
    public void close() {
        described.close();
        if (coded != null) {
            coded.close();
        }
    }
}
