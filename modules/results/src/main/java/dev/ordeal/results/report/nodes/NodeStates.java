package dev.ordeal.results.report.nodes;

import dev.ordeal.checker.commit.Applied;
import dev.ordeal.checker.commit.NodeEvent;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.report.timeline.NodeTimelines;
import dev.ordeal.results.report.timeline.Timeline;
import dev.ordeal.results.report.words.Descriptions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reconstructs the role, term and applied index of a node at any time. Its own records are complete. A log may not
/// mention that a leader stepped down, and Ordeal asks for the leader only now and then, so the words name their source.
public record NodeStates(RunData run) {
    private static final Pattern STEPS_DOWN =
            Pattern.compile(
                    "(?i)\\b((entering|became|becomes?|becoming) (a )?follower|step(s|ped|ping) down|lost leadership)\\b");

    /// What is known about a node at one time.
    ///
    /// @param role with the term and the leader, in words; empty if nothing is known
    /// @param leader the node that it takes for the leader, possibly itself; null if that is unknown
    /// @param applied its last entry since it started
    public record State(String role, @Nullable String leader, @Nullable Applied applied) {
        public static final State DOWN = new State(NodeTimelines.DOWN, null, null);

        String inWords() {
            return applied == null
                    ? role
                    : role + (role.isEmpty() ? "" : ", ") + "applied index " + applied.index();
        }

        /// Describes the change to a later state, if there is one.
        String until(State later) {
            if (inWords().isEmpty() || inWords().equals(later.inWords())) {
                return later.inWords();
            }
            if (role.equals(later.role) && later.applied != null) {
                return inWords()
                        + (applied == null ? ", then applied index " : ", then ")
                        + later.applied.index();
            }
            return later.inWords().isEmpty() ? inWords() : inWords() + "; then " + later.inWords();
        }
    }

    /// A node became leader.
    public record Election(String node, long atNanos, NodeEvent.Role event) {}

    /// In the order of time.
    public List<Election> elections() {
        List<Election> elections = new ArrayList<>();
        for (NodeStreams node : run.nodesOrLogged()) {
            for (NodeEvent event : node.events()) {
                if (event instanceof NodeEvent.Role role && role.leads()) {
                    elections.add(new Election(node.node(), run.recorded(node.node(), role), role));
                }
            }
        }
        elections.sort(Comparator.comparingLong(Election::atNanos));
        return elections;
    }

    /// The leader in which a node believes, or else the one of the highest term so far.
    Optional<String> leaderFor(String node, long nanos) {
        return Optional.ofNullable(at(node, nanos).leader)
                .or(() -> findNewestLeader(nanos).map(Timeline.Leader::leader))
                .or(() -> seenLeader(nanos));
    }

    /// Returns the leader of the highest term that a node has logged or answered by this time.
    private Optional<Timeline.Leader> findNewestLeader(long nanos) {
        Stream<Timeline.Leader> seen =
                run.timeline.leaders().stream()
                        .filter(leader -> leader.leader() != null && leader.term() > 0);
        Stream<Timeline.Leader> elected =
                elections().stream()
                        .map(election ->
                                new Timeline.Leader(
                                        election.node, election.event.term(), election.atNanos));
        return Stream.concat(seen, elected)
                .filter(leader -> leader.atNanos() <= nanos)
                .max(
                        Comparator.comparingLong(Timeline.Leader::term)
                                .thenComparingLong(Timeline.Leader::atNanos));
    }

    /// Returns the other node that has become the leader of a later term by this time.
    private Optional<Timeline.Leader> findSuccessor(String node, long term, long nanos) {
        return findNewestLeader(nanos)
                .filter(leader -> leader.term() > term && !node.equals(leader.leader()));
    }

    private static String describeSuccession(Timeline.Leader successor) {
        return "succeeded by %s in term %s".formatted(successor.leader(), successor.term());
    }

    public State at(String node, long nanos) {
        NodeStreams streams =
                run.nodesOrLogged().stream()
                        .filter(candidate -> candidate.node().equals(node))
                        .findFirst()
                        .orElseGet(() -> new NodeStreams(node, List.of(), List.of(), List.of()));
        List<NodeEvent> events =
                streams.events().stream()
                        .filter(event ->
                                event.currentTerm() >= 0 && run.recorded(node, event) <= nanos)
                        .toList();
        Optional<Applied> applied =
                streams.applied().reversed().stream()
                        .filter(entry -> run.recorded(entry) <= nanos)
                        .findFirst();
        return run.nodes().isEmpty()
                ? logged(node, nanos, events, applied.orElse(null))
                : recorded(node, nanos, events, applied.orElse(null));
    }

