package dev.ordeal.junit;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.docker.ContainerEngine;
import dev.ordeal.nemesis.docker.EngineCalls;
import dev.ordeal.nemesis.docker.InContainers;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Attached;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.nemesis.system.Placement;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The test's nodes, as a system that already runs.
final class OwnNodes implements Attached, InContainers {
    private final SortedMap<NodeId, ChaosNode> nodes = new TreeMap<>();

    OwnNodes(List<ChaosNode> all) {
        List<NodeId> names = new ArrayList<>(NodeId.first(all.size()));
        for (int i = 0; i < all.size(); i++) {
            nodes.put(names.get(i), all.get(i));
        }
    }

    private ChaosNode node(NodeId id) {
        return Objects.requireNonNull(nodes.get(id));
    }

    boolean areContainers() {
        return !nodes.isEmpty()
                && nodes.values().stream().allMatch(ContainerNode.class::isInstance);
    }

    @Override
    public Optional<ContainerEngine> engine(EngineCalls calls) {
        return areContainers()
                ? Optional.of(((ContainerNode) node(nodes.firstKey())).engine(calls))
                : Optional.empty();
    }

    @Override
    public String container(NodeId id) {
        return ((ContainerNode) node(id)).id();
    }

    @Override
    public String name() {
        return "the system of the test";
    }

    @Override
    public List<Port> ports() {
        return List.of(new Port(CLIENT, 1));
    }

    @Override
    public int usualNodes() {
        return nodes.size();
    }

    @Override
    public Claims claims() {
        return Claims.linearizable();
    }

    @Override
    public Client open(Placement placement, long process) {
        return Programs.NO_CLIENT;
    }

    @Override
    public SortedMap<String, Address> addresses(NodeId id) {
        return new TreeMap<>(Map.of(CLIENT, node(id).address()));
    }

    @Override
    public Optional<String> whyNot(Ability ability) {
        Stream<ChaosNode> asked = ability == Ability.CUT ? nodes.values().stream() : Stream.of();
        return asked.flatMap(node -> node.whyNoCuts().stream()).findFirst();
    }

    @Override
    public void kill(NodeId id) throws IOException {
        node(id).kill();
    }

    @Override
    public void start(NodeId id) throws IOException {
        node(id).start();
    }

    @Override
    public void pause(NodeId id) throws IOException {
        node(id).pause();
    }

    @Override
    public void resume(NodeId id) throws IOException {
        node(id).resume();
    }

    @Override
    public void cut(Link link) throws IOException {
        node(link.to()).cutFrom(node(link.from()));
    }

    @Override
    public void open(Link link) throws IOException {
        node(link.to()).openTo(node(link.from()));
    }

    @Override
    public boolean reaches(Link link, Duration timeout) throws IOException {
        return node(link.from()).reaches(node(link.to()));
    }

    @Override
    public State state(NodeId id) throws IOException {
        return node(id).state();
    }

    @Override
    public String exit(NodeId id) throws IOException {
        return node(id).exit();
    }

    @Override
    public String log(NodeId id) throws IOException {
        return node(id).log();
    }
}
