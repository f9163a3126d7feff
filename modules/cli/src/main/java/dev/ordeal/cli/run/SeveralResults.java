package dev.ordeal.cli.run;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.checker.Bound;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.judge.ExcuseQuotes;
import dev.ordeal.cli.results.FaultTotals;
import dev.ordeal.cli.results.OpportunityTotals;
import dev.ordeal.cli.results.RunTable;
import dev.ordeal.nemesis.system.LogInvariant;
import dev.ordeal.results.report.files.RunSummary.Measured;
import dev.ordeal.results.site.Run;
import dev.ordeal.search.Tally;
import dev.ordeal.search.Tally.Conclusion;
import dev.ordeal.workloads.session.ExitCode;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What several runs on one machine showed.
///
/// @param seeds how many runs were wanted
/// @param rest why there were no more; null: there are all
/// @param notes the remarks that the file of a shard may have
record SeveralResults(long seeds, List<Run> runs, @Nullable Rest rest, List<String> notes) {
    record Rest(ExitCode code, String why) {}

    /// The verdict of a series.
    ///
    /// @param line the verdict with the counts of the runs
    /// @param notRun a line for each reason why seeds were left out
    record Total(ExitCode code, String line, List<String> notRun, List<Bound> bounds) {}

    static final String WHY_NOT = "whyNotRun";

    /// The user has named each seed, so each run that counts must be valid.
    private static final Tally.Thresholds NEEDED = new Tally.Thresholds(1, 1, 0, OptionalInt.of(0));

    SeveralResults {
        runs = List.copyOf(runs);
        notes = List.copyOf(notes);
    }

    static ExitCode code(Run run) {
        return Stream.of(ExitCode.VALID, ExitCode.VIOLATED, ExitCode.UNDECIDED)
                .filter(code -> label(code).equals(run.summary().verdict()))
                .findFirst()
                .orElse(ExitCode.FAILED);
    }

    private static String label(ExitCode code) {
        return code.toString().toLowerCase(Locale.ROOT);
    }

    Optional<String> notRun() {
        if (rest == null) {
            return Optional.empty();
        }
        ObjectNode line = JSON.createObjectNode().put("notRun", seeds - runs.size());
        return Optional.of(line.put(WHY_NOT, rest.why).toString());
    }

    /// Prints the results of a whole search. It is undecided if a kind of fault took effect in none of its runs.
    static ExitCode print(List<SeveralResults> parts, PrintWriter out) {
        return print(parts, /* isWhole= */ true, out);
    }

