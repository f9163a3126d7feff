package dev.ordeal.nemesis.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.cluster.DesiredState;
import dev.ordeal.nemesis.cluster.LinkTrouble;
import dev.ordeal.nemesis.cluster.NodeDisks;
import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.cluster.disks.LoopDisks;
import dev.ordeal.nemesis.fault.Impairment;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.LinkEcho;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.system.TestedSystem.Port;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

/// Three nodes in memory, whose links are as the test sets them. `ClusterContract` tests the probes of real nodes.
final class ProberTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");
    private static final Set<Link> N1_ALONE =
            Set.of(new Link(N1, N2), new Link(N2, N1), new Link(N1, N3), new Link(N3, N1));

    @Test
    void aCutThatHoldsIsAsExpected() throws InterruptedException {
        ProbeResult probe =
                probe(N1_ALONE, new Network(N1_ALONE, Set.of()), new Injection.Cut(N1_ALONE));
        assertThat(probe.asExpected()).isTrue();
        assertThat(probe.evidence())
                .isEqualTo(
                        "ping neither seen nor answered within 300 ms: n1→n2, n1→n3, n2→n1, n3→n1");
    }

    @Test
    void oneLinkThatCarriesWhatItShouldNotSpoilsTheCut() throws InterruptedException {
        Set<Link> leaky = new HashSet<>(N1_ALONE);
        leaky.remove(new Link(N1, N2));
        ProbeResult probe =
                probe(N1_ALONE, new Network(leaky, Set.of()), new Injection.Cut(N1_ALONE));
        assertThat(probe.asExpected()).isFalse();
        assertThat(probe.evidence())
                .startsWith("unexpected: ping seen but not answered within 300 ms: n1→n2; ");
    }

    @Test
    void aLinkThatStaysSilentAfterHealingHasNotHealed() throws InterruptedException {
        ProbeResult probe =
                probe(N1_ALONE, new Network(Set.of(new Link(N3, N1)), Set.of()), new Injection[0]);
        assertThat(probe.asExpected()).isFalse();
        assertThat(probe.evidence())
                .isEqualTo(
                        "unexpected: ping seen but not answered within 300 ms: n1→n3; unexpected: ping neither seen nor answered within 300 ms: n3→n1; ping answered: n1→n2, n2→n1");
    }

    @Test
    void afterHealingNodesGetTheTimeToReconnect() throws InterruptedException {
        // Pings are at least 20 ms apart, so this takes longer than other probes wait.
        Map<Link, Integer> pings = new ConcurrentHashMap<>();
        Network reconnecting =
                new Network(Set.of(), Set.of()) {
                    @Override
                    public boolean reaches(Link link, Duration timeout) {
                        return pings.merge(link, 1, Integer::sum) > 30;
                    }
                };
        ProbeResult probe =
                new Prober(new Echoing(reconnecting), reconnecting, DesiredState.of(List.of()))
                        .atHealedLinks(new TreeSet<>(N1_ALONE));
        assertThat(probe.asExpected()).as(probe.evidence()).isTrue();
    }

    @Test
    void oneWayMeansThatTheOtherWayIsSeen() throws InterruptedException {
        Set<Link> deaf = Set.of(new Link(N2, N1), new Link(N3, N1));
        ProbeResult probe = probe(deaf, new Network(deaf, Set.of()), new Injection.Cut(deaf));
        assertThat(probe.asExpected()).isTrue();
        assertThat(probe.evidence())
                .startsWith("ping seen but not answered within 300 ms: n1→n2, n1→n3; ");
    }

    @Test
    void anAdminPortThatDoesNotAnswerShowsNothingEitherWay() throws InterruptedException {
        Injection.Cut cut = new Injection.Cut(N1_ALONE);
        ProbeResult one = probe(N1_ALONE, new Network(N1_ALONE, Set.of(N3)), cut);
        assertThat(one.asExpected()).isTrue();
        assertThat(one.evidence())
                .isEqualTo(
                        "ping neither seen nor answered within 300 ms: n1→n2, n2→n1;"
                                + " not probed, n3 is slow: n1→n3, n3→n1");
        ProbeResult all = probe(N1_ALONE, new Network(N1_ALONE, Set.of(N1, N2, N3)), cut);
        assertThat(all.asExpected()).isFalse();
    }

    @Test
    void whereEveryVictimIsHurtOtherwiseNothingCanBeSeen() throws InterruptedException {
        ProbeResult probe =
                probe(
                        N1_ALONE,
                        new Network(N1_ALONE, Set.of()),
                        new Injection.Cut(N1_ALONE),
                        new Injection.Killed(Set.of(N1)));
        assertThat(probe.asExpected()).isFalse();
        assertThat(probe.evidence()).startsWith("not probed, another fault is in force on n1: ");
    }

    private static ProbeResult probe(Set<Link> links, Network network, Injection... injections)
            throws InterruptedException {
        return new Prober(new Echoing(network), network, DesiredState.of(List.of(injections)))
                .atLinks(new TreeSet<>(links));
    }

    /// A system without an echo of its own, which is probed by a connection of ours.
    @Test
    void ofASystemWithoutEchoOurOwnConnectionsTell() throws InterruptedException {
        Network network = new Network(N1_ALONE, Set.of());
        TestedSystem mute = new Silent();
        ProbeResult cut =
                new Prober(mute, network, DesiredState.of(List.of(new Injection.Cut(N1_ALONE))))
                        .atLinks(new TreeSet<>(N1_ALONE));
        assertThat(cut.asExpected()).as(cut.evidence()).isTrue();
        ProbeResult healed =
                new Prober(mute, network, DesiredState.of(List.of()))
                        .atLinks(new TreeSet<>(N1_ALONE));
        assertThat(healed.asExpected()).as(healed.evidence()).isFalse();
    }

    @Test
    void connectionsThatBreakAreCounted() throws InterruptedException {
        Injection.Impaired reset =
                new Injection.Impaired(Impairment.RESET, 50, new TreeSet<>(N1_ALONE));
        Network network =
                new Network(Set.of(), Set.of()) {
                    @Override
                    public int resets(NodeId node) {
                        return 2;
                    }
                };
        Prober prober = new Prober(new Silent(), network, DesiredState.of(List.of(reset)));
        ProbeResult broken = prober.atImpaired(reset, LinkTrouble.of(List.of(reset)), true);
        assertThat(broken.asExpected()).isTrue();
        assertThat(broken.evidence())
                .isEqualTo("connections broke in the middle of a request: n1, n2, n3");
        ProbeResult healed = prober.atImpaired(reset, LinkTrouble.of(List.of()), false);
        assertThat(healed.evidence()).isEqualTo("connections last: n1, n2, n3");
    }

    static class Silent implements TestedSystem {
        @Override
        public String name() {
            return "three nodes in memory";
        }

        @Override
        public List<Port> ports() {
            return List.of(new Port(CLIENT, 2));
        }

        @Override
        public Launch launch(Placement placement) {
            return Launch.of("nothing");
        }

        @Override
        public Client open(Placement placement, long process) {
            throw new UnsupportedOperationException("no clients");
        }

        @Override
        public Claims claims() {
            return Claims.linearizable();
        }
    }

    private static final class Echoing extends Silent implements LinkEcho {
        private final Network network;

        Echoing(Network network) {
            this.network = network;
        }

        @Override
        public boolean ping(Placement from, NodeId to, String token, Duration timeout)
                throws IOException {
            Link link = new Link(answering(from), to);
            if (!network.cut.contains(link)) {
                network.seen.put(token, to);
            }
            return network.reaches(link, timeout);
        }

        @Override
        public boolean pinged(Placement node, String token, Duration timeout) throws IOException {
            return answering(node).equals(network.seen.get(token));
        }

        private NodeId answering(Placement placement) throws IOException {
            if (network.slow.contains(placement.id())) {
                throw new IOException(placement.id() + " is slow");
            }
            return placement.id();
        }
    }

    static class Network implements NodeHost {
        /// The links that are really cut.
        private final Set<Link> cut;

        /// The nodes whose admin ports do not answer in time.
        private final Set<NodeId> slow;

        private final Map<String, NodeId> seen = new ConcurrentHashMap<>();

        Network(Set<Link> cut, Set<NodeId> slow) {
            this.cut = cut;
            this.slow = slow;
        }

        @Override
        public Optional<String> whyNoDisks() {
            return Optional.of("it is only a network");
        }

        @Override
        public NodeDisks disks(Path directory) {
            return new LoopDisks(this, directory);
        }

        @Override
        public Placement inside(NodeId node) {
            return outside(node);
        }

        @Override
        public Placement outside(NodeId node) {
            return new Placement(
                    node,
                    new TreeSet<>(),
                    new TreeMap<>(),
                    new TreeMap<>(),
                    Path.of(""),
                    null,
                    false,
                    true);
        }

        @Override
        public boolean reaches(Link link, Duration timeout) {
            return !cut.contains(link) && !cut.contains(link.reverse());
        }

        @Override
        public Life life(NodeId node) {
            return Life.RUNNING;
        }

        @Override
        public String process(NodeId node) {
            return "a record";
        }

        @Override
        public void prepare(NodeId node) {}

        @Override
        public void setClock(NodeId node, long aheadNanos, double rate) {}

        @Override
        public SortedMap<String, Long> dataFiles(NodeId node) {
            return new TreeMap<>();
        }

        @Override
        public byte[] read(NodeId node, String file) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void overwrite(NodeId node, String file, byte[] bytes) {}

        @Override
        public void start(NodeId node) {}

        @Override
        public void kill(NodeId node) {}

        @Override
        public void sendStopSignal(NodeId node) {}

        @Override
        public void pause(NodeId node) {}

        @Override
        public void resume(NodeId node) {}

        @Override
        public void cut(Set<Link> links) {}

        @Override
        public void close() {}
    }
}