    private State recorded(
            String node, long nanos, List<NodeEvent> events, @Nullable Applied applied) {
        NodeTimelines.Span span =
                last(run.lives.stream()
                                .filter(life -> life.node().equals(node))
                                .flatMap(life -> life.spans().stream())
                                // A node that answers while it is being stopped still has its role.
                                .filter(candidate ->
                                        !candidate.role().equals(NodeTimelines.GOING_DOWN))
                                .filter(candidate -> candidate.fromNanos() <= nanos))
                        .orElse(null);
        if (span == null || span.role().equals(NodeTimelines.DOWN)) {
            return State.DOWN;
        }
        // A machine that was replaced counts its starts from 1 again.
        long startedNanos =
                last(events.stream().filter(NodeEvent.Started.class::isInstance))
                        .map(NodeEvent::nanos)
                        .orElse(Long.MIN_VALUE);
        String leader =
                lastRole(events)
                        .filter(role -> role.nanos() >= startedNanos && role.term() == span.term())
                        .map(role -> role.leads() ? node : role.leader())
                        .orElse(null);
        boolean isOfThisLife =
                applied != null
                        && applied.nanos() >= startedNanos
                        && applied.incarnation() == span.incarnation();
        Applied appliedInThisLife = isOfThisLife ? applied : null;
        Timeline.Leader successor =
                node.equals(leader) ? findSuccessor(node, span.term(), nanos).orElse(null) : null;
        if (successor != null) {
            return new State(
                    "former leader of term %s that has not stepped down, %s"
                            .formatted(span.term(), describeSuccession(successor)),
                    null,
                    appliedInThisLife);
        }
        return new State(
                span.role()
                        + (leader == null || leader.equals(node) ? "" : " of " + leader)
                        + " in term "
                        + span.term(),
                leader,
                appliedInThisLife);
    }

    private State logged(
            String node, long nanos, List<NodeEvent> earlier, @Nullable Applied lastApplied) {
        Optional<Timeline.Outage> outage =
                last(
                        run.timeline.outages(run.history(), node).stream()
                                .filter(candidate -> candidate.fromNanos() <= nanos));
        long crashNanos = outage.map(Timeline.Outage::fromNanos).orElse(Long.MIN_VALUE);
        int life =
                Math.max(
                        earlier.isEmpty() ? 0 : earlier.getLast().incarnation(),
                        lastApplied == null ? 0 : lastApplied.incarnation());
        List<NodeEvent> events =
                earlier.stream()
                        .filter(event ->
                                event.incarnation() == life
                                        && run.recorded(node, event) > crashNanos)
                        .toList();
        Applied applied =
                lastApplied != null
                                && lastApplied.incarnation() == life
                                && run.recorded(lastApplied) > crashNanos
                        ? lastApplied
                        : null;
        if (events.isEmpty()
                && applied == null
                && outage.filter(down -> nanos < down.toNanos()).isPresent()) {
            return new State("down or starting", null, null);
        }

        long term =
                events.stream()
                        .mapToLong(NodeEvent::currentTerm)
                        .reduce(applied == null ? 0 : applied.term(), Math::max);
        NodeEvent.Role role = lastRole(events).orElse(null);
        Timeline.Leader successor =
                role != null && role.leads()
                        ? findSuccessor(node, role.term(), nanos).orElse(null)
                        : null;
        if (role != null
                && role.term() == term
                && successor == null
                && !hasSteppedDown(node, role, nanos)) {
            return new State(
                    "last logged as " + role.role() + " in term " + term,
                    role.leads() ? node : role.leader(),
                    applied);
        }
        List<String> parts = new ArrayList<>();
        if (role != null) {
            parts.add("former " + role.role() + " of term " + role.term());
            if (successor != null) {
                parts.add(describeSuccession(successor));
            }
        } else if (!elections().isEmpty()) {
            parts.add("not logged as leader");
        } else {
            seenLeader(nanos)
                    .ifPresent(leader ->
                            parts.add(
                                    leader.equals(node)
                                            ? "last seen as leader"
                                            : "not seen as leader (" + leader + " was)"));
        }
        if (term > 0 && (successor == null || role == null || term > role.term())) {
            parts.add("reached term " + term);
        }
        outage.ifPresent(down -> parts.add("restarted after " + Descriptions.at(down.fromNanos())));
        return new State(String.join(", ", parts), null, applied);
    }

    /// Most descriptions have a pattern only for becoming leader, but libraries log the opposite in much the same words.
    private boolean hasSteppedDown(String node, NodeEvent.Role role, long untilNanos) {
        long electedNanos = run.recorded(node, role);
        return role.leads()
                && run.logLines().lines().stream()
                        .anyMatch(line ->
                                line.atNanos() > electedNanos
                                        && line.atNanos() <= untilNanos
                                        && line.node().equals(node)
                                        && STEPS_DOWN.matcher(line.text()).find());
    }

    private Optional<String> seenLeader(long nanos) {
        return last(run.timeline.leaders().stream().filter(seen -> seen.atNanos() <= nanos))
                .map(Timeline.Leader::leader);
    }

    private static Optional<NodeEvent.Role> lastRole(List<NodeEvent> events) {
        return last(events.stream().filter(NodeEvent.Role.class::isInstance))
                .map(NodeEvent.Role.class::cast);
    }

    private static <T> Optional<T> last(Stream<T> elements) {
        return elements.reduce((earlier, later) -> later);
    }
}
