package dev.ordeal.nemesis.system;

import dev.ordeal.nemesis.NodeId;
import java.util.ArrayList;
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
/// value, it is the name of the node.
public record LogInvariant(String name, Rule rule, Pattern pattern) {
    public enum Rule {
        /// All lines with one key have one value, whichever nodes wrote them.
        ONE_VALUE,
        /// For each node and key the value is a number that never falls, not even after a restart.
        NEVER_FALLS
    }

    public record Match(String key, String value) {}

    /// @throws IllegalArgumentException with a message for the user, if the pattern lacks a group
    public LogInvariant {
        Set<String> names = pattern.namedGroups().keySet();
        if (pattern.matcher("").groupCount() == 0
                || (rule == Rule.NEVER_FALLS
                        && names.contains("key")
                        && !names.contains("value"))) {
            throw new IllegalArgumentException(
                    "the pattern needs a group for its "
                            + (rule == Rule.ONE_VALUE ? "key" : "value")
                            + ", as in  term (\\d+)");
        }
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
