package dev.ordeal.nemesis.system;

import dev.ordeal.checker.api.Internal;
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
/// value, it is the name of the node. [Rule#APPLIED] and [Rule#LEADS] have groups of their own.
public record LogInvariant(String name, Rule rule, Pattern pattern) {
    /// A record says under this text, followed by the quoted name, whether an invariant has matched any line.
    @Internal public static final String EXPECTATION = "a line for the invariant ";

    public enum Rule {
        /// All lines with one key have one value, whichever nodes wrote them.
        ONE_VALUE,
        /// For each node and key the value is a number that never falls, not even after a restart.
        NEVER_FALLS,
        /// The node has applied the entry at the group `index` of a replicated log. The groups `entry`, `term`, `key`, `value` and
        /// `state` say which entry that was, and what state it led to. Runs get the check `commit`.
        APPLIED,
        /// The node leads the group `term`, or the only group. Runs get the check `election`.
        LEADS
    }

    private static final List<String> GROUPS_OF_ENTRY =
            List.of("entry", "term", "key", "value", "state");

    public record Match(String key, String value) {}

    /// @throws IllegalArgumentException with a message for the user, if the pattern lacks a group
    public LogInvariant {
        Set<String> names = pattern.namedGroups().keySet();
        int groups = pattern.matcher("").groupCount();
        if (rule == Rule.APPLIED
                && (!names.contains("index") || Collections.disjoint(names, GROUPS_OF_ENTRY))) {
            throw new IllegalArgumentException(
                    "the pattern needs the group index, and one of %s, as in  applied (?<index>\\d+): (?<entry>.*)"
                            .formatted(String.join(", ", GROUPS_OF_ENTRY)));
        }
        if (rule == Rule.LEADS && groups != 1 && !names.contains("term")) {
            throw new IllegalArgumentException(
                    "the pattern needs a group for the term, as in  leads term (?<term>\\d+)");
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
            case APPLIED -> Optional.of("commit");
            case LEADS -> Optional.of("election");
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
