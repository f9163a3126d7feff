package dev.ordeal.results.report.data;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.commit.Applied;
import dev.ordeal.checker.commit.Divergence;
import dev.ordeal.checker.commit.NodeEvent;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.results.record.RareLines;
import dev.ordeal.results.record.RecordedDisks;
import dev.ordeal.results.record.RecordedExchanges;
import dev.ordeal.results.record.RecordedLogs;
import dev.ordeal.results.record.RecordedMessages;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.record.TriageNotes;
import dev.ordeal.results.record.VersionsAlone;
import dev.ordeal.results.report.timeline.Disturbance;
import dev.ordeal.results.report.timeline.LineTimes;
import dev.ordeal.results.report.timeline.LogEntries;
import dev.ordeal.results.report.timeline.NodeTimelines;
import dev.ordeal.results.report.timeline.Timeline;
import dev.ordeal.results.report.words.Descriptions;
import dev.ordeal.results.trace.OperationEnds;
import dev.ordeal.results.trace.Traces;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What was recorded of a run: its history, its faults, and the records, messages and logs of its nodes. It is immutable, and holds no
/// result of an analysis.
public final class RunData {
    /// Where the whole verdict about a history is.
    public static final String PRINTED_VERDICT = "the output of ordeal check --json";

    private static final int LOG_LINES_PER_NODE = 3_000;
    private static final long MARGIN_NANOS = 1_000_000_000;

    /// The beginning of the run on the clock of the nodes' records; 0 if unknown.
    public final long originNanos;

    public final Timeline timeline;
    public final List<Disturbance> disturbances;
    public final Figures figures;

    /// Empty if nothing is known about the run, such as its nodes' clocks.
    public final List<NodeTimelines> lives;

    public final LogEntries entries;

    private final @Nullable RunDirectory directory;
    private final @Nullable RunFacts facts;
    private final History history;
    private final List<NodeStreams> nodes;
    private final List<String> nodeNames;
    private final OperationEnds ends;
    private final RecordedMessages messages;
    private final Traces traces;
    private final RecordedDisks disks;
    private final RecordedLogs.Excerpt logLines;
    private final LineTimes lineTimes;
    private final RareLines rareLines;
    private final UnaryOperator<String> kindOfLine;

    /// The bulky parts of a record, which only help to explain a violation.
    private record Details(RecordedMessages messages, Traces traces, RecordedDisks disks) {
        static final Details NONE =
                new Details(RecordedMessages.NONE, Traces.NONE, RecordedDisks.NONE);
    }

    /// Returns the data of a run that has no directory.
    ///
    /// @param facts null if only a history was judged, and nothing is known about its run
    public static RunData of(@Nullable RunFacts facts, History history, List<NodeStreams> nodes) {
        return new RunData(null, facts, history, nodes, Details.NONE);
    }

    /// Reads the data of a run without a violation, whose report needs no messages, requests or disk calls.
    public static RunData read(
            RunDirectory directory, RunFacts facts, History history, List<NodeStreams> nodes) {
        return new RunData(directory, facts, history, nodes, Details.NONE);
    }

    /// Reads the data of a violated run, with its messages, requests and disk calls.
    public static RunData readInDetail(
            RunDirectory directory, RunFacts facts, History history, List<NodeStreams> nodes) {
        Traces traces =
                Traces.of(
                        RecordedExchanges.read(directory),
                        history,
                        directory.nodeNames(),
                        facts.timeoutNanos());
        Details details =
                new Details(
                        RecordedMessages.read(directory, facts),
                        traces,
                        RecordedDisks.read(directory));
        return new RunData(directory, facts, history, nodes, details);
    }

