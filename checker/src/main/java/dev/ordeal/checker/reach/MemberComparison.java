package dev.ordeal.checker.reach;

import static dev.ordeal.checker.history.StrikeEffect.CHANGES_MEMBERS;
import static dev.ordeal.checker.history.StrikeEffect.CUTS_LINKS;
import static dev.ordeal.checker.history.StrikeEffect.DAMAGES_DATA;
import static dev.ordeal.checker.history.StrikeEffect.ERASES_DATA;
import static dev.ordeal.checker.history.StrikeEffect.KILLS;
import static dev.ordeal.checker.history.StrikeEffect.PAUSES;
import static dev.ordeal.checker.history.StrikeEffect.STOPS;
import static dev.ordeal.checker.history.StrikeEffect.TRANSFERS_LEADERSHIP;
import static dev.ordeal.checker.history.StrikeEffect.UNKNOWN;

import dev.ordeal.checker.events.MemberRequest;
import dev.ordeal.checker.events.MemberRequest.Role;
import dev.ordeal.checker.events.MembersSeen;
import dev.ordeal.checker.events.NodeCaughtUp;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.RunPhase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Compares [what each leader lists][MembersSeen] with the changes of members that were committed before.
///
/// A list counts only if its leader acknowledged a write while showing it. Before that write, a listed change may still be lost, a new
/// leader may not have applied its log, and the node may have been deposed.
public final class MemberComparison {
    /// A list that lacks a change must stay for this long, because a system may update its status later than its state.
    public static final long MIN_LOSS_NANOS = 1_000_000_000L;

    /// What has happened to a leader since it last listed the right members.
    public enum Cause {
        RESTART,
        CATCH_UP,
        /// Nothing that the record shows, so the system may have changed its members on purpose.
        NONE
    }

    /// A committed change that a later leader does not list.
    ///
    /// @param commitWrite the write that shows that the change was committed
    /// @param laterWrite one that the later leader has acknowledged
    /// @param isWithinTerm whether that leader had listed the change until then
    public record Loss(
            MemberRequest change,
            int commitWrite,
            MembersSeen list,
            int laterWrite,
            Cause cause,
            boolean isWithinTerm) {}

    /// A list, and the last time at which it is known to have held.
    private record Span(MembersSeen list, long untilNanos) {
        boolean hasLeaderOf(Span other) {
            return Objects.equals(list.leader(), other.list.leader())
                    && list.term() == other.list.term();
        }
    }

    /// A list of a later leader that has a committed change.
    private record Kept(Role role, boolean isAfterRestart, boolean isAfterSnapshot) {}

    private final History history;
    private final List<StrikeRecord> strikes;
    private final List<NodeCaughtUp> catchUps;
    private final List<MemberRequest> changes;
    private final List<Span> spans = new ArrayList<>();

    /// False for the user's operations, of which any may be a read that needs no other node.
    private final boolean knowsWrites;

    private final List<Loss> losses = new ArrayList<>();
    private final List<Kept> kept = new ArrayList<>();
    private int committedChanges;

    public MemberComparison(History history) {
        this.history = history;
        this.strikes = StrikeRecord.allIn(history.nemesis());
        this.catchUps = NodeCaughtUp.allIn(history);
        this.knowsWrites =
                Goal.in(history).stream()
                        .allMatch(goal -> goal.answers() == Goal.Answers.READS_AND_WRITES);
        this.changes =
                MemberRequest.allIn(history).stream()
                        .filter(request -> request.role() != Role.LEADER)
                        .toList();
        readSpans();
        Map<String, Long> nextRequestNanos = new HashMap<>();
        for (MemberRequest request : changes.reversed()) {
            Long nextNanos = nextRequestNanos.put(request.node(), request.timeNanos());
            if (!request.isContested()) {
                new Change(request, Objects.requireNonNullElse(nextNanos, Long.MAX_VALUE)).follow();
            }
        }
        losses.sort((one, other) -> Long.compare(one.list.timeNanos(), other.list.timeNanos()));
    }

    private void readSpans() {
        List<MembersSeen> lists =
                history.nemesis().stream()
                        .flatMap(event -> MembersSeen.of(event).stream())
                        .toList();
        // Lists are recorded until the final reads begin.
        long endNanos = Math.min(history.enteredNanos(RunPhase.FINAL), history.endNanos());
        for (int i = 0; i < lists.size(); i++) {
            boolean isLast = i == lists.size() - 1;
            spans.add(
                    new Span(
                            lists.get(i),
                            isLast ? endNanos : lists.get(i + 1).previousUntilNanos()));
        }
    }

