package dev.ordeal.results.report.html;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.commit.UnknownOutcome;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.sufficiency.FaultCounts;
import dev.ordeal.results.page.HtmlPage;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.report.Guidance;
import dev.ordeal.results.report.ReportedRun;
import dev.ordeal.results.report.data.Figures;
import dev.ordeal.results.report.findings.AnomalyMeanings;
import dev.ordeal.results.report.findings.EvidenceGraph;
import dev.ordeal.results.report.findings.Findings;
import dev.ordeal.results.report.findings.LongestOrder;
import dev.ordeal.results.report.findings.States;
import dev.ordeal.results.report.requests.RowTable;
import dev.ordeal.results.report.summary.FindingCard;
import dev.ordeal.results.report.timeline.CoveredStrikes;
import dev.ordeal.results.report.timeline.Lanes;
import dev.ordeal.results.report.words.Descriptions;
import dev.ordeal.results.report.words.Lists;
import dev.ordeal.results.report.words.Transaction;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The data of the page as one JSON text: the run, which all sections use, and the data of each section. Its size is bounded: for a
/// long history it has single operations only near the evidence and with an unknown outcome; the others are counts.
final class PageData {
    private static final JsonMapper JSON =
            JsonMapper.builder().disable(MapperFeature.AUTO_DETECT_IS_GETTERS).build();

    /// Up to this number, every operation is in the page.
    private static final int MAX_OPERATIONS = 25_000;

    /// Leaves room for the scripts and the text in a page of 5 MB.
    private static final int MAX_BYTES = 4_500_000;

    /// More operations do not fit even if they are compressed.
    private static final int MAX_PACKED = 200_000;

    /// More operations fit only without the states after them.
    private static final int MAX_PACKED_WITH_STATES = 100_000;

    /// Packing takes about half of this much heap for each operation. In a smaller heap, the page does without.
    private static final long HEAP_BYTES_PER_PACKED = 3_000;

    private static final int MAX_UNKNOWN = 4_000;

    /// Few enough that their bars do not cover the shades.
    private static final int SAMPLE_OF_UNKNOWN = 200;

    private static final int MAX_AROUND_EVIDENCE = 12_000;
    private static final int MAX_EVIDENCE = 20;
    private static final int MAX_EVIDENCE_OPERATIONS = 200;
    private static final int MAX_FACTS = 100;
    private static final int DENSITY_CELLS = 40_000;

    private static final List<Outcome> OUTCOMES =
            List.of(Outcome.OK, Outcome.FAILED, Outcome.UNKNOWN);

    private static final List<String> COLUMNS =
            List.of(
                    "index",
                    "line",
                    "lane",
                    "process",
                    "what",
                    "key",
                    "node",
                    "answerer",
                    "outcome",
                    "invoked",
                    "took",
                    "error",
                    "place",
                    "state");

    private final ReportedRun run;
    private final Guidance guidance;
    private final History history;
    private final Lanes lanes;
    private final Map<String, Integer> strings = new LinkedHashMap<>();

    /// The limits on the number of operations are divided by this, if their texts are long.
    private final int divisor;

    private PageData(ReportedRun run, Guidance guidance, int divisor) {
        this.guidance = guidance;
        this.divisor = divisor;
        this.run = run;
        this.history = run.history();
        this.lanes = Lanes.of(history, run.facts().map(RunFacts::clients).orElse(0));
        strings.put("", 0);
    }

    /// @param packed all operations, [compressed][HtmlPage#packed]; empty if `json` has them all, or if they do not fit
    record Content(String json, String packed) {}

    static Content of(ReportedRun run, Guidance guidance, Map<String, Object> sections) {
        try {
            for (int divisor = 1; ; divisor *= 4) {
                PageData data = new PageData(run, guidance, divisor);
                String json = JSON.writeValueAsString(data.all(sections));
                if (HtmlPage.bytesOf(json) <= MAX_BYTES || divisor > MAX_UNKNOWN) {
                    return data.addPackedOperations(json, sections);
                }
            }
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("what a section shows cannot be written as JSON", e);
        }
    }

