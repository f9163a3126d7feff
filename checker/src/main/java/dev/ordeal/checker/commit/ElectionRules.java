package dev.ordeal.checker.commit;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.commit.NodeEvent.Configuration;
import dev.ordeal.checker.commit.NodeEvent.Role;
import dev.ordeal.checker.commit.NodeEvent.Started;
import dev.ordeal.checker.commit.NodeEvent.Vote;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Checks the rules of elections (Raft §5.2, §5.4): there is at most one leader in each term; it has the votes of a majority; a node
/// votes at most once in each term, even across restarts; and a node never forgets a durable term or vote.
///
/// A vote is recorded after it is durable, and a leader has voted for itself. After a crash between the two, only the next start
/// records the vote that it finds. Other changes of the term may be recorded before a crash that loses them. That is allowed, so
/// these records count only until the next restart. A [Durability] says which events count for longer, and when a node may still
/// forget one.
public final class ElectionRules {
    /// The rule that a leader was elected. It needs the records of all nodes.
    public static final String MAJORITY = "a leader has the votes of a majority";

    /// The rule that no term has two leaders.
    public static final String ONE_LEADER = "one leader a term";

    private static final Pattern ID = Pattern.compile("\\p{XDigit}+");

    private final ClusterFacts facts;
    private final Durability durability;
    private final Breaches breaches;
    private final Map<Long, NodeFact> leaders = new HashMap<>();
    private final Map<Candidate, Set<String>> voters = new HashMap<>();

    private record Candidate(@Nullable String node, long term) {}

    /// @param events those in which the node has voted for this candidate in this term
    private record Ballot(String candidate, NodeFact fact, List<NodeEvent> events) {}

    /// Says whether a node must remember the term and the vote of an event after a restart.
    public interface Durability {
        /// For the nodes' own records.
        Durability RECORDED =
                (node, event) ->
                        event instanceof Vote
                                || event instanceof Started
                                || ClusterFacts.leads(event);

        boolean isDurable(String node, NodeEvent event);

        /// Decides whether the record explains why a node has forgotten a durable event. It is asked only about actual losses.
        ///
        /// @param later the event of a later life that shows the loss
        default boolean excusesLoss(String node, NodeEvent forgotten, NodeEvent later) {
            return false;
        }
    }

    private ElectionRules(ClusterFacts facts, Durability durability, Breaches breaches) {
        this.facts = facts;
        this.durability = durability;
        this.breaches = breaches;
    }

    /// Adds the violations to `breaches`, under a bound that is checked between nodes, because a node has few events.
    ///
    /// @throws Exhausted when the bound is reached; earlier violations have been added
    public static void check(
            ClusterFacts facts, Durability durability, Budget budget, Breaches breaches) {
        ElectionRules rules = new ElectionRules(facts, durability, breaches);
        List<NodeStreams> nodes = Machines.of(facts.nodes());
        for (NodeStreams node : nodes) {
            budget.steps(1L + node.events().size());
            rules.leaders(node);
            rules.votes(node);
            rules.terms(node);
        }
        if (facts.supports(NodeRule.QUORUMS)) {
            nodes.forEach(rules::majorities);
        }
    }

    private static NodeFact fact(NodeStreams node, NodeEvent event, long term, String what) {
        return new NodeFact(
                node.node(), event.incarnation(), 0, term, what, event.nanos(), event.line());
    }

    private static NodeFact became(NodeStreams node, Role leader) {
        return fact(node, leader, leader.term(), "became leader");
    }

    /// Compares each leader's configuration with the votes that the others recorded. A node without records of configurations is
    /// not judged.
    private void majorities(NodeStreams node) {
        Configuration inForce = null;
        for (NodeEvent event : node.events()) {
            if (event instanceof Started) {
                inForce = null;
            } else if (event instanceof Configuration next) {
                inForce = next;
            } else if (event instanceof Role role && role.leads() && inForce != null) {
                Candidate leader = new Candidate(node.node(), role.term());
                Set<String> from = voters.getOrDefault(leader, Set.of());
                List<String> members = inForce.voters();
                if (2 * members.stream().filter(from::contains).count() <= members.size()) {
                    String who = from.isEmpty() ? "nobody" : String.join(" and ", from);
                    breaches.add(
                            MAJORITY
                                    + ": %s led term %s of the members %s, but only %s had voted for it",
                            node.node(),
                            role.term(),
                            inForce.members(),
                            who,
                            became(node, role));
                }
            }
        }
    }

    private void leaders(NodeStreams node) {
        for (NodeEvent event : node.events()) {
            if (event instanceof Role role && role.leads()) {
                NodeFact leads = became(node, role);
                NodeFact known = leaders.putIfAbsent(role.term(), leads);
                if (known != null && !known.node().equals(node.node())) {
                    breaches.add(
                            ONE_LEADER + ": %s and %s were both leader in term %s",
                            known.node(),
                            node.node(),
                            role.term(),
                            known,
                            leads);
                }
            }
        }
    }

