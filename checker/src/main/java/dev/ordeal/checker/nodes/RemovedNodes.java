package dev.ordeal.checker.nodes;

import static dev.ordeal.checker.history.StrikeEffect.CHANGES_MEMBERS;
import static dev.ordeal.checker.history.StrikeEffect.CUTS_LINKS;
import static dev.ordeal.checker.history.StrikeEffect.DELAYS_MESSAGES;
import static dev.ordeal.checker.history.StrikeEffect.DISTURBS_MESSAGES;
import static dev.ordeal.checker.history.StrikeEffect.DROPS_CONNECTIONS;
import static dev.ordeal.checker.history.StrikeEffect.ERASES_DATA;
import static dev.ordeal.checker.history.StrikeEffect.HOLDS_MESSAGE;
import static dev.ordeal.checker.history.StrikeEffect.KILLS;
import static dev.ordeal.checker.history.StrikeEffect.LOSES_MESSAGES;
import static dev.ordeal.checker.history.StrikeEffect.PAUSES;
import static dev.ordeal.checker.history.StrikeEffect.SHIFTS_CLOCK;
import static dev.ordeal.checker.history.StrikeEffect.STALLS_THREAD;
import static dev.ordeal.checker.history.StrikeEffect.TRANSFERS_LEADERSHIP;
import static dev.ordeal.checker.history.StrikeEffect.VARIES;

