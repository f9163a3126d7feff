package dev.ordeal.applicationchecks.declared;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.OwnEvent;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.checker.history.StrikeEffects;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compares `each` with brute force on flows of two steps, whose first may be sent twice, at servers that lose rows and reuse ids.
@Tag("landing")
class FlowChecksTest {
    private static final int HISTORIES = 1_500;

    private record Row(long id, String ref) {}

    /// @param ids those that the copies of the first step got
    /// @param status of the second step; 0: no response
    private record Flow(String ref, List<Long> ids, int status, boolean isAfterCrash) {
        Stream<Row> rows() {
            return ids.stream().distinct().map(id -> new Row(id, ref));
        }
    }

    /// @param createsAt the step that creates the row
    private record Run(int createsAt, List<Flow> flows, Set<Row> table) {
        static Run random(Random random, boolean isCorrect) {
            int createsAt = random.nextInt(1, 3);
            boolean losesRows = !isCorrect && random.nextInt(3) == 0;
            boolean forgetsAll = !isCorrect && random.nextInt(3) == 0;
            boolean ignoresCopies = isCorrect || random.nextInt(3) > 0;
            List<Flow> flows = new ArrayList<>();
            Set<Row> table = new HashSet<>();
            long nextId = 1;
            for (int value = 0; value < 5; value++) {
                boolean crashes = value > 0 && random.nextInt(4) == 0;
                if (crashes && forgetsAll) {
                    table.clear();
                    nextId = 1;
                }
                List<Long> ids = new ArrayList<>(List.of(nextId++));
                if (random.nextInt(3) == 0) {
                    ids.add(ignoresCopies ? ids.getFirst() : nextId++);
                }
                boolean isLost = losesRows && random.nextInt(3) == 0;
                int status = value == 0 ? 200 : List.of(200, 200, 409, 0).get(random.nextInt(4));
                Flow flow =
                        new Flow(
                                "v" + value,
                                ids,
                                isLost && createsAt == 1 && value > 0 ? 404 : status,
                                crashes);
                flows.add(flow);
                boolean isPaid = status == 200 || (status == 0 && random.nextBoolean());
                if (!isLost && (createsAt == 1 || isPaid)) {
                    flow.rows().limit(createsAt == 1 ? 2 : 1).forEach(table::add);
                }
            }
            return new Run(createsAt, flows, table);
        }

        /// Tries each subset of the flows as those whose second step took effect.
        boolean isExplained() {
            return IntStream.range(0, 1 << flows.size()).anyMatch(this::isExplainedBy);
        }

        private boolean isExplainedBy(int paid) {
            Set<Row> rows = new HashSet<>();
            for (int i = 0; i < flows.size(); i++) {
                Flow flow = flows.get(i);
                boolean isPaid = (paid >> i & 1) == 1;
                if (flow.status != 0 && flow.status != 404 && isPaid != (flow.status == 200)) {
                    return false;
                }
                if (createsAt == 1 && flow.rows().count() > 1) {
                    return false; // One operation has two acknowledged rows.
                }
                if (createsAt == 1 || isPaid) {
                    rows.add(flow.rows().findFirst().orElseThrow());
                }
            }
            return rows.equals(table);
        }

        Verdict judge(DeclaredCheck check) {
            History load = history(List.of());
            List<DeclaredCheck.Read> reads =
                    Stream.concat(
                                    check.reads(load).stream(),
                                    check.allReads(load).optional().stream())
                            .toList();
            return check.judge(history(reads), Duration.ZERO).verdict();
        }

        private History history(List<DeclaredCheck.Read> reads) {
            HistoryInMemory log = new HistoryInMemory();
            long time = 0;
            long process = 0;
            for (Flow flow : flows) {
                if (flow.isAfterCrash) {
                    NemesisEvent.FaultRef kill =
                            new NemesisEvent.FaultRef(1, "kill", "kill", "", "");
                    log.nemesis(
                            new NemesisEvent.FaultInjected(
                                    ++time,
                                    kill,
                                    StrikeEffects.of(StrikeEffect.KILLS),
                                    List.of("db"),
                                    List.of(),
                                    List.of()));
                }
                log.invoke(
                        ++time, ++process, "buy", "k1", new Result.Value(flow.ref), null, null, 0);
                log.nemesis(event(++time, process, flow));
                if (flow.status == 200) {
                    Result kept = new Result.Value(Map.of("order", flow.ids.getFirst()));
                    log.ok(++time, process, "buy", "k1", kept, -1);
                } else {
                    log.info(++time, process, "buy", "k1", "step 2");
                }
            }
            for (DeclaredCheck.Read read : reads) {
                log.invoke(
                        ++time, 0, read.f(), null, new Result.Value(read.values()), null, null, 0);
                List<Map<String, Object>> rows =
                        table.stream()
                                .filter(row ->
                                        read.values().get("order") instanceof Number id
                                                && id.longValue() == row.id)
                                .map(row -> Map.<String, Object>of("id", row.id, "ref", row.ref))
                                .toList();
                log.ok(++time, 0, read.f(), null, new Result.Value(rows), -1);
            }
            return log.exactHistory();
        }

        private static NemesisEvent event(long time, long process, Flow flow) {
            List<Map<String, Object>> requests = new ArrayList<>();
            for (long id : flow.ids) {
                requests.add(request(1, requests.size() + 1, "ok", 201, Map.of("order", id)));
            }
            String outcome = Map.of(200, "ok", 409, "refused").getOrDefault(flow.status, "unknown");
            requests.add(request(2, 1, outcome, flow.status, Map.of()));
            return OwnEvent.FLOW.at(
                    time, Map.of("process", process, "operation", "buy", "requests", requests));
        }

