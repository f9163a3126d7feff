package dev.ordeal.workloads.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.commit.Breaches;
import dev.ordeal.checker.commit.ClusterFacts;
import dev.ordeal.checker.commit.CommitRules;
import dev.ordeal.checker.commit.ElectionRules;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.lab.raft.OrdealRaft;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.process.ProcessCluster;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.node.client.AdminRequest;
import dev.ordeal.node.client.Request;
import dev.ordeal.node.client.Response;
import dev.ordeal.node.raft.Addresses;
import dev.ordeal.node.rpc.ServiceClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests those scenarios of S1.8 in which processes, disks and sockets matter most. `ScenarioTest` has all scenarios, for the
/// Raft core alone, with the same names. Here time is real, so the tests wait for expected states, and tolerate changes of
/// leader. They check that an entry was never applied after all nodes have applied a later one.
@Timeout(300)
final class ProcessScenarioIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Duration ANSWER = Duration.ofSeconds(3);

    @TempDir Path folder;

    private final EventLoop loop = new EventLoop();
    private @Nullable LiveCluster started;

    /// The disconnected nodes.
    private final Map<NodeId, Injection> off = new TreeMap<>();

    private final Map<NodeId, Injection> down = new TreeMap<>();

    /// The nodes that run but are not members yet.
    private final SortedSet<NodeId> waiting = new TreeSet<>();

    /// The nodes that are no members any more. They voted before.
    private final SortedSet<NodeId> removed = new TreeSet<>();

    /// Checks S1.5 after each scenario: all nodes have committed the same entries, and no term had two leaders.
    @AfterEach
    void allCommitsAgree() {
        cluster().close();
        SortedSet<NodeId> all = new TreeSet<>(cluster().nodes());
        all.addAll(removed);
        List<NodeStreams> streams = all.stream().map(this::streams).toList();
        History empty = Histories.empty();
        Breaches breaches = new Breaches(empty);
        Budget budget = Bounds.defaults().start();
        ClusterFacts facts = ClusterFacts.recorded(empty, streams);
        CommitRules.check(facts, budget, breaches);
        ElectionRules.check(facts, ElectionRules.Durability.RECORDED, budget, breaches);
        assertThat(breaches.first()).isEmpty();
    }

    // --- Steps

    private void cluster(int nodes) {
        started =
                ProcessCluster.create(
                        new ClusterSpec(nodes, folder.resolve("nodes"), OrdealRaft.correct()),
                        loop);
        loop.runUntil(cluster().start());
    }

    private LiveCluster cluster() {
        return Objects.requireNonNull(started, "no cluster yet");
    }

    private void off(NodeId node) {
        List<Link> links = new ArrayList<>();
        for (NodeId other : others(node)) {
            links.add(new Link(node, other));
            links.add(new Link(other, node));
        }
        strike(off, node, new Injection.Cut(links));
    }

    private void on(NodeId node) {
        heal(off, node);
    }

    private void crash(NodeId node) {
        strike(down, node, new Injection.Killed(List.of(node)));
    }

    private void restart(NodeId node) {
        heal(down, node);
    }

    private void strike(Map<NodeId, Injection> inForce, NodeId node, Injection injection) {
        inForce.put(node, injection);
        loop.runUntil(cluster().strike(injection));
    }

    private void heal(Map<NodeId, Injection> inForce, NodeId node) {
        loop.runUntil(cluster().heal(Optional.ofNullable(inForce.remove(node)).orElseThrow()));
    }

    /// Sends a write to this node, which does not forward it. The key is the name of the command.
    private Response submit(NodeId node, String command) {
        Request write = new Request.Write("", 0, command, "");
        return ask(node, (client, answer) -> client.call(write, ANSWER, false, answer));
    }

    private Response ask(NodeId node, BiConsumer<ServiceClient, Consumer<Response>> request) {
        Address address = cluster().clientAddress(node);
        try (ServiceClient client = new ServiceClient(address.host(), address.port())) {
            CompletableFuture<Response> answer = new CompletableFuture<>();
            request.accept(client, answer::complete);
            return answer.join();
        }
    }

    /// Submits each command to the current leader until it is committed.
    private void commit(String... commands) {
        for (String command : commands) {
            await(
                    command + " is committed",
                    () ->
                            submit(checkUniqueLeader(), command) instanceof Response.Done
                                    ? Optional.of(command)
                                    : Optional.empty());
        }
    }

    private void add(NodeId node) {
        waiting.add(node);
        loop.runUntil(cluster().join(node));
        administer(
                new AdminRequest.AddMember(
                        node.name(), new Addresses(cluster().peerAddress(node).toString(), "")));
        waiting.remove(node);
    }

    private void remove(NodeId node) {
        administer(new AdminRequest.RemoveMember(node.name()));
        loop.runUntil(cluster().leave(node));
        removed.add(node);
    }

    /// Sends a membership request to the current leader until it has taken effect.
    private void administer(AdminRequest request) {
        await(
                request.toString(),
                () -> Optional.of(administered(request)).filter(ProcessScenarioIT::hasTakenEffect));
    }

    private Response administered(AdminRequest request) {
        return ask(
                checkUniqueLeader(),
                (client, answer) -> client.administer(request, ANSWER, answer));
    }

    /// Whether the change has taken effect, by this request or by an earlier one whose answer was lost.
    private static boolean hasTakenEffect(Response response) {
        return response instanceof Response.Done
                || (response instanceof Response.Refused refused
                        && refused.reason().matches(".* is (a member already|not a member)"));
    }

    // --- Observations (S1.7)

    private List<NodeId> others(NodeId... than) {
        return cluster().nodes().stream()
                .filter(node -> !Arrays.asList(than).contains(node))
                .toList();
    }

    private boolean isConnected(NodeId node) {
        return !off.containsKey(node) && !down.containsKey(node) && !waiting.contains(node);
    }

    private Collection<NodeStatus> connected() {
        return loop.runUntil(cluster().status()).values().stream()
                .filter(status -> isConnected(status.node()))
                .toList();
    }

    /// Waits until all connected nodes follow one leader, and returns it.
    private NodeId checkUniqueLeader() {
        return await(
                "all nodes follow one leader",
                () -> {
                    Collection<NodeStatus> connected = connected();
                    List<NodeId> leaders =
                            connected.stream()
                                    .filter(NodeStatus::leads)
                                    .map(NodeStatus::node)
                                    .toList();
                    boolean all =
                            connected.size()
                                    == cluster().nodes().stream().filter(this::isConnected).count();
                    return all
                                    && leaders.size() == 1
                                    && connected.stream()
                                            .allMatch(node ->
                                                    node.leader()
                                                            .equals(
                                                                    Optional.of(
                                                                            leaders.getFirst())))
                            ? Optional.of(leaders.getFirst())
                            : Optional.empty();
                });
    }

    private void checkNoLeader() {
        await(
                "there is no leader",
                () -> {
                    Collection<NodeStatus> connected = connected();
                    return !connected.isEmpty() && connected.stream().noneMatch(NodeStatus::leads)
                            ? Optional.of(connected)
                            : Optional.empty();
                });
    }

    private NodeStreams streams(NodeId node) {
        return NodeStreams.read(node.name(), cluster().nodeDirectory(node));
    }

    private boolean has(NodeId node, String command) {
        return streams(node).applied().stream().anyMatch(it -> command.equals(it.entry().key()));
    }

    private SortedSet<NodeId> whoHas(String command) {
        SortedSet<NodeId> nodes = new TreeSet<>(cluster().nodes());
        nodes.removeIf(node -> !has(node, command));
        return nodes;
    }

    /// Waits until these nodes have applied the command, and checks that no others have.
    private void checkCommitted(String command, List<NodeId> by) {
        await(
                by + " apply " + command,
                () -> whoHas(command).containsAll(by) ? Optional.of(command) : Optional.empty());
        assertThat(whoHas(command)).containsExactlyElementsOf(by);
    }

    /// Checks that no node has applied the command. Call it after a later command was applied: then this cannot change any more.
    private void checkNotCommitted(String command) {
        assertThat(whoHas(command)).isEmpty();
    }

    private <T> T await(String what, Supplier<Optional<T>> probe) {
        long deadline = loop.nanos() + TIMEOUT.toNanos();
        Optional<T> seen = probe.get();
        while (seen.isEmpty()) {
            assertThat(loop.nanos()).as("waited in vain until " + what).isLessThan(deadline);
            CompletableFuture<Boolean> pause = new CompletableFuture<>();
            loop.after(20_000_000, () -> pause.complete(true));
            loop.runUntil(pause);
            seen = probe.get();
        }
        return seen.get();
    }

    // --- Scenarios

    @Test
    void s1_8_fiveNodesExchangeMessagesEachWithEach() {
        cluster(5);
        List<Link> all = new ArrayList<>();
        for (NodeId node : cluster().nodes()) {
            others(node).forEach(other -> all.add(new Link(node, other)));
        }
        assertThat(all).hasSize(20);
        ProbeResult probe =
                await(
                        "every ping is answered",
                        () ->
                                Optional.of(
                                                loop.runUntil(
                                                        cluster()
                                                                .probe(
                                                                        new Injection.Cut(all),
                                                                        false)))
                                        .filter(ProbeResult::asExpected)
                                        .filter(it -> it.evidence().startsWith("ping answered: ")));
        assertThat(probe.evidence().substring("ping answered: ".length()).split(", "))
                .containsExactlyInAnyOrderElementsOf(all.stream().map(Link::toString).toList());
    }

    @Nested
    final class Election {
        @Test
        @Tag("nightly")
        void s1_8_leaderDisconnectsAndReconnects() {
            cluster(3);
            NodeId old = checkUniqueLeader();
            off(old);
            NodeId next = checkUniqueLeader();
            assertThat(next).isNotEqualTo(old);
            commit("a");
            on(old);
            checkCommitted("a", cluster().nodes());
            checkUniqueLeader();
        }

        @Test
        void s1_8_leaderAndAFollowerDisconnect() {
            cluster(3);
            NodeId leader = checkUniqueLeader();
            NodeId follower = others(leader).getFirst();
            off(leader);
            off(follower);
            checkNoLeader();
            assertThat(submit(others(leader, follower).getFirst(), "a"))
                    .isInstanceOf(Response.Refused.class);
            on(follower);
            checkUniqueLeader();
            commit("b");
            checkNotCommitted("a");
        }
    }

    @Nested
    final class Commits {
        @Test
        @Tag("nightly")
        void s1_8_nothingCommitsWithoutAMajorityAndWhatIsLostNeverAppears() {
            cluster(3);
            commit("a");
            NodeId leader = checkUniqueLeader();
            List<NodeId> followers = others(leader);
            followers.forEach(ProcessScenarioIT.this::off);
            assertThat(submit(leader, "lost")).isNotInstanceOf(Response.Done.class);
            off(leader);
            followers.forEach(ProcessScenarioIT.this::on);
            commit("b");
            checkCommitted("b", followers);
            on(leader);
            checkCommitted("b", cluster().nodes());
            checkNotCommitted("lost");
        }

        @Test
        void s1_8_whatADisconnectedLeaderTakesIsNotCommittedAndTheNewLeadersEntriesWin() {
            cluster(5);
            commit("a", "b");
            NodeId old = checkUniqueLeader();
            off(old);
            assertThat(submit(old, "lost")).isNotInstanceOf(Response.Done.class);
            commit("c", "d");
            checkCommitted("d", others(old));
            on(old);
            checkCommitted("d", cluster().nodes());
            commit("e");
            checkCommitted("e", cluster().nodes());
            checkNotCommitted("lost");
        }

        @Test
        void s1_8_twoFollowersCrashOneRestartsTheLeaderCrashes() {
            cluster(5);
            commit("a");
            NodeId leader = checkUniqueLeader();
            NodeId first = others(leader).get(0);
            NodeId second = others(leader).get(1);
            crash(first);
            crash(second);
            commit("b");
            restart(first);
            checkCommitted("b", others(second));
            crash(leader);
            commit("c");
            checkCommitted("c", others(leader, second));
            restart(leader);
            restart(second);
            checkCommitted("c", cluster().nodes());
        }
    }

    @Nested
    final class Members {
        @Test
        void s1_8_addTwoServersAndRemoveTheLeader() {
            cluster(3);
            commit("a");
            add(new NodeId("n4"));
            add(new NodeId("n5"));
            commit("b");
            checkCommitted("a", cluster().nodes());
            checkCommitted("b", cluster().nodes());

            NodeId leader = checkUniqueLeader();
            remove(leader);
            assertThat(checkUniqueLeader()).isNotEqualTo(leader);
            commit("c");
            checkCommitted("c", cluster().nodes());
            assertThat(has(leader, "c")).isFalse();
        }
    }
}
