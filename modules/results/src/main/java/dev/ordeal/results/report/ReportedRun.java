package dev.ordeal.results.report;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.History;
import dev.ordeal.results.record.RecordedSecrets;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.report.advice.RunNotes;
import dev.ordeal.results.report.cause.Explanation;
import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.report.findings.ChosenViolation;
import dev.ordeal.results.report.findings.Findings;
import dev.ordeal.results.report.findings.Headlines;
import dev.ordeal.results.report.requests.Damage;
import dev.ordeal.results.report.requests.RequestLanes;
import dev.ordeal.results.report.requests.RequestTrail;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// A judged run with the results of its analyses, from which all of its reports are made. The analyses know nothing of this class: each
/// gets the [RunData] and the earlier results that it needs.
public final class ReportedRun {
    private final RunData data;
    private final Judgement judgement;
    private final NavigableSet<Long> moments;
    private final @Nullable Explanation explanation;

    /// @param facts null if only a history was judged, and nothing is known about its run
    public ReportedRun(
            @Nullable RunFacts facts,
            History history,
            List<NodeStreams> nodes,
            Judgement judgement) {
        this(RunData.of(facts, history, nodes), judgement);
    }

    /// Reads what else the folder of a run has to explain its verdict, such as the logs and the messages of its nodes.
    public static ReportedRun in(
            RunDirectory directory,
            RunFacts facts,
            History history,
            List<NodeStreams> nodes,
            Judgement judgement) {
        return in(directory, facts, history, nodes, judgement, null);
    }

    /// The same, with the log lines that are new or rare around a violation.
    ///
    /// @param kindOfLine is equal for lines that differ only in numbers and ids; null: no lines are counted
    public static ReportedRun in(
            RunDirectory directory,
            RunFacts facts,
            History history,
            List<NodeStreams> nodes,
            Judgement judgement,
            @Nullable UnaryOperator<String> kindOfLine) {
        RecordedSecrets.registerThoseOfRun(directory);
        RunData data =
                judgement.violated().isEmpty()
                        ? RunData.read(directory, facts, history, nodes)
                        : RunData.readInDetail(directory, facts, history, nodes);
        // A try may show several bugs, and each gets a record of its own.
        String triaged = data.triage().check();
        Judgement ordered = triaged == null ? judgement : judgement.startingWith(triaged);
        if (kindOfLine != null && !ordered.violated().isEmpty()) {
            data =
                    data.withRareLinesAround(
                            Findings.evidence(ordered.violated().getFirst()).getFirst(),
                            kindOfLine);
        }
        return new ReportedRun(data, ordered);
    }

    private ReportedRun(RunData withoutLogs, Judgement judged) {
        boolean isExplained = withoutLogs.facts().isPresent() && !judged.violated().isEmpty();
        RequestTrail trail = isExplained ? new RequestTrail(withoutLogs, judged) : null;
        moments = findMoments(withoutLogs, judged, trail == null ? Damage.NONE : trail.damage());
        data = withoutLogs.withLogLinesNear(moments);
        judgement = data.directory().isEmpty() ? judged : new Headlines(data).improved(judged);
        explanation = trail == null ? null : new Explanation(data, judgement, trail);
    }

    private static NavigableSet<Long> findMoments(RunData run, Judgement judgement, Damage damage) {
        NavigableSet<Long> times = new TreeSet<>();
        for (Finding finding : judgement.violated()) {
            Evidence piece = Findings.evidence(finding).getFirst();
            times.add(run.visible(piece));
            piece.nodeFacts().forEach(fact -> run.recorded(fact).ifPresent(times::add));
            piece.operations().forEach(index -> times.add(run.history().invokedNanos(index)));
        }
        damage.operations().forEach(operation -> times.add(operation.invokedNanos()));
        if (times.isEmpty()) {
            times.addAll(List.of(run.timeline.load().fromNanos(), run.history().endNanos()));
            run.timeline.strikes().forEach(strike -> times.add(strike.fromNanos()));
        }
        run.timeline.strikes().stream()
                .filter(strike -> strike.effects().cutsPower())
                .forEach(strike -> times.add(strike.fromNanos()));
        return Collections.unmodifiableNavigableSet(times);
    }

    public RunData data() {
        return data;
    }

    /// Empty if only a history was judged, and nothing is known about its run.
    public Optional<RunFacts> facts() {
        return data.facts();
    }

    public History history() {
        return data.history();
    }

    /// The nodes' own records; empty if there are none.
    public List<NodeStreams> nodes() {
        return data.nodes();
    }

    public Judgement judgement() {
        return judgement;
    }

    /// The times near which a long record is worth reading.
    public NavigableSet<Long> moments() {
        return moments;
    }

    /// Empty if the run is not violated, or nothing is known about it.
    public Optional<Explanation> explanation() {
        return Optional.ofNullable(explanation);
    }

    public Optional<ChosenViolation> violation() {
        return explanation().map(Explanation::violation);
    }

    public Optional<RequestLanes> requestLanes() {
        return explanation().flatMap(explained -> explained.requests().lanes());
    }

    /// Returns a sentence for each value that a piece of evidence reads, and whose writer it lacks.
    public List<String> otherWriters(Evidence piece) {
        return violation().map(chosen -> chosen.writers.beside(piece)).orElse(List.of());
    }

    public List<String> notes() {
        return RunNotes.of(data, judgement);
    }
}
