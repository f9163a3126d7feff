package dev.ordeal.results.report.files;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.commit.NodeEvent;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.judge.ExcuseQuotes;
import dev.ordeal.checker.reach.TestedMistake;
import dev.ordeal.checker.sufficiency.FaultCounts;
import dev.ordeal.results.publish.MaskedPlace;
import dev.ordeal.results.publish.UnlistedFailures;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.QuotedSecrets;
import dev.ordeal.results.record.RecordDigests;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.results.report.ReportedRun;
import dev.ordeal.results.report.data.Figures;
import dev.ordeal.results.report.findings.Findings;
import dev.ordeal.results.report.timeline.Timeline;
import dev.ordeal.results.report.words.Descriptions;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A run in about 500 characters: the content of `summary.json`, from which lists of runs are made.
///
/// @param startedAt ISO 8601, with the offset from UTC
/// @param faults the kinds of the requested faults; empty: none
/// @param seed as text in JSON, because browsers round large numbers
/// @param verdict `valid`, `violated` or `undecided`; [#FAILED] or [#UNFINISHED] without a verdict
/// @param sentence the result, or the reason why there is no verdict
/// @param violated the names of the checks that found a violation
/// @param bounds the first of each kind, if the run is valid
/// @param excuses the quotes of the evidence that was excused
/// @param disturbances by its kind, the sentence of the first [Disturbance] of each
/// @param figures null if they were not measured
public record RunSummary(
        String startedAt,
        String system,
        String workload,
        String cluster,
        int nodes,
        List<String> faults,
        @JsonFormat(shape = JsonFormat.Shape.STRING) long seed,
        @Nullable String bug,
        String verdict,
        String sentence,
        List<String> violated,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
                List<Bound> bounds,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
                List<String> excuses,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
                Map<String, String> disturbances,
        @Nullable Measured figures) {
    /// The run failed, because its environment is broken.
    public static final String FAILED = "failed";

    /// The run still goes on, or was killed.
    public static final String UNFINISHED = "unfinished";

    private static final String HIDDEN_FAILURE =
            "the run failed: its record.json has the reason, which may quote a secret";

    private static final int MAX_SENTENCE = 240;

    public RunSummary {
        faults = List.copyOf(faults);
        violated = List.copyOf(violated);
        bounds = List.copyOf(bounds);
        excuses = List.copyOf(excuses);
        disturbances = Collections.unmodifiableMap(new TreeMap<>(disturbances));
    }

    /// What was measured in a run.
    ///
    /// @param okPerSecond successful operations per second of the phase with load
    /// @param p50Nanos the latency of successful operations; null if there were none
    /// @param leaderlessNanos how long no node was leader during the phase with load; null if the record does not have it
    /// @param effective the number of faults that took effect, by kind
    /// @param forProbes the number of those that Ordeal added for its probes, by kind
    /// @param events the number of events in the nodes, such as `elections`
    /// @param expected what the tested programs and their logs were to show, and whether they did
    /// @param mostlySilent whether the run is undecided, and only because its clients got no answers for most of the load
    /// @param counted for each entry of `--faults`, the number of strikes that counted; empty if the run had no such entries
    /// @param opportunities for each mistake that the run was meant to test, by its id, the number of opportunities
    public record Measured(
            long operations,
            long ok,
            long unknown,
            double okPerSecond,
            @Nullable Long p50Nanos,
            @Nullable Long p99Nanos,
            @Nullable Long leaderlessNanos,
            int strikes,
            Map<String, Long> effective,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
                    Map<String, Long> forProbes,
            Map<String, Long> events,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Boolean> expected,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean mostlySilent,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Long> counted,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Long> opportunities) {
        public Measured {
            opportunities =
                    Collections.unmodifiableMap(
                            new TreeMap<>(Objects.requireNonNullElse(opportunities, Map.of())));
            counted =
                    Collections.unmodifiableMap(
                            new TreeMap<>(Objects.requireNonNullElse(counted, Map.of())));
            expected =
                    Collections.unmodifiableMap(
                            new TreeMap<>(Objects.requireNonNullElse(expected, Map.of())));
            effective = Collections.unmodifiableMap(new TreeMap<>(effective));
            forProbes = Collections.unmodifiableMap(new TreeMap<>(forProbes));
            events = Collections.unmodifiableMap(new TreeMap<>(events));
        }
    }

    static RunSummary of(RunFacts facts, ReportedRun run) {
        return of(facts, run, Map.of());
    }

    static RunSummary of(RunFacts facts, ReportedRun run, Map<String, Boolean> expected) {
        Judgement judgement = run.judgement();
        return of(
                facts,
                judgement.verdict().label(),
                Findings.headline(judgement),
                judgement.violated().stream().map(Finding::check).toList(),
                Bound.keepFirstOfEachKind(judgement.bounds().stream()),
                ExcuseQuotes.list(run.history(), judgement),
                describeDisturbances(run),
                measured(run, expected));
    }

    private static Map<String, String> describeDisturbances(ReportedRun run) {
        return run.data().disturbances.stream()
                .collect(
                        Collectors.toMap(
                                disturbance -> disturbance.kind().words(),
                                disturbance ->
                                        Descriptions.cut(
                                                Printable.line(
                                                        Secrets.KNOWN.masked(
                                                                disturbance.sentence())),
                                                MAX_SENTENCE),
                                (first, later) -> first));
    }

    public RunSummary failed(String why) {
        return withVerdict(FAILED, why);
    }

    /// The same run with this verdict, and without figures.
    public RunSummary withVerdict(String word, String why) {
        return new RunSummary(
                startedAt,
                system,
                workload,
                cluster,
                nodes,
                faults,
                seed,
                bug,
                word,
                Descriptions.cut(Printable.line(why), MAX_SENTENCE),
                List.of(),
                List.of(),
                List.of(),
                Map.of(),
                null);
    }

    public void write(RunDirectory directory) throws IOException {
        Folders.replaceFile(
                directory.summary(),
                Secrets.KNOWN.maskedJson(StoredJson.JSON.writeValueAsString(this)) + "\n");
    }

    /// Reads `summary.json`. If there is none, as for a failed run, the other files give a summary without
    /// figures.
    public static RunSummary read(RunDirectory directory) {
        return read(directory, UnlistedFailures.around(directory));
    }

    /// Reads the summary of one of many runs, which share `failures`.
    public static RunSummary read(RunDirectory directory, UnlistedFailures failures) {
        try {
            return StoredJson.JSON.readValue(directory.summary().toFile(), RunSummary.class);
        } catch (IOException missingOrDamaged) {
            return withoutFigures(directory, failures);
        }
    }

    private static RunSummary withoutFigures(RunDirectory directory, UnlistedFailures failures) {
        RunFacts facts;
        try {
            facts = directory.facts();
        } catch (RecordException e) {
            return new RunSummary(
                    "",
                    "",
                    "",
                    "",
                    0,
                    List.of(),
                    0,
                    null,
                    FAILED,
                    message(e),
                    List.of(),
                    List.of(),
                    List.of(),
                    Map.of(),
                    null);
        }
        try {
            QuotedSecrets.register(directory);
            if (Files.exists(directory.verdict())) {
                return judged(facts, directory);
            }
            Optional<String> unlisted = UnlistedFailures.readMessage(directory);
            if (unlisted.isPresent()) {
                return without(
                        facts, FAILED, failures.findMasked(unlisted.get()).orElse(HIDDEN_FAILURE));
            }
            String ended = RecordDigests.read(directory).map(RecordDigests::ended).orElse("");
            return ended.isEmpty()
                    ? without(facts, UNFINISHED, "the run is still in progress, or was killed")
                    : ended.equals(RecordDigests.COMPLETE)
                            ? without(facts, UNFINISHED, "the record was not checked")
                            : without(facts, FAILED, ended);
        } catch (IOException | RecordException e) {
            return without(facts, FAILED, "there is no verdict: " + message(e));
        }
    }

    private static RunSummary judged(RunFacts facts, RunDirectory directory) throws IOException {
        JsonNode json = StoredJson.JSON.readTree(directory.verdict().toFile());
        if (!QuotedSecrets.isComplete(directory)) {
            MaskedPlace.registerValuesIn(List.of(json.path("sentence").asText()), directory);
        }
        return json.has("verdict") && json.has("sentence")
                ? without(facts, json.path("verdict").asText(), json.path("sentence").asText())
                : without(facts, FAILED, "verdict.json is damaged");
    }

    private static RunSummary without(RunFacts facts, String verdict, String sentence) {
        return of(
                facts,
                verdict,
                Secrets.KNOWN.masked(sentence),
                List.of(),
                List.of(),
                List.of(),
                Map.of(),
                null);
    }

    private static String message(Exception e) {
        return String.valueOf(e.getMessage());
    }

    private static RunSummary of(
            RunFacts facts,
            String verdict,
            String sentence,
            List<String> violated,
            List<Bound> bounds,
            List<String> excuses,
            Map<String, String> disturbances,
            @Nullable Measured figures) {
        return new RunSummary(
                facts.startedAt(),
                facts.system(),
                facts.workload(),
                facts.cluster(),
                facts.nodes(),
                facts.faultKinds().stream().sorted().toList(),
                facts.seed(),
                facts.bug(),
                verdict,
                Descriptions.cut(Printable.line(sentence), MAX_SENTENCE),
                violated,
                bounds,
                excuses,
                disturbances,
                figures);
    }

    private static Measured measured(ReportedRun run, Map<String, Boolean> expected) {
        History history = run.history();
        Timeline timeline = run.data().timeline;
        Figures.Row all = run.data().figures.all();
        FaultCounts faults = FaultCounts.of(history);
        return new Measured(
                all.total(),
                all.count(Outcome.OK),
                all.count(Outcome.UNKNOWN),
                timeline.okPerSecond(history),
                history.timed() ? all.latency(50) : null,
                history.timed() ? all.latency(99) : null,
                leaderless(run, timeline.load()),
                faults.planned(),
                countByKind(faults, FaultCounts.Kind::effective),
                countByKind(faults, FaultCounts.Kind::forProbes),
                events(run.nodes()),
                expected,
                isOnlySilent(run.judgement()),
                run.judgement().countedFaults(),
                run.judgement().mistakes().stream()
                        .filter(TestedMistake::isRequired)
                        .collect(
                                Collectors.toMap(
                                        tested -> tested.mistake().id(),
                                        TestedMistake::opportunities)));
    }

    private static Map<String, Long> countByKind(
            FaultCounts faults, ToIntFunction<FaultCounts.Kind> count) {
        return faults.kinds().stream()
                .filter(kind -> count.applyAsInt(kind) > 0)
                .collect(
                        Collectors.toMap(
                                FaultCounts.Kind::kind, kind -> (long) count.applyAsInt(kind)));
    }

    private static boolean isOnlySilent(Judgement judgement) {
        return judgement.violated().isEmpty()
                && judgement.findings().stream()
                        .flatMap(finding -> finding.undecidedReason().stream())
                        .toList()
                        .equals(List.of(UndecidedReason.MOSTLY_SILENT));
    }

    /// The time without a leader; null if the record does not have it.
    private static @Nullable Long leaderless(ReportedRun run, Timeline.Phase load) {
        // When a leadership began and ended.
        Map<Long, Long> led = new TreeMap<>();
        run.data().lives.stream()
                .flatMap(node -> node.spans().stream())
                .filter(span -> span.role().equals(NodeEvent.Role.LEADER))
                .forEach(span -> led.merge(span.fromNanos(), span.toNanos(), Math::max));
        if (led.isEmpty()) {
            List<Timeline.Leader> seen = run.data().timeline.leaders();
            // Records that say when no node led begin without a leader.
            if (seen.isEmpty() || seen.getFirst().leader() != null) {
                return null;
            }
            long next = Long.MAX_VALUE;
            for (Timeline.Leader it : seen.reversed()) {
                if (it.leader() != null) {
                    led.merge(it.atNanos(), next, Math::max);
                }
                next = it.atNanos();
            }
        }
        long leaderless = 0;
        long until = load.fromNanos();
        for (Map.Entry<Long, Long> one : led.entrySet()) {
            leaderless += Math.max(0, Math.min(one.getKey(), load.toNanos()) - until);
            until = Math.max(until, one.getValue());
        }
        return leaderless + Math.max(0, load.toNanos() - until);
    }

    /// Counts the events that the nodes recorded, with the names that simulated runs use.
    private static Map<String, Long> events(List<NodeStreams> nodes) {
        Map<String, Long> events = new TreeMap<>();
        for (NodeStreams node : nodes) {
            for (NodeEvent event : node.events()) {
                String name =
                        switch (event) {
                            case NodeEvent.Role role when role.leads() -> "leaders";
                            case NodeEvent.Role role when role.role().equals("candidate") ->
                                    "elections";
                            case NodeEvent.Started start when start.incarnation() > 1 -> "restarts";
                            default -> "";
                        };
                events.merge(name, 1L, Long::sum);
            }
        }
        events.remove("");
        return events;
    }
}
