package dev.ordeal.results.report;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.commit.Applied;
import dev.ordeal.checker.commit.Divergence;
import dev.ordeal.checker.commit.NodeEvent;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.results.record.EncryptedLinks;
import dev.ordeal.results.record.Inevitability;
import dev.ordeal.results.record.RecordedDisks;
import dev.ordeal.results.record.RecordedExchanges;
import dev.ordeal.results.record.RecordedLogs;
import dev.ordeal.results.record.RecordedMessages;
import dev.ordeal.results.record.RecordedSecrets;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.record.TestedCause;
import dev.ordeal.results.record.TriageNotes;
import dev.ordeal.results.record.VersionsAlone;
import dev.ordeal.results.report.advice.ClaimAdvice;
import dev.ordeal.results.report.advice.EmptyReads;
import dev.ordeal.results.report.advice.RetiredKeyAdvice;
import dev.ordeal.results.report.findings.ChosenViolation;
import dev.ordeal.results.report.findings.Findings;
import dev.ordeal.results.report.findings.Headlines;
import dev.ordeal.results.report.nodes.LogComparison;
import dev.ordeal.results.report.nodes.MessageDiagram;
import dev.ordeal.results.report.nodes.NodeReport;
import dev.ordeal.results.report.requests.Damage;
import dev.ordeal.results.report.requests.DamageTracer;
import dev.ordeal.results.report.requests.DiskCalls;
import dev.ordeal.results.report.requests.FailureStreak;
import dev.ordeal.results.report.requests.Proof;
import dev.ordeal.results.report.requests.RequestLanes;
import dev.ordeal.results.report.requests.SerialEpisode;
import dev.ordeal.results.report.requests.ServiceCall;
import dev.ordeal.results.report.requests.ServiceCalls;
import dev.ordeal.results.report.requests.Silence;
import dev.ordeal.results.report.summary.Cause;
import dev.ordeal.results.report.summary.Figures;
import dev.ordeal.results.report.summary.Story;
import dev.ordeal.results.report.text.BriefReport;
import dev.ordeal.results.report.text.TextReport;
import dev.ordeal.results.report.timeline.Disturbance;
import dev.ordeal.results.report.timeline.LineTimes;
import dev.ordeal.results.report.timeline.LogEntries;
import dev.ordeal.results.report.timeline.NodeTimelines;
import dev.ordeal.results.report.timeline.Timeline;
import dev.ordeal.results.trace.OperationEnds;
import dev.ordeal.results.trace.Span;
import dev.ordeal.results.trace.Traces;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A judged run, from which all of its reports are made.
public final class ReportedRun {
    private static final int LOG_LINES_PER_NODE = 3_000;

    private final @Nullable RunFacts facts;
    private final History history;
    private final List<NodeStreams> nodes;
    private final Judgement judgement;

    /// The beginning of the run on the clock of the nodes' records; 0 if unknown.
    public final long originNanos;

    public final Timeline timeline;
    public final List<Disturbance> disturbances;
    public final Figures figures;

    /// The times near which a long record is worth reading.
    public final NavigableSet<Long> moments;

    /// Empty if nothing is known about the run, such as its nodes' clocks.
    public final List<NodeTimelines> lives;

    public final LogEntries entries;

    /// Set once the logs are read. The times of the facts are needed before, to choose which lines to read.
    private LineTimes lineTimes = LineTimes.NONE;

    private final @Nullable NodeReport nodeReport;
    private final RecordedMessages messages;
    private final Traces traces;
    private final OperationEnds ends;
    private final List<String> nodeNames;
    private final List<ServiceCall> calls;
    private final List<ServiceCall> diskCalls;
    private final @Nullable SerialEpisode serialEpisode;
    private final @Nullable FailureStreak failureStreak;
    private final @Nullable Silence silence;
    private final Damage damage;
    private final @Nullable Proof proof;
    private final @Nullable RequestLanes requestLanes;

    private final RecordedLogs.Excerpt logLines;
    private final RecordedDisks disks;
    private final @Nullable Cause cause;
    private final @Nullable LogComparison logComparison;

    /// Null without a run's directory.
    private final @Nullable RecordedLogs logs;

    /// Null if the run is not violated, or nothing is known about it.
    private final @Nullable ChosenViolation violation;

    private final String text;
    private final List<String> story;

