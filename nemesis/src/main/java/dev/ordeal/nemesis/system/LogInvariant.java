package dev.ordeal.nemesis.system;

import dev.ordeal.nemesis.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A rule over the lines that the nodes log. A pattern takes a key and a value out of a line: the groups named `key` and `value`. Without
/// names, the last group is the value and those before it are the key; but the only group of [Rule#ONE_VALUE] is its key. Where there is no
/// value, it is the name of the node. The other rules have groups of their own.
public record LogInvariant(String name, Rule rule, Pattern pattern) {
    /// A record says under this text, followed by the quoted name, whether an invariant has matched any line.
    public static final String EXPECTATION = "a line for the invariant ";

    public enum Rule {
        /// All lines with one key have one value, whichever nodes wrote them.
        ONE_VALUE,
        /// For each node and key the value is a number that never falls, not even after a restart.
        NEVER_FALLS,
        /// The node has applied the entry at the group `index` of a replicated log. The groups `entry`, `term`, `key`, `value` and
        /// `state` say which entry that was, and what state it led to. Runs get the check `commit`.
        APPLIED,
        /// The node leads the group `term`, or the only group. Runs get the check `election`, as with the next three.
        LEADS,
        /// The node's own term is now the group `term`, or the only group. An optional group `role` is shown in reports.
        TERM,
        /// The node votes in the group `term` for the group `candidate`, or for itself if there is none.
        VOTES,
        /// The node has started, and found the group `term` on its disk, with a vote for the optional group `candidate`.
        STARTS,
        /// As [#APPLIED], for a system that logs no write at two indexes.
        APPLIED_ONCE;

        public boolean isAboutEntries() {
            return this == APPLIED || this == APPLIED_ONCE;
        }

        public boolean isAboutElections() {
            return this == LEADS || this == TERM || this == VOTES || this == STARTS;
        }
    }

    private static final List<String> GROUPS_OF_ENTRY =
            List.of("entry", "term", "key", "value", "state");

    public record Match(String key, String value) {}

    /// @throws IllegalArgumentException with a message for the user, if the pattern lacks a group
    public LogInvariant {
        Set<String> names = pattern.namedGroups().keySet();
        int groups = pattern.matcher("").groupCount();
        if (rule.isAboutEntries()
                && (!names.contains("index") || Collections.disjoint(names, GROUPS_OF_ENTRY))) {
            throw new IllegalArgumentException(
                    "the pattern needs the group index, and one of %s, as in  applied (?<index>\\d+): (?<entry>.*)"
                            .formatted(String.join(", ", GROUPS_OF_ENTRY)));
        }
        if (rule.isAboutElections()
                && !names.contains("term")
                && (groups != 1 || names.contains("candidate") || names.contains("role"))) {
            throw new IllegalArgumentException(
                    "the pattern needs a group for the term, as in  term (?<term>\\d+)");
        }
        if ((rule == Rule.VOTES || rule == Rule.STARTS)
                && groups > 1
                && !names.contains("candidate")) {
            throw new IllegalArgumentException(
                    "name the group of the vote candidate, as in  for (?<candidate>\\S+), and write other groups as (?:…)");
        }
        if (groups == 0
                || (rule == Rule.NEVER_FALLS
                        && names.contains("key")
                        && !names.contains("value"))) {
            throw new IllegalArgumentException(
                    "the pattern needs a group for its "
                            + (rule == Rule.ONE_VALUE ? "key" : "value")
                            + ", as in  term (\\d+)");
        }
    }

    /// The check that judges its lines after the run; empty if they are judged as they come.
    public Optional<String> check() {
        return switch (rule) {
            case APPLIED, APPLIED_ONCE -> Optional.of("commit");
            case LEADS, TERM, VOTES, STARTS -> Optional.of("election");
            case ONE_VALUE, NEVER_FALLS -> Optional.empty();
        };
    }

    public Optional<Match> find(NodeId node, String line) {
        Matcher found = pattern.matcher(line);
        return found.find() ? match(node, found) : Optional.empty();
    }

    /// The key and the value in a match of the pattern; empty if their groups took no part in it.
    public Optional<Match> match(NodeId node, MatchResult found) {
        Set<String> names = pattern.namedGroups().keySet();
        if (names.contains("key") || names.contains("value")) {
            String key = names.contains("key") ? found.group("key") : "";
            String value = names.contains("value") ? found.group("value") : node.name();
            return key == null || value == null
                    ? Optional.empty()
                    : Optional.of(new Match(key, value));
        }
        List<String> groups =
                IntStream.rangeClosed(1, found.groupCount())
                        .mapToObj(found::group)
                        .filter(Objects::nonNull)
                        .collect(Collectors.toCollection(ArrayList::new));
        if (groups.isEmpty()) {
            return Optional.empty();
        }
        String value =
                rule == Rule.ONE_VALUE && groups.size() == 1 ? node.name() : groups.removeLast();
        return Optional.of(new Match(String.join(" ", groups), value));
    }
}