    private RunData(
            @Nullable RunDirectory directory,
            @Nullable RunFacts facts,
            History history,
            List<NodeStreams> nodes,
            Details details) {
        this.directory = directory;
        this.facts = facts;
        this.history = history;
        this.nodes = List.copyOf(nodes);
        messages = details.messages;
        traces = details.traces;
        disks = details.disks;
        logLines = RecordedLogs.Excerpt.NONE;
        lineTimes = LineTimes.NONE;
        rareLines = RareLines.NONE;
        kindOfLine = UnaryOperator.identity();

        nodeNames = directory == null ? List.of() : directory.nodeNames();
        ends = new OperationEnds(history, facts == null ? 0 : facts.timeoutNanos());
        timeline = Timeline.of(history);
        disturbances = Disturbance.allIn(history, timeline);
        figures = Figures.of(history);
        originNanos = facts == null ? 0 : facts.originNanos();
        Stream<NodeStreams> known = facts == null ? Stream.empty() : nodes.stream();
        lives = known.map(node -> NodeTimelines.of(node, this.originNanos, this.timeline)).toList();
        entries =
                nodes.isEmpty() && directory != null
                        ? LogEntries.logged(history, directory, originNanos)
                        : LogEntries.recorded(history, this.nodes);
    }

    private RunData(
            RunData other,
            RecordedLogs.Excerpt logLines,
            RareLines rareLines,
            UnaryOperator<String> kindOfLine) {
        this.rareLines = rareLines;
        this.kindOfLine = kindOfLine;
        this.logLines = logLines;
        lineTimes = new LineTimes(logLines.lines());
        directory = other.directory;
        facts = other.facts;
        history = other.history;
        nodes = other.nodes;
        messages = other.messages;
        traces = other.traces;
        disks = other.disks;
        nodeNames = other.nodeNames;
        ends = other.ends;
        timeline = other.timeline;
        disturbances = other.disturbances;
        figures = other.figures;
        originNanos = other.originNanos;
        lives = other.lives;
        entries = other.entries;
    }

    /// Returns a copy that also has the nodes' log lines near these times. Logs can be too long to read whole.
    public RunData withLogLinesNear(NavigableSet<Long> moments) {
        // The logs of simulated nodes are their messages.
        if (directory == null || facts == null || facts.cluster().equals("sim")) {
            return this;
        }
        RecordedLogs.Excerpt lines =
                new RecordedLogs(directory, originNanos).nearest(moments, LOG_LINES_PER_NODE);
        boolean shareAClock =
                !facts.cluster().equals("attach")
                        && timeline.struck().stream()
                                .noneMatch(
                                        strike -> strike.effects().has(StrikeEffect.SHIFTS_CLOCK));
        return new RunData(
                this,
                hasLateLogs() && shareAClock ? LineTimes.byTimestamps(lines) : lines,
                rareLines,
                kindOfLine);
    }

    /// Returns a copy that also has the [RareLines] from shortly before a piece of evidence until shortly after it.
    ///
    /// @param kindOfLine is equal for lines that differ only in numbers and ids
    public RunData withRareLinesAround(Evidence piece, UnaryOperator<String> kindOfLine) {
        if (directory == null || facts == null || facts.cluster().equals("sim")) {
            return this;
        }
        long toNanos = visible(piece);
        long fromNanos =
                piece.operations().stream().mapToLong(history::invokedNanos).min().orElse(toNanos);
        // At the start every line is new.
        RareLines rare =
                RareLines.find(
                        new RecordedLogs(directory, originNanos),
                        Math.max(
                                Math.min(fromNanos, timeline.load().fromNanos()),
                                fromNanos - MARGIN_NANOS),
                        toNanos + MARGIN_NANOS,
                        kindOfLine);
        return new RunData(this, logLines, rare, kindOfLine);
    }

    public RareLines rareLines() {
        return rareLines;
    }

    /// Whether the nodes log lines of this kind all the time.
    public boolean isFrequent(String line) {
        return rareLines.frequentKinds().contains(kindOfLine.apply(line));
    }

    /// Empty if the report is made without the directory of the run.
    public Optional<RunDirectory> directory() {
        return Optional.ofNullable(directory);
    }

    public TriageNotes triage() {
        return directory().map(TriageNotes::read).orElse(TriageNotes.NONE);
    }

    public Optional<VersionsAlone> versionsAlone() {
        return directory().flatMap(VersionsAlone::read);
    }

    /// Whether the times of log lines are only approximate, as on all real nodes.
    public boolean hasLateLogs() {
        return facts != null && !facts.isInVirtualTime() && !facts.cluster().equals("sim");
    }