    /// @param facts null if only a history was judged, and nothing is known about its run
    public ReportedRun(
            @Nullable RunFacts facts,
            History history,
            List<NodeStreams> nodes,
            Judgement judgement) {
        this(facts, history, nodes, judgement, RecordedMessages.NONE, Traces.NONE, null);
    }

    /// A run with what else its folder has to explain a violation: the messages between its nodes.
    public static ReportedRun in(
            RunDirectory directory,
            RunFacts facts,
            History history,
            List<NodeStreams> nodes,
            Judgement judgement) {
        RecordedSecrets.register(directory.nodes());
        RecordedExchanges.credentials(directory).forEach(Secrets.KNOWN::add);
        Traces traces =
                judgement.violated().isEmpty()
                        ? Traces.NONE
                        : Traces.of(
                                RecordedExchanges.read(directory),
                                history,
                                directory.nodeNames(),
                                facts.timeoutNanos());
        RecordedMessages messages =
                judgement.violated().isEmpty()
                        ? RecordedMessages.NONE
                        : RecordedMessages.read(directory, facts);
        // A try may show several bugs, and each gets a record of its own.
        String triaged = TriageNotes.read(directory).check();
        return new ReportedRun(
                facts,
                history,
                nodes,
                triaged == null ? judgement : judgement.startingWith(triaged),
                messages,
                traces,
                new RecordedLogs(directory, facts.originNanos()));
    }

    private ReportedRun(
            @Nullable RunFacts facts,
            History history,
            List<NodeStreams> nodes,
            Judgement judgement,
            RecordedMessages messages,
            Traces traces,
            @Nullable RecordedLogs logs) {
        this.logs = logs;
        this.nodeNames = logs == null ? List.of() : logs.directory().nodeNames();
        this.messages = messages;
        this.traces = traces;
        this.facts = facts;
        this.history = history;
        this.nodes = List.copyOf(nodes);

        this.ends = new OperationEnds(history, facts == null ? 0 : facts.timeoutNanos());
        this.timeline = Timeline.of(history);
        this.disturbances = Disturbance.allIn(history, timeline);
        this.figures = Figures.of(history);
        this.originNanos = facts == null ? 0 : facts.originNanos();
        Stream<NodeStreams> known = facts == null ? Stream.empty() : nodes.stream();
        this.lives = known.map(node -> NodeTimelines.of(node, originNanos, timeline)).toList();
        this.entries =
                nodes.isEmpty() && logs != null
                        ? LogEntries.logged(history, logs.directory(), originNanos)
                        : LogEntries.recorded(history, this.nodes);
        boolean hasStory = facts != null && !judgement.violated().isEmpty();
        this.calls = hasStory ? ServiceCalls.of(this) : List.of();
        this.serialEpisode = hasStory ? SerialEpisode.of(this, judgement).orElse(null) : null;
        // The choice is final here. Only its sentence may still improve, which needs the log lines.
        ChosenViolation chosen = hasStory ? new ChosenViolation(this, judgement) : null;
        this.failureStreak = chosen == null ? null : FailureStreak.of(this, chosen).orElse(null);
        this.silence = chosen == null ? null : Silence.before(this, chosen.atNanos).orElse(null);
        this.damage = chosen == null ? Damage.NONE : new DamageTracer(this, chosen).trace();
        this.moments = moments(judgement);
        // The logs of simulated nodes are their messages.
        this.logLines =
                logs == null || facts == null || facts.cluster().equals("sim")
                        ? RecordedLogs.Excerpt.NONE
                        : dated(logs.nearest(moments, LOG_LINES_PER_NODE), facts);
        this.lineTimes = new LineTimes(logLines.lines());
        this.disks =
                logs != null && hasStory
                        ? RecordedDisks.read(logs.directory())
                        : RecordedDisks.NONE;
        this.judgement = logs == null ? judgement : new Headlines(this).improved(judgement);
        ChosenViolation first = hasStory ? new ChosenViolation(this, this.judgement) : null;
        this.violation = first;
        this.proof =
                first == null || logs == null
                        ? null
                        : TestedCause.read(logs.directory())
                                .flatMap(tested -> Proof.of(this, first, tested))
                                .orElse(null);
        this.diskCalls = new DiskCalls(this).during(suspects());
        this.requestLanes = first == null ? null : RequestLanes.of(this, damage).orElse(null);
        this.nodeReport =
                first == null || !hasReplicas() ? null : NodeReport.of(this, first).orElse(null);
        this.cause = facts == null || violation == null ? null : Cause.of(facts, this, violation);
        this.logComparison = first == null ? null : LogComparison.of(this, first).orElse(null);
        this.text = Secrets.KNOWN.masked(TextReport.of(this));
        this.story =
                telling().map(Story::whole).orElse(List.of()).stream()
                        .map(Secrets.KNOWN::masked)
                        .toList();
    }

