package dev.ordeal.search.guided;

import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.judge.ExcuseQuotes;
import dev.ordeal.checker.judge.RecordCheck;
import dev.ordeal.results.night.Signature;
import dev.ordeal.results.night.Signatures;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.report.NextStep;
import dev.ordeal.results.report.summary.StatusCounts;
import dev.ordeal.results.site.ResultsSite;
import dev.ordeal.results.site.SearchPage;
import dev.ordeal.search.coverage.EffectiveStrikes;
import dev.ordeal.search.coverage.Feature;
import dev.ordeal.search.experiment.Account;
import dev.ordeal.search.experiment.ListedExperiment;
import dev.ordeal.search.experiment.Sighting;
import dev.ordeal.search.planning.SearchBounds;
import dev.ordeal.search.triage.Confirmed;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.NextSteps;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Counts what the tries of a search have tested, and keeps its [SearchPage] up to date.
final class SearchPageWriter {
    private static final long INTERVAL_NANOS = 5_000_000_000L;

    /// The row for faults that name no node.
    private static final String EVERYWHERE = "(all)";

    private final Path directory;
    private final Path results;
    private final Map<String, String> briefsById = new HashMap<>();
    private final Set<String> remarks = new LinkedHashSet<>();
    private SearchPage.Tested tested = SearchPage.Tested.NONE;
    private @Nullable String doubt;
    private @Nullable String plantedBug;
    private List<NextStep> nextSteps = List.of();
    private long writtenNanos = System.nanoTime() - INTERVAL_NANOS;

    private SearchPageWriter(Path directory, Path results) {
        this.directory = directory;
        this.results = results;
    }

    static SearchPageWriter blank(Path directory, Path results) {
        return new SearchPageWriter(directory, results);
    }

    /// Goes on from the page that the directory has.
    static SearchPageWriter resuming(Path directory, Path results) {
        SearchPageWriter writer = blank(directory, results);
        SearchPage.read(directory).ifPresent(writer::include);
        return writer;
    }

    /// Adds what an earlier page, or that of a shard, has counted and explained.
    void include(SearchPage page) {
        count(page.tested());
        plantedBug = page.head().plantedBug();
        page.bugs().forEach(bug -> briefsById.putIfAbsent(bug.id(), bug.brief()));
    }

    void namePlantedBug(@Nullable String bug) {
        plantedBug = bug;
    }

    void addRemark(String sentence) {
        remarks.add(sentence);
    }

    void offer(List<NextStep> steps) {
        nextSteps = steps;
    }

    /// Shows a valid search as undecided, for a reason that its summary does not have.
    void doubt(String why) {
        doubt = why;
    }

    /// What one try has tested.
    static SearchPage.Tested testedBy(Outcome outcome) {
        List<Finding> findings = outcome.judgement().findings();
        boolean isConclusive =
                outcome.cut() == null
                        && findings.stream()
                                .allMatch(finding ->
                                        finding.isAboutAPromise()
                                                || finding.verdict() instanceof Verdict.Valid);
        Map<String, SearchPage.Count> checks = new TreeMap<>();
        for (Finding finding : findings) {
            // A try that was cut off before it left a record has only a finding that says so.
            boolean lacksRecord = finding.check().equals(RecordCheck.NAME) && !finding.isViolated();
            if (finding.isAboutAPromise() && !lacksRecord) {
                boolean isViolated = finding.verdict() instanceof Verdict.Violated;
                boolean holds = isConclusive && finding.verdict() instanceof Verdict.Valid;
                checks.put(
                        finding.check(), SearchPage.Count.ofTry(isViolated || holds, isViolated));
            }
        }
        List<String> failures =
                outcome.history()
                        .nemesis(NemesisEvent.NodeFailed.class)
                        .filter(NemesisEvent.NodeFailed::isFinding)
                        .map(NemesisEvent.NodeFailed::reason)
                        .toList();
        Map<String, SearchPage.Count> assertions = new TreeMap<>();
        outcome.trace()
                .expected()
                .forEach((name, isReached) ->
                        assertions.put(
                                name,
                                SearchPage.Count.ofTry(
                                        isReached,
                                        failures.stream()
                                                .anyMatch(reason -> reason.endsWith(name)))));
        Map<String, String> errors = new TreeMap<>();
        outcome.trace().errors().forEach((status, bound) -> errors.put(status, bound.sentence()));
        return new SearchPage.Tested(
                1,
                checks,
                assertions,
                struck(outcome),
                StatusCounts.of(outcome.history()),
                errors,
                ExcuseQuotes.list(outcome.history(), outcome.judgement()).stream()
                        .collect(
                                Collectors.toMap(
                                        ExcuseQuotes::kindOf,
                                        quote -> quote,
                                        (first, later) -> first,
                                        TreeMap::new)));
    }

