package dev.ordeal.checker.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Damage;
import dev.ordeal.checker.Damage.Fate;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Severity;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.judge.Verification;
import dev.ordeal.checker.linear.Script;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Holds the classes and amounts of damage against a store that knows what it has lost, and which of its reads were stale.
final class DamageSurveyTest {
    private static final int SEEDS = Integer.getInteger("seeds", 40);
    private static final int KEYS = 3;
    private static final int OPERATIONS = 45;

    enum Type {
        REGISTER("linearizable register", "write"),
        SET("linearizable set", "add"),
        LIST("linearizable append-list", "append"),
        COUNTER("linearizable counter", "increment");

        final String check;
        final String change;

        Type(String check, String change) {
            this.check = check;
            this.change = change;
        }
    }

    /// Keeps the surviving changes of each key. Operations overlap with their neighbours, and some changes get no answer.
    private static final class Store {
        final Type type;
        final SplittableRandom random;
        final HistoryBuilder history = new HistoryBuilder();
        final List<List<Long>> changes = new ArrayList<>();
        final Map<Long, LongConsumer> events = new TreeMap<>();
        long clock;
        int lost;
        int staleReads;

        Store(Type type, long seed, double lossRate, double staleRate) {
            this.type = type;
            random = new SplittableRandom(seed);
            for (int key = 0; key < KEYS; key++) {
                changes.add(new ArrayList<>());
            }
            boolean hasTimeouts = type != Type.COUNTER;
            for (int i = 0; i < OPERATIONS; i++) {
                int key = random.nextInt(KEYS);
                if (random.nextBoolean()) {
                    change(
                            key,
                            random.nextDouble() < lossRate,
                            hasTimeouts && random.nextInt(10) == 0);
                } else {
                    read(key, random.nextDouble() < staleRate);
                }
            }
            clock += 1_000;
            events.put(
                    clock * 10,
                    now -> history.nemesis(new NemesisEvent.PhaseEntered(now, RunPhase.FINAL)));
            for (int key = 0; key < KEYS; key++) {
                read(key, false);
            }
            events.forEach((now, event) -> event.accept(now));
        }

        long drawEnd(long id) {
            return id * 10 + (random.nextBoolean() ? 5 : 13);
        }

        void change(int key, boolean isLost, boolean timesOut) {
            long id = ++clock;
            Long argument = type == Type.COUNTER ? 1L : id;
            events.put(id * 10, now -> history.invoke(now, id, type.change, "k" + key, argument));
            if (timesOut) {
                events.put(drawEnd(id), now -> history.unknown(now, id));
            } else {
                events.put(drawEnd(id), now -> history.ok(now, id));
                lost += isLost ? 1 : 0;
            }
            if (!isLost) {
                changes.get(key).add(id);
            }
        }

        void read(int key, boolean lags) {
            List<Long> all = changes.get(key);
            int visible = lags ? Math.max(0, all.size() - 1 - random.nextInt(2)) : all.size();
            staleReads += visible < all.size() ? 1 : 0;
            long id = ++clock;
            Object answer = show(all.subList(0, visible));
            events.put(id * 10, now -> history.invoke(now, id, "read", "k" + key));
            events.put(drawEnd(id), now -> history.returned(now, id, answer));
        }

        @Nullable Object show(List<Long> visible) {
            return switch (type) {
                case REGISTER -> visible.isEmpty() ? null : visible.getLast();
                case SET, LIST -> List.copyOf(visible);
                case COUNTER -> (long) visible.size();
            };
        }
    }

    /// Returns the evidence, after an independent search has confirmed each piece.
    private static List<Evidence> findEvidence(String check, History history) {
        RunRecord record = new RunRecord(history, List.of(), List.of(check), Expectations.none());
        Finding finding = new Judge().check(check, record, Bounds.defaults());
        if (!(finding.verdict() instanceof Verdict.Violated violated)) {
            return List.of();
        }
        assertThat(Verification.of(new Judgement(List.of(finding)), record, Bounds.defaults()))
                .allSatisfy(
                        result -> assertThat(result.objection()).as(violated.sentence()).isEmpty());
        return violated.evidence();
    }

    private static long count(List<Evidence> evidence, Fate fate) {
        return evidence.stream()
                .map(Evidence::damage)
                .filter(Objects::nonNull)
                .filter(damage -> damage.fate() == fate)
                .mapToLong(Damage::count)
                .sum();
    }

    private static Set<Severity> listClasses(Type type, List<Evidence> evidence) {
        return evidence.stream()
                .map(piece -> Severity.of(type.check, piece.kind()))
                .collect(Collectors.toSet());
    }

