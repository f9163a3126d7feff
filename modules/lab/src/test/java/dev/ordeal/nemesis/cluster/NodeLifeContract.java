package dev.ordeal.nemesis.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.descriptions.fetch.DebianImage;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.system.ContainerImage;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// How nodes end and start again, on every cluster of processes, in real and in virtual time. The nodes are shell scripts.
public abstract class NodeLifeContract {
    private static final Injection KILL_N1 =
            new Injection.Killed(new TreeSet<>(List.of(new NodeId("n1"))));
    private static final Injection KILL_N2 =
            new Injection.Killed(new TreeSet<>(List.of(new NodeId("n2"))));

    private final EventLoop events = new EventLoop();

    /// Makes a cluster of the kind under test.
    protected abstract LiveCluster create(ClusterSpec spec, Scheduler scheduler);

    /// The restart of n1 is complete only after that of n2.
    @Test
    public void aRestartDoesNotWaitForANodeThatWaitsForIt(@TempDir Path directory)
            throws IOException {
        try (LiveCluster nodes = started(new ClusterSpec(2, directory, new Scripts()))) {
            kill(nodes, KILL_N1);
            kill(nodes, KILL_N2);

            CompletableFuture<Void> first = nodes.heal(KILL_N1);
            CompletableFuture<Long> startsByThen =
                    first.thenApply(done -> Scripts.starts(directory.resolve("n2")));
            events.runUntil(nodes.heal(KILL_N2));

            assertThat(events.runUntil(startsByThen)).isEqualTo(2);
        }
    }

    /// n1 starts once more than n2, and so never serves again.
    @Test
    public void aNodeIsBlamedOnlyWhenNothingHindersIt(@TempDir Path directory) throws IOException {
        ClusterSpec spec =
                new ClusterSpec(2, directory, new Scripts())
                        .withStartTimeout(Duration.ofSeconds(10));
        try (LiveCluster nodes = started(spec)) {
            Injection pause = new Injection.Paused(new TreeSet<>(List.of(new NodeId("n2"))));
            kill(nodes, KILL_N1);
            events.runUntil(nodes.strike(pause));
            events.runUntil(nodes.heal(KILL_N1));
            events.runUntil(nodes.heal(pause));

            assertThatThrownBy(() -> events.runUntil(nodes.restart()))
                    .hasMessageStartingWith("n1 does not serve");
        }
    }

    @Test
    public void aNodeHasFailedAlthoughItsChildLives(@TempDir Path directory) throws IOException {
        try (LiveCluster nodes = started(new ClusterSpec(1, directory, new Scripts()))) {
            CompletableFuture<NodeFailed> failure = new CompletableFuture<>();
            nodes.onNodeFailure(failure::complete);

            Files.createFile(directory.resolve("n1/end"));

            assertThat(events.runUntil(failure).sentence())
                    .isEqualTo("n1 ended by itself: exit code 1");
            events.runUntil(nodes.restart());
            assertThat(directory.resolve("n1/locked"))
                    .as("the child has outlived the restart")
                    .doesNotExist();
        }
    }

    @Test
    public void aDaemonIsTheNodeAfterItsStartHasSucceeded(@TempDir Path directory)
            throws IOException {
        Scripts daemons = new Scripts("setsid -f env -i sh -c \"$0\" \"$1\"");
        try (LiveCluster nodes = started(new ClusterSpec(1, directory, daemons))) {
            CompletableFuture<NodeFailed> failure = new CompletableFuture<>();
            nodes.onNodeFailure(failure::complete);
            Injection pause = new Injection.Paused(new TreeSet<>(List.of(new NodeId("n1"))));

            kill(nodes, KILL_N1);
            events.runUntil(nodes.heal(KILL_N1));
            events.runUntil(nodes.strike(pause));
            assertThat(events.runUntil(nodes.probe(pause, true)).evidence()).contains("is stopped");
            events.runUntil(nodes.heal(pause));
            events.runUntil(nodes.lookAtNodes());

            assertThat(failure).isNotDone();
            assertThat(directory.resolve("n1/locked"))
                    .as("the daemon has outlived the kill")
                    .doesNotExist();
            Files.createFile(directory.resolve("n1/with-child"));
            Files.createFile(directory.resolve("n1/end"));
            assertThat(events.runUntil(failure).sentence()).startsWith("n1 ended by itself");
        }
    }

    private void kill(LiveCluster nodes, Injection kill) throws IOException {
        events.runUntil(nodes.strike(kill));
        for (NodeId node : kill.nodes()) {
            Files.delete(nodes.nodeDirectory(node).resolve("up"));
        }
    }

    private LiveCluster started(ClusterSpec spec) {
        LiveCluster nodes = create(spec, events);
        events.runUntil(nodes.start());
        return nodes;
    }

    /// A node has a child that holds its lock. It serves when all nodes have started at least as often as itself.
    ///
    /// @param start runs the script `$0` with the directory `$1`
    private record Scripts(String start) implements TestedSystem, ContainerImage {
        private static final String SCRIPT =
                """
                cd "$0"; exec 9> lock; flock -n 9 || touch locked
                sleep 600 &
                echo >> starts; touch up
                until [ -e end ]; do sleep 0.1; done
                if [ -e with-child ]; then kill $!; fi
                rm end up; exit 1
                """;

        Scripts() {
            this("exec sh -c \"$0\" \"$1\"");
        }

        static long starts(Path node) {
            return node.resolve("starts").toFile().length();
        }

        @Override
        public String name() {
            return "scripts";
        }

        @Override
        public List<Port> ports() {
            return List.of(new Port(CLIENT, 8000));
        }

        @Override
        public Launch launch(Placement node) {
            return Launch.of("sh", "-c", start, SCRIPT, node.directory().toString());
        }

        @Override
        public boolean ready(Placement node, Duration timeout) {
            Path own = node.directory();
            return Files.exists(own.resolve("up"))
                    && node.members().stream()
                            .allMatch(other ->
                                    starts(own.resolveSibling(other.name())) >= starts(own));
        }

        @Override
        public Path imageFolder() {
            return DebianImage.installed(name());
        }

        @Override
        public Client open(Placement node, long process) {
            return new Client() {
                @Override
                public Completion invoke(Operation operation, Duration timeout) {
                    return new Completion.Failed("nobody asks");
                }

                @Override
                public void close() {}
            };
        }
    }
}