    private static Map<String, Map<String, SearchPage.Count>> struck(Outcome outcome) {
        History history = outcome.history();
        boolean isViolated = !outcome.judgement().violated().isEmpty();
        Set<Integer> effective = EffectiveStrikes.listIdsIn(outcome);
        Map<String, Map<String, SearchPage.Count>> struck = new TreeMap<>();
        history.nemesis(NemesisEvent.FaultInjected.class)
                .filter(strike -> effective.contains(strike.fault().id()))
                .forEach(strike -> {
                    Set<String> nodes = new TreeSet<>(strike.nodes());
                    Stream.concat(strike.cut().stream(), strike.impaired().stream())
                            .forEach(link -> nodes.addAll(List.of(link.from(), link.to())));
                    for (String node : nodes.isEmpty() ? Set.of(EVERYWHERE) : nodes) {
                        struck.computeIfAbsent(node, name -> new TreeMap<>())
                                .put(
                                        Feature.ofFault(
                                                        strike.fault().kind(),
                                                        strike.fault().variant())
                                                .subject(),
                                        SearchPage.Count.ofTry(true, isViolated));
                    }
                });
        return struck;
    }

    void count(SearchPage.Tested ofTry) {
        tested = tested.plus(ofTry);
    }

    /// Takes a confirmation, which gives the serial check the verdict that its try lacked.
    void countChecks(Outcome confirmation) {
        Map<String, SearchPage.Count> checks = new TreeMap<>(testedBy(confirmation).checks());
        checks.keySet().retainAll(Set.of(SerialCheck.NAME));
        count(
                new SearchPage.Tested(
                        0, checks, Map.of(), Map.of(), StatusCounts.NONE, Map.of(), Map.of()));
    }

    void explain(Confirmed finding) {
        briefsById.put(finding.signature().id(), finding.judged().brief());
    }

    boolean isDue() {
        return System.nanoTime() - writtenNanos >= INTERVAL_NANOS;
    }

    void write(SearchSummary summary, boolean hasEnded) {
        List<SearchPage.Bug> bugs =
                Stream.concat(
                                summary.discoveries().stream().map(found -> bug(found, false)),
                                summary.known().stream().map(found -> bug(found, true)))
                        .toList();
        List<SearchPage.Doubt> doubts =
                summary.doubts().stream()
                        .map(doubt ->
                                new SearchPage.Doubt(
                                        doubt.sentence(),
                                        doubt.tries(),
                                        Path.of(doubt.plan()).getFileName().toString()))
                        .toList();
        new SearchPage(
                        head(summary, hasEnded),
                        bugs,
                        doubts,
                        tested,
                        grid(summary),
                        bounds(summary),
                        summary.curve(),
                        Stream.concat(
                                        new SummaryRows(summary, Integer.MAX_VALUE)
                                                .lines().stream(),
                                        remarks.stream())
                                .toList(),
                        experiments(summary.account()))
                .write(directory);
        if (hasEnded) {
            new ResultsSite(results).refresh(Set.of());
        }
        writtenNanos = System.nanoTime();
    }

    private SearchPage.Head head(SearchSummary summary, boolean hasEnded) {
        Map<String, Integer> tries = new LinkedHashMap<>();
        summary.results().forEach((result, count) -> tries.put(word(result), count));
        String why = summary.exitCode() == ExitCode.VALID ? doubt : null;
        boolean hasVerdict = hasEnded || !summary.discoveries().isEmpty();
        return new SearchPage.Head(
                directory.getFileName().toString(),
                OffsetDateTime.now(ZoneId.systemDefault())
                        .truncatedTo(ChronoUnit.SECONDS)
                        .toString(),
                hasEnded,
                hasVerdict
                        ? word(why == null ? summary.exitCode() : ExitCode.UNDECIDED)
                        : "unfinished",
                hasVerdict
                        ? Objects.requireNonNullElse(why, summary.sentence())
                        : summary.account().anomalies(Sighting.Status.UNCONFIRMED).stream()
                                .findFirst()
                                .map(open -> "unconfirmed: " + open.anomaly().fullSentence())
                                .orElse("no new violation so far"),
                tries,
                plantedBug,
                nextSteps);
    }

    private static String word(ExitCode result) {
        return result.name().toLowerCase(Locale.ROOT);
    }