    public List<String> nodeNames() {
        return nodeNames.isEmpty() ? nodes.stream().map(NodeStreams::node).toList() : nodeNames;
    }

    /// When an operation returned, or its client gave up.
    public long endOf(Operation operation) {
        return ends.of(operation);
    }

    /// Whether two operations ran at the same time. Each overlaps with itself.
    public boolean overlap(Operation one, Operation other) {
        return one.invokedNanos() <= endOf(other) && other.invokedNanos() <= endOf(one);
    }

    /// Whether a fault was in force while an operation ran.
    public boolean overlap(Timeline.Strike strike, Operation operation) {
        return strike.fromNanos() <= endOf(operation)
                && strike.toNanos() >= operation.invokedNanos();
    }

    /// The command for the same plan with real processes. Named services have none, because they need host names.
    public Optional<String> commandForProcesses() {
        String node = history.size() == 0 ? null : history.operation(0).node();
        return facts().flatMap(RunFacts::commandForProcesses)
                .filter(command -> node == null || node.matches("n\\d+"));
    }

    /// Whether its operations are those of the user, on something other than replicas of one program.
    public boolean isApplication() {
        return facts != null && facts.isOfApplication(nodeNames);
    }

    /// `process 7`. An application's users think of clients, whereas a process ends with its first unknown outcome.
    public String caller(String process) {
        return facts != null
                        && isApplication()
                        && facts.clients() > 0
                        && process.matches("\\d{1,18}")
                ? "client " + Long.parseLong(process) % facts.clients()
                : "process " + process;
    }

    public Traces traces() {
        return traces;
    }

    public RecordedMessages messages() {
        return messages;
    }

    /// Says where a reader finds the evidence that a report leaves out. A history without a run has no folder.
    public String locateFullVerdict() {
        return facts == null ? PRINTED_VERDICT : "verdict.json";
    }

    /// Empty if only a history was judged, and nothing is known about its run.
    public Optional<RunFacts> facts() {
        return Optional.ofNullable(facts);
    }

    public History history() {
        return history;
    }

    /// The nodes' own records; empty if there are none.
    public List<NodeStreams> nodes() {
        return nodes;
    }

    /// The nodes' own records, or else what their logs say about applied entries and leaders.
    public List<NodeStreams> nodesOrLogged() {
        return entries.nodes();
    }

    public boolean hasEvents() {
        return history.size() > 0 || !timeline.strikes().isEmpty() || !lives.isEmpty();
    }

    public RecordedLogs.Excerpt logLines() {
        return logLines;
    }

    public RecordedDisks disks() {
        return disks;
    }

    /// The time from which on a violation was visible; the end of the run if its evidence has no time. If the nodes contradict each
    /// other, later responses to clients add nothing.
    public long visible(Evidence piece) {
        Stream<Long> records = piece.nodeFacts().stream().flatMap(fact -> recorded(fact).stream());
        Stream<Long> responses =
                Divergence.RULES.contains(piece.rule())
                        ? Stream.empty()
                        : piece.operations().stream().map(history::lastNanos);
        return Optional.ofNullable(piece.atNanos())
                .or(() -> Stream.concat(records, responses).max(Long::compare))
                .orElse(history.endNanos());
    }

    /// When a node recorded a fact, on the clock of the history.
    public Optional<Long> recorded(NodeFact fact) {
        return facts().map(known -> fact.nanos())
                .map(nanos -> lineTimes.printed(fact.node(), fact.line(), nanos - originNanos));
    }

    /// The same in words; empty if it is unknown.
    public String timeOf(NodeFact fact) {
        return recorded(fact)
                .map(nanos -> fact.line() == null ? Descriptions.at(nanos) : timeOfLine(nanos))
                .orElse("");
    }

    public String timeOfLine(long nanos) {
        return hasLateLogs()
                ? String.format(Locale.ROOT, "≈%.2f s", nanos / 1e9)
                : Descriptions.at(nanos);
    }

    public long recorded(Applied entry) {
        return lineTimes.printed(entry.node(), entry.line(), entry.nanos() - originNanos);
    }

    public long recorded(String node, NodeEvent event) {
        return lineTimes.printed(node, event.line(), event.nanos() - originNanos);
    }
}
