package dev.ordeal.results.report.nodes;

import dev.ordeal.checker.commit.NodeEvent;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.results.record.Mentions;
import dev.ordeal.results.report.data.RunData;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the votes of one term in the records and logs of the nodes.
///
/// @param leaders the candidates of interest
/// @param untilNanos later log lines are ignored
record Ballots(RunData run, long term, List<String> leaders, long untilNanos) {
    private static final Pattern VOTE = Pattern.compile("(?i)vot(e|ing)");

    /// Matches the lines about votes that give none, such as those of a pre-vote, a refusal or a start.
    private static final Pattern NO_BALLOT =
            Pattern.compile(
                    "(?i)pre.?vote|reject|den(y|ie)|refus|ignor|\\bnot\\b|false|already|having|receiv|start|load|recover");

    /// A vote in the term.
    ///
    /// @param candidate the leader that it names; null if it names none of them, or several
    /// @param line null if the node has recorded it in another way
    record Ballot(String voter, long atNanos, @Nullable String candidate, @Nullable String line) {}

    List<Ballot> findAll() {
        return run.nodeNames().stream().flatMap(this::findBallots).toList();
    }

    /// Whether the nodes record their votes, so that a missing record means something.
    static boolean areRecorded(RunData run) {
        return run.nodesOrLogged().stream()
                .flatMap(streams -> streams.events().stream())
                .anyMatch(event -> event instanceof NodeEvent.Vote);
    }

    /// Finds the votes that a node has recorded, or else the lines of its log that seem to be votes. Most descriptions have no pattern for them.
    private Stream<Ballot> findBallots(String node) {
        List<Ballot> recorded = findRecorded(node);
        return recorded.isEmpty() ? guessFromLog(node) : recorded.stream();
    }

    List<Ballot> findRecorded(String node) {
        List<Ballot> recorded = new ArrayList<>();
        for (NodeStreams streams : run.nodesOrLogged()) {
            for (NodeEvent event :
                    streams.node().equals(node) ? streams.events() : List.<NodeEvent>of()) {
                if (event instanceof NodeEvent.Vote vote
                        && vote.currentTerm() == term
                        && vote.vote() != null) {
                    recorded.add(
                            new Ballot(
                                    node,
                                    run.recorded(node, vote),
                                    findLeaderIn(vote.vote()),
                                    vote.line()));
                }
            }
        }
        return recorded;
    }

    Stream<Ballot> guessFromLog(String node) {
        Pattern ofTerm = Pattern.compile("(?i)term\\W{0,3}" + term + "\\b");
        return run.logLines().lines().stream()
                .filter(line -> line.node().equals(node) && line.atNanos() <= untilNanos)
                .filter(line ->
                        VOTE.matcher(line.text()).find() && ofTerm.matcher(line.text()).find())
                .filter(line -> !NO_BALLOT.matcher(line.text()).find())
                .map(line ->
                        new Ballot(node, line.atNanos(), findLeaderIn(line.text()), line.text()));
    }

    private @Nullable String findLeaderIn(String text) {
        List<String> named =
                leaders.stream().filter(leader -> Mentions.hasWord(text, leader)).toList();
        return named.size() == 1 ? named.getFirst() : null;
    }
}
