package dev.ordeal.search.guided;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.ordeal.checker.Bound;
import dev.ordeal.nemesis.fault.Upgrade;
import dev.ordeal.results.report.text.BriefLines;
import dev.ordeal.search.Tally;
import dev.ordeal.search.Tally.Conclusion;
import dev.ordeal.search.experiment.Account;
import dev.ordeal.search.planning.HarmlessCause;
import dev.ordeal.search.planning.SearchBounds;
import dev.ordeal.search.serial.SerialSummary;
import dev.ordeal.virtual.world.SyscallCounter;
import dev.ordeal.workloads.session.ExitCode;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

/// The result of a search.
///
/// @param results the number of tries with each
/// @param virtualNanos without idle seconds
/// @param curve the number of behaviours after each twentieth of the tries
/// @param doubts why tries got no verdict
/// @param discoveries the bugs that are new, the most serious first
/// @param known the known bugs that showed, which do not make the search violated
/// @param boundsOfTries the first of each kind
/// @param syscalls of the programs in the tries that reached their end, without triage
/// @param interrupted whether a signal ended it, and not its budget
public record SearchSummary(
        Map<ExitCode, Integer> results,
        long virtualNanos,
        List<Integer> curve,
        Reach reach,
        List<Doubt> doubts,
        List<Discovery> discoveries,
        List<Discovery> known,
        SearchBounds bounds,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
                List<Bound> boundsOfTries,
        SyscallCounter.Counts syscalls,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean interrupted) {

    public SearchSummary {
        discoveries = discoveries.stream().sorted(Discovery.MOST_SERIOUS_FIRST).toList();
    }

    /// Fewer than five verdicts are no search. Some tries are always too harsh to get one.
    private static final Tally.Thresholds NEEDED =
            new Tally.Thresholds(5, 5, 50, OptionalInt.empty());

    /// The tries with one cause, and the file with the plan of the first.
    public record Doubt(String cause, String sentence, int tries, String plan) {

        Doubt and(Doubt later) {
            return new Doubt(cause, sentence, tries + later.tries, plan);
        }
    }

    public int tries() {
        return results.values().stream().mapToInt(Integer::intValue).sum();
    }

    public int count(ExitCode result) {
        return results.getOrDefault(result, 0);
    }

    public Optional<String> syscallsInWords() {
        return Optional.of(syscalls)
                .filter(calls -> calls.total() > 0)
                .map(calls ->
                        String.format(
                                Locale.ROOT,
                                "System calls: %,d (%,d in starts, %,d under load and faults, %,d afterwards)",
                                calls.total(),
                                calls.inStart(),
                                calls.inLoad(),
                                calls.afterLoad()));
    }

    public ExitCode exitCode() {
        return tally().note(Conclusion.VIOLATION, !discoveries.isEmpty())
                .conclusion(NEEDED)
                .exitCode();
    }

    /// Without its findings.
    private Tally tally() {
        Tally tally = new Tally();
        results.forEach(tally::count);
        return tally.note(Conclusion.INTERRUPTED, interrupted)
                .note(Conclusion.DOUBT, whyIncomplete().isPresent())
                .note(Conclusion.NOT_EXERCISED, whatWasNotExercised().isPresent());
    }

    public String sentence() {
        if (!discoveries.isEmpty()) {
            String first =
                    "try %s: %s"
                            .formatted(
                                    discoveries.getFirst().index(),
                                    discoveries.getFirst().sentence());
            int bugs = Discovery.byBug(discoveries).size();
            return bugs == 1 ? first : bugs + " causes; " + first;
        }
        return whyUndecided()
                .orElse(
                        "no %sviolation in %s tries, of which %s are valid"
                                .formatted(
                                        known.isEmpty() ? "" : "new ",
                                        tries(),
                                        count(ExitCode.VALID)));
    }

    /// Why a try may hide a violation, with its plan.
    public Optional<String> whyIncomplete() {
        return doubts.stream()
                .filter(doubt -> !HarmlessCause.includes(doubt.cause))
                .findFirst()
                .map(doubt ->
                        "%s of %s tries got no verdict: %s (%s)"
                                .formatted(doubt.tries, tries(), doubt.sentence, doubt.plan));
    }

    /// Why the search proves too little, whatever it has found.
    public Optional<String> whyUndecided() {
        Optional<String> anomaly = account().openAnomaly();
        if (anomaly.isPresent() && !interrupted) {
            return anomaly;
        }
        return switch (tally().conclusion(NEEDED)) {
            case INTERRUPTED ->
                    Optional.of(
                            "interrupted after %s %s: resume the search to get a verdict"
                                    .formatted(tries(), tries() == 1 ? "try" : "tries"));
            case BROKEN, DOUBT -> whyIncomplete().or(() -> Optional.of(tooFewVerdicts()));
            case TOO_FEW_TRIES, TOO_FEW_DECIDED -> Optional.of(tooFewVerdicts());
            case NOT_EXERCISED -> whatWasNotExercised();
            case VIOLATION, VALID -> Optional.empty();
        };
    }

    private String tooFewVerdicts() {
        if (count(ExitCode.VALID) + count(ExitCode.VIOLATED) == tries()
                || (doubts.isEmpty() && tries() < NEEDED.minTries())) {
            return "a verdict needs at least %s tries, but only %s finished: give the search a longer budget"
                    .formatted(NEEDED.minTries(), tries());
        }
        return "only %s of %s tries are valid: %s"
                .formatted(
                        count(ExitCode.VALID),
                        tries(),
                        doubts.stream()
                                .max(Comparator.comparingInt(Doubt::tries))
                                .map(Doubt::sentence)
                                .or(this::whyUnaccounted)
                                .orElse("give the search a longer budget"));
    }

    /// Returns what the search has reached, and what it has not. A violated try counts no opportunity for the mistake that it shows,
    /// so after one the search cannot say that a mistake had none.
    public SortedMap<String, Boolean> milestones() {
        SortedMap<String, Boolean> milestones = new TreeMap<>(reach.milestones());
        if (count(ExitCode.VIOLATED) > 0) {
            milestones
                    .entrySet()
                    .removeIf(milestone ->
                            !milestone.getValue()
                                    && milestone.getKey().startsWith(Reach.OPPORTUNITY));
        }
        return milestones;
    }

    Account account() {
        return bounds.account();
    }

    /// What it has tested and what is left, in a few lines for a terminal or a night.
    public List<String> rows() {
        return new SummaryRows(this, SummaryRows.MAX_ON_SCREEN).lines();
    }

    /// Adds the most important of its [rows][#rows] to the short output.
    public void addRowsTo(BriefLines lines) {
        new SummaryRows(this, SummaryRows.MAX_ON_SCREEN).addBriefly(lines);
    }

    /// An anomaly that is still open, or a check that was never evaluated. Findings do not make up for either.
    public Optional<String> whyUnaccounted() {
        return Optional.ofNullable(bounds.serial())
                .map(SerialSummary::whyUndecided)
                .filter(why -> !why.isEmpty())
                .or(() ->
                        account().unevaluatedChecks().stream()
                                .findFirst()
                                .map(check ->
                                        "no try has evaluated the check \"%s\"".formatted(check)));
    }

    private Optional<String> whatWasNotExercised() {
        if (whyUnaccounted().isPresent()) {
            return whyUnaccounted();
        }
        if (!reach.faults().getOrDefault(Upgrade.KIND, true)) {
            return Optional.of("no try has upgraded a node");
        }
        if (!reach.faults().isEmpty() && !reach.faults().containsValue(true)) {
            return Optional.of("no fault took effect");
        }
        return reach.expected().entrySet().stream()
                .filter(what -> !what.getValue())
                .findFirst()
                .map(what ->
                        "expected, but not seen in any try: " + Reach.describeGoal(what.getKey()));
    }
}
