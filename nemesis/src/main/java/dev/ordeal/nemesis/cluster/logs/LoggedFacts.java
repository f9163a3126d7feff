package dev.ordeal.nemesis.cluster.logs;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.checker.commit.Applied;
import dev.ordeal.checker.commit.NodeEvent;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.nemesis.system.LogInvariant;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Copies what one node logs about its entries, terms and votes into the record, for the checks `commit` and `election`.
/// Not thread-safe, except for [#lastIndex].
public final class LoggedFacts {
    /// A pre-vote binds nobody, and is for a term that no node has entered. Its lines often differ from those of a vote
    /// only by this word.
    private static final Pattern PRE_VOTE =
            Pattern.compile(
                    "(?i)pre[-_ ]?(vot(e|ing)|candidate|election|campaign)(?!\\W{1,3}(false|0)\\b)");

    private static final Pattern NO_VOTE =
            Pattern.compile("(?i)|-1?|none|nobody|null|nil|<nil>|undefined");

    /// Shorter texts before a pattern's first group may also be part of an entry.
    private static final int MIN_LEAD_IN = 6;

    private final String node;
    private final Assertions assertions;
    private final List<LogInvariant> invariants;
    private final Path file;
    private final FailureReports reports;
    private final StringBuilder unwritten = new StringBuilder();

    /// What the node last logged for each index.
    private final Map<Long, String> entries = new HashMap<>();

    /// The highest index of its earlier lives. A node that replays its log at every start would make the record grow
    /// with the square of the time, so consecutive lines that only repeat entries up to here are recorded by their last.
    private long replayableIndex = -1;

    private @Nullable ObjectNode lastReplayed;
    private long highestIndex = -1;
    private int incarnation;
    private boolean lifeHasTerm;
    private long runningNanos;
    private volatile long lastIndex = -1;

    /// @param assertions hears which patterns have matched a line, because one that never does proves nothing
    public LoggedFacts(
            String node,
            List<LogInvariant> invariants,
            Path nodeDirectory,
            FailureReports reports,
            Assertions assertions) {
        this.node = node;
        this.assertions = assertions;
        this.invariants = invariants.stream().filter(it -> it.check().isPresent()).toList();
        this.file = nodeDirectory.resolve(NodeStreams.LOGGED);
        this.reports = reports;
    }

    /// Call it unless the node is alone, and so needs no elections.
    public void expectElections() {
        invariants.forEach(invariant -> expectLine(invariant, false));
    }

    /// The check `commit` speaks for its own pattern, and a line of `starts` may need a restart.
    private void expectLine(LogInvariant invariant, boolean isSeen) {
        if (invariant.rule().isAboutElections() && invariant.rule() != LogInvariant.Rule.STARTS) {
            String key = invariant.rule().name().toLowerCase(Locale.ROOT);
            assertions.expect(
                    "%s\"%s\" (%s)".formatted(LogInvariant.EXPECTATION, invariant.name(), key),
                    isSeen);
        }
    }

    /// The index in the latest line about an entry; -1 if there is none.
    public long lastIndex() {
        return lastIndex;
    }

    public void seenRunning(long nanos) {
        runningNanos = nanos;
    }

    public void countStart() {
        addLastReplayed();
        if (lifeHasTerm) {
            add(fact(runningNanos).put("event", "stopped"));
        }
        replayableIndex = highestIndex;
        lifeHasTerm = false;
        incarnation++;
    }

    /// Records the facts that the patterns find in a line of the log.
    ///
    /// @param line one with its line break, because a line that a crash cut short may look like another entry
    public void read(String line, long nanos) {
        for (LogInvariant invariant : invariants) {
            MatchResult groups = reports.matcher.find(invariant.pattern(), line).orElse(null);
            if (groups == null || isPreVote(invariant, line)) {
                continue;
            }
            ObjectNode fact = fact(nanos).put("line", NodeLog.shown(line));
            try {
                if (invariant.rule().isAboutEntries()) {
                    noteEntry(fact, entry(invariant, lastMatch(invariant.pattern(), groups, line)));
                } else {
                    addEvent(fact, invariant, groups);
                    lifeHasTerm = true;
                    expectLine(invariant, true);
                    add(fact);
                }
            } catch (NumberFormatException | ArithmeticException e) {
                reports.unchecked(
                        "the invariant \"%s\" matched a line whose index or term is no whole number"
                                .formatted(invariant.name()));
            }
        }
    }