    private void votes(NodeStreams node) {
        Map<Long, Ballot> ballots = new HashMap<>();
        for (NodeEvent event : node.events()) {
            long term = event.currentTerm();
            String vote =
                    event instanceof Vote given
                            ? given.vote()
                            : event instanceof Started started ? started.vote() : null;
            if (vote != null) {
                voters.computeIfAbsent(new Candidate(vote, term), it -> new TreeSet<>())
                        .add(node.node());
            }
            Ballot known = ballots.get(term);
            if (known != null
                    && differ(known.candidate, vote)
                    && (vote != null || event instanceof Started)
                    && known.fact.incarnation() != event.incarnation()
                    && known.events.stream().noneMatch(given -> mustRemember(node, given, event))) {
                ballots.remove(term);
                known = null;
            }
            NodeFact ballot = fact(node, event, term, "voted for " + vote);
            NodeFact other = known != null && differ(known.candidate, vote) ? known.fact : null;
            if (event instanceof Started started && other != null) {
                String found = vote == null ? "no vote" : "a vote for " + vote;
                long last = Math.max(0, started.lastIndex());
                int life = started.incarnation();
                NodeFact now =
                        new NodeFact(
                                node.node(),
                                life,
                                last,
                                term,
                                "started with " + found,
                                started.nanos(),
                                started.line());
                breaches.add(
                        "a vote outlives a restart: %s %s in term %s, but found %s in that term when it started again: it could vote twice",
                        node.node(), other.what(), term, found, other, now);
            } else if (vote != null) {
                if (other != null) {
                    breaches.add(
                            "one vote a node and term: %s %s in term %s and then for %s in the same term",
                            node.node(), other.what(), term, vote, other, ballot);
                }
                // In a logged start, a text such as 0 may stand for no vote.
                if (event instanceof Vote || (known == null && facts.isComplete())) {
                    List<NodeEvent> events = new ArrayList<>();
                    if (known != null && known.candidate.equals(vote)) {
                        events.addAll(known.events);
                    }
                    events.add(event);
                    ballots.put(term, new Ballot(vote, ballot, events));
                }
            }
        }
    }

    private boolean mustRemember(NodeStreams node, NodeEvent earlier, NodeEvent later) {
        return durability.isDurable(node.node(), earlier)
                && !durability.excusesLoss(node.node(), earlier, later);
    }

    /// Different lines may call one candidate `n2`, `2` and `10.0.0.2:7000`, so only names of one form are compared.
    private boolean differ(String candidate, @Nullable String other) {
        if (other == null) {
            return true;
        }
        return !candidate.equals(other)
                && (facts.isComplete()
                        || (isNode(candidate) && isNode(other))
                        || form(candidate).equals(form(other)));
    }

    private boolean isNode(String name) {
        return facts.nodes().stream().anyMatch(node -> node.node().equals(name));
    }

    private static String form(String name) {
        return ID.matcher(name).replaceAll("0");
    }

    private void terms(NodeStreams node) {
        NavigableMap<Long, List<NodeEvent>> eventsByTerm = new TreeMap<>();
        NodeFact highestOfLife = null;
        int life = 0;
        for (NodeEvent event : node.events()) {
            if (event.incarnation() != life) {
                life = event.incarnation();
                highestOfLife = null;
            }
            // A pre-vote is requested for a term that no node has entered (Raft §9.6).
            boolean enters =
                    event.currentTerm() >= 0
                            && !(event instanceof Role role && role.role().equals("pre-candidate"));
            if (!enters) {
                continue;
            }
            long term = event.currentTerm();
            boolean starts = event instanceof Started || highestOfLife == null;
            NodeFact durable =
                    starts && facts.supports(NodeRule.TERM_KEPT)
                            ? findForgottenTerm(node, eventsByTerm, event)
                            : null;
            if (durable != null) {
                NodeFact again = fact(node, event, term, "started in term " + term);
                breaches.add(
                        "terms never go back: %s had %s in term %s, but started again in term %s",
                        node.node(), durable.what(), durable.term(), term, durable, again);
            } else if (highestOfLife != null && term < highestOfLife.term()) {
                long last = highestOfLife.term();
                NodeFact back = fact(node, event, term, "was in term " + last + " before");
                breaches.add(
                        "terms never go back: %s went back from term %s to term %s",
                        node.node(), last, term, highestOfLife, back);
            }
            if (highestOfLife == null || term > highestOfLife.term()) {
                highestOfLife = fact(node, event, term, "was in term " + term);
            }
            eventsByTerm.computeIfAbsent(term, first -> new ArrayList<>()).add(event);
        }
    }

    /// Finds the highest term above that of a start which the node had to remember; null if there is none. If there is none, it
    /// removes the higher terms, so that later starts are not compared with them again.
    private @Nullable NodeFact findForgottenTerm(
            NodeStreams node, NavigableMap<Long, List<NodeEvent>> eventsByTerm, NodeEvent start) {
        NavigableMap<Long, List<NodeEvent>> higher =
                eventsByTerm.tailMap(start.currentTerm(), false);
        for (List<NodeEvent> events : higher.descendingMap().values()) {
            for (NodeEvent event : events) {
                if (mustRemember(node, event, start)) {
                    return fact(node, event, event.currentTerm(), describeEntering(event));
                }
            }
        }
        higher.clear();
        return null;
    }

    private static String describeEntering(NodeEvent event) {
        return switch (event) {
            case Vote vote -> vote.vote() == null ? "saved its term" : "voted";
            case Role role when role.leads() -> "become leader";
            case Started ignored -> "started";
            default -> "taken part";
        };
    }
}
