package dev.ordeal.checker;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.checker.reach.Gap;
import dev.ordeal.checker.reach.Goal;
import dev.ordeal.checker.reach.Reach;
import dev.ordeal.checker.reach.RequestedFault;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Checks that a run tested what it was asked to: it has [reached its goal][Reach], each kind of operation succeeded, and
/// the final reads were answered. Where a record has no goal for its answers, the [AnswerThresholds] judge them.
final class Assumptions {
    static final String NAME = "assumptions";

    /// The figures that [Judgement] reads.
    static final String COUNTED = "counted";

    static final String STOPPED_EARLY = "stoppedEarly";

    /// So many operations of a kind may all be lost to the faults of their episodes.
    private static final int FEW_IN_EPISODES = 5;

    private final RunRecord run;
    private final History history;
    private final FaultCounts faults;
    private final List<EpisodeRecord> episodes;
    private final Optional<LoadEnded> load;
    private final Optional<Overload> overload;
    private final Optional<Reach> reach;
    private final int[] succeededByKind;
    private final int[] triedByKind;
    private int succeeded;
    private int refused;

    private Assumptions(RunRecord run) {
        this.run = run;
        history = run.history();
        faults = FaultCounts.of(history);
        episodes = EpisodeRecord.allIn(history);
        load = history.nemesis(LoadEnded.class).findFirst();
        overload = Overload.in(history);
        reach = reach();
        succeededByKind = new int[history.names().size()];
        triedByKind = new int[history.names().size()];
        for (int i = 0; i < history.size(); i++) {
            if (history.f(i).startsWith(Operation.OF_CHECK)) {
                continue;
            }
            triedByKind[history.fId(i)]++;
            if (history.outcome(i) == Outcome.OK) {
                succeededByKind[history.fId(i)]++;
                succeeded++;
            } else if (history.outcome(i) == Outcome.FAILED) {
                refused++;
            }
        }
    }

    static Finding check(RunRecord run) {
        return AgedKeys.addTo(new Assumptions(run).check(), run);
    }

    private Finding check() {
        if (history.size() == 0) {
            return finding(List.of("there is no operation in the history"));
        }
        List<Gap> gaps = gaps();
        List<String> reasons = new ArrayList<>(sentences(gaps));
        if (reach.filter(it -> !it.goal().faults().isEmpty()).isEmpty()) {
            reasons.addAll(0, missingKinds());
        }
        if (reasons.isEmpty() && VersionChange.isUnfinished(history)) {
            reasons.add("the upgrade was not completed");
        }
        reasons.addAll(missingOperations());
        if (!reasons.isEmpty() && load.filter(LoadEnded::wasInterrupted).isPresent()) {
            return finding(
                    List.of(
                            "it was interrupted before each kind of operation and fault was tested"));
        }
        if (isWatchedInside() && reach.isEmpty()) {
            return finding(reasons);
        }
        Shortfall shortfall =
                reach.filter(it -> it.goal().answers().areNeededAroundStrikes()).isPresent()
                        ? withGoal(gaps, reasons)
                        : new AnswerThresholds(run).addTo(reasons);
        Finding finding =
                finding(shortfall.reasons())
                        .withWarnings(
                                Stream.concat(shortfall.warnings().stream(), warnings().stream())
                                        .toList());
        if (lacksOnlyKinds(shortfall.reasons())) {
            return finding.because(UndecidedReason.KIND_NEVER_SUCCEEDED);
        }
        return shortfall.isOnlySilence() ? finding.because(UndecidedReason.MOSTLY_SILENT) : finding;
    }

    /// The answers and the last reads are otherwise only looked at if each kind has succeeded.
    private boolean lacksOnlyKinds(List<String> reasons) {
        return !reasons.isEmpty()
                && reasons.equals(kindsWithoutSuccess())
                && reach.filter(it -> it.goal().answers().areNeededAroundStrikes()).isPresent()
                && loadAnswers().shortcoming().isEmpty()
                && missingFinalReads().isEmpty()
                && AgedKeys.addTo(finding(List.of()), run).verdict() instanceof Verdict.Valid;
    }

    private LoadAnswers loadAnswers() {
        return new LoadAnswers(history, new FaultPeriods(history), /* onlyProgress= */ false);
    }

    /// The simulator checks each step inside the nodes, also while they answer nobody.
    private boolean isWatchedInside() {
        return run.checks().contains(Invariants.NAME);
    }

