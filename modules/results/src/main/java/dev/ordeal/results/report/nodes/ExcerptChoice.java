package dev.ordeal.results.report.nodes;

import dev.ordeal.checker.commit.Applied;
import dev.ordeal.checker.commit.Divergence;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.failure.FailureSite;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.results.record.Mentions;
import dev.ordeal.results.record.RecordedLogs;
import dev.ordeal.results.record.RecordedMessage;
import dev.ordeal.results.record.RelevantLogLines;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.report.findings.Access;
import dev.ordeal.results.report.findings.ChosenViolation;
import dev.ordeal.results.report.nodes.LogExcerpt.Kind;
import dev.ordeal.results.report.timeline.NodeTimelines;
import dev.ordeal.results.report.timeline.Timeline;
import dev.ordeal.results.report.words.Descriptions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Selects the rows of a [LogExcerpt], without knowing the system's log format or protocol. Each reason to show a line
/// gives it a rank, and the lowest ranks are kept.
final class ExcerptChoice {
    private static final int MAX_ROWS = 40;
    private static final int MAX_FAULTS = 6;
    private static final int MAX_ELECTIONS = 3;
    private static final int MAX_MENTIONS = 12;
    private static final int MAX_MESSAGE = 300;
    private static final int LINES_BEFORE = 8;
    private static final int MESSAGES_BEFORE = 5;

    /// A kind of line that occurs more often is routine, like the lines about applied entries.
    private static final int ROUTINE_COUNT = 50;

    /// Older messages and faults do not belong to a moment.
    private static final long RECENT_NANOS = 1_000_000_000;

    // The ranks.
    private static final int PROOF = 0;
    private static final int DIRECT = 2;
    private static final int RELATED = 4;
    private static final int BACKGROUND = 7;

    private static final Pattern NUMBER = Pattern.compile("\\d[\\w.:-]*");

    private final RunData run;
    private final ChosenViolation violation;
    private final List<NodeMoment> moments;
    private final List<Operation> writes;
    private final long sinceNanos;

    /// When a write was acknowledged that is in no log, or else when the evidence was complete.
    private final long decisiveNanos;

    /// The log lines and recorded events of all nodes, in the order of time.
    private final List<Item> lines = new ArrayList<>();

    private final List<RecordedMessage> messages;
    private final Set<String> appliedLines;
    private final Map<String, Long> shapeCounts;
    private final Map<Item, Integer> ranks = new HashMap<>();

    /// @param sequence orders the items of one time
    /// @param isLogged whether its time is that of a log
    private record Item(
            long atNanos, int sequence, Kind kind, String source, String text, boolean isLogged) {
        static final Comparator<Item> BY_TIME =
                Comparator.comparingLong(Item::atNanos)
                        .thenComparingInt(Item::sequence)
                        .thenComparing(Item::source)
                        .thenComparing(Item::text);
    }

    /// @param writes those that the evidence is about, the latest first
    ExcerptChoice(
            RunData run,
            ChosenViolation violation,
            List<NodeMoment> moments,
            List<Operation> writes) {
        this.run = run;
        this.violation = violation;
        this.moments = moments;
        this.writes = writes;
        sinceNanos =
                moments.stream().mapToLong(NodeMoment::fromNanos).min().orElse(violation.atNanos);
        decisiveNanos =
                writes.stream()
                        .filter(run.entries::lacksAcknowledged)
                        .map(Operation::returnedNanos)
                        .findFirst()
                        .orElse(violation.atNanos);
        for (RecordedLogs.Line line : run.logLines().lines()) {
            lines.add(
                    new Item(
                            line.atNanos(),
                            lines.size(),
                            Kind.LINE,
                            line.node(),
                            plain(line.text()),
                            true));
        }
        for (NodeTimelines life : run.lives) {
            life.events()
                    .forEach(event ->
                            lines.add(
                                    new Item(
                                            event.atNanos(),
                                            lines.size(),
                                            Kind.LINE,
                                            event.node(),
                                            event.text(),
                                            false)));
        }
        lines.sort(Item.BY_TIME);
        dropRestOfCrashReport();
        appliedLines =
                run.entries
                        .records()
                        .map(Applied::line)
                        .filter(Objects::nonNull)
                        .map(ExcerptChoice::plain)
                        .collect(Collectors.toSet());
        shapeCounts =
                lines.stream().collect(Collectors.groupingBy(this::shape, Collectors.counting()));
        List<String> nodes = run.nodeNames();
        messages =
                run.messages().all().stream()
                        .filter(message ->
                                nodes.contains(message.from()) && nodes.contains(message.to()))
                        .toList();
    }

