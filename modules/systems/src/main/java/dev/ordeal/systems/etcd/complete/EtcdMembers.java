package dev.ordeal.systems.etcd.complete;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Membership.Change;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.systems.http.JsonApi;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Lists and changes the members of etcd through one of its nodes. A new member is a learner first, and has no name until it has started.
record EtcdMembers(JsonApi etcd, Duration timeout) {
    NodeStatus addTo(NodeStatus leader) throws IOException {
        SortedSet<NodeId> voters = new TreeSet<>();
        SortedSet<NodeId> learners = new TreeSet<>();
        for (JsonNode member : list()) {
            if (member.has("name")) {
                (isLearner(member) ? learners : voters)
                        .add(new NodeId(member.path("name").asText()));
            }
        }
        return leader.withMembers(voters, learners);
    }

    /// Requests a change, and returns whether etcd has confirmed it.
    boolean change(Change change) throws IOException {
        return switch (change) {
            case Change.Add(NodeId ignored, Address address) -> add(address, /* promotes= */ true);
            case Change.Remove(NodeId node) -> postId("/v3/cluster/member/remove", "ID", node);
            case Change.Transfer(NodeId to) ->
                    postId("/v3/maintenance/transfer-leadership", "targetID", to);
        };
    }

    /// Adds a learner, unless a member has this address already.
    ///
    /// @param promotes whether a learner with this address that has started gets its vote
    boolean add(Address address, boolean promotes) throws IOException {
        String peerUrl = "http://" + address;
        Optional<JsonNode> known =
                find(member -> member.at("/peerURLs/0").asText().equals(peerUrl));
        if (known.isEmpty()) {
            post("/v3/cluster/member/add", Map.of("peerURLs", List.of(peerUrl), "isLearner", true));
        } else if (promotes && isLearner(known.get()) && known.get().has("name")) {
            post("/v3/cluster/member/promote", Map.of("ID", known.get().path("ID")));
        }
        return true;
    }

    /// Sends a request whose only field is the ID of a node. Returns false if the node is no member.
    private boolean postId(String path, String field, NodeId node) throws IOException {
        Optional<JsonNode> known = find(member -> member.path("name").asText().equals(node.name()));
        if (known.isPresent()) {
            post(path, Map.of(field, known.get().path("ID")));
        }
        return known.isPresent();
    }

    private void post(String path, Map<String, Object> body) throws IOException {
        var _ = etcd.post(path, body, timeout);
    }

    private Optional<JsonNode> find(Predicate<JsonNode> isWanted) throws IOException {
        return list().valueStream().filter(isWanted).findFirst();
    }

    private JsonNode list() throws IOException {
        return etcd.post("/v3/cluster/member/list", Map.of(), timeout).path("members");
    }

    private static boolean isLearner(JsonNode member) {
        return member.path("isLearner").asBoolean();
    }
}
