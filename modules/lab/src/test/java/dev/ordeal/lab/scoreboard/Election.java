package dev.ordeal.lab.scoreboard;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// An election that a node has won, from the events of a [RawRun].
///
/// @param voters the other nodes that recorded a vote for the leader in its term, by name
record Election(String leader, String term, long nanos, List<String> voters) {
    static Stream<Election> findAll(RawRun run, String leader) {
        return run.events("node", leader, "role", "leader").stream().map(event -> of(run, event));
    }

    static Optional<Election> find(RawRun run, String leader, String term) {
        return findAll(run, leader).filter(election -> election.term.equals(term)).findFirst();
    }

    private static Election of(RawRun run, JsonNode event) {
        String leader = event.path("node").asText();
        String term = event.path("term").asText();
        List<String> voters =
                run.events("event", "vote", "vote", leader, "term", term).stream()
                        .map(vote -> vote.path("node").asText())
                        .filter(node -> !node.equals(leader))
                        .distinct()
                        .sorted()
                        .toList();
        return new Election(leader, term, event.path("nanos").asLong(), voters);
    }

    /// Whether these words name exactly the voters. The simulated nodes record each vote, so a report must never guess one.
    boolean isDescribedBy(String words) {
        return words.equals(
                voters.isEmpty()
                        ? "No other node recorded a vote for " + leader + " in that term"
                        : String.join(" and ", voters) + " voted for " + leader);
    }
}
