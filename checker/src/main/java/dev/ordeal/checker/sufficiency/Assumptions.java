package dev.ordeal.checker.sufficiency;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.events.Interruption;
import dev.ordeal.checker.events.RefusedFinalReads;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.checker.reach.Gap;
import dev.ordeal.checker.reach.Goal;
import dev.ordeal.checker.reach.Reach;
import dev.ordeal.checker.reach.TestedMistake;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/// Makes the finding about the run itself: whether it has [tested enough][Sufficiency], with its figures, doubts and bounds.
public final class Assumptions {
    public static final String NAME = "assumptions";

    // The figures that Judgement reads.
    public static final String COUNTED = "counted";
    public static final String MISTAKES = "mistakes";
    public static final String LONGEST_ISOLATION = "longestIsolationNanos";
    public static final String GAPS = "gaps";
    public static final String STOPPED_EARLY = "stoppedEarly";

    private static final String NO_GOAL =
            "the history does not say what the run had to reach, so only a replay of its plan can show whether it tests enough";

    private final RunRecord run;
    private final History history;
    private final OperationCounts operations;
    private final FaultCounts faults;
    private final Optional<LoadEnded> load;

    private Assumptions(RunRecord run, OperationCounts operations) {
        this.run = run;
        this.operations = operations;
        history = run.history();
        faults = FaultCounts.of(history);
        load = history.nemesis(LoadEnded.class).findFirst();
    }

    public static Finding check(RunRecord run) {
        Finding finding =
                Sufficiency.of(run)
                        .map(rule -> new Assumptions(run, rule.operations()).describe(rule))
                        .orElseGet(() ->
                                new Assumptions(run, OperationCounts.of(run))
                                        .describeWithoutGoal());
        return AgedKeys.review(finding, run);
    }

    private Finding describe(Sufficiency rule) {
        List<Gap> gaps = rule.gaps();
        long isolationNanos = rule.reach().map(Reach::measureLongestIsolation).orElse(0L);
        Finding finding = toFinding(gaps, isolationNanos);
        if (isolationNanos > 0) {
            finding = finding.withFigure(LONGEST_ISOLATION, isolationNanos);
        }
        if (!rule.mistakes().isEmpty()) {
            finding =
                    finding.withFigure(
                            MISTAKES,
                            rule.mistakes().stream().map(TestedMistake::toFigure).toList());
        }
        Reach reach = rule.reach().orElse(null);
        if (reach != null && !reach.counted().isEmpty()) {
            finding = finding.withFigure(COUNTED, reach.counted());
        }
        if (!gaps.isEmpty() && gaps.stream().allMatch(Gap.KindNeverSucceeded.class::isInstance)) {
            finding = finding.because(UndecidedReason.KIND_NEVER_SUCCEEDED);
        } else if (gaps.size() == 1 && gaps.getFirst() instanceof Gap.Unanswered) {
            finding = finding.because(UndecidedReason.MOSTLY_SILENT);
        } else if (!gaps.isEmpty() && isDueToPace(gaps.getFirst())) {
            finding = finding.because(UndecidedReason.FAULTS_TOO_SHORT);
        }
        return findDoubt(rule).map(finding::withDoubt).orElse(finding).withBounds(listBounds(rule));
    }

    private boolean isDueToPace(Gap gap) {
        return gap instanceof Gap.NoOpportunity lack
                && lack.reason() == Gap.NoOpportunity.Reason.FAULTS_TOO_SHORT
                && !Circumstances.of(history).isLoadCut();
    }

    /// Finds what keeps a run without gaps from being valid.
    private Optional<String> findDoubt(Sufficiency rule) {
        if (Interruption.isIn(history)) {
            String when =
                    load.filter(LoadEnded::wasInterrupted)
                            .map(ended ->
                                    "after "
                                            + Descriptions.length(ended.lastedNanos())
                                            + " of its load")
                            .orElse("after its load");
            return Optional.of("the run was interrupted " + when + ": run it again, to its end");
        }
        return rule.goal().answers() == Goal.Answers.READS_AND_WRITES
                ? UnjudgedReads.findDoubt(history)
                : Optional.empty();
    }