    /// Adds all operations if they fit. For that, the page may open with fewer of them.
    private Content addPackedOperations(String json, Map<String, Object> sections)
            throws JsonProcessingException {
        String packed = new PageData(run, guidance, divisor).packedOperations();
        if (packed.isEmpty() || packed.length() + HtmlPage.bytesOf(json) <= MAX_BYTES) {
            return new Content(json, packed);
        }
        String smaller =
                JSON.writeValueAsString(new PageData(run, guidance, divisor * 8).all(sections));
        return packed.length() + HtmlPage.bytesOf(smaller) <= MAX_BYTES
                ? new Content(smaller, packed)
                : new Content(json, "");
    }

    private String packedOperations() throws JsonProcessingException {
        long maxPacked =
                Math.min(MAX_PACKED, Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_PACKED);
        if (history.size() <= MAX_OPERATIONS / divisor || history.size() > maxPacked) {
            return "";
        }
        BitSet all = new BitSet();
        all.set(0, history.size());
        Map<String, Object> json = new LinkedHashMap<>();
        operations(json, all, history.size() <= MAX_PACKED_WITH_STATES ? all : new BitSet());
        json.put("strings", strings.keySet());
        return HtmlPage.packed(JSON.writeValueAsString(json));
    }

    /// Where the charts begin: at the load, unless an operation, a fault, a failure or an incident came before it.
    private long beginNanos() {
        long begin =
                history.size() == 0
                        ? 0
                        : Math.min(run.data().timeline.load().fromNanos(), history.invokedNanos(0));
        boolean startMatters =
                run.data().timeline.strikes().stream()
                                .anyMatch(strike -> strike.fromNanos() < begin)
                        || run.data().timeline.failures().stream()
                                .anyMatch(failure -> failure.atNanos() < begin)
                        || run.data().disturbances.stream()
                                .anyMatch(disturbance -> disturbance.fromNanos() < begin);
        return startMatters ? 0 : Math.max(0, begin);
    }

    private record Section(String name, Object data) {}

    private Map<String, Object> all(Map<String, Object> sections) {
        BitSet chosen = chosen(run.judgement());
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("isRun", run.facts().isPresent());
        json.put("fullVerdict", run.data().locateFullVerdict());
        json.put("timed", history.timed());
        json.put("lateLogs", run.data().hasLateLogs());
        json.put("beginNanos", beginNanos());
        json.put("endNanos", history.endNanos());
        json.put("notes", notes());
        json.put("nextSteps", guidance.nextSteps());
        json.put("disturbances", run.data().disturbances);
        json.put("totals", totals(run.data().figures.all()));
        json.put("findings", run.judgement().findings().stream().map(this::shown).toList());
        json.put("lanes", lanes.labels());
        operations(json, chosen, chosen);
        json.put("density", chosen.cardinality() < history.size() ? density() : null);
        json.put("strikes", run.data().timeline.strikes());
        json.put("coveredStrikes", CoveredStrikes.findIds(run.data().timeline.struck()));
        json.put("steps", run.data().figures.steps());
        json.put("strings", strings.keySet());
        List<Section> named = new ArrayList<>();
        sections.forEach((name, data) -> named.add(new Section(name, data)));
        json.put("sections", named);
        return json;
    }

    private List<String> notes() {
        List<String> notes = new ArrayList<>(run.notes());
        run.facts().map(RunFacts::reservations).ifPresent(notes::addAll);
        notes.addAll(guidance.notes());
        return notes;
    }

    /// Latencies are null if no operation succeeded, or if the history has no times.
    private Map<String, Object> totals(Figures.Row all) {
        Map<String, Object> totals = new LinkedHashMap<>();
        totals.put("operations", all.total());
        totals.put("ok", all.count(Outcome.OK));
        totals.put("failed", all.count(Outcome.FAILED));
        totals.put("unknown", all.count(Outcome.UNKNOWN));
        FaultCounts faults = FaultCounts.of(history);
        totals.put("strikes", faults.countDue());
        totals.put("effective", faults.effective());
        totals.put("forProbes", faults.forProbes());
        totals.put("p50Nanos", history.timed() ? all.latency(50) : null);
        totals.put("p99Nanos", history.timed() ? all.latency(99) : null);
        return totals;
    }

