package dev.ordeal.results.report.rows;

import static dev.ordeal.results.report.words.Descriptions.count;
import static dev.ordeal.results.report.words.Descriptions.cut;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.results.record.RecordedExchange;
import dev.ordeal.results.record.RecordedLogs;
import dev.ordeal.results.record.RecordedMessage;
import dev.ordeal.results.record.RecordedMessages;
import dev.ordeal.results.report.ReportedRun;
import dev.ordeal.results.report.findings.ChosenViolation;
import dev.ordeal.results.report.findings.Findings;
import dev.ordeal.results.report.nodes.LateArrival;
import dev.ordeal.results.report.nodes.MessageChoice;
import dev.ordeal.results.report.nodes.MessageDiagram;
import dev.ordeal.results.report.nodes.MessageTexts;
import dev.ordeal.results.report.timeline.Disturbance;
import dev.ordeal.results.report.timeline.Timeline;
import dev.ordeal.results.trace.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// All that happened in a run as one list: faults, messages, log lines, disk calls and the nodes' own records. The page adds the operations.
/// Of a long run it has the rows that are nearest to the evidence.
///
/// @param gaps the times in which rows are missing
/// @param leftOut a sentence for each kind of row of which some are missing
public record TimelineRows(
        List<String> nodes, List<Row> rows, List<RowGap> gaps, List<String> leftOut) {
    private static final String CLIENTS = "clients";
    private static final Pattern CLIENT = Pattern.compile("ordeal|program-\\d+");

    private static final int EVIDENCE_MESSAGES = 60;
    private static final int MAX_TEXT = 600;
    private static final int MAX_REQUEST = 400;
    private static final String NOISE = "noise";

    private static final long SILENCE_NANOS = 1_000_000_000;

    private static final Source LOGS = new Source("log", "log line", "nodes/*/node.log");

    /// Where the record has the rows of one kind.
    ///
    /// @param file with a star for the name of a node
    record Source(String kind, String noun, String file) {}

    /// An event of the run.
    ///
    /// @param to the receiver of a message; otherwise empty
    /// @param trouble why a message did not simply arrive
    /// @param operation the index of the operation that it serves, if that is known
    /// @param strike the id of the strike that it is about, if any
    /// @param evidence whether it is about the first violation
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Row(
            long at,
            String kind,
            String node,
            String to,
            String text,
            String trouble,
            @Nullable Integer operation,
            @Nullable Integer strike,
            boolean evidence) {
        public Row {
            text = cut(text, MAX_TEXT);
        }

        Row(long at, String kind, String node, String text, boolean evidence) {
            this(at, kind, node, "", text, "", null, null, evidence);
        }

        static Row ofStrike(long at, Timeline.Strike strike, String text, boolean evidence) {
            return new Row(at, "fault", "", "", text, "", null, strike.id(), evidence);
        }

        /// An upper bound of its size in the page, where a character may become an escape sequence.
        int bytes() {
            return 130
                    + (node + to + text + trouble)
                            .chars()
                            .map(each ->
                                    each < ' ' || each > '~' || "<\"\\".indexOf(each) >= 0 ? 7 : 1)
                            .sum();
        }
    }

    public static TimelineRows of(ReportedRun run) {
        Set<String> nodes = new TreeSet<>(run.data().messages().nodes());
        run.data().lives.forEach(life -> nodes.add(life.node()));
        run.data().logLines().lines().forEach(line -> nodes.add(line.node()));
        TimelineRows all =
                new TimelineRows(
                        List.copyOf(nodes),
                        new ArrayList<>(),
                        new ArrayList<>(),
                        new ArrayList<>());
        NavigableSet<Long> moments = run.moments();
        all.add(faults(run), 200_000, moments, new Source("fault", "fault event", "history.jsonl"));
        // Failures and seen leaders are in the history.
        String stateFiles = run.data().lives.isEmpty() ? "history.jsonl" : "nodes/*/events.jsonl";
        all.add(states(run), 200_000, moments, new Source("node", "node event", stateFiles));
        all.add(
                Stream.concat(messages(run), exchanges(run)),
                1_200_000,
                moments,
                new Source(
                        "message",
                        "message",
                        isSimulated(run) ? LOGS.file : "nodes/messages.jsonl"));
        all.add(logs(run), 600_000, moments, LOGS);
        all.add(
                disks(run),
                200_000,
                moments,
                new Source("disk", "disk call", "nodes/*/disk.jsonl"));
        all.rows.sort(Comparator.comparingLong(Row::at));
        all.noteGaps(run);
        return all;
    }

    /// Whether the nodes were simulated, whose logs are their messages.
    private static boolean isSimulated(ReportedRun run) {
        return run.facts().filter(facts -> facts.cluster().equals("sim")).isPresent();
    }

    private void add(Stream<Row> ofKind, int maxBytes, NavigableSet<Long> moments, Source source) {
        List<Row> ranked =
                ofKind.sorted(
                                Comparator.comparingLong(row ->
                                        row.evidence ? -1 : RecordedLogs.distance(moments, row.at)))
                        .toList();
        int kept = 0;
        for (int bytes = 0; kept < ranked.size() && bytes < maxBytes; kept++) {
            bytes += ranked.get(kept).bytes();
        }
        rows.addAll(ranked.subList(0, kept));
        if (kept < ranked.size()) {
            gaps.addAll(
                    RowGap.findBetween(
                            ranked.subList(0, kept), ranked.subList(kept, ranked.size()), source));
            leftOut.add(
                    "This page leaves out %s of %s, those furthest from the evidence or the faults: see %s."
                            .formatted(
                                    count(ranked.size() - kept),
                                    Plural.of(ranked.size(), source.noun),
                                    source.file));
        }
    }

    private void noteGaps(ReportedRun run) {
        RecordedMessages messages = run.data().messages();
        if (messages.gap() > 0 && messages.gap() < messages.all().size()) {
            gaps.add(
                    new RowGap(
                            "message",
                            "",
                            messages.all().get(messages.gap() - 1).sentNanos(),
                            messages.all().get(messages.gap()).sentNanos(),
                            "the record lacks the messages"));
        }
        if (isSimulated(run) && messages.all().size() >= RecordedMessages.KEPT_BY_SIMULATOR) {
            noteGapsOfSimulator(run);
        }
        if (messages.gap() >= 0 || run.data().traces().leftOut() > 0) {
            leftOut.add(
                    "The record itself lacks the messages from the middle of this long run, so shrink it.");
        }
        for (RecordedLogs.Unread unread : run.data().logLines().unread()) {
            gaps.add(RowGap.of(LOGS, unread.node(), unread.fromNanos(), unread.toNanos()));
        }
        if (!run.data().logLines().unread().isEmpty()) {
            leftOut.add(
                    "Long logs were read only near the evidence or the faults: see nodes/*/node.log.");
        }
        if (run.data().disks().leftOut() > 0) {
            leftOut.add(
                    "The record lacks %s."
                            .formatted(Plural.of(run.data().disks().leftOut(), "early disk call")));
        }
        if (run.facts().isPresent() && run.violation().isEmpty()) {
            leftOut.add("Messages and disk calls are shown only for a violation.");
        }
    }

    /// Nodes send messages from their first election until the run ends, so a longer time without any was not kept.
    private void noteGapsOfSimulator(ReportedRun run) {
        String text = "the simulator has kept only the messages around the first broken rule";
        long firstNanos = run.data().messages().all().getFirst().sentNanos();
        long lastNanos = run.data().messages().all().getLast().sentNanos();
        if (firstNanos > SILENCE_NANOS) {
            gaps.add(new RowGap("message", "", 0, firstNanos, text));
        }
        if (run.history().endNanos() - lastNanos > SILENCE_NANOS) {
            gaps.add(new RowGap("message", "", lastNanos, run.history().endNanos(), text));
        }
    }

    /// Whether an interval overlaps the time of the evidence.
    private static boolean isMeanwhile(ReportedRun run, long fromNanos, long toNanos) {
        return run.violation()
                .filter(violation ->
                        fromNanos <= violation.atNanos && toNanos >= violation.sinceNanos())
                .isPresent();
    }

    private static Stream<Row> faults(ReportedRun run) {
        // The list has the operations of each violated check, and not only of the one that was
        // visible first.
        long lastEvidenceNanos =
                run.judgement().violated().stream()
                        .mapToLong(finding ->
                                run.data().visible(Findings.evidence(finding).getFirst()))
                        .max()
                        .orElse(Long.MIN_VALUE);
        List<Row> rows = new ArrayList<>();
        for (Timeline.Strike strike : run.data().timeline.strikes()) {
            boolean evidence = strike.skipped() == null && strike.fromNanos() <= lastEvidenceNanos;
            String probes =
                    Objects.requireNonNullElse(
                            strike.skipped(), String.join("; ", strike.evidence()));
            String effect = strike.effect() + (probes.isEmpty() ? "" : ": " + probes);
            rows.add(
                    Row.ofStrike(
                            strike.fromNanos(),
                            strike,
                            strike.begins() + " (" + effect + ")",
                            evidence));
            if (strike.skipped() == null) {
                rows.add(Row.ofStrike(strike.toNanos(), strike, strike.ends(), evidence));
            }
        }
        for (Disturbance disturbance : run.data().disturbances) {
            String text = disturbance.kind().words() + ": " + disturbance.sentence();
            rows.add(new Row(disturbance.fromNanos(), "fault", "", text, false));
        }
        run.history()
                .nemesis(NemesisEvent.MessagePlanned.class)
                .forEach(planned ->
                        rows.add(
                                new Row(
                                        planned.timeNanos(),
                                        "fault",
                                        "",
                                        planned.message() + ": " + planned.sentence(),
                                        true)));
        return rows.stream();
    }

    private static Stream<Row> states(ReportedRun run) {
        List<Row> rows = new ArrayList<>();
        run.data()
                .timeline
                .failures()
                .forEach(failure ->
                        rows.add(
                                new Row(
                                        failure.atNanos(),
                                        "node",
                                        failure.node(),
                                        failure.words(),
                                        failure.excuse().isEmpty())));
        run.data().lives.stream()
                .flatMap(life -> life.events().stream())
                .forEach(event ->
                        rows.add(
                                new Row(
                                        event.atNanos(),
                                        "node",
                                        event.node(),
                                        event.text(),
                                        isMeanwhile(run, event.atNanos(), event.atNanos()))));
        for (Timeline.Leader seen : run.data().timeline.leaders()) {
            if (run.data().lives.isEmpty() && seen.leader() != null) {
                rows.add(
                        new Row(
                                seen.atNanos(),
                                "node",
                                seen.leader(),
                                "is seen to lead",
                                isMeanwhile(run, seen.atNanos(), Long.MAX_VALUE)));
            }
        }
        return rows.stream();
    }

    private static Stream<Row> messages(ReportedRun run) {
        Set<String> nodes = MessageDiagram.nodes(run.data().messages());
        boolean isTraced = run.requestLanes().isPresent();
        Set<RecordedMessage> chosen = new HashSet<>();
        Optional<ChosenViolation> located =
                run.violation().filter(violation -> violation.hasMoment);
        List<LateArrival> late =
                located.map(violation -> LateArrival.before(violation, run.data().messages()))
                        .orElse(List.of());
        located.ifPresent(violation ->
                chosen.addAll(
                        new MessageChoice(
                                        run.data().messages().all(),
                                        nodes,
                                        run.facts().orElseThrow().timeoutNanos(),
                                        EVIDENCE_MESSAGES)
                                .around(violation, late)));
        List<RecordedMessage> ofLate = LateArrival.messagesOf(late);
        Stream<Row> sent =
                run.data().messages().all().stream()
                        .filter(message ->
                                message.trouble() != null
                                        || ofLate.contains(message)
                                        || !run.data().traces().covers(message))
                        .map(message ->
                                new Row(
                                        message.sentNanos(),
                                        "message",
                                        machine(message.from()),
                                        machine(message.to()),
                                        MessageTexts.text(message),
                                        trouble(message, late),
                                        null,
                                        null,
                                        ofLate.contains(message)
                                                || (!isTraced && chosen.contains(message))));
        return Stream.concat(
                sent, late.stream().filter(LateArrival::hasArrived).map(TimelineRows::arrival));
    }

    private static Row arrival(LateArrival late) {
        RecordedMessage message = late.message();
        return new Row(
                message.arrivalOrNever(),
                "message",
                message.from(),
                message.to(),
                MessageTexts.text(message),
                late.sentence(),
                null,
                null,
                true);
    }

    private static String trouble(RecordedMessage message, List<LateArrival> late) {
        String remark = message.trouble() == null ? LateArrival.remarkOn(message, late) : "";
        return remark.isEmpty() ? MessageTexts.trouble(message) : remark;
    }

    /// A decoded request and its response stand for their messages.
    private static Stream<Row> exchanges(ReportedRun run) {
        Set<Integer> evidence =
                run.violation().stream()
                        .flatMap(violation -> violation.operations.stream())
                        .map(Operation::index)
                        .collect(Collectors.toSet());
        List<Row> rows = new ArrayList<>();
        for (Span span : run.data().traces().all()) {
            RecordedExchange exchange = span.exchange();
            String kind = exchange.isNoise() ? NOISE : "message";
            String from = machine(exchange.from());
            String guess =
                    span.isGuess() && span.operation() >= 0
                            ? " (probably for #" + span.operation() + ")"
                            : "";
            Integer operation = span.operation() < 0 ? null : span.operation();
            boolean isEvidence = !exchange.isNoise() && evidence.contains(span.operation());
            rows.add(
                    new Row(
                            exchange.sentNanos(),
                            kind,
                            from,
                            exchange.to(),
                            exchange.brief(MAX_REQUEST) + guess,
                            exchange.response() == null ? "no response" : "",
                            operation,
                            null,
                            isEvidence));
            Long answered = exchange.answeredNanos();
            if (answered != null) {
                rows.add(
                        new Row(
                                answered,
                                kind,
                                exchange.to(),
                                from,
                                exchange.briefResponse(MAX_REQUEST),
                                exchange.receivedNanos() == null ? "never read" : "",
                                operation,
                                null,
                                isEvidence));
            }
        }
        return rows.stream();
    }

    private static String machine(String name) {
        return CLIENT.matcher(name).matches() ? CLIENTS : name;
    }

    private static Stream<Row> logs(ReportedRun run) {
        Set<NodeFact> quoted =
                new HashSet<>(
                        run.violation().map(violation -> violation.nodeFacts).orElse(List.of()));
        return run.data().logLines().lines().stream()
                .map(line ->
                        new Row(
                                line.atNanos(),
                                "log",
                                line.node(),
                                line.text(),
                                quoted.contains(
                                        NodeFact.logLine(
                                                line.node(), line.text().replace("\t", "    ")))));
    }

    private static Stream<Row> disks(ReportedRun run) {
        boolean losesPower =
                run.data().timeline.strikes().stream()
                        .anyMatch(strike -> strike.effects().cutsPower());
        List<Operation> operations =
                run.violation()
                        .filter(violation -> losesPower)
                        .map(ChosenViolation::lastOperations)
                        .orElse(List.of());
        return run.data().disks().calls().stream()
                .map(call ->
                        new Row(
                                call.atNanos(),
                                "disk",
                                call.node(),
                                call.name() + " " + call.file(),
                                operations.stream()
                                        .anyMatch(operation ->
                                                call.atNanos() >= operation.invokedNanos()
                                                        && call.atNanos()
                                                                <= run.data().endOf(operation))));
    }
}
