package dev.ordeal.results.report.html;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.KeyResult;
import dev.ordeal.checker.events.VersionChange;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.results.record.Inevitability;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.report.ReportSection;
import dev.ordeal.results.report.ReportedRun;
import dev.ordeal.results.report.advice.UncheckedErrors;
import dev.ordeal.results.report.cause.Cause;
import dev.ordeal.results.report.cause.Explanation;
import dev.ordeal.results.report.findings.Findings;
import dev.ordeal.results.report.findings.MistakeTable;
import dev.ordeal.results.report.nodes.LogComparison;
import dev.ordeal.results.report.nodes.LogExcerpt;
import dev.ordeal.results.report.nodes.NodeStates;
import dev.ordeal.results.report.requests.RequestLanes;
import dev.ordeal.results.report.requests.RowTable;
import dev.ordeal.results.report.requests.SerialColumns;
import dev.ordeal.results.report.rows.TimelineRows;
import dev.ordeal.results.report.summary.StatusCounts;
import dev.ordeal.results.report.timeline.Absence;
import dev.ordeal.results.report.timeline.ClockOffset;
import dev.ordeal.results.report.timeline.RoleLanes;
import dev.ordeal.results.report.timeline.Timeline;
import dev.ordeal.results.report.words.Descriptions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The list of the report page's sections, and the data of ours. Their scripts are the resources `sections/NAME.js`.
final class ReportSections {
    private static final int MAX_KEYS = 300;

    /// In the order of the page. Charts over time are together, at the place of the first one.
    private static final List<ReportSection> OURS =
            List.of(
                    new Ours("cause", Cause.HEADING, false, ReportSections::cause),
                    new Ours(
                            "requests",
                            "The requests, call by call",
                            false,
                            run -> run.requestLanes().map(RequestLanes::page)),
                    new Ours(
                            "serial",
                            SerialColumns.HEADING,
                            false,
                            run -> SerialColumns.page(run.judgement())),
                    new Ours("logs", LogComparison.HEADING, false, ReportSections::logs),
                    new Ours("evidence", "The evidence", false, ReportSections::evidence),
                    new Ours(
                            "node-lines",
                            LogExcerpt.HEADING,
                            false,
                            run -> run.explanation().flatMap(Explanation::nodeReport)),
                    new Ours("faults", "Faults and leaders", true, ReportSections::faults),
                    new Ours(
                            "clocks",
                            "Clock offsets",
                            true,
                            run ->
                                    Optional.of(ClockOffset.allOf(run.data().timeline))
                                            .filter(offsets -> !offsets.isEmpty())),
                    load("operations", "Operations of each client"),
                    new Ours(
                            "trace",
                            "What happened",
                            true,
                            run -> load(run).map(any -> TimelineRows.of(run))),
                    load("throughput", "Throughput: operations by outcome"),
                    load("latency", "Latency of successful operations"),
                    new Ours(
                            "inevitable",
                            "When it became inevitable",
                            false,
                            ReportSections::inevitability),
                    new Ours("statuses", StatusCounts.HEADING, false, ReportSections::statuses),
                    new Ours(
                            "mistakes",
                            MistakeTable.HEADING,
                            false,
                            run ->
                                    Optional.of(MistakeTable.of(run.judgement()))
                                            .filter(table -> !table.rows().isEmpty())),
                    new Ours("checks", "What was checked", false, ReportSections::checks),
                    new Ours(
                            "facts",
                            "The run",
                            false,
                            run ->
                                    run.facts()
                                            .map(facts ->
                                                    spec(
                                                            facts,
                                                            run.history(),
                                                            run.data().commandForProcesses()))));

    private ReportSections() {}

    /// @param text the report as text, which the last of our sections shows
    static List<ReportSection> all(String text) {
        List<ReportSection> all = new ArrayList<>(OURS);
        all.add(new Ours("text", "As text", false, run -> Optional.of(text)));
        ServiceLoader.load(ReportSection.class).forEach(all::add);
        return all;
    }

    private static ReportSection load(String name, String heading) {
        return new Ours(name, heading, true, ReportSections::load);
    }

    private record Ours(
            String name, String heading, boolean overTime, Function<ReportedRun, Optional<?>> of)
            implements ReportSection {
        @Override
        public Optional<?> data(ReportedRun run) {
            return of.apply(run);
        }

        @Override
        public String script() {
            return HtmlReport.resource("sections/" + name + ".js");
        }
    }

    private record CauseWithRows(Cause cause, @Nullable RowTable rows, boolean hasRoom) {}

    private static Optional<?> cause(ReportedRun run) {
        return run.explanation()
                .map(explained ->
                        new CauseWithRows(
                                explained.cause(),
                                explained.offendingRows().orElse(null),
                                run.requestLanes().map(RequestLanes::isShort).orElse(true)));
    }

    private record Logs(LogComparison table, boolean isChosen) {}

    private static Optional<?> logs(ReportedRun run) {
        boolean isChosen = run.explanation().flatMap(Explanation::chosenLogs).isPresent();
        return run.explanation()
                .flatMap(Explanation::logComparison)
                .map(table -> new Logs(table, isChosen));
    }

    /// The places of the findings that have evidence to show.
    private static Optional<?> evidence(ReportedRun run) {
        List<Integer> shown =
                Findings.withEvidence(run.judgement()).stream()
                        .map(run.judgement().findings()::indexOf)
                        .toList();
        return shown.isEmpty() ? Optional.empty() : Optional.of(shown);
    }

    private record Statuses(List<List<String>> table, List<String> errors) {}

