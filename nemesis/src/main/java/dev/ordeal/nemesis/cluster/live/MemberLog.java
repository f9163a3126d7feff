package dev.ordeal.nemesis.cluster.live;

import dev.ordeal.checker.events.MemberRequest;
import dev.ordeal.checker.events.MemberRequest.Role;
import dev.ordeal.checker.events.MembersSeen;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.system.NodeStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Turns what an [Administrator] asks and sees into events of the history. It leaves out repetitions.
final class MemberLog {
    /// A request that ends without a confirmation after this time may have been given up on its way, and may arrive at any time.
    private static final long GIVEN_UP_NANOS = 1_000_000_000L;

    /// One request for a role.
    private record Request(NodeId node, Role role) {}

    private final Scheduler time;

    /// Gets each event as a function of the history's current time.
    Consumer<LongFunction<NemesisEvent>> listener = event -> {};

    /// The nodes that are not wanted as voters.
    private final Map<NodeId, Role> wanted = new TreeMap<>();

    /// The nodes whose role Ordeal has ever asked to change.
    private final Set<NodeId> changed = new HashSet<>();

    private final Set<NodeId> transferTargets = new HashSet<>();

    /// The requests that have no answer yet, or were given up.
    private final List<Request> unanswered = new ArrayList<>();

    final UndoneChanges undone;

    /// The latest answer, without its times; null before the first.
    private @Nullable MembersSeen latest;

    /// When the question for that answer began, on the scheduler's clock.
    private long askedNanos;

    MemberLog(Scheduler time) {
        this.time = time;
        this.undone = new UndoneChanges(time);
    }

    /// Notes a request that is about to be sent. The result takes its answer: whether the change was made.
    Consumer<Boolean> noteSent(NodeId node, Role role) {
        noteRequest(node, role);
        if (role == Role.LEADER) {
            return isMade -> {};
        }
        changed.add(node);
        Request request = new Request(node, role);
        long sentNanos = time.nanos();
        unanswered.add(request);
        return isMade -> {
            if (isMade || time.nanos() - sentNanos < GIVEN_UP_NANOS) {
                unanswered.remove(request);
            }
            if (isMade && wanted.getOrDefault(node, Role.VOTER) == role) {
                undone.noteConfirmed(node, role);
            }
        };
    }

    boolean hasAskedToChange(NodeId node) {
        return changed.contains(node);
    }

    boolean wantsAll() {
        return wanted.isEmpty();
    }

    private void noteRequest(NodeId node, Role role) {
        boolean isNew =
                switch (role) {
                    case LEADER -> transferTargets.add(node);
                    case VOTER -> wanted.remove(node) != null;
                    case LEARNER, REMOVED -> wanted.put(node, role) != role;
                };
        boolean isChange = role != Role.LEADER;
        // The request that repairs a lost change is recorded, so that the system gets no credit for
        // it.
        if (isNew || (isChange && undone.isUndone(node))) {
            if (isChange) {
                undone.forget(node);
            }
            boolean isContested =
                    isChange
                            && unanswered.stream()
                                    .anyMatch(
                                            other -> other.node.equals(node) && other.role != role);
            listener.accept(
                    now -> new MemberRequest(now, node.name(), role, isContested).toEvent());
        }
    }

    /// Makes the next request of a transfer to one of these nodes count as a new one.
    void forgetTransfersTo(Collection<NodeId> nodes) {
        transferTargets.removeAll(nodes);
    }

    /// Notes that all nodes are to vote again, also those whose removal has not happened so far.
    void noteAllWanted() {
        List.copyOf(wanted.keySet()).forEach(node -> noteRequest(node, Role.VOTER));
    }

    /// Notes the answer to a question that began at this time of the scheduler.
    void noteLeaders(List<NodeStatus> leaders, long beganNanos) {
        MembersSeen seen =
                NodeStatus.newestLeader(leaders)
                        .map(leader ->
                                new MembersSeen(
                                        0,
                                        leader.node().name(),
                                        leader.term(),
                                        listNames(leader.voters()),
                                        listNames(leader.learners()),
                                        0))
                        .orElse(new MembersSeen(0, null, 0, List.of(), List.of(), 0));
        undone.noteList(seen);
        if (!seen.equals(latest)) {
            long ageNanos = time.nanos() - (latest == null ? beganNanos : askedNanos);
            listener.accept(now ->
                    new MembersSeen(
                                    now,
                                    seen.leader(),
                                    seen.term(),
                                    seen.voters(),
                                    seen.learners(),
                                    now - ageNanos)
                            .toEvent());
        }
        latest = seen;
        askedNanos = beganNanos;
    }

    private static List<String> listNames(Collection<NodeId> nodes) {
        return nodes.stream().map(NodeId::name).toList();
    }
}
