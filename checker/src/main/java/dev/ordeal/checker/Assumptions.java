package dev.ordeal.checker;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.linear.Plural;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// Checks that a run tested anything: enough operations succeeded, also [during the load][LoadAnswers] and [around its faults][Silences],
/// and every requested kind of fault took effect.
final class Assumptions {
    static final String NAME = "assumptions";

    /// So many operations of a kind may all be lost to the faults of their episodes.
    private static final int FEW_IN_EPISODES = 5;

    private final RunRecord run;
    private final History history;
    private final FaultCounts faults;
    private final List<EpisodeRecord> episodes;
    private final Optional<LoadEnded> load;
    private final Optional<Overload> overload;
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
        List<String> reasons = new ArrayList<>(missingFaults());
        if (reasons.isEmpty() && VersionChange.isUnfinished(history)) {
            reasons.add("the upgrade was not completed");
        }
        reasons.addAll(missingOperations());
        if (!reasons.isEmpty() && load.filter(LoadEnded::wasInterrupted).isPresent()) {
            return finding(
                    List.of(
                            "it was interrupted before each kind of operation and fault was tested"));
        }
        // The simulator checks each step inside the nodes, also while they answer nobody.
        if (run.checks().contains(Invariants.NAME)) {
            return finding(reasons);
        }
        FaultPeriods periods = new FaultPeriods(history);
        LoadAnswers answers = new LoadAnswers(history, periods, checksOnlyProgress());
        if (reasons.isEmpty()) {
            answers.shortcoming().ifPresent(reasons::add);
        }
        // Each episode proves its own recovery, and a comparison of versions has no load but its
        // own.
        boolean onlyCompares =
                load.filter(ended -> ended.arrivals() == 0).isPresent()
                        && !VersionChange.allIn(history).isEmpty();
        return episodes.isEmpty() && !onlyCompares && !answers.endsAtOutage()
                ? finding(reasons, Silences.of(run, periods))
                : finding(reasons);
    }

    private Finding finding(List<String> otherReasons, Silences silences) {
        List<String> reasons = new ArrayList<>();
        if (silences.areNotable() || (overload.isPresent() && !silences.isEmpty())) {
            reasons.add(silences.sentence());
            overload.map(Overload::sentence).ifPresent(reasons::add);
        }
        if (!otherReasons.isEmpty()) {
            reasons.addAll(0, otherReasons);
            return finding(reasons);
        }
        if (!silences.dominate()) {
            return finding(List.of()).withWarnings(silences.areNotable() ? reasons : List.of());
        }
        if (overload.isEmpty() && faults.struck() > 1) {
            reasons.add(
                    "if the system needs longer to recover, leave more time between faults, as with --pace 2s,30s");
        }
        Finding silent = finding(reasons);
        return new Finding(
                NAME,
                silent.verdict(),
                List.of(),
                silent.details().withReason(UndecidedReason.MOSTLY_SILENT));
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

    private List<String> missingFaults() {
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
        for (int f = 0; minimum > 0 && f < triedByKind.length; f++) {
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
            figures.put("stoppedEarly", ended.isEarly());
        });
        if (!history.notes().isEmpty()) {
            figures.put("notes", history.notes());
        }
        return figures;
    }

    private boolean checksOnlyProgress() {
        return run.ownChecks().isEmpty()
                && run.checks().contains(OperationProgress.NAME)
                && Set.of(OperationProgress.NAME, NodeFailures.NAME).containsAll(run.checks());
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