    /// What the tested programs, or their logs, were to show, and did in no run.
    static List<String> neverHappened(List<Run> runs) {
        Map<String, Boolean> expected = new TreeMap<>();
        for (Run run : runs) {
            Measured figures = run.summary().figures();
            if (figures != null) {
                figures.expected()
                        .forEach((what, happened) ->
                                expected.merge(what, happened, Boolean::logicalOr));
            }
        }
        return expected.entrySet().stream()
                .filter(each -> !each.getValue())
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Some seeds leave a correct system no time to recover, so the answers are judged over all runs.
    private static List<Run> withoutSilentMinority(List<Run> runs) {
        List<Run> answered =
                runs.stream()
                        .filter(run ->
                                run.summary().figures() == null
                                        || !run.summary().figures().mostlySilent())
                        .toList();
        return 2 * answered.size() > runs.size() ? answered : runs;
    }

    /// Names the faults without a strike that counts or, if there are none, the mistakes without an opportunity.
    private static String describeMissingFaults(List<Run> runs) {
        String faults = FaultTotals.of(runs).missing();
        List<Measured> figures =
                runs.stream().map(run -> run.summary().figures()).filter(Objects::nonNull).toList();
        return faults.isEmpty()
                ? OpportunityTotals.describe(OpportunityTotals.findUntested(figures))
                : faults;
    }

    private static String describeUnmet(String expectation) {
        return (expectation.startsWith(LogInvariant.EXPECTATION)
                        ? "no log has "
                        : "expected, but not seen in any run: ")
                + Printable.line(expectation);
    }

    /// Lists each kind of [Bound] on the verdict once, with the first run that has it.
    ///
    /// @param tested those of the runs that have tested something
    private static List<Bound> listBounds(List<Run> runs, List<Run> tested) {
        List<Bound> bounds =
                new ArrayList<>(
                        Bound.keepFirstOfEachKind(
                                runs.stream()
                                        .map(Run::summary)
                                        .flatMap(run ->
                                                run.bounds().stream()
                                                        .map(bound ->
                                                                bound.in("seed " + run.seed())))));
        if (tested.size() < runs.size()) {
            bounds.add(
                    new Bound(
                            Bound.Kind.UNDECIDED_RUNS,
                            "%s of %s runs got too few answers to test their faults, and do not count"
                                    .formatted(runs.size() - tested.size(), runs.size())));
        }
        return bounds;
    }

    /// Quotes each kind of excused evidence once, with the first run that has it.
    private static void printExcuses(List<Run> runs, PrintWriter out) {
        Set<String> kinds = new HashSet<>();
        for (Run run : runs) {
            run.summary().excuses().stream()
                    .filter(quote -> kinds.add(ExcuseQuotes.kindOf(quote)))
                    .map(Printable::line)
                    .forEach(quote ->
                            out.printf("note: seed %s, %s%n", run.summary().seed(), quote));
        }
    }

    /// @param isWhole whether each kind of fault must have taken effect in these runs
    static ExitCode print(List<SeveralResults> parts, boolean isWhole, PrintWriter out) {
        List<Run> runs = parts.stream().flatMap(part -> part.runs.stream()).toList();
        if (!runs.isEmpty()) {
            RunTable.printSearch(runs, out);
        }

        Stream<String> notes = parts.stream().flatMap(part -> part.notes.stream());
        notes.distinct().forEach(note -> out.println("note: " + note));
        printExcuses(runs, out);
        Total total = addUp(parts, isWhole);
        total.notRun.forEach(out::println);
        total.bounds.forEach(bound -> out.println(bound.toLine()));
        out.println(total.line);
        return total.code;
    }

    /// Concludes the verdict of a series.
    ///
    /// @param isWhole whether each kind of fault must have taken effect in these runs
    static Total addUp(List<SeveralResults> parts, boolean isWhole) {
        List<Run> runs = parts.stream().flatMap(part -> part.runs.stream()).toList();

        Map<ExitCode, Integer> counts = new EnumMap<>(ExitCode.class);
        runs.forEach(run -> counts.merge(code(run), 1, Integer::sum));
        Tally tally = new Tally().note(Conclusion.VIOLATION, counts.containsKey(ExitCode.VIOLATED));
        List<Run> tested = withoutSilentMinority(runs);
        tested.forEach(run -> tally.count(code(run), 1));

        long notRun = 0;
        List<String> reasons = new ArrayList<>();
        for (SeveralResults part : parts) {
            if (part.rest != null) {
                long left = part.seeds - part.runs.size();
                notRun += left;
                tally.note(Conclusion.INTERRUPTED, part.rest.code == ExitCode.UNDECIDED)
                        .note(Conclusion.BROKEN, part.rest.code == ExitCode.FAILED);
                reasons.add(String.format(Locale.ROOT, "%,d not run: %s", left, part.rest.why));
            }
        }
        String missing =
                Stream.concat(
                                Stream.of(describeMissingFaults(tested))
                                        .filter(faults -> !faults.isEmpty()),
                                neverHappened(runs).stream().map(SeveralResults::describeUnmet))
                        .collect(Collectors.joining("; "));
        ExitCode worst =
                tally.note(Conclusion.NOT_EXERCISED, isWhole && !missing.isEmpty())
                        .conclusion(NEEDED)
                        .exitCode();
        String sum =
                Stream.of(ExitCode.VALID, ExitCode.VIOLATED, ExitCode.UNDECIDED)
                        .map(code ->
                                String.format(
                                        Locale.ROOT,
                                        "%,d %s",
                                        counts.getOrDefault(code, 0),
                                        label(code)))
                        .collect(Collectors.joining(", "));
        String aborted = ExitCode.formatAborted(counts.getOrDefault(ExitCode.FAILED, 0));
        String end = missing.isEmpty() ? "" : "; " + missing;
        return new Total(
                worst,
                String.format(
                        Locale.ROOT, "%s: %s%s, %,d not run%s", worst, sum, aborted, notRun, end),
                reasons,
                worst == ExitCode.VALID ? listBounds(runs, tested) : List.of());
    }
}