    /// Empty if the run is not violated, or nothing is known about it.
    public Optional<Story> telling() {
        return facts == null || violation == null
                ? Optional.empty()
                : Optional.of(new Story(facts, this, violation));
    }

    /// About so many messages around the violation; empty if the record has none.
    public Optional<MessageDiagram> diagram(int messagesShown) {
        return facts == null || violation == null || !violation.hasMoment
                ? Optional.empty()
                : MessageDiagram.of(facts, this, violation, messagesShown);
    }

    private RecordedLogs.Excerpt dated(RecordedLogs.Excerpt lines, RunFacts run) {
        boolean shareAClock =
                !run.cluster().equals("attach")
                        && timeline.struck().stream()
                                .noneMatch(strike -> strike.kind().equals("clock"));
        return hasLateLogs() && shareAClock ? LineTimes.byTimestamps(lines) : lines;
    }

    /// Named services that only call each other are better explained by those calls.
    public boolean hasReplicas() {
        return !nodesOrLogged().isEmpty()
                || (!isApplication()
                        && (requestLanes == null
                                || nodeNames.stream().allMatch(node -> node.matches("n\\d+"))));
    }

    /// Whether the times of log lines are only approximate, as on all real nodes.
    public boolean hasLateLogs() {
        return facts != null && !facts.isInVirtualTime() && !facts.cluster().equals("sim");
    }

    /// Empty unless a replicated system is violated, and something is known about its nodes.
    public Optional<NodeReport> nodeReport() {
        return Optional.ofNullable(nodeReport);
    }

    public List<String> nodeNames() {
        return nodeNames.isEmpty() ? nodes.stream().map(NodeStreams::node).toList() : nodeNames;
    }

    private NavigableSet<Long> moments(Judgement judged) {
        NavigableSet<Long> times = new TreeSet<>();
        for (Finding finding : judged.violated()) {
            Evidence piece = Findings.evidence(finding).getFirst();
            times.add(visible(piece));
            piece.nodeFacts().forEach(fact -> recorded(fact).ifPresent(times::add));
            piece.operations().forEach(index -> times.add(history.invokedNanos(index)));
        }
        damage.operations().forEach(operation -> times.add(operation.invokedNanos()));
        if (times.isEmpty()) {
            times.addAll(List.of(timeline.load().fromNanos(), history.endNanos()));
            timeline.strikes().forEach(strike -> times.add(strike.fromNanos()));
        }
        timeline.strikes().stream()
                .filter(strike -> strike.kind().equals("power"))
                .forEach(strike -> times.add(strike.fromNanos()));
        return times;
    }

    public Optional<ChosenViolation> violation() {
        return Optional.ofNullable(violation);
    }

    public Optional<Cause> cause() {
        return Optional.ofNullable(cause);
    }

    public Optional<LogComparison> logComparison() {
        return Optional.ofNullable(logComparison);
    }

    /// The same, but only if it shows the chosen violation, and so belongs on the first screen.
    public Optional<LogComparison> chosenLogs() {
        return violation()
                .filter(chosen -> chosen.finding.isAboutCommits())
                .flatMap(chosen -> logComparison());
    }

    public RecordedLogs.Excerpt logLines() {
        return logLines;
    }

    public RecordedDisks disks() {
        return disks;
    }

    public TriageNotes triage() {
        return logs == null ? TriageNotes.NONE : TriageNotes.read(logs.directory());
    }