    /// Drops what a crash handler wrote after the lines that the evidence quotes, because a dump of its memory did not lead to the crash.
    private void dropRestOfCrashReport() {
        FailureSite site = violation.evidence().site();
        if (site == null || site.alias() == null || violation.nodeFacts.isEmpty()) {
            return;
        }
        String node = violation.nodeFacts.getFirst().node();
        List<Item> earlier = before(node, violation.atNanos);
        // Only the end of a long write is read, so the quoted lines may be missing.
        List<Item> dump =
                earlier.stream().anyMatch(this::isQuoted)
                        ? earlier.stream().takeWhile(line -> !isQuoted(line)).toList()
                        : earlier.stream()
                                .takeWhile(line -> line.atNanos == earlier.getFirst().atNanos)
                                .toList();
        lines.removeAll(Set.copyOf(dump));
    }

    /// Call it once.
    LogExcerpt choose() {
        moments.forEach(this::addMoment);
        for (String node : run.nodeNames()) {
            boolean isInEvidence = NodeMoment.nodes(moments).contains(node);
            List<Item> earlier = before(node, violation.atNanos);
            addLeadUp(
                    earlier, isInEvidence && violation.operations.isEmpty() ? DIRECT : BACKGROUND);
            earlier.stream()
                    .filter(line ->
                            line.atNanos >= sinceNanos
                                    && RelevantLogLines.namesTrouble(line.text)
                                    && !isQuoted(line))
                    .filter(atMost(1, this::shape))
                    .limit(2)
                    .forEach(line -> add(line, RELATED));
            earlier.stream()
                    .filter(line -> RelevantLogLines.namesRole(line.text))
                    .limit(1)
                    .forEach(line -> add(line, isInEvidence ? DIRECT + 1 : BACKGROUND));
            addRestarts(node);
        }
        writes.forEach(write ->
                addWrite(
                        write,
                        write.equals(writes.getFirst())
                                        || write.returnedNanos() == decisiveNanos
                                        || isAboutEntries()
                                ? RELATED
                                : BACKGROUND));
        addElections();
        SharedVoters.of(run, violation).map(SharedVoters::listBallots).ifPresent(this::addBallots);
        DecidingVoters.of(run, violation)
                .map(DecidingVoters::listBallots)
                .ifPresent(this::addBallots);
        addLateMessages();
        addRareLines();

        List<Item> chosen =
                ranks.keySet().stream()
                        .sorted(
                                Comparator.comparingInt(this::rank)
                                        .thenComparing(Item.BY_TIME.reversed()))
                        .limit(MAX_ROWS)
                        .toList();
        return new LogExcerpt(
                chosen.isEmpty()
                        ? List.of()
                        : Stream.concat(chosen.stream(), marks().stream())
                                .sorted(Item.BY_TIME)
                                .map(this::row)
                                .toList());
    }

    private void addRareLines() {
        FailureSite site = violation.evidence().site();
        for (RecordedLogs.Line rare : run.rareLines().lines()) {
            String text = plain(rare.text());
            // The lines near the evidence have more exact times, and lack the dump of a crash.
            Optional<Item> item =
                    lines.stream()
                            .filter(line ->
                                    line.source.equals(rare.node()) && line.text.equals(text))
                            .min(
                                    Comparator.comparingLong(
                                            line -> Math.abs(line.atNanos - rare.atNanos())));
            item.or(() ->
                            Optional.of(
                                            new Item(
                                                    rare.atNanos(),
                                                    rare.number(),
                                                    Kind.LINE,
                                                    rare.node(),
                                                    text,
                                                    true))
                                    .filter(_ -> site == null))
                    .filter(line -> !isQuoted(line))
                    .ifPresent(line -> add(line, RELATED));
        }
    }