import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Rule;
import dev.ordeal.checker.Titles;
import dev.ordeal.checker.events.MemberRequest;
import dev.ordeal.checker.events.MemberRequest.Role;
import dev.ordeal.checker.events.MembersSeen;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.history.StrikeEffects;
import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.checker.reach.StrikeRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Checks that no node leads a term that began after its removal or demotion was committed. It needs only [what the leaders have
/// listed][MembersSeen], and the clients' writes.
///
/// A listed change may still be lost, and the node may then rightly be elected. So a change counts as committed only when a write has
/// been sent and acknowledged while one leader kept listing it: that write follows the change in the leader's log.
///
/// A node that has the change in its log, but does not know that it is committed, may be elected to commit it (Ongaro's thesis, §4.2.2).
/// It must step down then.
public final class RemovedNodes {
    public static final String NAME = "removed nodes";

    private static final String RULE = "only a voter becomes the leader";

    /// A list without the node's vote, and a write that shows that it was committed.
    ///
    /// @param nextWrite a write that was sent after that one was acknowledged, and so tells every node that gets it of the commit
    private record Commit(MembersSeen list, int write, OptionalInt nextWrite) {}

    private final History history;
    private final List<StrikeRecord> strikes;
    private final List<Evidence> violated = new ArrayList<>();

    /// The nodes that Ordeal does not want as voters at the moment.
    private final Set<String> leaving = new HashSet<>();

    /// For those of them whose change is known to be committed, the evidence of that.
    private final Map<String, Commit> commits = new HashMap<>();

    /// The nodes that have had such evidence at any time.
    private final Set<String> watched = new HashSet<>();

    private @Nullable MembersSeen current;
    private long highestTerm;

    /// Whether the current leader already lacked its own vote when it was first seen in its term.
    private boolean wasElectedWithoutVote;

    private RemovedNodes(History history) {
        this.history = history;
        this.strikes = StrikeRecord.allIn(history.nemesis());
    }

    public static Finding check(History history) {
        return new RemovedNodes(history).check();
    }

    private Finding check() {
        for (NemesisEvent event : history.nemesis()) {
            MemberRequest.of(event).ifPresent(this::noteRequest);
            MembersSeen.of(event).ifPresent(this::noteList);
        }
        closeCurrentList(Math.min(history.enteredNanos(RunPhase.HEAL), history.endNanos()));
        Compared compared = Compared.of(watched.size(), Unit.NODE);
        return Finding.of(
                NAME,
                violated.stream().limit(1).toList(),
                List.of(),
                watched.isEmpty()
                        ? "no write was acknowledged while a node was removed or demoted"
                        : "%s had no vote for a time, after a removal or demotion, and did not lead then"
                                .formatted(compared.words(Unit.NODE)),
                compared,
                Rule.of(Rule.Kind.ALGORITHM, violated.isEmpty() ? List.of() : List.of(RULE)),
                Map.of());
    }

    private void noteRequest(MemberRequest request) {
        if (request.role() == Role.VOTER) {
            if (current != null && current.leader() != null) {
                noteCommits(current, request.timeNanos(), Set.of(request.node()));
            }
            leaving.remove(request.node());
            commits.remove(request.node());
        } else if (request.role() != Role.LEADER) {
            leaving.add(request.node());
        }
    }

    private void noteList(MembersSeen list) {
        closeCurrentList(list.previousUntilNanos());
        current = list;
        String leader = list.leader();
        if (leader == null) {
            return;
        }
        Commit commit = commits.get(leader);
        if (commit != null
                && list.term() > commit.list().term()
                && (list.roleOf(leader) == Role.VOTER
                        || knowsOfCommit(leader, commit, list.timeNanos()))) {
            addViolation(list, describeLateTerm(leader, list, commit), commit.write());
        }
        // Some systems add a running node again by themselves.
        commits.keySet().removeAll(list.voters());
        wasElectedWithoutVote =
                list.term() > highestTerm
                        && highestTerm > 0
                        && leaving.contains(leader)
                        && list.roleOf(leader) != Role.VOTER;
        highestTerm = Math.max(highestTerm, list.term());
    }

    /// Whether a node that has won an election by this time must have known that its change was committed. It needs the next write to win,
    /// which tells it so. But it may have missed that write and got it from a later leader, or lost its commit index in a crash.
    private boolean knowsOfCommit(String node, Commit commit, long nanos) {
        if (commit.nextWrite().isEmpty()) {
            return false;
        }
        long listedNanos = commit.list().timeNanos();
        long toldNanos = history.returnedNanos(commit.nextWrite().getAsInt());
        boolean wasHit =
                strikes.stream()
                        .filter(strike ->
                                strike.beganNanos() < nanos && strike.endedNanos() > listedNanos)
                        .anyMatch(strike -> mayHideCommit(strike, node, toldNanos));
        boolean hasFailed =
                history.nemesis(NodeFailed.class)
                        .anyMatch(failure ->
                                failure.node().equals(node)
                                        && failure.timeNanos() > listedNanos
                                        && failure.timeNanos() < nanos);
        return !wasHit && !hasFailed;
    }

    /// Whether a strike may have restarted the node, or kept from it the write that was acknowledged at `toldNanos`.
    private static boolean mayHideCommit(StrikeRecord strike, String node, long toldNanos) {
        if (leavesCommitKnown(strike.effects())) {
            return false;
        }
        boolean isNamed = strike.nodes().contains(node);
        boolean isCutOff = strike.links().stream().anyMatch(link -> link.to().equals(node));
        return (isNamed && !onlyKeepsMessages(strike.effects()))
                || ((isNamed || isCutOff) && strike.beganNanos() < toldNanos);
    }

    /// Whether a strike never explains why a node does not know that its removal is committed. A replacement restarts the node, but
    /// with an empty log, with which it cannot win an election.
    private static boolean leavesCommitKnown(StrikeEffects effects) {
        return effects.hasOnly(SHIFTS_CLOCK, CHANGES_MEMBERS, TRANSFERS_LEADERSHIP, VARIES)
                || effects.equals(StrikeEffects.of(CHANGES_MEMBERS, KILLS, ERASES_DATA));
    }

    /// Whether a strike only keeps messages from a node. Any other may restart it, such as a user's command.
    private static boolean onlyKeepsMessages(StrikeEffects effects) {
        return effects.hasOnly(
                CUTS_LINKS,
                DISTURBS_MESSAGES,
                DELAYS_MESSAGES,
                LOSES_MESSAGES,
                DROPS_CONNECTIONS,
                HOLDS_MESSAGE,
                STALLS_THREAD,
                PAUSES,
                VARIES);
    }

    /// Draws the conclusions from the time in which the current list was seen.
    private void closeCurrentList(long untilNanos) {
        MembersSeen list = current;
        if (list == null || list.leader() == null) {
            return;
        }
        noteCommits(list, untilNanos, leaving);
        if (wasElectedWithoutVote) {
            findWrite(list.timeNanos(), untilNanos)
                    .ifPresent(write ->
                            addViolation(
                                    list,
                                    "%s became the leader of term %s although its own list of voters was %s, and still led after it had committed a write"
                                            .formatted(list.leader(), list.term(), list.voters()),
                                    write));
        }
    }

    /// Notes the changes of these nodes as committed, if the list shows them and a write was acknowledged before this time.
    private void noteCommits(MembersSeen list, long untilNanos, Set<String> nodes) {
        List<String> unproven =
                nodes.stream()
                        .filter(node -> leaving.contains(node) && !commits.containsKey(node))
                        .filter(node -> list.roleOf(node) != Role.VOTER)
                        .toList();
        if (!unproven.isEmpty()) {
            findWrite(list.timeNanos(), untilNanos)
                    .ifPresent(write -> {
                        Commit commit =
                                new Commit(
                                        list,
                                        write,
                                        findWrite(history.returnedNanos(write) + 1, untilNanos));
                        unproven.forEach(node -> commits.put(node, commit));
                        watched.addAll(unproven);
                    });
        }
    }

    /// Finds the first write that was sent and acknowledged within these times.
    private OptionalInt findWrite(long fromNanos, long toNanos) {
        for (int i = 0; i < history.size() && history.invokedNanos(i) < toNanos; i++) {
            if (history.invokedNanos(i) >= fromNanos
                    && history.outcome(i) == Outcome.OK
                    && !history.onlyReads(i)
                    && history.returnedNanos(i) <= toNanos) {
                return OptionalInt.of(i);
            }
        }
        return OptionalInt.empty();
    }

    private String describeLateTerm(String node, MembersSeen list, Commit commit) {
        return "%s led term %s, although its %s was committed by %s: %s, the leader of term %s, listed the voters %s and acknowledged a later write"
                .formatted(
                        node,
                        list.term(),
                        commit.list().roleOf(node) == Role.LEARNER ? "demotion" : "removal",
                        Descriptions.time(history, history.returnedNanos(commit.write())),
                        commit.list().leader(),
                        commit.list().term(),
                        commit.list().voters());
    }

    private void addViolation(MembersSeen list, String sentence, int write) {
        String titled = Titles.of(NAME, RULE) + ": " + sentence;
        violated.add(
                new Evidence(Invariants.timed(titled, list.timeNanos()), List.of(write), List.of())
                        .breaking(RULE)
                        .seenAt(list.timeNanos()));
    }
}
