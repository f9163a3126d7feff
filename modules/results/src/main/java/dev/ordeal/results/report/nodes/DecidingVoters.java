package dev.ordeal.results.report.nodes;

import dev.ordeal.checker.commit.Applied;
import dev.ordeal.checker.commit.Divergence;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.reach.Goal;
import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.report.findings.ChosenViolation;
import dev.ordeal.results.report.nodes.Ballots.Ballot;
import dev.ordeal.results.report.timeline.Timeline;
import dev.ordeal.results.report.words.Descriptions;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the nodes whose votes let the logs diverge. Two leaders have put different entries at one index. A majority had stored the
/// first entry, and a majority has elected the second leader without it, so a node of both has lost that entry or ignored it. That node
/// often has applied neither entry, and so is not in the evidence of the check.
public final class DecidingVoters {
    private static final int MAX_FAULTS = 2;

    private final RunData run;
    private final Origin first;
    private final Origin second;
    private final boolean recordsVotes;

    /// The votes in the term of the second leader, except its own and those that are known to be for others.
    private final List<Ballot> ballots;

    /// An entry, and the leader that has written it.
    private record Origin(Applied entry, String leader, long term, long electedNanos) {}

    private DecidingVoters(RunData run, Origin first, Origin second) {
        this.run = run;
        this.first = first;
        this.second = second;
        this.recordsVotes = Ballots.areRecorded(run);
        this.ballots =
                run.nodeNames().stream()
                        .filter(node -> !node.equals(second.leader))
                        .flatMap(this::findBallotsOf)
                        .filter(ballot ->
                                ballot.candidate() == null
                                        || second.leader.equals(ballot.candidate()))
                        .toList();
    }

    private Stream<Ballot> findBallotsOf(String voter) {
        if (recordsVotes) {
            return new Ballots(run, second.term, run.nodeNames(), Long.MAX_VALUE)
                    .findRecorded(voter).stream();
        }

        // A vote for a loser must be recognized as such, so each other node is a candidate. The
        // voter is none, because many log lines also name the node that wrote them.
        List<String> candidates =
                run.nodeNames().stream().filter(node -> !node.equals(voter)).toList();
        return new Ballots(run, second.term, candidates, Long.MAX_VALUE).guessFromLog(voter);
    }

    /// Empty unless the violation is an index with two entries, and different leaders are known to have written them.
    public static Optional<DecidingVoters> of(RunData run, ChosenViolation violation) {
        if (!Divergence.RULES.contains(violation.evidence().rule())) {
            return Optional.empty();
        }
        List<Origin> origins =
                violation.nodeFacts.stream()
                        .filter(fact -> fact.index() > 0)
                        .flatMap(fact -> findEntry(run, fact).stream())
                        .flatMap(entry -> findOrigin(run, entry).stream())
                        .sorted(
                                Comparator.comparingLong(Origin::term)
                                        .thenComparingLong(Origin::electedNanos))
                        .toList();
        if (origins.isEmpty()) {
            return Optional.empty();
        }
        Origin first = origins.getFirst();
        return origins.stream()
                .filter(other ->
                        other.electedNanos != first.electedNanos
                                && other.entry.index() == first.entry.index())
                .filter(other ->
                        Divergence.of(first.entry, other.entry)
                                .filter(pair -> !pair.hasSameEntry())
                                .isPresent())
                .findFirst()
                .map(second -> new DecidingVoters(run, first, second))
                .filter(voters -> voters.recordsVotes || !voters.listVoters().isEmpty());
    }

    private static Optional<Applied> findEntry(RunData run, NodeFact fact) {
        return run.entries
                .records()
                .filter(entry ->
                        entry.index() == fact.index()
                                && NodeFact.of(entry, fact.what()).equals(fact))
                .findFirst();
    }

    /// Finds the election in the term of an entry. Many logs omit that term; then it is the last election of the node that applied the
    /// entry first, as leaders do, or else the last election before that.
    private static Optional<Origin> findOrigin(RunData run, Applied entry) {
        Applied earliest = findEarliestCopy(run, entry);
        List<NodeStates.Election> candidates =
                new NodeStates(run)
                        .elections().reversed().stream()
                                .filter(election ->
                                        entry.hasTerm()
                                                ? election.event().term() == entry.term()
                                                : election.atNanos() <= run.recorded(earliest))
                                .toList();
        return candidates.stream()
                .filter(election -> election.node().equals(earliest.node()))
                .findFirst()
                .or(() -> candidates.stream().findFirst())
                .map(election ->
                        new Origin(
                                entry,
                                election.node(),
                                election.event().term(),
                                election.atNanos()));
    }