    private Optional<Reach> reach() {
        // The seeds of a swarm are only judged together.
        if (isWatchedInside()
                && Goal.in(history).filter(goal -> goal.faults().isEmpty()).isPresent()
                && faults.planned() > 0) {
            return Optional.empty();
        }
        return run.reach();
    }

    private List<Gap> gaps() {
        boolean isAlone = !run.expectations().faults().isEmpty();
        return reach.map(it -> isAlone ? it.gaps() : it.gapInSeries().stream().toList())
                .orElse(List.of());
    }

    /// Faults that lack for the same reason share a sentence.
    private static List<String> sentences(List<Gap> gaps) {
        Map<String, List<Gap>> byReason =
                gaps.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Gap::sentence, LinkedHashMap::new, Collectors.toList()));
        List<String> sentences = new ArrayList<>();
        byReason.forEach((reason, alike) -> {
            List<String> names =
                    alike.stream()
                            .map(Gap::fault)
                            .filter(Objects::nonNull)
                            .map(RequestedFault::name)
                            .toList();
            String what =
                    alike.getFirst().cause() == Gap.Cause.NOT_FELT
                            ? "never took effect"
                            : "not observed by the clients";
            sentences.add(
                    names.isEmpty()
                            ? reason
                            : "%s %s requested, but %s: %s"
                                    .formatted(
                                            String.join(", ", names),
                                            names.size() == 1 ? "was" : "were",
                                            what,
                                            reason));
        });
        return sentences;
    }

    private Shortfall withGoal(List<Gap> gaps, List<String> earlierReasons) {
        List<String> reasons = new ArrayList<>(earlierReasons);
        if (missingOperations().isEmpty()) {
            LoadAnswers answers = loadAnswers();
            // The try of a search may have too few calls to judge each node by, and nothing extends
            // it.
            boolean hasRequests = reach.filter(it -> !it.goal().faults().isEmpty()).isPresent();
            (hasRequests ? answers.totalFailure() : answers.shortcoming())
                    .ifPresent(reasons::addFirst);
        }
        if (reasons.isEmpty()) {
            missingFinalReads().ifPresent(reasons::add);
        }
        boolean isOnlySilence =
                reasons.size() == 1 && gaps.size() == 1 && gaps.getFirst().fault() == null;
        if (gaps.stream().anyMatch(gap -> gap.cause() != Gap.Cause.NOT_FELT)) {
            overload.map(Overload::sentence).ifPresent(reasons::add);
        }
        return new Shortfall(reasons, List.of(), isOnlySilence);
    }

    /// The checks of described operations know their own final reads.
    private Optional<String> missingFinalReads() {
        if (!history.hasEnded() || !run.checks().contains(Progress.NAME)) {
            return Optional.empty();
        }
        long finalNanos = history.enteredNanos(RunPhase.FINAL);
        Map<Integer, Boolean> answeredByKey = new HashMap<>();
        for (int i = history.size() - 1; i >= 0 && history.invokedNanos(i) >= finalNanos; i--) {
            if (Operation.reads(history.f(i), history.argument(i))) {
                answeredByKey.merge(
                        history.keyId(i), history.outcome(i) == Outcome.OK, Boolean::logicalOr);
            }
        }
        int unread = Collections.frequency(answeredByKey.values(), false);
        if (unread > 0) {
            return Optional.of(
                    "the final reads of %s got no answer, so a lost write could be hidden"
                            .formatted(Plural.plain(unread, "key")));
        }
        return reach.filter(it -> it.goal().needsFinalReads()).isPresent()
                        && history.invokedNanos(history.size() - 1) < finalNanos
                ? Optional.of("the run has no final reads, so a lost write could be hidden")
                : Optional.empty();
    }

    private List<String> warnings() {
        List<Reach.JudgedStrike> strikes = reach.map(Reach::strikes).orElse(List.of());
        List<Gap> unobserved =
                strikes.stream()
                        .map(Reach.JudgedStrike::gap)
                        .filter(gap -> gap != null && gap.cause() == Gap.Cause.NOT_OBSERVED)
                        .toList();
        boolean isNotable =
                !run.expectations().faults().isEmpty()
                        && 2 * unobserved.size() > strikes.size()
                        && unobserved.size() < strikes.size();
        return isNotable
                ? List.of(
                        "%s of %s strikes do not count: %s"
                                .formatted(
                                        unobserved.size(),
                                        strikes.size(),
                                        unobserved.getFirst().sentence()))
                : List.of();
    }

    /// @param reasons why the run proves nothing; empty if it tested something
    private Finding finding(List<String> reasons) {
        String tested =
                Plural.plain(succeeded, "operation") + " succeeded, " + refused + " refused";
        if (!run.expectations().faults().isEmpty()) {
            tested +=
                    ", %s of %s planned strikes were effective"
                            .formatted(faults.effective(), faults.planned());
        }
        String ended = load.map(LoadEnded::sentence).orElse("");
        tested += ended.isEmpty() ? "" : "; " + ended;
        Verdict verdict =
                reasons.isEmpty()
                        ? new Verdict.Valid("the run tested something: " + tested)
                        : new Verdict.Undecided(
                                "the run proves nothing: %s (%s)"
                                        .formatted(String.join("; ", reasons), tested));
        return new Finding(NAME, verdict, figures());
    }

    /// For plans that do not say what the user asked for, each kind of fault in them must have taken effect.
    private List<String> missingKinds() {
        // Each episode says whether its own fault came, and one with a few requests is a test.
        if (episodes.stream().anyMatch(EpisodeRecord::reached)) {
            return List.of();
        }
        return run.expectations().faults().stream()
                .filter(kind -> !faults.isEffective(kind))
                .map(kind ->
                        "%s was requested, but never took effect (%s)"
                                .formatted(kind, faults.sentence(kind)))
                .toList();
    }

    private List<String> missingOperations() {
        List<String> reasons = new ArrayList<>();
        int expected = run.expectations().minimumOperations();
        int minimum = episodes.isEmpty() ? expected : Math.min(1, expected);
        if (succeeded + refused < minimum) {
            reasons.add(
                    "only %s operations completed, at least %s are needed: run longer%s"
                            .formatted(
                                    succeeded + refused,
                                    minimum,
                                    overload.isEmpty() ? " or with a higher rate" : ""));
        }
        if (minimum > 0) {
            reasons.addAll(kindsWithoutSuccess());
        }
        return reasons;
    }

    private List<String> kindsWithoutSuccess() {
        List<String> reasons = new ArrayList<>();
        for (int f = 0; f < triedByKind.length; f++) {
            if (triedByKind[f] > (episodes.isEmpty() ? 0 : FEW_IN_EPISODES)
                    && succeededByKind[f] == 0) {
                String hint =
                        mayLackCas(f)
                                ? " (if your system has no compare-and-set, add  lacks: [cas]  to its ordeal.yaml)"
                                : firstAnswer(f);
                reasons.add(
                        "none of %s %s operations succeeded%s"
                                .formatted(triedByKind[f], history.names().get(f), hint));
            }
        }
        return reasons;
    }

    /// Only if most other operations succeeded, and no compare-and-set was answered with a mismatch.
    private boolean mayLackCas(int f) {
        return "cas".equals(history.names().get(f))
                && run.nodes().isEmpty()
                && 2 * succeeded > IntStream.of(triedByKind).sum() - triedByKind[f]
                && IntStream.range(0, history.size())
                        .noneMatch(i ->
                                history.fId(i) == f
                                        && OperationProgress.isAnswered(
                                                history, history.operation(i)));
    }

    private Map<String, Object> figures() {
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("operations", history.size());
        figures.put("completed", succeeded + refused);
        figures.put("succeeded", succeeded);
        figures.put("refused", refused);
        figures.put("planned", faults.planned());
        figures.put("strikes", faults.struck());
        figures.put("effective", faults.effective());
        load.ifPresent(ended -> {
            figures.put("arrivals", ended.arrivals());
            figures.put("missedArrivals", ended.missed());
            figures.put(STOPPED_EARLY, ended.isEarly());
        });
        reach.map(Reach::counted)
                .filter(counted -> !counted.isEmpty())
                .ifPresent(counted -> figures.put(COUNTED, counted));
        if (!history.notes().isEmpty()) {
            figures.put("notes", history.notes());
        }
        return figures;
    }

    /// What a server said to a described operation of this kind: mostly its path or statement is wrong.
    private String firstAnswer(int f) {
        return IntStream.range(0, history.size())
                .filter(i -> history.fId(i) == f)
                .mapToObj(i -> String.valueOf(history.error(i)))
                .filter(error -> error.matches("(HTTP \\d+|SQLSTATE)( .*)?"))
                .findFirst()
                .map(error -> ": " + error)
                .orElse("");
    }
}