    public Optional<VersionsAlone> versionsAlone() {
        return logs == null ? Optional.empty() : VersionsAlone.read(logs.directory());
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

    /// A violation in a few lines; for other runs the same as [#text].
    public String brief() {
        return cause == null ? text : Secrets.KNOWN.masked(BriefReport.of(this, cause));
    }

    /// A sentence for each value that a piece of evidence reads, and whose writer it lacks.
    public List<String> otherWriters(Evidence piece) {
        return violation == null ? List.of() : violation.writers.beside(piece);
    }

    /// The command for the same plan with real processes. Named services have none, because they need host names.
    public Optional<String> commandForProcesses() {
        String node = history.size() == 0 ? null : history.operation(0).node();
        return facts().flatMap(RunFacts::commandForProcesses)
                .filter(command -> node == null || node.matches("n\\d+"));
    }

    /// Empty unless a search has found this violation.
    public Optional<Inevitability> inevitability() {
        return logs == null || violation == null
                ? Optional.empty()
                : Inevitability.read(logs.directory());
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

    /// In the order in which they were sent; empty unless the run is violated.
    public List<ServiceCall> calls() {
        return calls;
    }

    /// Those during the [suspects][#suspects], if their service keeps its own files.
    public List<ServiceCall> diskCalls() {
        return diskCalls;
    }

    public boolean isFromClient(ServiceCall call) {
        return !nodeNames.contains(call.from());
    }

    /// Whether this is a client's HTTP request, or a proxy's copy of one.
    public boolean isPassedOn(ServiceCall call) {
        Span span = call.span();
        return span != null
                && (traces.isForwarded(span) || (isFromClient(call) && span.exchange().isHttp()));
    }

    public Optional<FailureStreak> failureStreak() {
        return Optional.ofNullable(failureStreak);
    }

    public Optional<Silence> silence() {
        return Optional.ofNullable(silence);
    }

    public Damage damage() {
        return damage;
    }

    public Optional<Proof> proof() {
        return Optional.ofNullable(proof);
    }

    public Optional<SerialEpisode> serialEpisode() {
        return Optional.ofNullable(serialEpisode);
    }

    /// Whether experiments or the serial check have shown that one request must overtake another.
    public boolean isRace() {
        return proof().filter(Proof::isOverlap).isPresent()
                || serialEpisode().filter(episode -> episode.purpose().isRace()).isPresent();
    }

    /// The operations of the tested episode, or else those that touched the evidence.
    public List<Operation> suspects() {
        return proof != null && proof.namesOperations() ? proof.operations : damage.operations();
    }

    public Traces traces() {
        return traces;
    }

    public Optional<RequestLanes> requestLanes() {
        return Optional.ofNullable(requestLanes);
    }

    /// What each of two overlapping requests read that the other one wrote.
    public List<String> conflictsInWords() {
        return requestLanes == null ? List.of() : requestLanes.conflicts.sentences();
    }

    public RecordedMessages messages() {
        return messages;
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

    public Judgement judgement() {
        return judgement;
    }

    public boolean hasEvents() {
        return history.size() > 0 || !timeline.strikes().isEmpty() || !lives.isEmpty();
    }

    public String text() {
        return text;
    }

    /// The story of a violation; empty if there is none, or nothing is known about the run.
    public List<String> story() {
        return story;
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

    /// Remarks on the record, and on the first violation if that was seen during the load.
    public List<String> notes() {
        List<String> notes = new ArrayList<>(history.notes());
        nodes.forEach(node -> node.notes().forEach(note -> notes.add(node.node() + ": " + note)));
        if (logs != null) {
            notes.addAll(EncryptedLinks.notes(logs.directory()));
        }
        // A system that records its own log is not one whose reads and claim the user describes.
        if (facts != null && nodes.isEmpty()) {
            EmptyReads.describeIfAllAreEmpty(history, judgement)
                    .or(() -> ClaimAdvice.of(facts.workload(), history, judgement))
                    .ifPresent(notes::add);
        }
        // The simulated systems are ours, and their keys never expire.
        if (facts != null && !facts.cluster().equals("sim")) {
            RetiredKeyAdvice.of(history, judgement).ifPresent(notes::add);
        }
        boolean early = true;
        for (NemesisEvent event : history.nemesis()) {
            if (event instanceof NemesisEvent.PhaseEntered entered) {
                early = entered.phase() == RunPhase.LOAD;
            } else if (event instanceof NemesisEvent.ViolationSeen seen
                    && seen.operation() < history.size()) {
                notes.add(words(seen, early));
                break;
            }
        }
        return notes;
    }

    private String words(NemesisEvent.ViolationSeen seen, boolean early) {
        String what = Descriptions.what(history.operation(seen.operation()));
        return (early
                        ? "The run stopped at the first violation, seen at %s, after operation #%s (%s)"
                        : "The first violation was seen at %s, after operation #%s (%s); the load was over by then")
                .formatted(Descriptions.at(seen.timeNanos()), seen.operation(), what);
    }
}
