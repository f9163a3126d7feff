package dev.ordeal.nemesis.cluster;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.checker.commit.Applied;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.nemesis.system.LogInvariant;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import org.jspecify.annotations.Nullable;

/// Copies what one node logs about its applied entries and its terms as leader into the record, for the checks `commit` and `election`.
/// Not thread-safe.
final class LoggedFacts {
    private final List<LogInvariant> invariants;
    private final Path file;
    private final FailureReports reports;
    private final StringBuilder unwritten = new StringBuilder();
    private int incarnation;

    LoggedFacts(List<LogInvariant> invariants, Path nodeDirectory, FailureReports reports) {
        this.invariants = invariants.stream().filter(it -> it.check().isPresent()).toList();
        this.file = nodeDirectory.resolve(NodeStreams.LOGGED);
        this.reports = reports;
    }

    void countStart() {
        incarnation++;
    }

    /// @param line one with its line break, because a line that a crash cut short may look like another entry
    void read(String line, long nanos) {
        for (LogInvariant invariant : invariants) {
            MatchResult groups = reports.matcher.find(invariant.pattern(), line).orElse(null);
            if (groups == null) {
                continue;
            }
            ObjectNode fact =
                    JsonNodeFactory.instance
                            .objectNode()
                            .put("incarnation", Math.max(1, incarnation))
                            .put("nanos", nanos)
                            .put("line", NodeLog.shown(line));
            try {
                if (invariant.rule() == LogInvariant.Rule.APPLIED) {
                    addEntry(fact, invariant, groups);
                } else {
                    String term =
                            invariant.pattern().namedGroups().containsKey("term")
                                    ? group(invariant, groups, "term")
                                    : groups.group(1);
                    fact.put("event", "role").put("role", "leader").put("term", number(term));
                }
                unwritten.append(fact).append('\n');
            } catch (NumberFormatException | ArithmeticException e) {
                reports.unchecked(
                        "the invariant \"%s\" matched a line whose index or term is no whole number"
                                .formatted(invariant.name()));
            }
        }
    }

    private static void addEntry(ObjectNode fact, LogInvariant invariant, MatchResult groups) {
        String term = group(invariant, groups, "term");
        String entry = group(invariant, groups, "entry");
        fact.put("kind", Applied.LOGGED)
                .put("index", number(group(invariant, groups, "index")))
                .put("term", term == null ? 0 : number(term))
                .put("op", entry == null ? null : entry.strip())
                .put("key", group(invariant, groups, "key"))
                .put("value", group(invariant, groups, "value"))
                .put("digest", group(invariant, groups, "state"));
    }

    private static @Nullable String group(LogInvariant invariant, MatchResult groups, String name) {
        Integer number = invariant.pattern().namedGroups().get(name);
        return number == null ? null : groups.group(number);
    }

    private static long number(@Nullable String text) {
        return LogInvariants.number(String.valueOf(text))
                .map(BigDecimal::longValueExact)
                .orElseThrow(NumberFormatException::new);
    }

    /// A node that has logged nothing gets an empty file, which tells it from one whose file was lost.
    void flush() throws IOException {
        if (!invariants.isEmpty()
                && incarnation > 0
                && (!unwritten.isEmpty() || Files.notExists(file))) {
            Files.writeString(file, unwritten, CREATE, APPEND);
            unwritten.setLength(0);
        }
    }
}