    /// Whether a line would only take the place of a rare one, as those about connections do.
    private boolean isNoise(Item line) {
        return !run.rareLines().lines().isEmpty()
                && !appliedLines.contains(line.text)
                && !RelevantLogLines.namesRole(line.text)
                && run.isFrequent(line.text);
    }

    private boolean isAboutEntries() {
        return violation.finding.isAboutCommits();
    }

    private void addMoment(NodeMoment moment) {
        NodeFact fact = moment.fact();
        int rank = fact != null || moment.toNanos() == decisiveNanos ? PROOF : DIRECT;
        addLineAndLeadUp(moment.node(), moment.toNanos(), fact == null ? null : fact.line(), rank);
        addMessagesBefore(moment, rank + DIRECT);
        // What a node logs just after an answer may be what it should have waited for.
        after(moment.node(), moment.toNanos())
                .limit(1)
                .filter(line -> !isNoise(line))
                .forEach(line -> add(line, run.hasLateLogs() ? RELATED : BACKGROUND));
        if (fact != null && fact.index() > 0) {
            addMentions("index|idx|entry|entries|commit", fact.index(), RELATED);
        } else if (fact != null && fact.term() > 0) {
            addMentions("term", fact.term(), DIRECT);
        }
    }

    /// @param matched the line that a pattern matched at that time; null if there is none
    private void addLineAndLeadUp(String node, long nanos, @Nullable String matched, int rank) {
        List<Item> earlier = before(node, nanos);
        if (matched != null) {
            String text = plain(Secrets.KNOWN.masked(matched));
            // Of a long log, only parts are read.
            Item line =
                    earlier.stream()
                            .filter(item ->
                                    item.text.equals(text) && nanos - item.atNanos < RECENT_NANOS)
                            .findFirst()
                            .orElseGet(() ->
                                    new Item(nanos, lines.size(), Kind.LINE, node, text, true));
            add(line, rank);
            earlier = earlier.subList(earlier.indexOf(line) + 1, earlier.size());
        }
        addLeadUp(earlier, rank);
    }

    /// Adds the first few of these lines with rising ranks. It skips repetitions, so that routine does not hide a rare line.
    private void addLeadUp(List<Item> latestFirst, int rank) {
        Map<String, Integer> seen = new HashMap<>();
        int added = 0;
        for (Item line : latestFirst) {
            String shape = shape(line);
            boolean isRoutine =
                    appliedLines.contains(line.text)
                            || shapeCounts.getOrDefault(shape, 0L) > ROUTINE_COUNT;
            if (seen.merge(shape, 1, Integer::sum) <= (isRoutine ? 1 : 2)
                    && !isQuoted(line)
                    && !isNoise(line)) {
                add(line, rank + ++added);
                if (added == LINES_BEFORE) {
                    return;
                }
            }
        }
    }

    /// The evidence of a crash has the node's last lines already.
    private boolean isQuoted(Item line) {
        return violation.ownFacts().stream()
                .anyMatch(fact ->
                        fact.isLogLine()
                                && fact.node().equals(line.source)
                                && fact.what().strip().equals(line.text));
    }

    /// Adds the lines of all nodes that have this number after one of these words.
    private void addMentions(String words, long number, int rank) {
        Pattern mention = Pattern.compile("(?i)(" + words + ")\\W{0,3}" + number + "\\b");
        lines.reversed().stream()
                .filter(line ->
                        line.atNanos <= violation.atNanos && mention.matcher(line.text).find())
                .filter(atMost(2, this::shape))
                .limit(MAX_MENTIONS)
                .forEach(line -> add(line, rank));
    }