    private Map<String, Object> shown(Finding finding) {
        List<Evidence> pieces = Findings.evidence(finding);
        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("check", finding.check());
        shown.put("state", Findings.label(finding));
        shown.put("sentence", finding.verdict().sentence());
        shown.put("moot", Findings.isMoot(finding, run.judgement()));
        shown.put(
                "evidence",
                Findings.sampleEvidence(finding, MAX_EVIDENCE).stream()
                        .map(piece -> shown(finding, piece))
                        .toList());
        shown.put("evidenceLeftOut", Math.max(0, pieces.size() - MAX_EVIDENCE));
        return shown;
    }

    private Map<String, Object> shown(Finding finding, Evidence piece) {
        List<Integer> operations = Findings.shown(history, finding, piece, MAX_EVIDENCE_OPERATIONS);
        int leftOut = Math.max(0, piece.operations().size() - operations.size());
        List<UnknownOutcome> unknown = Lists.first(piece.unknownOutcomes(), MAX_FACTS);
        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("kind", piece.kind());
        shown.put("rule", piece.rule());
        shown.put("title", Findings.title(finding, piece));
        // The first screen has the rows of the first piece.
        boolean hasTable =
                run.explanation().isPresent()
                        && piece.equals(FindingCard.evidence(run))
                        && RowTable.of(piece).isPresent();
        shown.put("sentence", hasTable ? FindingCard.sentence(finding, piece) : piece.sentence());
        shown.put("meaning", explainKind(piece));
        shown.put("operations", operations);
        // A cycle of transactions has steps, which say nothing without all of its operations.
        shown.put("steps", leftOut == 0 ? piece.steps() : List.of());
        shown.put("operationsLeftOut", leftOut);
        shown.put("writers", run.otherWriters(piece));
        shown.put("order", LongestOrder.of(history, finding, piece).orElse(null));
        // A cycle has arrows of its own, which need not follow the time.
        shown.put(
                "arrows",
                piece.steps().isEmpty() ? EvidenceGraph.arrows(history, operations) : List.of());
        shown.put("facts", Lists.first(piece.nodeFacts(), MAX_FACTS));
        shown.put(
                "factTimes",
                Lists.first(piece.nodeFacts(), MAX_FACTS).stream()
                        .map(run.data()::timeOf)
                        .toList());
        shown.put("unknownOutcomes", unknown.stream().map(UnknownOutcome::sentence).toList());
        shown.put("factsLeftOut", Math.max(0, piece.nodeFacts().size() - MAX_FACTS));
        return shown;
    }

    /// Explains the anomaly, unless the report of a run has a cause that says more. Such a cause knows nothing of transactions.
    private String explainKind(Evidence piece) {
        boolean isOfTransactions =
                piece.operations().stream()
                        .limit(1)
                        .map(history::operation)
                        .anyMatch(operation -> Transaction.of(operation).isPresent());
        return run.facts().isEmpty() || isOfTransactions
                ? AnomalyMeanings.explain(piece).orElse("")
                : "";
    }

    private int string(@Nullable String text) {
        return text == null ? 0 : strings.computeIfAbsent(text, t -> strings.size());
    }