    private List<Bound> listBounds(Sufficiency rule) {
        List<Bound> bounds = new ArrayList<>();
        TestedMistake.listLeftOut(rule.mistakes())
                .forEach(sentence -> bounds.add(new Bound(Bound.Kind.UNTESTED_MISTAKE, sentence)));
        load.flatMap(LoadBounds::findSkippedOperations).ifPresent(bounds::add);
        load.flatMap(ended -> LoadBounds.findUntriedStrikes(ended, faults)).ifPresent(bounds::add);
        if (!run.expectations().faults().isEmpty()) {
            rule.reach().flatMap(LoadBounds::findUnobservedStrikes).ifPresent(bounds::add);
        }
        findUnreadNodes().ifPresent(bounds::add);
        return bounds;
    }

    private Optional<Bound> findUnreadNodes() {
        SortedMap<String, String> errors = RefusedFinalReads.in(history);
        return Optional.ofNullable(errors.firstEntry())
                .map(first ->
                        Bound.Kind.UNREAD_NODES.saying(
                                "%s refused the final reads (%.100s), so data that is missing only there went unnoticed"
                                        .formatted(
                                                String.join(", ", errors.keySet()),
                                                first.getValue())));
    }

    /// The runner records the goal when the load begins, so a run that never reached its load has none, and only lacks operations
    /// or faults. A load without a goal cannot be judged.
    private Finding describeWithoutGoal() {
        if (history.enteredNanos(RunPhase.LOAD) != Long.MAX_VALUE) {
            return new Finding(NAME, new Verdict.Undecided(NO_GOAL), figures())
                    .because(UndecidedReason.NO_GOAL);
        }
        return toFinding(
                history.size() == 0
                        ? List.of(new Gap.NoOperations())
                        : Stream.concat(
                                        Sufficiency.findKindsWithoutEffect(run),
                                        operations.findGaps().stream())
                                .toList(),
                /* isolationNanos= */ 0);
    }

    /// @param isolationNanos how long the longest isolation of a node lasted; 0 if there was none
    private Finding toFinding(List<Gap> gaps, long isolationNanos) {
        if (gaps.isEmpty()) {
            return new Finding(NAME, new Verdict.Valid(describeRun(isolationNanos)), figures());
        }
        Circumstances circumstances = Circumstances.of(history);
        List<String> sentences = new ArrayList<>();
        if (history.size() > 0 && load.filter(LoadEnded::wasInterrupted).isPresent()) {
            sentences.add(
                    "the run was interrupted before each kind of operation and fault was tested");
        }
        gaps.forEach(gap -> sentences.add(GapSentences.describe(gap, circumstances)));
        Finding finding = new Finding(NAME, new Verdict.Undecided(sentences.getFirst()), figures());
        return sentences.size() == 1 ? finding : finding.withFigure(GAPS, List.copyOf(sentences));
    }

    private String describeRun(long isolationNanos) {
        String tested =
                "the run tested something: %s succeeded, %s failed"
                        .formatted(
                                Plural.plain(operations.succeeded(), "operation"),
                                operations.refused());
        if (!run.expectations().faults().isEmpty()) {
            tested +=
                    ", %s of %s faults took effect"
                            .formatted(faults.effective(), faults.countDue());
        }
        if (isolationNanos > 0) {
            tested += "; the longest isolation lasted " + Descriptions.length(isolationNanos);
        }
        String ended = load.map(LoadEnded::sentence).orElse("");
        return ended.isEmpty() ? tested : tested + "; " + ended;
    }

    private Map<String, Object> figures() {
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("operations", history.size());
        figures.put("completed", operations.succeeded() + operations.refused());
        figures.put("succeeded", operations.succeeded());
        figures.put("refused", operations.refused());
        figures.put("planned", faults.planned());
        figures.put("strikes", faults.struck());
        figures.put("effective", faults.effective());
        load.ifPresent(ended -> {
            figures.put("arrivals", ended.arrivals());
            figures.put("missedArrivals", ended.missed());
            figures.put(STOPPED_EARLY, ended.isEarly());
        });
        if (!history.notes().isEmpty()) {
            figures.put("notes", history.notes());
        }
        return figures;
    }
}
