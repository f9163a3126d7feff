package dev.ordeal.nemesis.attached;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Attached;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.nemesis.system.Placement;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AttachedHostTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final Link LINK = new Link(N1, N2);

    @TempDir private Path folder;

    private final TwoNodes system = new TwoNodes();

    /// Two nodes in memory. Their links are cut by rules, of which each is one more, as with iptables.
    private static final class TwoNodes implements Attached {
        /// Whether a restart takes the rules with it, as that of a container does.
        private boolean containers;

        private final Map<NodeId, State> states =
                new TreeMap<>(Map.of(N1, State.RUNNING, N2, State.RUNNING));
        private final List<Link> cut = new ArrayList<>();
        private boolean ended;

        private final Map<NodeId, Integer> starts = new TreeMap<>();

        /// The first node ends when it is asked so often for its state.
        private int questionsToEnd;

        @Override
        public String name() {
            return "two";
        }

        @Override
        public List<Port> ports() {
            return List.of(new Port(CLIENT, 1));
        }

        @Override
        public int usualNodes() {
            return 2;
        }

        @Override
        public Claims claims() {
            return Claims.linearizable("register");
        }

        @Override
        public boolean ready(Placement placement, Duration timeout) {
            return true;
        }

        @Override
        public Client open(Placement placement, long process) {
            return (operation, timeout) -> new Completion.Failed("nobody asks");
        }

        @Override
        public SortedMap<String, Address> addresses(NodeId node) {
            return new TreeMap<>(Map.of(CLIENT, new Address("127.0.0.1", 1)));
        }

        @Override
        public Optional<String> whyNot(Ability ability) {
            return Optional.empty();
        }

        @Override
        public void kill(NodeId node) {
            states.put(node, State.DOWN);
            cut.removeIf(link -> containers && link.to().equals(node));
        }

        @Override
        public void start(NodeId node) {
            states.put(node, State.RUNNING);
            starts.merge(node, 1, Integer::sum);
        }

        @Override
        public void pause(NodeId node) throws IOException {
            change(node, State.RUNNING, State.PAUSED);
        }

        @Override
        public void resume(NodeId node) throws IOException {
            change(node, State.PAUSED, State.RUNNING);
        }

        /// As strict as an engine.
        private void change(NodeId node, State from, State to) throws IOException {
            if (state(node) != from) {
                throw new IOException(node + " is " + state(node));
            }
            states.put(node, to);
        }

        /// A container has its own network only while it runs.
        private void needsNetwork(NodeId node) throws IOException {
            if (containers && state(node) == State.DOWN) {
                throw new IOException(node + " has no network");
            }
        }

        @Override
        public void cut(Link link) throws IOException {
            needsNetwork(link.from());
            needsNetwork(link.to());
            cut.add(link);
        }

        @Override
        public void open(Link link) throws IOException {
            needsNetwork(link.to());
            if (!cut.remove(link)) {
                throw new IOException("there is no such rule: " + link);
            }
        }

        @Override
        public boolean reaches(Link link, Duration timeout) {
            return !cut.contains(link) && !cut.contains(link.reverse());
        }

        @Override
        public State state(NodeId node) {
            if (node.equals(N1) && --questionsToEnd == 0) {
                kill(N1);
            }
            return states.getOrDefault(node, State.DOWN);
        }

        @Override
        public String startedAt(NodeId node) {
            return "start " + starts.get(node);
        }

        @Override
        public void end() {
            ended = true;
        }
    }

    private AttachedHost host() {
        AttachedHost host = new AttachedHost(new ClusterSpec(2, folder, system), system);
        host.prepare();
        host.prepare(N1);
        host.prepare(N2);
        return host;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNodeThatComesBackFindsItsLinksCutAsTheyAreToBe(boolean containers) {
        system.containers = containers;
        try (AttachedHost host = host()) {
            host.cut(Set.of(LINK));
            host.kill(N2);
            assertThat(host.life(N2)).isEqualTo(Life.DEAD);
            host.start(N2);
            assertThat(system.cut).containsExactly(LINK);
            host.cut(Set.of());
            assertThat(system.cut).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2"})
    void aLinkOfADeadContainerIsCutWhenItStarts(String dead) {
        system.containers = true;
        NodeId node = new NodeId(dead);
        try (AttachedHost host = host()) {
            host.kill(node);
            host.cut(Set.of(LINK));
            host.start(node);
            assertThat(system.cut).containsExactly(LINK);
            host.kill(node);
            host.cut(Set.of());
            host.start(node);
            assertThat(system.cut).isEmpty();
        }
    }

    @Test
    void aNodeThatEndedByItselfCannotBePausedOrContinuedAndThatIsNoFailure() {
        try (AttachedHost host = host()) {
            system.kill(N1);
            host.pause(N1);
            host.resume(N1);
            assertThat(host.life(N1)).isEqualTo(Life.DEAD);
            assertThatThrownBy(() -> host.resume(N2)).hasMessage("n2 is RUNNING");
        }
    }

    /// As by systemd, or by Docker with a restart policy.
    @Test
    void aNodeThatEndedAndWasStartedAgainByItsSupervisorIsReportedOnce() {
        List<NodeFailed> failures = new ArrayList<>();
        EventLoop loop = new EventLoop();
        try (LiveCluster cluster =
                AttachedCluster.create(new ClusterSpec(2, folder, system), loop)) {
            cluster.onNodeFailure(failures::add);
            loop.runUntil(cluster.start());
            Injection kill = new Injection.Killed(new TreeSet<>(List.of(N1)));
            loop.runUntil(cluster.strike(kill));
            loop.runUntil(cluster.heal(kill));
            loop.runUntil(cluster.lookAtNodes());
            assertThat(failures).isEmpty();
            system.start(N1);
            loop.runUntil(cluster.lookAtNodes());
            loop.runUntil(cluster.lookAtNodes());
        }
        assertThat(failures)
                .extracting(NodeFailed::sentence)
                .containsExactly("n1 ended by itself: something started it again");
    }

    /// Whether they run is asked twice before Ordeal takes them over.
    @Test
    void aNodeThatEndsBeforeTheRunHasBegunIsReported() {
        List<NodeFailed> failures = new ArrayList<>();
        EventLoop loop = new EventLoop();
        system.questionsToEnd = 3;
        try (LiveCluster cluster =
                AttachedCluster.create(new ClusterSpec(2, folder, system), loop)) {
            cluster.onNodeFailure(failures::add);
            loop.runUntil(cluster.start());
            loop.runUntil(cluster.lookAtNodes());
        }
        assertThat(failures)
                .extracting(NodeFailed::sentence)
                .containsExactly("n1 ended by itself: it no longer runs");
    }

    @Test
    void whateverWasDoneIsUndoneAtTheEnd() {
        try (AttachedHost host = host()) {
            host.cut(Set.of(LINK));
            host.kill(N1);
            host.pause(N2);
        }
        assertThat(system.cut).isEmpty();
        assertThat(system.states.values()).containsOnly(Attached.State.RUNNING);
        assertThat(system.ended).isTrue();
    }

    @Test
    void whatCannotBeUndoneKeepsNothingElseFromBeingUndone() {
        AttachedHost host = host();
        host.cut(Set.of(LINK, LINK.reverse()));
        host.pause(N1);
        system.cut.remove(LINK);
        assertThatThrownBy(host::close).hasMessage("there is no such rule: " + LINK);
        assertThat(system.cut).isEmpty();
        assertThat(system.states.values()).containsOnly(Attached.State.RUNNING);
        assertThat(system.ended).isTrue();
    }

    @Test
    void halfALineIsNeitherCompletedNorRepeated() {
        assertThat(AttachedHost.newPart("a\n", "a\nx=1")).isEqualTo("x=1");
        assertThat(AttachedHost.newPart("a\nx=1", "a\nx=1start\n")).isEqualTo("start\n");
        assertThat(AttachedHost.newPart("a\nb\nx=1", "b\nx=12\ny=")).isEqualTo("2\ny=");
        assertThat(AttachedHost.newPart("a\nx=1", "start\n")).isEqualTo("\nstart\n");
    }

    @Test
    void noLineIsLostWhenALogIsRotated() {
        assertThat(AttachedHost.newPart("a\nb\n", "a\nb\na\n")).isEqualTo("a\n");
        assertThat(AttachedHost.newPart("a\nb\n", "b\nc\n")).isEqualTo("c\n");
        assertThat(AttachedHost.newPart("a\nb\n", "d\n")).isEqualTo("d\n");
    }
}