    /// Adds what a node lost and recovered at its first and last restart during the evidence.
    private void addRestarts(String node) {
        List<Timeline.Outage> outages =
                run.timeline.outages(run.history(), node).stream()
                        .filter(outage ->
                                outage.toNanos() >= sinceNanos
                                        && outage.fromNanos() <= violation.atNanos)
                        .toList();
        if (outages.isEmpty()) {
            return;
        }
        for (Timeline.Outage outage : List.of(outages.getFirst(), outages.getLast())) {
            before(node, outage.fromNanos()).stream().limit(1).forEach(line -> add(line, RELATED));
            lines.stream()
                    .filter(line ->
                            line.source.equals(node)
                                    && line.atNanos > outage.fromNanos()
                                    && line.atNanos <= violation.atNanos)
                    .limit(2)
                    .forEach(line -> add(line, RELATED));
        }
    }

    /// Adds the lines with the value of a write, and the first message on each link that carried it.
    private void addWrite(Operation write, int rank) {
        boolean isDecisive = isAboutEntries() || write.returnedNanos() == decisiveNanos;
        // A diverged entry may have travelled much later. Otherwise, late messages only repeat the
        // value.
        long untilNanos =
                Divergence.RULES.contains(violation.evidence().rule())
                        ? violation.atNanos
                        : Math.min(violation.atNanos, run.endOf(write)) + RECENT_NANOS;
        lines.stream()
                .filter(line ->
                        line.atNanos >= write.invokedNanos()
                                && line.atNanos <= violation.atNanos + RECENT_NANOS)
                .filter(line ->
                        Access.sent(write).stream()
                                        .anyMatch(access ->
                                                Mentions.hasWord(line.text, access.value()))
                                && Mentions.identifies(line.text, write))
                .filter(atMost(2, Item::source))
                .forEach(line -> add(line, rank));
        messages.stream()
                .filter(message ->
                        message.sentNanos() >= write.invokedNanos()
                                && message.sentNanos() <= untilNanos)
                .filter(MessageChoice.names(write))
                .map(ExcerptChoice::item)
                .filter(atMost(1, Item::source))
                .forEach(message -> add(message, isDecisive ? PROOF + 1 : rank + 1));
    }

    /// Adds how the leaders of the evidence's terms were elected, and the first ones during the evidence.
    private void addElections() {
        List<NodeStates.Election> elections =
                new NodeStates(run)
                        .elections().stream()
                                .filter(election -> election.atNanos() <= violation.atNanos)
                                .toList();
        Stream.concat(
                        elections.stream()
                                .filter(election ->
                                        violation.nodeFacts.stream()
                                                .anyMatch(fact ->
                                                        fact.term() == election.event().term())),
                        elections.stream().filter(election -> election.atNanos() >= sinceNanos))
                .distinct()
                .limit(MAX_ELECTIONS)
                .forEach(election ->
                        addLineAndLeadUp(
                                election.node(),
                                election.atNanos(),
                                election.event().line(),
                                RELATED));
    }

    private void addBallots(List<Ballots.Ballot> ballots) {
        for (Ballots.Ballot ballot : ballots) {
            addLineAndLeadUp(ballot.voter(), ballot.atNanos(), ballot.line(), PROOF);
        }
    }

    /// Adds the late messages, and their arrivals. They may be far from what they have caused, but one that arrived long before the
    /// evidence gives way to the lines of its nodes, unless shrinking has kept it.
    private void addLateMessages() {
        for (LateArrival late : LateArrival.before(violation, run.messages())) {
            RecordedMessage message = late.message();
            Item sent = item(message);
            boolean isOld = message.arrivalOrNever() < sinceNanos - RECENT_NANOS;
            int rank = isOld && !run.triage().shrunk() ? BACKGROUND : PROOF + 1;
            add(sent, rank);
            if (late.hasArrived()) {
                add(
                        new Item(
                                message.arrivalOrNever(),
                                -1,
                                Kind.MESSAGE,
                                sent.source,
                                "[" + late.sentence() + "]",
                                false),
                        rank);
            }
        }
    }