    private SearchPage.Bug bug(Discovery found, boolean isKnown) {
        Signature signature = found.signature();
        String id = signature == null ? "" : signature.id();
        String report =
                found.run().isEmpty()
                        ? Signatures.read(results)
                                .find(id)
                                .map(earlier -> earlier.smallest().report())
                                .orElse("")
                        : linkTo(new RunDirectory(Path.of(found.run())));
        return new SearchPage.Bug(
                id,
                signature == null ? found.cause() : signature.title(),
                found.sentence(),
                found.index(),
                isKnown,
                report,
                briefsById.getOrDefault(id, ""),
                listNextSteps(report));
    }

    /// Lists the commands for the record that has this report; none if that record is not here.
    private List<NextStep> listNextSteps(String report) {
        RunDirectory run = new RunDirectory(results.resolve(report).resolve("..").normalize());
        return !report.isEmpty() && run.isRun() && Files.exists(run.plan())
                ? NextSteps.listForViolation(run)
                : List.of();
    }

    /// The record of a shard may lie outside the results directory.
    private String linkTo(RunDirectory run) {
        return Files.exists(run.report())
                ? results.toAbsolutePath()
                        .normalize()
                        .relativize(run.report().toAbsolutePath().normalize())
                        .toString()
                : ResultsSite.reportOf(run);
    }

    /// The search of an application has a grid of its own. For a replicated system, it is nodes and kinds of faults.
    private List<SearchPage.Cell> grid(SearchSummary summary) {
        SearchBounds bounds = summary.bounds();
        if (!bounds.grid().isEmpty()) {
            return bounds.grid().stream()
                    .map(cell ->
                            new SearchPage.Cell(
                                    cell.service(),
                                    cell.event(),
                                    cell.fault(),
                                    cell.tries(),
                                    cell.violations()))
                    .toList();
        }
        List<SearchPage.Cell> cells = new ArrayList<>();
        Map<String, SearchPage.Count> everywhere =
                tested.struck().getOrDefault(EVERYWHERE, Map.of());
        Set<String> nodes = new TreeSet<>(tested.struck().keySet());
        if (nodes.stream().anyMatch(node -> node.matches("n\\d+"))) {
            // Also those that no fault has hit.
            summary.reach()
                    .nodeCounts()
                    .forEach(count ->
                            IntStream.rangeClosed(1, count)
                                    .forEach(number -> nodes.add("n" + number)));
        }
        if (nodes.size() > 1) {
            nodes.remove(EVERYWHERE);
        } else if (nodes.isEmpty()) {
            nodes.add(EVERYWHERE);
        }
        for (String node : nodes) {
            for (String fault : summary.reach().faults().keySet()) {
                SearchPage.Count count =
                        tested.struck()
                                .getOrDefault(node, Map.of())
                                .getOrDefault(
                                        fault,
                                        everywhere.getOrDefault(fault, new SearchPage.Count(0, 0)));
                cells.add(new SearchPage.Cell(node, "", fault, count.tries(), count.violated()));
            }
        }
        return Collections.unmodifiableList(cells);
    }

    /// Within each kind, those that need a look come first.
    private static List<SearchPage.Experiments> experiments(Account account) {
        Map<List<?>, List<ListedExperiment>> groups =
                account.experiments().stream()
                        .sorted(
                                Comparator.comparing(ListedExperiment::kind)
                                        .thenComparing(
                                                ListedExperiment::state, Comparator.reverseOrder()))
                        .collect(
                                Collectors.groupingBy(
                                        one -> List.of(one.kind(), one.subject()),
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        return groups.values().stream().map(SearchPageWriter::row).toList();
    }

    private static SearchPage.Experiments row(List<ListedExperiment> group) {
        Map<String, Long> states = new LinkedHashMap<>();
        group.forEach(
                one -> states.merge(SummaryRows.words(one.kind(), one.state()), 1L, Long::sum));
        return new SearchPage.Experiments(
                SummaryRows.heading(group.getFirst().kind()),
                group.getFirst().subject(),
                states,
                group.stream()
                        .map(ListedExperiment::reason)
                        .filter(reason -> !reason.isEmpty())
                        .distinct()
                        .toList());
    }

    private static List<String> bounds(SearchSummary summary) {
        List<String> sentences = new ArrayList<>(summary.bounds().sentences());
        sentences.add(
                summary.reach().nodeCounts().stream()
                        .sorted()
                        .map(String::valueOf)
                        .collect(Collectors.joining(", ", "Nodes: ", "")));
        sentences.add(
                summary.reach().events().entrySet().stream()
                        .map(kinds -> kinds.getValue() + " " + kinds.getKey())
                        .collect(Collectors.joining(", ", "Kinds of events: ", "")));
        summary.milestones()
                .forEach((what, isReached) ->
                        sentences.add(
                                (isReached ? "Reached: " : "Not reached: ")
                                        + Reach.describeGoal(what)));
        return sentences;
    }
}
