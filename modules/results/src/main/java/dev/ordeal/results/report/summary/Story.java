package dev.ordeal.results.report.summary;

import static dev.ordeal.results.report.words.Descriptions.at;
import static dev.ordeal.results.report.words.Descriptions.what;

import dev.ordeal.checker.commit.Applied;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.history.NemesisEvent.MessagePlanned;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.results.record.RecordedMessage;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.report.ReportedRun;
import dev.ordeal.results.report.cause.Explanation;
import dev.ordeal.results.report.findings.ChosenViolation;
import dev.ordeal.results.report.nodes.LateArrival;
import dev.ordeal.results.report.nodes.MessageTexts;
import dev.ordeal.results.report.nodes.NodeStates;
import dev.ordeal.results.report.requests.RequestTrail;
import dev.ordeal.results.report.timeline.Timeline;
import dev.ordeal.results.report.words.Descriptions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Summarizes the [chosen violation][ChosenViolation] of a run in about a dozen lines, in the order of time: the strikes and their
/// nodes, the leaders, the operations and node records of the evidence, the writers of what it reads, what each node believed when
/// the violation became visible, and the verdict. The other violations follow in their order.
///
/// It only repeats what is in the record. For a long run it leaves out the least important lines; the story of a shrunk run is
/// complete.
public final class Story {
    /// The events, without the nodes' beliefs.
    private static final int MAX_EVENTS = 12;

    private static final int MAX_MESSAGE = 130;

    private static final String INDENT = " ".repeat(13);

    private final RunFacts facts;
    private final ReportedRun run;
    private final RequestTrail trail;
    private final ChosenViolation violation;
    private final List<Event> events = new ArrayList<>();
    private int leftOut;

    /// The importance of a line, from the greatest to the least.
    private enum Weight {
        SHOWS_IT,
        WRITER,
        /// The beginning of a strike that was in force while an operation of the evidence ran.
        STRIKE_AT_EVIDENCE,
        /// A strike or a leader between the first and the last operation of the evidence.
        MEANWHILE,
        STRIKE,
        ELECTION,
        LIFT
    }

    private record Event(long atNanos, Weight weight, String text) {}

    /// Empty if the run is not violated, or nothing is known about it.
    public static Optional<Story> of(ReportedRun run) {
        return run.explanation().map(explained -> new Story(run, explained));
    }

    /// Returns the whole story with its secrets masked; empty if the run has none.
    public static List<String> linesOf(ReportedRun run) {
        return of(run).map(Story::whole).orElse(List.of()).stream()
                .map(Secrets.KNOWN::masked)
                .toList();
    }

    private Story(ReportedRun run, Explanation explained) {
        this.facts = run.facts().orElseThrow();
        this.run = run;
        this.trail = explained.trail();
        this.violation = explained.violation();
        strikes();
        seen();
        leaders();
        lateMessages();
        Stream.concat(violation.withWriters().stream(), trail.damage().operations().stream())
                .distinct()
                .forEach(this::tell);
        violation.nodeFacts.stream()
                .distinct()
                .filter(fact -> !fact.isLogLine())
                .forEach(fact -> tell(fact, violation.atNanos));
        events.removeIf(event -> event.atNanos > violation.atNanos);
        events.sort(Comparator.comparingLong(Event::atNanos));
        for (; events.size() > MAX_EVENTS; leftOut++) {
            // The least important go first, and the earliest of these, which is the first of
            // equals.
            events.remove(Collections.max(events, Comparator.comparing(Event::weight)));
        }
    }

    /// The story for a reader who sees nothing else.
    private List<String> whole() {
        List<String> lines = new ArrayList<>();
        String nodesAndClients =
                Plural.of(facts.nodes(), "node") + ", " + Plural.of(facts.clients(), "client");
        String planted = facts.bug() == null ? "" : ", planted: " + facts.bug();
        lines.add(nodesAndClients + ", workload " + facts.workload() + planted);
        lines.addAll(course());
        List<NodeFact> logged = violation.nodeFacts.stream().filter(NodeFact::isLogLine).toList();
        if (!logged.isEmpty()) {
            lines.add(line(violation.atNanos, "the last log lines and messages of the nodes:"));
            logged.forEach(line -> lines.add(INDENT + line.node() + ": " + line.what()));
        }
        trail.proof()
                .ifPresent(proof -> {
                    proof.claim().ifPresent(lines::add);
                    lines.add(proof.basis());
                });
        lines.add("VIOLATED: " + violation.finding.verdict().sentence());
        run.judgement().violated().stream()
                .skip(1)
                .forEach(other -> lines.add("Also violated: " + other.verdict().sentence()));
        return lines.stream().map(Printable::line).toList();
    }

    /// The events and the nodes' beliefs, for a reader who has the evidence.
    public List<String> course() {
        List<String> lines = new ArrayList<>();
        if (leftOut > 0) {
            lines.add("(left out: " + Plural.of(leftOut, "event") + " of less importance)");
        }
        events.forEach(event -> lines.add(line(event.atNanos, event.text)));
        if (!run.nodes().isEmpty()) {
            lines.add(line(violation.atNanos, "what each node believed:"));
            run.nodes()
                    .forEach(node -> lines.add(INDENT + node.node() + ": " + belief(node.node())));
        }
        return lines.stream().map(Printable::line).toList();
    }