    /// Adds the last messages that a node received, unless they are binary: the record has dots for their numbers.
    private void addMessagesBefore(NodeMoment moment, int rank) {
        List<Item> received =
                messages.stream()
                        .filter(message ->
                                message.to().equals(moment.node())
                                        && message.arrivalOrNever() <= moment.toNanos()
                                        && message.arrivalOrNever()
                                                >= moment.toNanos() - RECENT_NANOS)
                        .filter(message -> !message.text().contains(".."))
                        .sorted(
                                Comparator.comparingLong(RecordedMessage::arrivalOrNever)
                                        .reversed())
                        .map(ExcerptChoice::item)
                        .filter(atMost(2, this::shape))
                        .limit(MESSAGES_BEFORE)
                        .toList();
        for (int age = 0; age < received.size(); age++) {
            add(received.get(age), rank + age);
        }
    }

    private List<Item> marks() {
        List<Item> marks = new ArrayList<>();
        for (Operation operation :
                Stream.concat(violation.lastOperations().stream(), writes.stream())
                        .distinct()
                        .toList()) {
            marks.add(
                    mark(
                            operation.invokedNanos(),
                            Descriptions.named(operation)
                                    + " is sent"
                                    + (operation.node() == null ? "" : " to " + operation.node())));
            if (operation.returnedNanos() != Operation.NEVER) {
                marks.add(
                        mark(
                                operation.returnedNanos(),
                                "#"
                                        + operation.index()
                                        + " ends: "
                                        + Descriptions.outcome(operation)));
            }
        }
        run.timeline.struck().reversed().stream()
                .filter(strike ->
                        strike.fromNanos() <= violation.atNanos
                                && strike.toNanos() >= sinceNanos - RECENT_NANOS)
                .sorted(Comparator.comparingLong(strike -> NodeMoment.distance(moments, strike)))
                .limit(MAX_FAULTS)
                .forEach(strike -> marks.add(mark(strike.fromNanos(), strike.inWords())));
        return marks;
    }

    private static Item mark(long nanos, String text) {
        return new Item(nanos, Integer.MAX_VALUE, Kind.MARK, "", text, false);
    }

    private static Item item(RecordedMessage message) {
        String trouble = MessageTexts.trouble(message);
        String text = Descriptions.cut(MessageTexts.text(message), MAX_MESSAGE);
        return new Item(
                message.sentNanos(),
                -1,
                Kind.MESSAGE,
                message.from() + "→" + message.to(),
                trouble.isEmpty() ? text : "[" + trouble + "] " + text,
                false);
    }

    /// The latest first.
    private List<Item> before(String node, long nanos) {
        return lines.reversed().stream()
                .filter(line -> line.source.equals(node) && line.atNanos <= nanos)
                .toList();
    }

    private Stream<Item> after(String node, long nanos) {
        long untilNanos = nanos + (run.hasLateLogs() ? RECENT_NANOS : RECENT_NANOS / 10);
        return lines.stream()
                .filter(line ->
                        line.source.equals(node)
                                && line.atNanos > nanos
                                && line.atNanos <= untilNanos);
    }

    /// Accepts the first items of each group.
    private static Predicate<Item> atMost(int count, Function<Item, String> group) {
        Map<String, Integer> counts = new HashMap<>();
        return item -> counts.merge(group.apply(item), 1, Integer::sum) <= count;
    }

    /// Equal for lines of one source that differ only in numbers, or that are about applied entries.
    private String shape(Item item) {
        return item.source
                + (appliedLines.contains(item.text)
                        ? ""
                        : NUMBER.matcher(item.text).replaceAll("#"));
    }

    private static String plain(String line) {
        return line.replace("\t", "    ").strip();
    }

    private void add(Item item, int rank) {
        ranks.merge(item, rank, Math::min);
    }

    private int rank(Item item) {
        return ranks.getOrDefault(item, BACKGROUND);
    }

    private LogExcerpt.Row row(Item item) {
        return new LogExcerpt.Row(
                item.isLogged ? run.timeOfLine(item.atNanos) : Descriptions.at(item.atNanos),
                rank(item) == PROOF ? Kind.MATCHED : item.kind,
                item.source,
                Printable.line(item.text),
                rank(item));
    }
}