    @ParameterizedTest
    @EnumSource
    void staleReadsAreNeverCalledALoss(Type type) {
        int found = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            Store store = new Store(type, seed, 0, 0.2);
            List<Evidence> evidence = findEvidence(type.check, store.history.build());

            assertThat(listClasses(type, evidence))
                    .as("seed %s: %s", seed, evidence)
                    .isSubsetOf(
                            Severity.STALE_READ,
                            Severity.POSSIBLY_LOST_DATA,
                            Severity.WRONG_ANSWER);
            assertThat(count(evidence, Fate.SURVIVED)).isLessThanOrEqualTo(store.staleReads);
            assertThat(type == Type.REGISTER || count(evidence, Fate.UNKNOWN) == 0)
                    .as("seed %s: %s", seed, evidence)
                    .isTrue();
            found += count(evidence, Fate.SURVIVED) > 0 ? 1 : 0;
        }
        assertThat(found).isGreaterThan(SEEDS / 3);
    }

    @ParameterizedTest
    @EnumSource
    void lossesAreNeverCalledStaleReads(Type type) {
        for (int seed = 0; seed < SEEDS; seed++) {
            Store store = new Store(type, seed, 0.15, 0);
            List<Evidence> evidence = findEvidence(type.check, store.history.build());

            assertThat(listClasses(type, evidence))
                    .as("seed %s: %s", seed, evidence)
                    .doesNotContain(Severity.STALE_READ);
        }
    }

    /// An overwritten value leaves no trace, so only a register may hide a part of its losses.
    @ParameterizedTest
    @EnumSource
    void aLossLeadsAndIsCountedAmongStaleReads(Type type) {
        int found = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            Store store = new Store(type, seed, 0.15, 0.2);
            List<Evidence> evidence = findEvidence(type.check, store.history.build());

            long lost = count(evidence, Fate.LOST);
            assertThat(lost)
                    .as("seed %s: %s", seed, evidence)
                    .isBetween(type == Type.REGISTER ? 0L : store.lost, (long) store.lost);
            assertThat(count(evidence, Fate.SURVIVED))
                    .as("seed %s", seed)
                    .isLessThanOrEqualTo(store.staleReads);
            if (lost > 0) {
                found++;
                assertThat(evidence.getFirst().headline()).startsWith("lost ");
            }
        }
        assertThat(found).isGreaterThan(SEEDS / 5);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    register | p1 write x 1 0..1 ok; p2 read x 2..3 ok absent; p2 read x 4..5 ok 1                            | stale read
                    register | p1 write x 1 0..1 ok; p2 read x 2..3 ok absent; p1 write x 2 4..5 ok; p2 read x 6..7 ok 2      | data loss or stale read
                    register | p1 write x 1 0..1 ok; p1 write x 2 2..3 ok; p2 cas x 1 3 4..5 ok                               | lost write
                    register | p1 write x 1 0..1 ok; p2 read x 2..3 ok absent; p2 read x 4..5 ok 1; p2 read x 6..7 ok 9       | phantom read, stale read
                    register | p1 write x 1 0..1 ok; p1 write x 2 2..3 ok; p1 write x 1 4..5 ok; p2 read x 6..7 ok 2          | data loss or stale read
                    register | p1 write x 1 0..1 ok; p1 cas x 1 2 2..5 ok; p2 read x 3..4 ok absent; p2 read x 6..7 ok 2      | stale read
                    register | p1 write x 1 0..1 ok; p1 cas x 1 2 2..7 ok; p2 read x 3..4 ok absent; p2 read x 5..6 ok absent; p3 read x 8..9 ok 2 | stale read
                    register | p1 write x 1 0..9 ok; p2 read x 1..2 ok 1; p2 read x 3..4 ok absent; p1 write x 2 10..11 ok    | stale read
                    register | p1 write x 1 0.. unknown; p2 read x 1..2 ok 1; p2 read x 3..4 ok absent; p3 write x 2 5..6 ok  | data loss or stale read
                    register | p1 write x 1 0..1 ok; p1 cas x 1 2 2..3 mismatch; p1 write x 3 4..5 ok                         | data loss or stale read
                    register | p1 write x 1 0..1 ok; p1 cas x 1 2 2..3 mismatch; p1 write y 1 4..5 ok; p1 cas y 1 2 6..7 mismatch; p2 read y 8..9 ok 2 | aborted read
                    queue    | p1 enqueue q 1 0..1 ok; p1 enqueue q 2 2..3 ok; p1 enqueue q 3 4..5 ok; p2 dequeue q 6..7 ok 2; p2 dequeue q 8..9 ok 1; p2 dequeue q 10..11 ok absent | lost element, out of order
                    """)
    void eachClassOfAKeyHasEvidence(String model, String script, String kinds) {
        History history = Script.history(script.replace("; ", "\n"));

        assertThat(findEvidence("linearizable " + model, history))
                .map(Evidence::kind)
                .containsExactly(kinds.split(", "));
    }

    @Test
    void theHeadlineBeginsWithTheLossOfALaterKey() {
        History history =
                Script.history(
                        """
                        p1 add  a 1   0..1  ok
                        p2 read a     2..3  ok []
                        p2 read a     4..5  ok [1]
                        p1 add  b 2   6..7  ok
                        p1 add  b 3   8..9  ok
                        p2 read b    10..11 ok []
                        """);

        assertThat(Damage.formatHeadline(findEvidence("set", history)))
                .startsWith("lost 2 of 3 acknowledged elements; lost element of b: ")
                .endsWith("; also, 1 of 3 reads was stale");
    }
}