    /// The losses, the earliest first.
    public List<Loss> losses() {
        return List.copyOf(losses);
    }

    public int committedChanges() {
        return committedChanges;
    }

    /// Counts the lists of restarted leaders that have a change. It takes both directions, because a node that forgets its members
    /// usually takes all nodes for voters, and so seems to keep an addition.
    long countKeptInRestarts() {
        List<Role> roles = kept.stream().filter(Kept::isAfterRestart).map(Kept::role).toList();
        boolean hasBothDirections =
                roles.contains(Role.VOTER) && roles.stream().anyMatch(role -> role != Role.VOTER);
        return hasBothDirections ? roles.size() : 0;
    }

    /// Counts the same for snapshots. It takes a removal, because a node that merges a snapshot into its own list keeps each addition.
    long countKeptInSnapshots() {
        List<Role> roles = kept.stream().filter(Kept::isAfterSnapshot).map(Kept::role).toList();
        return roles.stream().anyMatch(role -> role != Role.VOTER) ? roles.size() : 0;
    }

    /// Finds the first write that was sent and acknowledged within these times, and shows that the leader of a list was working.
    private OptionalInt findWrite(MembersSeen list, long toNanos) {
        for (int i = findFirstInvokedAt(list.timeNanos());
                i < history.size() && history.invokedNanos(i) < toNanos;
                i++) {
            if (history.outcome(i) == Outcome.OK
                    && !history.onlyReads(i)
                    && history.returnedNanos(i) <= toNanos
                    && wentThroughLeader(i, list)) {
                return OptionalInt.of(i);
            }
        }
        return OptionalInt.empty();
    }