    private void noteEntry(ObjectNode fact, ObjectNode entry) {
        long index = entry.path("index").asLong();
        lastIndex = index;
        highestIndex = Math.max(highestIndex, index);
        String text = entry.toString();
        boolean isRepeated = text.equals(entries.put(index, text));
        if (isRepeated && index <= replayableIndex) {
            lastReplayed = fact.setAll(entry);
        } else {
            add(fact.setAll(entry));
        }
    }

    private void add(ObjectNode fact) {
        addLastReplayed();
        unwritten.append(fact).append('\n');
    }

    private void addLastReplayed() {
        if (lastReplayed != null) {
            unwritten.append(lastReplayed).append('\n');
            lastReplayed = null;
        }
    }

    private ObjectNode fact(long nanos) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("incarnation", Math.max(1, incarnation))
                .put("nanos", nanos);
    }

    /// If a torn line runs into the next one, only that one is whole.
    private MatchResult lastMatch(Pattern pattern, MatchResult first, String line) {
        int leadIn = Math.min(first.start(1), first.end()) - first.start();
        if (leadIn < MIN_LEAD_IN) {
            return first;
        }
        String plain = NodeLog.withoutColours(line);
        int again = plain.lastIndexOf(first.group().substring(0, leadIn));
        return again <= first.start()
                ? first
                : reports.matcher.find(pattern, plain.substring(again)).orElse(first);
    }

    private static boolean isPreVote(LogInvariant invariant, String line) {
        return (invariant.rule() == LogInvariant.Rule.VOTES
                        || invariant.rule() == LogInvariant.Rule.TERM)
                && PRE_VOTE.matcher(line).find();
    }

    private void addEvent(ObjectNode fact, LogInvariant invariant, MatchResult groups) {
        Map<String, Integer> names = invariant.pattern().namedGroups();
        fact.put("term", number(groups.group(names.getOrDefault("term", 1))));
        String candidate = group(invariant, groups, "candidate");
        String role =
                Objects.requireNonNullElse(group(invariant, groups, "role"), "")
                        .toLowerCase(Locale.ROOT);
        if (invariant.rule() == LogInvariant.Rule.LEADS) {
            fact.put("event", "role").put("role", NodeEvent.Role.LEADER);
        } else if (invariant.rule() == LogInvariant.Rule.VOTES) {
            fact.put("event", "vote").put("vote", candidate == null ? node : vote(candidate));
        } else if (invariant.rule() == LogInvariant.Rule.STARTS && candidate != null) {
            fact.put("event", "started").put("vote", vote(candidate));
        } else if (role.isEmpty() || role.contains(NodeEvent.Role.LEADER)) {
            // A deposed leader may log its old role with the new term, so only `leads` makes a
            // leader.
            fact.put("event", "term");
        } else {
            fact.put("event", "role").put("role", role);
        }
    }

    private static @Nullable String vote(String candidate) {
        String bare = candidate.replaceAll("^[\\s\"']+|[\\s\"',;.]+$", "");
        return NO_VOTE.matcher(bare).matches() ? null : bare;
    }

    private static ObjectNode entry(LogInvariant invariant, MatchResult groups) {
        ObjectNode fact = JsonNodeFactory.instance.objectNode();
        String term = group(invariant, groups, "term");
        String entry = group(invariant, groups, "entry");
        fact.put("kind", Applied.LOGGED)
                .put("index", number(group(invariant, groups, "index")))
                .put("term", term == null ? 0 : number(term))
                .put("op", entry == null ? null : entry.strip())
                .put("key", group(invariant, groups, "key"))
                .put("value", group(invariant, groups, "value"))
                .put("digest", group(invariant, groups, "state"));
        if (invariant.rule() == LogInvariant.Rule.APPLIED_ONCE) {
            fact.put("result", Applied.NO_DUPLICATE);
        }
        return fact;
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
    public void flush() throws IOException {
        addLastReplayed();
        if (!invariants.isEmpty()
                && incarnation > 0
                && (!unwritten.isEmpty() || Files.notExists(file))) {
            Files.writeString(file, unwritten, CREATE, APPEND);
            unwritten.setLength(0);
        }
    }
}
