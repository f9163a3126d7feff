package dev.ordeal.checker.reach;

import dev.ordeal.checker.events.MemberRequest;
import dev.ordeal.checker.events.MemberRequest.Role;
import dev.ordeal.checker.events.MembersSeen;
import dev.ordeal.checker.history.NemesisEvent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Follows the roles of the nodes through the changes of the members, forwards in time.
///
/// A node's role is *in doubt* from the request or the sight of a change until the change is [known][#noteCalm] to all voters. Meanwhile
/// some nodes may count that node as a voter, and others not.
final class Voters {
    /// The roles that the leader has listed last.
    private final SortedMap<String, Role> listed = new TreeMap<>();

    /// The roles that Ordeal has asked for last.
    private final Map<String, Role> wanted = new TreeMap<>();

    private final Set<String> inDoubt = new HashSet<>();

    /// The changes that have not been applied yet, by their times.
    private final NavigableMap<Long, List<Runnable>> changes = new TreeMap<>();

    /// @param promise gives the roles at the beginning
    Voters(ServicePromise promise, List<NemesisEvent> events) {
        promise.nodes().forEach(node -> listed.put(node, Role.VOTER));
        promise.learners().forEach(node -> listed.put(node, Role.LEARNER));
        wanted.putAll(listed);
        Map<String, Role> latest = new TreeMap<>(listed);
        for (NemesisEvent event : events) {
            MemberRequest.of(event)
                    .filter(request -> request.role() != Role.LEADER)
                    .ifPresent(request ->
                            schedule(request.timeNanos(), wanted, request.node(), request.role()));
            MembersSeen.of(event)
                    .filter(list -> list.leader() != null)
                    .ifPresent(list -> scheduleDifferences(list, latest));
        }
    }

    /// Schedules a change for each node to which a list gives another role than `latest` does, and updates `latest`.
    private void scheduleDifferences(MembersSeen list, Map<String, Role> latest) {
        list.voters().forEach(node -> latest.putIfAbsent(node, Role.REMOVED));
        for (Map.Entry<String, Role> entry : latest.entrySet()) {
            Role role = list.roleOf(entry.getKey());
            if (entry.setValue(role) != role) {
                schedule(list.timeNanos(), listed, entry.getKey(), role);
            }
        }
    }

    private void schedule(long nanos, Map<String, Role> roles, String node, Role role) {
        changes.computeIfAbsent(nanos, first -> new ArrayList<>())
                .add(() -> {
                    roles.put(node, role);
                    inDoubt.add(node);
                });
    }

    /// The times of the changes that have not been applied yet.
    Set<Long> listChanges() {
        return Set.copyOf(changes.keySet());
    }

    /// Applies the changes up to this time.
    void advanceTo(long nanos) {
        NavigableMap<Long, List<Runnable>> due = changes.headMap(nanos, true);
        due.values().forEach(ofTime -> ofTime.forEach(Runnable::run));
        due.clear();
    }

    /// Ends the doubt about the changes that are complete, after a time in which a write was committed and all voters could hear of them.
    ///
    /// @param isHealthy tests whether the given nodes were up and connected to each other during that time
    void noteCalm(Predicate<Collection<String>> isHealthy) {
        List<String> voters = list(node -> listed.get(node) == Role.VOTER);
        inDoubt.removeIf(node -> {
            List<String> mustKnow = new ArrayList<>(voters);
            if (listed.get(node) == Role.LEARNER) {
                mustKnow.add(node);
            }
            return listed.get(node) == wanted.getOrDefault(node, Role.VOTER)
                    && isHealthy.test(mustKnow);
        });
    }

    boolean isAnyInDoubt() {
        return !inDoubt.isEmpty();
    }

    boolean isInDoubt(String node) {
        return inDoubt.contains(node);
    }

    /// Whether every node counts this one in this role.
    boolean isCertainly(String node, Role role) {
        return listed.get(node) == role && !inDoubt.contains(node);
    }

    /// Whether a node may have been removed or demoted without knowing it. If it runs, its elections may keep deposing the leader.
    boolean mayDisrupt(String node) {
        boolean isWantedVoter =
                listed.get(node) == Role.VOTER
                        && wanted.getOrDefault(node, Role.VOTER) == Role.VOTER;
        return !isWantedVoter && !isCertainly(node, Role.LEARNER);
    }

    /// Lists those of all nodes that pass a test, in the order of their names.
    List<String> list(Predicate<String> isSelected) {
        return listed.keySet().stream().filter(isSelected).toList();
    }
}
