package dev.ordeal.nemesis.cluster.logs;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.LogInvariant;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Holds the lines of all nodes' logs against the [invariants][LogInvariant] of their system. Thread-safe.
public final class LogInvariants {
    private record Seen(NodeId node, String value, String line) {}

    private final List<LogInvariant> invariants;
    private final Assertions assertions;
    private final Map<List<String>, Seen> seenByKey = new HashMap<>();
    private final Set<String> broken = new HashSet<>();

    /// @param assertions hears which have matched a line, because one that never does proves nothing
    public LogInvariants(List<LogInvariant> invariants, Assertions assertions) {
        this.invariants = invariants.stream().filter(it -> it.check().isEmpty()).toList();
        this.assertions = assertions;
        this.invariants.forEach(invariant -> expectLine(invariant, false));
    }

    private void expectLine(LogInvariant invariant, boolean isSeen) {
        assertions.expect(LogInvariant.EXPECTATION + "\"" + invariant.name() + "\"", isSeen);
    }

    /// Takes a line, and returns what it is the first to break.
    public synchronized List<Assertions.Broken> read(
            NodeId node, String line, BoundedMatcher matcher) {
        List<Assertions.Broken> found = new ArrayList<>();
        for (LogInvariant invariant : invariants) {
            boolean ofAll = invariant.rule() == LogInvariant.Rule.ONE_VALUE;
            LogInvariant.Match match =
                    matcher.find(invariant.pattern(), line)
                            .flatMap(groups -> invariant.match(node, groups))
                            .orElse(null);
            if (match == null || (!ofAll && number(match.value()).isEmpty())) {
                continue;
            }
            expectLine(invariant, true);
            List<String> key = List.of(invariant.name(), ofAll ? "" : node.name(), match.key());
            String shown = NodeLog.shown(line);
            Seen before = seenByKey.put(key, new Seen(node, match.value(), shown));
            if (before != null
                    && contradict(invariant.rule(), before.value, match.value())
                    && broken.add(invariant.name())) {
                found.add(
                        new Assertions.Broken(
                                "invariant \"" + invariant.name() + "\"",
                                "%s logged \"%s\", and %s \"%s\""
                                        .formatted(before.node, before.line, node, shown)));
            }
        }
        return found;
    }

    /// Forgets the values of one node that must not fall.
    public synchronized void forget(NodeId node) {
        seenByKey.keySet().removeIf(key -> key.get(1).equals(node.name()));
    }

    private static boolean contradict(LogInvariant.Rule rule, String earlier, String later) {
        return rule == LogInvariant.Rule.ONE_VALUE
                ? !earlier.equals(later)
                : number(later).orElseThrow().compareTo(number(earlier).orElseThrow()) < 0;
    }

    static Optional<BigDecimal> number(String text) {
        try {
            return Optional.of(
                    text.startsWith("0x")
                            ? new BigDecimal(new BigInteger(text.substring(2), 16))
                            : new BigDecimal(text));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }
}