    private static Applied findEarliestCopy(RunData run, Applied entry) {
        return run.entries
                .records()
                .filter(other ->
                        other.index() == entry.index() && Divergence.of(entry, other).isEmpty())
                .min(Comparator.comparingLong(run::recorded))
                .orElse(entry);
    }

    /// Lists the first vote of each node that is known to have voted for the second leader.
    private List<Ballot> listKnownVotes() {
        return run.nodeNames().stream()
                .flatMap(node ->
                        ballots.stream()
                                .filter(ballot ->
                                        ballot.voter().equals(node) && ballot.candidate() != null)
                                .limit(1))
                .toList();
    }

    /// Lists the nodes that have voted for the second leader or, if no record says so, those that may have.
    private List<String> listVoters() {
        List<Ballot> known = listKnownVotes();
        return known.isEmpty()
                ? run.nodeNames().stream().filter(this::mayHaveVoted).toList()
                : known.stream().map(Ballot::voter).toList();
    }

    private boolean mayHaveVoted(String node) {
        return !node.equals(first.leader)
                && !node.equals(second.leader)
                && !isPermanentLearner(node)
                && (!recordsVotes
                        || ballots.stream().anyMatch(ballot -> ballot.voter().equals(node)));
    }

    private boolean isPermanentLearner(String node) {
        return Goal.in(run.history())
                .map(Goal::service)
                .filter(promise -> promise.learners().contains(node))
                .isPresent();
    }

    /// Lists the votes that are worth quoting, even if they do not name their candidate.
    List<Ballot> listBallots() {
        List<Ballot> known = listKnownVotes();
        return known.isEmpty()
                ? listVoters().stream()
                        .flatMap(node ->
                                ballots.stream()
                                        .filter(ballot -> ballot.voter().equals(node))
                                        .limit(1))
                        .toList()
                : known;
    }

    List<NodeMoment> listMoments() {
        return listVoters().stream()
                .map(node ->
                        new NodeMoment(
                                node,
                                second.electedNanos,
                                second.electedNanos,
                                "at the election of " + second.leader,
                                null))
                .toList();
    }

    /// Finds the faults that hit a voter between the first entry and the election. Those that can harm its data come first, and of
    /// these the one nearest to the write of the entry, which may not have been durable yet.
    public List<Timeline.Strike> findFaults() {
        long writtenNanos =
                run.entries
                        .operationOf(first.entry)
                        .map(Operation::invokedNanos)
                        .orElse(first.electedNanos);
        long sinceNanos = Math.min(writtenNanos, second.electedNanos);
        return run.timeline.struck().stream()
                .filter(strike ->
                        strike.fromNanos() <= second.electedNanos && strike.toNanos() >= sinceNanos)
                .filter(strike -> !Boolean.FALSE.equals(strike.effective()))
                .filter(strike -> !listVotersHitBy(strike).isEmpty())
                .sorted(
                        Comparator.comparing((Timeline.Strike strike) ->
                                        !strike.takesDown() && !strike.touchesDisk())
                                .thenComparingLong(
                                        strike -> Math.abs(strike.fromNanos() - sinceNanos)))
                .limit(MAX_FAULTS)
                .toList();
    }

    /// Lists the voters that a strike hit. A fault of links hits the nodes that lost the most links, and none if all lost equally many.
    private List<String> listVotersHitBy(Timeline.Strike strike) {
        boolean singlesOut = !strike.targets().containsAll(run.nodeNames());
        return listVoters().stream()
                .filter(voter ->
                        strike.nodes().contains(voter)
                                || (singlesOut && strike.targets().contains(voter)))
                .toList();
    }

    /// Says who has elected the second leader, and what had happened to them.
    public String describe() {
        String election =
                "%s was elected in term %s at %s, and its entry at index %s differs from the one that %s wrote in term %s."
                        .formatted(
                                second.leader,
                                second.term,
                                Descriptions.at(second.electedNanos),
                                first.entry.index(),
                                first.leader,
                                first.term);
        String fault = findFaults().stream().findFirst().map(this::describeFault).orElse("");
        return election + " " + describeVotes() + fault;
    }

    private String describeVotes() {
        List<String> voters = listVoters();
        if (voters.isEmpty()) {
            return "No other node recorded a vote for " + second.leader + " in that term.";
        }
        if (listKnownVotes().isEmpty()) {
            return "No record says who voted for %s; the likely voter is %s."
                    .formatted(second.leader, String.join(" or ", voters));
        }
        return "%s voted for %s.".formatted(String.join(" and ", voters), second.leader);
    }

    private String describeFault(Timeline.Strike strike) {
        return " Before that, a fault hit %s: at %s, %s."
                .formatted(
                        String.join(" and ", listVotersHitBy(strike)),
                        Descriptions.at(strike.fromNanos()),
                        strike.inWords());
    }
}