    private int findFirstInvokedAt(long nanos) {
        int low = 0;
        int high = history.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (history.invokedNanos(middle) < nanos) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /// Whether this write was certainly handled by the leader of the list. While nodes are cut off or paused, a write at
    /// another node may have gone to a leader that Ordeal has not seen.
    private boolean wentThroughLeader(int write, MembersSeen list) {
        Stream<StrikeRecord> inForce =
                listStrikesBetween(history.invokedNanos(write), history.returnedNanos(write));
        if (!knowsWrites) {
            return inForce.allMatch(
                    strike -> strike.effects().hasOnly(CHANGES_MEMBERS, TRANSFERS_LEADERSHIP));
        }
        return Objects.equals(history.node(write), list.leader())
                || inForce.noneMatch(strike ->
                        !strike.links().isEmpty()
                                || strike.effects().hasAny(CUTS_LINKS, PAUSES, UNKNOWN));
    }

    private Stream<StrikeRecord> listStrikesBetween(long fromNanos, long toNanos) {
        return strikes.stream()
                .filter(strike -> strike.beganNanos() < toNanos && strike.endedNanos() > fromNanos);
    }

    /// Follows one requested change through the lists of the leaders, until the next request about its node.
    private final class Change {
        private final MemberRequest request;
        private final long endNanos;

        /// For each leader that has listed the change, until when it has.
        private final Map<String, Long> listedUntilNanos = new HashMap<>();

        private OptionalInt commitWrite = OptionalInt.empty();
        private long commitTerm;

        Change(MemberRequest request, long nextRequestNanos) {
            this.request = request;
            // A node that loses its data may lose any change with it.
            this.endNanos =
                    strikes.stream()
                            .filter(strike -> strike.effects().hasAny(ERASES_DATA, DAMAGES_DATA))
                            .mapToLong(StrikeRecord::beganNanos)
                            .filter(nanos -> nanos > request.timeNanos())
                            .reduce(nextRequestNanos, Math::min);
        }

        void follow() {
            for (int place = 0; place < spans.size(); place++) {
                MembersSeen list = spans.get(place).list;
                String leader = list.leader();
                if (leader == null
                        || list.timeNanos() < request.timeNanos()
                        || list.timeNanos() >= endNanos
                        || list.term() < commitTerm) {
                    continue;
                }
                if (isListedBy(spans.get(place))) {
                    noteListed(leader, spans.get(place));
                } else if (commitWrite.isPresent()) {
                    Optional<Loss> loss = findLoss(leader, place);
                    if (loss.isPresent()) {
                        losses.add(loss.get());
                        return;
                    }
                }
            }
        }

        private boolean isListedBy(Span span) {
            return span.list.roleOf(request.node()) == request.role();
        }

        private void noteListed(String leader, Span span) {
            long untilNanos = Math.min(span.untilNanos, endNanos);
            OptionalInt write = findWrite(span.list, untilNanos);
            if (write.isPresent() && commitWrite.isEmpty()) {
                commitWrite = write;
                commitTerm = span.list.term();
                committedChanges++;
            } else if (write.isPresent() && !wasAnotherChangeRequestedBefore(span.list)) {
                noteKept(leader, span.list);
            }
            listedUntilNanos.put(leader, untilNanos);
        }

        /// Whether another change was requested before this list. Its entry may have all members, and so repair a loss.
        private boolean wasAnotherChangeRequestedBefore(MembersSeen list) {
            return changes.stream()
                    .anyMatch(other ->
                            other.timeNanos() > request.timeNanos()
                                    && other.timeNanos() < list.timeNanos());
        }

        /// Notes that a later leader has the change, and whether it had restarted or got a snapshot since the commit.
        /// Only the restarts of probes count, because the node leads right after them, before a snapshot can repair it.
        private void noteKept(String leader, MembersSeen list) {
            long committedNanos = history.returnedNanos(commitWrite.orElseThrow());
            boolean isAfterRestart =
                    listStrikesBetween(committedNanos, list.timeNanos())
                            .anyMatch(strike ->
                                    strike.beganNanos() > committedNanos
                                            && strike.fault().isForProbe()
                                            && strike.effective()
                                            && !strike.hasSeveralSteps()
                                            && strike.effects().takesDown()
                                            && strike.nodes().contains(leader));
            boolean isAfterSnapshot =
                    listCatchUps(leader, committedNanos, list).anyMatch(NodeCaughtUp::hadSnapshot);
            kept.add(new Kept(request.role(), isAfterRestart, isAfterSnapshot));
        }

        private Stream<NodeCaughtUp> listCatchUps(String leader, long fromNanos, MembersSeen list) {
            return catchUps.stream()
                    .filter(catchUp -> catchUp.node().equals(leader))
                    .filter(catchUp ->
                            catchUp.returnedNanos() > fromNanos
                                    && catchUp.returnedNanos() < list.timeNanos());
        }

        /// Finds whether the leader of a list that lacks the change has kept to that list, and has served with it.
        private Optional<Loss> findLoss(String leader, int place) {
            Span first = spans.get(place);
            int next = place + 1;
            while (isOfSameLeader(next, first) && !isListedBy(spans.get(next))) {
                next++;
            }
            boolean hasCorrectedItself =
                    isOfSameLeader(next, first) && spans.get(next).list.timeNanos() < endNanos;
            long untilNanos = spans.get(next - 1).untilNanos;
            if (hasCorrectedItself || untilNanos - first.list.timeNanos() < MIN_LOSS_NANOS) {
                return Optional.empty();
            }
            boolean isWithinTerm = spans.get(place - 1).hasLeaderOf(first);
            Cause cause = findCause(leader, first.list, isWithinTerm);
            // A user's command may have changed the members.
            boolean isExcused =
                    cause == Cause.NONE
                            && listStrikesBetween(request.timeNanos(), first.list.timeNanos())
                                    .anyMatch(strike -> strike.effects().has(UNKNOWN));
            return findWrite(first.list, untilNanos).stream()
                    .filter(write -> !isExcused)
                    .mapToObj(write ->
                            new Loss(
                                    request,
                                    commitWrite.orElseThrow(),
                                    first.list,
                                    write,
                                    cause,
                                    isWithinTerm && cause == Cause.NONE))
                    .findFirst();
        }

        private boolean isOfSameLeader(int place, Span span) {
            return place < spans.size() && spans.get(place).hasLeaderOf(span);
        }

        private Cause findCause(String leader, MembersSeen list, boolean isWithinTerm) {
            long fromNanos = listedUntilNanos.getOrDefault(leader, request.timeNanos());
            long toNanos = list.timeNanos();
            if (listCatchUps(leader, fromNanos, list).findAny().isPresent()) {
                return Cause.CATCH_UP;
            }
            // Without terms, a quick restart between two questions looks like the same leader.
            Predicate<StrikeRecord> mayHaveRestarted =
                    strike ->
                            strike.effects().hasAny(KILLS, STOPS)
                                    && strike.nodes().contains(leader)
                                    && (!isWithinTerm || strike.beganNanos() > fromNanos);
            boolean hasEndedByItself =
                    history.nemesis(NodeFailed.class)
                            .filter(failure -> failure.hasEnded() && failure.node().equals(leader))
                            .anyMatch(failure ->
                                    failure.timeNanos() > fromNanos
                                            && failure.timeNanos() < toNanos);
            return hasEndedByItself
                            || listStrikesBetween(fromNanos, toNanos).anyMatch(mayHaveRestarted)
                    ? Cause.RESTART
                    : Cause.NONE;
        }
    }
}