    /// Adds the chosen operations as columns, which take less room than rows. The index, the line and the time of an invocation
    /// are differences to those of the operation before, which compress better.
    ///
    /// @param withStates those that get their place in the order of their key, and the state after them
    private void operations(Map<String, Object> json, BitSet chosen, BitSet withStates) {
        Map<String, List<Object>> columns = new LinkedHashMap<>();
        COLUMNS.forEach(column -> columns.put(column, new ArrayList<>()));
        States states = States.of(history, run.judgement(), withStates);
        int indexBefore = 0;
        int lineBefore = 0;
        long nanosBefore = 0;
        for (int i = chosen.nextSetBit(0); i >= 0; i = chosen.nextSetBit(i + 1)) {
            Operation o = history.operation(i);
            Optional<States.After> after = states.after(i);
            String answerer = history.answeringNode(i);
            long completedNanos = history.completedNanos(i);
            List<Object> row =
                    List.of(
                            i - indexBefore,
                            history.invocationLine(i) - lineBefore,
                            lanes.of(history.processId(i)),
                            string(run.data().caller(o.process())),
                            Descriptions.what(o),
                            encodeKeys(o),
                            string(o.node()),
                            string(Objects.equals(answerer, o.node()) ? null : answerer),
                            OUTCOMES.indexOf(o.outcome()),
                            o.invokedNanos() - nanosBefore,
                            completedNanos == Operation.NEVER
                                    ? -1 - (lanes.goesOn(i) - o.invokedNanos())
                                    : completedNanos - o.invokedNanos(),
                            string(o.error() == null ? null : Descriptions.firstLine(o.error())),
                            after.map(States.After::place).orElse(0),
                            string(after.map(States.After::state).orElse(null)));
            int column = 0;
            for (List<Object> values : columns.values()) {
                values.add(row.get(column++));
            }
            indexBefore = i;
            lineBefore = history.invocationLine(i);
            nanosBefore = o.invokedNanos();
        }
        json.put("operations", columns);
    }

    /// Returns the number of an operation's key or, for a transaction, a list with the numbers of its keys among the strings.
    private Object encodeKeys(Operation operation) {
        return Transaction.of(operation)
                .<Object>map(steps -> steps.listKeys().stream().map(this::string).toList())
                .orElseGet(() -> history.keyId(operation.index()));
    }

    private BitSet chosen(Judgement judgement) {
        BitSet chosen = new BitSet(history.size());
        if (history.size() <= MAX_OPERATIONS / divisor) {
            chosen.set(0, history.size());
            return chosen;
        }
        TreeSet<Integer> core = new TreeSet<>();
        for (Finding finding : judgement.findings()) {
            for (Evidence piece : Findings.sampleEvidence(finding, MAX_EVIDENCE)) {
                core.addAll(Findings.shown(history, finding, piece, MAX_EVIDENCE_OPERATIONS));
            }
        }
        int each = Math.max(5, MAX_AROUND_EVIDENCE / divisor / Math.max(1, core.size()) / 2);
        core.forEach(
                i -> chosen.set(Math.max(0, i - each), Math.min(history.size(), i + each + 1)));
        unknownOperations(history, MAX_UNKNOWN / divisor).forEach(chosen::set);
        return chosen;
    }

    /// All of them up to the limit. Beyond it, a sample of the whole run, so that its beginning does not look like an outage.
    static IntStream unknownOperations(History history, int limit) {
        int[] unknown =
                IntStream.range(0, history.size())
                        .filter(i -> history.outcome(i) == Outcome.UNKNOWN)
                        .toArray();
        int count = unknown.length <= limit ? unknown.length : Math.min(limit, SAMPLE_OF_UNKNOWN);
        return IntStream.range(0, count)
                .map(i -> unknown[(int) ((long) i * unknown.length / count)]);
    }

    /// The number of operations that began in each lane and time step.
    private record Density(long widthNanos, int most, List<int[]> lanes) {}

    private Density density() {
        int steps = Math.max(50, Math.min(600, DENSITY_CELLS / Math.max(1, lanes.labels().size())));
        long width = history.endNanos() / steps + 1;
        int[][] cells = new int[lanes.labels().size()][steps];
        int most = 1;
        for (int i = 0; i < history.size(); i++) {
            int step = (int) (Math.max(0, history.invokedNanos(i)) / width);
            most = Math.max(most, ++cells[lanes.of(history.processId(i))][step]);
        }
        return new Density(width, most, List.of(cells));
    }
}
