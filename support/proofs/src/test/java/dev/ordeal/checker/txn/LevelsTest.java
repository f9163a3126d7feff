package dev.ordeal.checker.txn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.txn.Definitions.Axiom;
import dev.ordeal.checker.txn.SerialOrders.Txn;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares the verdict on random histories with the definition of each level: nothing impossible passes, and nothing possible is
/// refused. `-Dordeal.nightly=true` tries more and longer histories.
@Tag("nightly")
final class LevelsTest {
    private static final boolean NIGHTLY = Boolean.getBoolean("ordeal.nightly");

    /// With these, the check of a level also decides histories without a read. A file without one is undecided.
    private static final Expectations OF_A_RUN = new Expectations(List.of(), 1, 0, Long.MAX_VALUE);

    @ParameterizedTest
    @CsvSource({
        "read-atomic,",
        "causal-cerone, TRANSITIVE",
        "prefix, PREFIX",
        "consistent-view, TRANSITIVE NO_CONFLICT",
        "parallel-snapshot-isolation, TRANSITIVE NO_CONFLICT",
        "snapshot-isolation, PREFIX NO_CONFLICT",
        "repeatable-read, TOTAL",
        "serializable, TOTAL",
        "strong-session-snapshot-isolation, PREFIX NO_CONFLICT SESSION",
        "strong-snapshot-isolation, PREFIX NO_CONFLICT REAL_TIME",
        "strong-session-serializable, TOTAL SESSION",
        "strict-serializable, TOTAL REAL_TIME",
    })
    void agreesWithTheAxioms(String level, String named) {
        Set<Axiom> axioms = EnumSet.noneOf(Axiom.class);
        for (String axiom : named == null ? new String[0] : named.split(" ", -1)) {
            axioms.add(Axiom.valueOf(axiom));
        }
        for (boolean lists : new boolean[] {false, true}) {
            int[] count = new int[2];
            for (int seed = 0; seed < (NIGHTLY ? 30_000 : 1_500); seed++) {
                List<Txn> history = random(new SplittableRandom(seed), lists);
                boolean allowed = Definitions.allow(history, axioms, lists);
                assertThat(isValid(history, level, lists))
                        .as("seed %d, %s: %s", seed, lists ? "lists" : "registers", history)
                        .isEqualTo(allowed);
                count[allowed ? 1 : 0]++;
            }
            assertThat(Math.min(count[0], count[1])).isGreaterThan(100);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"repeatable-read", "update-serializable"})
    void agreesWithTheGraphOfDependencies(String level) {
        int[] count = new int[2];
        for (int seed = 0; seed < (NIGHTLY ? 30_000 : 1_500); seed++) {
            List<Txn> history = random(new SplittableRandom(seed), false);
            boolean allowed = Definitions.allowGraph(history, level.startsWith("update"));
            assertThat(isValid(history, level, false))
                    .as("seed %d: %s", seed, history)
                    .isEqualTo(allowed);
            count[allowed ? 1 : 0]++;
        }
        assertThat(Math.min(count[0], count[1])).isGreaterThan(100);
    }

    private static boolean isValid(List<Txn> history, String level, boolean lists) {
        String check = level + (lists ? " list-append" : " rw-register");
        RunRecord run =
                new RunRecord(
                        SerialOrders.columns(history).history, List.of(), List.of(check), OF_A_RUN);
        Verdict verdict = new Judge().judge(run, Bounds.defaults()).findings().getLast().verdict();
        assertThat(verdict).isNotInstanceOf(Verdict.Undecided.class);
        return verdict instanceof Verdict.Valid;
    }

    /// A few transactions, each of which commits at one moment. Most reads show the newest value at some moment; some show an older one.
    private static List<Txn> random(SplittableRandom random, boolean lists) {
        int size = 2 + random.nextInt(NIGHTLY ? 5 : 4);
        int keys = 1 + random.nextInt(3);
        int oldPercent = 20 * random.nextInt(5);
        Map<Object, List<Object>> state = new HashMap<>();
        List<Txn> history = new ArrayList<>();
        long[] free = new long[3];
        long time = 0;
        for (int i = 0; i < size; i++) {
            Map<Object, Integer> snapshot = new HashMap<>();
            List<MicroOp> steps = new ArrayList<>();
            Outcome outcome =
                    i == 0 || random.nextInt(8) > 0
                            ? Outcome.OK
                            : random.nextInt(3) == 0 ? Outcome.FAILED : Outcome.UNKNOWN;
            Map<Object, List<Object>> own = new HashMap<>();
            for (int s = 0, n = 1 + random.nextInt(4); s < n; s++) {
                Object key = "xyz".charAt(random.nextInt(keys));
                List<Object> all = state.computeIfAbsent(key, k -> new ArrayList<>());
                if (random.nextInt(5) < 2) {
                    Object value = 1 + i * 10 + s;
                    own.computeIfAbsent(key, k -> new ArrayList<>()).add(value);
                    steps.add(
                            lists ? new MicroOp.Append(key, value) : new MicroOp.Write(key, value));
                } else if (outcome != Outcome.OK) {
                    steps.add(new MicroOp.Unseen(key));
                } else {
                    int length =
                            random.nextInt(100) < oldPercent
                                    ? Math.max(0, all.size() - random.nextInt(4))
                                    : snapshot.getOrDefault(key, all.size());
                    snapshot.put(key, length);
                    List<Object> seen = new ArrayList<>(all.subList(0, length));
                    if (random.nextInt(50) > 0) {
                        seen.addAll(own.getOrDefault(key, List.of()));
                    }
                    steps.add(
                            lists
                                    ? new MicroOp.ReadList(key, seen)
                                    : new MicroOp.ReadValue(
                                            key, seen.isEmpty() ? null : seen.getLast()));
                }
            }
            if (outcome != Outcome.FAILED || random.nextInt(4) == 0) {
                own.forEach((key, values) ->
                        state.computeIfAbsent(key, each -> new ArrayList<>()).addAll(values));
            }
            int process = random.nextInt(3);
            long invoked = Math.max(time, free[process]) + random.nextInt(6);
            long returned = invoked + random.nextInt(12);
            boolean ok = outcome == Outcome.OK;
            free[process] = ok ? returned + 1 : free[process];
            String name = ok ? "p" + process : "lost" + i;
            history.add(new Txn(name, steps, outcome, invoked, returned));
            time += random.nextInt(6);
        }
        history.sort(Comparator.comparingLong(Txn::invoked));
        return history;
    }
}