        private static Map<String, Object> request(
                int step, int copy, String outcome, int status, Map<String, Object> kept) {
            return Map.of(
                    "step", step, "copy", copy, "outcome", outcome, "status", status, "kept", kept);
        }

        /// Whether an operation that succeeded has no row, and no later one of those was given its id.
        boolean hasLostACompletedFlow() {
            Set<Long> ids = table.stream().map(Row::id).collect(Collectors.toSet());
            return flows.stream()
                    .anyMatch(flow -> flow.status == 200 && !ids.contains(flow.ids.getFirst()));
        }

        /// Two operations with one id are also what an upsert by their key does, unless a third has another id.
        boolean showsAReusedId() {
            List<Long> ids =
                    flows.stream()
                            .filter(flow -> flow.status == 200)
                            .map(flow -> flow.ids.getFirst())
                            .toList();
            long distinct = ids.stream().distinct().count();
            return 1 < distinct && distinct < ids.size();
        }
    }

    private static DeclaredCheck check(Promise promise, Map<String, String> where) {
        boolean reads = promise instanceof Each;
        return new DeclaredCheck(
                "mine",
                promise,
                new DeclaredCheck.Source(false, false, reads ? List.of("order") : List.of()),
                new TreeMap<>(where),
                true);
    }

    private static Stream<Run> runs(boolean areCorrect) {
        Random random = new Random(Integer.getInteger("ordeal.window", 0));
        return Stream.generate(() -> Run.random(random, areCorrect)).limit(HISTORIES);
    }

    @Test
    void aCompleteDescriptionGetsTheTrueVerdict() {
        List<Run> runs = runs(false).toList();
        for (Run run : runs) {
            DeclaredCheck check =
                    check(new Each("buy", run.createsAt, false), Map.of("/ref", "{value}"));
            assertThat(run.judge(check).label())
                    .as("%s", run)
                    .isEqualTo(run.isExplained() ? "valid" : "violated");
        }
        assertThat(runs.stream().filter(Run::isExplained).count())
                .isBetween(HISTORIES / 5L, HISTORIES * 4 / 5L);
    }

    @Test
    void theShortestDescriptionRaisesNoFalseAlarmAndPassesNoVisibleDamage() {
        Set<String> lines = new HashSet<>();
        runs(false)
                .forEach(run -> {
                    Verdict verdict = run.judge(check(new Each("buy", 0, false), Map.of()));
                    boolean hasTwoRows =
                            run.table.stream().map(Row::ref).distinct().count() < run.table.size();
                    boolean wasNotFound =
                            run.flows.stream()
                                    .anyMatch(flow ->
                                            flow.status == 404
                                                    && run.table.stream()
                                                            .noneMatch(row ->
                                                                    row.id == flow.ids.getFirst()));
                    if (run.isExplained()) {
                        assertThat(verdict.label()).as("%s", run).isNotEqualTo("violated");
                    } else if (hasTwoRows || run.hasLostACompletedFlow()) {
                        assertThat(verdict.label()).as("%s", run).isEqualTo("violated");
                    } else if (wasNotFound || run.showsAReusedId()) {
                        assertThat(verdict.label()).as("%s", run).isNotEqualTo("valid");
                    }
                    if (verdict instanceof Verdict.Undecided) {
                        lines.add(
                                verdict.sentence()
                                        .replaceAll(".*Add  (.*?)  to the check.*", "$1"));
                    }
                });
        assertThat(lines).contains("after_step: 1", "where: {/ref: \"{value}\"}");
    }

    @Test
    void aCorrectServerIsValidWhicheverStepCreatesTheRow() {
        runs(true)
                .forEach(run -> {
                    assertThat(run.judge(check(new Each("buy", 0, false), Map.of())).label())
                            .as("%s", run)
                            .isEqualTo("valid");
                    assertThat(
                                    run.judge(
                                                    check(
                                                            new Unique(List.of("/order"), "buy", 0),
                                                            Map.of()))
                                            .label())
                            .as("%s", run)
                            .isEqualTo("valid");
                });
    }

    @Test
    void uniqueSeesCopiesAndInterruptedFlows() {
        runs(false)
                .forEach(run -> {
                    boolean hasDuplicate =
                            run.flows.stream().anyMatch(flow -> flow.rows().count() > 1)
                                    || run.flows.stream()
                                                    .map(flow -> flow.ids.getFirst())
                                                    .distinct()
                                                    .count()
                                            < run.flows.size();
                    assertThat(
                                    run.judge(
                                                    check(
                                                            new Unique(List.of("/order"), "buy", 1),
                                                            Map.of()))
                                            .label())
                            .as("%s", run)
                            .isEqualTo(hasDuplicate ? "violated" : "valid");
                });
    }

    private static String ofIds(boolean hasFaults, long... ids) {
        List<Flow> flows = new ArrayList<>();
        Map<Long, Row> table = new TreeMap<>();
        for (long id : ids) {
            flows.add(new Flow("v" + flows.size(), List.of(id), 200, hasFaults));
            table.put(id, new Row(id, flows.getLast().ref));
        }
        return new Run(1, flows, Set.copyOf(table.values()))
                .judge(check(new Each("buy", 0, false), Map.of()))
                .label();
    }

    @Test
    void anUpsertRepeatsIdsWithoutAFaultOrForOneKey() {
        assertThat(ofIds(false, 1, 2, 1)).isEqualTo("valid");
        assertThat(ofIds(true, 7, 7, 7)).isEqualTo("valid");
        assertThat(ofIds(true, 1, 2, 1)).isEqualTo("undecided");
    }
}