    private static String line(long atNanos, String text) {
        return "%11s  %s".formatted(at(atNanos), text);
    }

    private void tell(long atNanos, Weight weight, String text) {
        events.add(new Event(atNanos, weight, text));
    }

    private void lateMessages() {
        for (LateArrival late : LateArrival.before(violation, run.data().messages())) {
            RecordedMessage message = late.message();
            String link = message.from() + "→" + message.to();
            tell(
                    message.sentNanos(),
                    Weight.MEANWHILE,
                    link
                            + " is late: "
                            + Descriptions.cut(MessageTexts.text(message), MAX_MESSAGE));
            if (late.hasArrived()) {
                tell(message.arrivalOrNever(), Weight.MEANWHILE, link + ": " + late.sentence());
            }
        }
    }

    private void strikes() {
        for (Timeline.Strike strike : run.data().timeline.strikes()) {
            if (strike.skipped() == null) {
                boolean meanwhile =
                        (run.data().isApplication() && !trail.damage().isEmpty())
                                ? trail.damage().distanceTo(strike) == 0
                                : strike.toNanos() >= violation.sinceNanos();
                Weight weight = meanwhile ? Weight.MEANWHILE : Weight.STRIKE;
                tell(
                        strike.fromNanos(),
                        meanwhile && overlapsEvidence(strike) ? Weight.STRIKE_AT_EVIDENCE : weight,
                        strike.begins());
                tell(strike.toNanos(), meanwhile ? Weight.MEANWHILE : Weight.LIFT, strike.ends());
            }
        }
    }

    private boolean overlapsEvidence(Timeline.Strike strike) {
        return violation.operations.stream()
                .filter(operation -> operation.returnedNanos() != Operation.NEVER)
                .anyMatch(operation ->
                        strike.fromNanos() <= operation.returnedNanos()
                                && strike.toNanos() >= operation.invokedNanos());
    }

    /// Nodes that failed, and messages whose delivery was planned individually.
    private void seen() {
        run.data()
                .timeline
                .failures()
                .forEach(it -> tell(it.atNanos(), Weight.SHOWS_IT, it.words()));
        for (MessagePlanned it : run.history().nemesis(MessagePlanned.class).toList()) {
            tell(it.timeNanos(), Weight.STRIKE, it.message() + ": " + it.sentence());
        }
    }

    /// Who led, by the nodes' own records, or else as the run saw it by asking them.
    private void leaders() {
        List<Event> changes = elections();
        if (changes.isEmpty()) {
            run.data().timeline.leaders().forEach(seen -> changes.add(change(seen)));
        }
        long inOfficeSince =
                changes.stream()
                        .mapToLong(Event::atNanos)
                        .filter(nanos -> nanos <= violation.sinceNanos())
                        .max()
                        .orElse(0);
        for (Event change : changes) {
            Weight weight = change.atNanos >= inOfficeSince ? Weight.MEANWHILE : change.weight;
            tell(change.atNanos, weight, change.text);
        }
    }

    private List<Event> elections() {
        List<Event> elections = new ArrayList<>();
        for (NodeStates.Election election : new NodeStates(run.data()).elections()) {
            String words = election.node() + " leads term " + election.event().term();
            elections.add(new Event(election.atNanos(), Weight.ELECTION, words));
        }
        return elections;
    }

    private static Event change(Timeline.Leader seen) {
        // Without its term: for a system that names none, the history has Ordeal's own count.
        String words =
                seen.leader() == null
                        ? "no node is seen to lead"
                        : seen.leader() + " is seen to lead";
        return new Event(seen.atNanos(), Weight.ELECTION, words);
    }

    private void tell(Operation operation) {
        StringBuilder words = new StringBuilder("#" + operation.index());
        words.append(", ").append(run.data().caller(operation.process()));
        if (operation.node() != null) {
            words.append(" at ").append(operation.node());
        }
        words.append(": ").append(what(operation));
        words.append(" (").append(Descriptions.outcome(operation));
        if (operation.returnedNanos() != Operation.NEVER) {
            words.append(" at ").append(at(operation.returnedNanos()));
        }
        words.append(')');
        boolean isEvidence = violation.operations.contains(operation);
        if (isEvidence) {
            violation
                    .writers
                    .sources(operation)
                    .forEach(it -> words.append("; ").append(it.words()));
        }
        Weight weight = isEvidence ? Weight.SHOWS_IT : Weight.WRITER;
        tell(operation.invokedNanos(), weight, words.toString());
    }

    private void tell(NodeFact fact, long otherwiseNanos) {
        String index = fact.index() > 0 ? " at index " + fact.index() : "";
        String term = fact.term() > 0 ? " in term " + fact.term() : "";
        String words = fact.node() + " recorded" + index + term + ": " + fact.what();
        tell(run.data().recorded(fact).orElse(otherwiseNanos), Weight.SHOWS_IT, words);
    }

    private String belief(String node) {
        NodeStates.State state = new NodeStates(run.data()).at(node, violation.atNanos);
        if (state.equals(NodeStates.State.DOWN)) {
            return state.role();
        }
        Applied applied = state.applied();
        return state.role()
                + (applied == null
                        ? ", knew of nothing that is committed"
                        : ", knew index %s (of term %s) to be committed"
                                .formatted(applied.index(), applied.term()));
    }
}