    private static Optional<?> statuses(ReportedRun run) {
        return Optional.of(
                        new Statuses(
                                StatusCounts.of(run.history()).table(),
                                UncheckedErrors.in(run.judgement())))
                .filter(statuses -> !statuses.table.isEmpty());
    }

    private record Branches(
            String sentence, List<Inevitability.Moment> moments, List<Inevitability.Line> events) {}

    private static Optional<?> inevitability(ReportedRun run) {
        return run.violation()
                .map(violation ->
                        run.data()
                                .directory()
                                .flatMap(Inevitability::read)
                                .map(found ->
                                        new Branches(
                                                found.sentence(), found.moments(), found.events()))
                                .orElseGet(() ->
                                        new Branches(
                                                "This was not measured: "
                                                        + run.data().triage().whyNotBranched(),
                                                List.of(),
                                                List.of())));
    }

    private static Optional<?> checks(ReportedRun run) {
        return Optional.of(
                run.judgement().findings().stream()
                        .map(finding -> check(finding, run.judgement()))
                        .toList());
    }

    /// What the page does not have of a finding for its evidence.
    private static Map<String, Object> check(Finding finding, Judgement judgement) {
        double millis = Findings.millis(finding);

        Map<String, Object> row = new LinkedHashMap<>();
        row.put("engine", Findings.engine(finding));
        row.put("why", Findings.why(finding));
        row.put("millis", millis < 0 ? null : millis);
        row.put("figures", Findings.figures(finding));
        row.put("details", CheckDetails.of(finding, judgement));
        row.put(
                "keys",
                Findings.keys(finding).stream().limit(MAX_KEYS).map(ReportSections::key).toList());
        row.put("keysLeftOut", Math.max(0, finding.details().keys().size() - MAX_KEYS));
        return row;
    }

    private static List<String> key(KeyResult key) {
        return List.of(
                key.key() == null ? "" : Descriptions.value(key.key()),
                key.state().label(),
                Descriptions.count(key.operations()),
                key.engine(),
                key.why(),
                key.time().toMillis() < 1 ? "< 1 ms" : Descriptions.span(key.time().toNanos()));
    }

    /// The operations are already in the page, because the evidence shows them too.
    private static Optional<?> load(ReportedRun run) {
        return run.data().hasEvents() ? Optional.of("") : Optional.empty();
    }

    private static Optional<?> faults(ReportedRun run) {
        Timeline it = run.data().timeline;
        Map<String, Object> shown =
                new TreeMap<>(
                        Map.of(
                                "nodes",
                                RoleLanes.of(run.data().lives, it),
                                "phases",
                                it.phases(),
                                "absences",
                                Absence.allOf(run.nodes(), run.data().originNanos, it.endNanos())));
        if (run.data().lives.isEmpty()) {
            List<Timeline.Leader> seen = it.leaders().isEmpty() ? loggedLeaders(run) : it.leaders();
            shown.put("leaders", RoleLanes.ofSightings(seen, it));
        }
        shown.put("failures", it.failures());
        List<VersionChange> versions = VersionChange.allIn(run.history());
        if (!versions.isEmpty()) {
            shown.put("versions", versions);
        }
        return load(run).map(any -> shown);
    }

    private static List<Timeline.Leader> loggedLeaders(ReportedRun run) {
        return new NodeStates(run.data())
                .elections().stream()
                        .map(election ->
                                new Timeline.Leader(
                                        election.node(),
                                        election.event().term(),
                                        election.atNanos()))
                        .toList();
    }

    /// The specification of the run, and the command that repeats it.
    private static Map<String, Object> spec(
            RunFacts run, History history, Optional<String> forProcesses) {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("Workload", run.workload() + ", " + describeKeys(run.keys(), history));
        String cluster =
                Plural.of(run.nodes(), "node") + " (" + RunFacts.clusterWord(run.cluster()) + ")";
        facts.put("Cluster", cluster + (run.fsync() ? "" : ", without syncing to disk"));
        String timeout = Descriptions.chosen(run.timeoutNanos());
        facts.put(
                "Clients",
                "%s, together %s operations a second, timeout %s"
                        .formatted(run.clients(), rate(run.rate()), timeout));
        facts.put("Load and faults for", Descriptions.chosen(run.timeNanos()));
        String faults = String.join(", ", run.faults());
        facts.put("Faults asked for", faults.isEmpty() ? "none" : faults);
        facts.put("Seed", Long.toString(run.seed()));
        facts.put("Planted bug", run.bug() == null ? "none" : run.bug());
        forProcesses.ifPresent(
                command -> facts.put("With real processes", "not tried: " + command));
        facts.put("Checks", String.join(", ", run.checks()));
        facts.put("Started at", run.startedAt());
        Runtime here = Runtime.getRuntime();
        String system = System.getProperty("os.name") + " " + System.getProperty("os.arch");
        String processors = Plural.of(here.availableProcessors(), "processor");
        String java = System.getProperty("java.version");
        facts.put(
                "Judged on",
                "%s, %s, %s MiB of heap, Java %s"
                        .formatted(system, processors, here.maxMemory() >> 20, java));
        return new TreeMap<>(Map.of("command", run.command(), "facts", facts));
    }

    /// Relates the option `--keys` to the keys of the history, which the evidence and the checks count.
    private static String describeKeys(int atOneTime, History history) {
        long inAll = history.keyIds().count();
        return inAll <= atOneTime
                ? Plural.of(atOneTime, "key")
                : "%s in all: the load uses %s at a time, and the others are earlier keys of the load or Ordeal's own"
                        .formatted(Plural.of(inAll, "key"), atOneTime);
    }

    private static String rate(double rate) {
        return rate == Math.rint(rate) ? Descriptions.count((long) rate) : Double.toString(rate);
    }
}
