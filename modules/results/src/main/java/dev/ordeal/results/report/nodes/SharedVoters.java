package dev.ordeal.results.report.nodes;

import dev.ordeal.checker.commit.ElectionRules;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.report.findings.ChosenViolation;
import dev.ordeal.results.report.nodes.Ballots.Ballot;
import dev.ordeal.results.report.words.Descriptions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the nodes that may have elected both leaders of one term. Two majorities have a node in common, so the mistake is usually
/// at that node, and not at a leader.
public final class SharedVoters {
    private final RunData run;
    private final long untilNanos;
    private final long term;
    private final List<NodeFact> elections;
    private final List<String> leaders;
    private final List<Ballot> ballots;

    private SharedVoters(RunData run, ChosenViolation violation, List<NodeFact> elections) {
        this.run = run;
        this.untilNanos = violation.atNanos;
        this.elections = elections;
        this.term = elections.getFirst().term();
        this.leaders = elections.stream().map(NodeFact::node).toList();
        this.ballots = new Ballots(run, term, leaders, untilNanos).findAll();
    }

    /// Empty unless the violation is a term with two leaders.
    public static Optional<SharedVoters> of(RunData run, ChosenViolation violation) {
        List<NodeFact> elections =
                violation.nodeFacts.stream().filter(fact -> !fact.isLogLine()).toList();
        return violation.evidence().rule().equals(ElectionRules.ONE_LEADER) && elections.size() == 2
                ? Optional.of(new SharedVoters(run, violation, elections))
                : Optional.empty();
    }

    /// Returns the first vote of a node for each of the two leaders, in the order of time.
    private List<Ballot> listVotesForLeaders(String node) {
        return leaders.stream()
                .flatMap(leader ->
                        ballots.stream()
                                .filter(ballot ->
                                        ballot.voter().equals(node)
                                                && leader.equals(ballot.candidate()))
                                .limit(1))
                .sorted(Comparator.comparingLong(Ballot::atNanos))
                .toList();
    }

    private Optional<String> findDoubleVoter() {
        return run.nodeNames().stream()
                .filter(node -> listVotesForLeaders(node).size() == 2)
                .findFirst();
    }

    /// Returns the node that has voted for both leaders, or else all the nodes that were not elected.
    private List<String> listSuspects() {
        return findDoubleVoter()
                .map(List::of)
                .orElseGet(() ->
                        run.nodeNames().stream().filter(node -> !leaders.contains(node)).toList());
    }

    /// Returns the votes of the suspects: the first and the last of each, unless both votes of one node are known.
    List<Ballot> listBallots() {
        Optional<String> doubleVoter = findDoubleVoter();
        if (doubleVoter.isPresent()) {
            return listVotesForLeaders(doubleVoter.get());
        }
        return listSuspects().stream()
                .map(node ->
                        ballots.stream().filter(ballot -> ballot.voter().equals(node)).toList())
                .filter(own -> !own.isEmpty())
                .flatMap(own -> Stream.of(own.getFirst(), own.getLast()).distinct())
                .toList();
    }

    /// Returns the moments at which the suspects voted. For a suspect whose log does not say, these are the two elections.
    List<NodeMoment> listMoments() {
        List<Ballot> known = listBallots();
        List<NodeMoment> moments = new ArrayList<>();
        for (String node : listSuspects()) {
            List<Long> voted =
                    known.stream()
                            .filter(ballot -> ballot.voter().equals(node))
                            .map(Ballot::atNanos)
                            .toList();
            List<Long> elected =
                    elections.stream().flatMap(fact -> run.recorded(fact).stream()).toList();
            (voted.size() == 2 ? voted : elected)
                    .forEach(nanos -> moments.add(NodeMoment.at(node, nanos)));
        }
        return moments;
    }

    /// Says who has voted twice, or who may have. Empty if the cluster has no other nodes than the two leaders.
    public Optional<String> describe() {
        List<String> suspects = listSuspects();
        if (suspects.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                findDoubleVoter()
                        .map(this::describeVotes)
                        .orElseGet(() -> describeSuspects(String.join(" or ", suspects))));
    }

    /// Majorities of different sets of voters need not overlap, so after a change of the members, nobody must have voted twice.
    private String describeSuspects(String suspects) {
        String sentence =
                haveMembersChanged()
                        ? "Either %s voted twice in term %s, or the leaders counted different voters, since the members had changed."
                        : "%s must have voted twice in term %s, unless a leader voted for the other or miscounted its votes.";
        return sentence.formatted(suspects, term);
    }

    private boolean haveMembersChanged() {
        return run.timeline.struck().stream()
                .filter(strike -> strike.fromNanos() <= untilNanos)
                .anyMatch(strike -> strike.effects().has(StrikeEffect.CHANGES_MEMBERS));
    }

    private String describeVotes(String voter) {
        List<Ballot> votes = listVotesForLeaders(voter);
        String restart =
                run.timeline.outages(run.history(), voter).stream()
                        .filter(outage ->
                                outage.fromNanos() >= votes.getFirst().atNanos()
                                        && outage.fromNanos() <= votes.getLast().atNanos())
                        .findFirst()
                        .map(outage ->
                                " In between, it went down at "
                                        + Descriptions.at(outage.fromNanos())
                                        + ".")
                        .orElse(" No fault took it down in between.");
        return "%s voted twice in term %s: %s.%s"
                .formatted(
                        voter,
                        term,
                        votes.stream()
                                .map(vote ->
                                        "for "
                                                + vote.candidate()
                                                + " at "
                                                + Descriptions.at(vote.atNanos()))
                                .collect(Collectors.joining(", and ")),
                        restart);
    }
}
