package dev.ordeal.applicationchecks.serial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.applicationchecks.serial.EpisodeLog.Reply;
import dev.ordeal.applicationchecks.serial.SerialCheck.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The sentences about two requests `a` and `b`. A test states what the read returns after each sequence of them.
@Tag("landing")
final class HeadlineTest {
    private static final List<String> SEQUENCES = List.of("", "a", "b", "ab", "ba", "aa");
    private static final Pattern SENTENCE =
            Pattern.compile(
                    ".*?, and (item/.*)\\. (?:One at a time|If both succeed one at a time|Without the fault), .*?(?:it is|it has|they are) (.*)");

    private final EpisodeLog log = new EpisodeLog();

    /// The sequences whose last request is refused.
    private Set<String> refusing = Set.of();

    private Request.Kind kindOfB = Request.Kind.CHANGE;

    private void read(Object body) {
        log.send("item", null, () -> new Reply(200, body));
    }

    private Optional<Anomaly> anomaly(Function<String, Object> serial, Runnable test) {
        for (String sequence : Stream.of(SEQUENCES, SEQUENCES).flatMap(List::stream).toList()) {
            log.begin();
            for (int i = 1; i <= sequence.length(); i++) {
                int status = refusing.contains(sequence.substring(0, i)) ? 409 : 200;
                log.send(sequence.substring(i - 1, i), null, () -> Reply.of(status));
            }
            log.end(Purpose.REFERENCE, false, () -> read(serial.apply(sequence)));
        }
        log.begin();
        test.run();
        SerialCheck check =
                EpisodeLog.check(
                        List.of(
                                new Request("a", 0, Request.Kind.CHANGE),
                                new Request("b", 0, kindOfB)),
                        List.of("item"),
                        null);
        return new SerialHistory(check, log.history())
                .results().getFirst().anomalies().stream().findFirst();
    }

    @Test
    void anEntryThatEachOrderRemovesIsNotCalledALostUpdateButKeepsItsId() {
        Anomaly anomaly =
                anomaly(
                                sequence -> sequence.contains("a") ? List.of() : List.of("group"),
                                race("b", 200, List.of("group")))
                        .orElseThrow();

        assertThat(anomaly.sentence()).startsWith("not deleted: in a + b");
        assertThat(anomaly.site().inWords()).isEqualTo("a + b: lost update in item");
    }

    @Test
    void aReadThatKeepsAnOldValueHasLostNoUpdate() {
        kindOfB = Request.Kind.READ;

        assertThat(
                        anomaly(
                                        sequence -> sequence.contains("a") ? "new" : "old",
                                        race("b", 200, "old"))
                                .orElseThrow()
                                .sentence())
                .startsWith("stale value: in a + b");
    }

    private Runnable race(String other, int status, Object body) {
        return () -> {
            log.send(
                    "a",
                    null,
                    () -> {
                        log.send(other, null, () -> Reply.of(200));
                        return Reply.of(status);
                    });
            log.end(Purpose.RACE, true, () -> read(body));
        };
    }

    private Runnable retry(Object body) {
        return () -> {
            log.send("a", null, () -> Reply.of(0));
            log.send("a", null, () -> Reply.of(200));
            log.end(Purpose.RETRY, true, () -> read(body));
        };
    }

    private static Map<String, Object> order(long id, int payments) {
        return Map.of("id", id, "payments", Collections.nCopies(payments, Map.of("cents", 10L)));
    }

    @Test
    void aDoublePaymentNamesItsOrderAndShowsItsRows() {
        refusing = Set.of("aa");
        Anomaly anomaly =
                anomaly(
                                sequence ->
                                        Map.of(
                                                "orders",
                                                List.of(
                                                        order(6, 1),
                                                        order(7, Math.min(1, sequence.length())))),
                                race("a", 200, Map.of("orders", List.of(order(6, 1), order(7, 2)))))
                        .orElseThrow();

        assertThat(anomaly.sentence())
                .isEqualTo(
                        "both accepted: in a + a, the same request was sent twice, both succeeded, and order 7 has 2 payments (item/orders/*/payments)."
                                + " One at a time, the second is refused, and none has more than 1");
        assertThat(Objects.requireNonNull(anomaly.contradiction()).elements())
                .containsExactly("{\"cents\":10}", "{\"cents\":10}");
        assertThat(anomaly.rows().getFirst().cells())
                .containsExactly(
                        "done and refused (HTTP 409)",
                        "done and refused (HTTP 409)",
                        "done and done");
        assertThat(anomaly.rows().getLast().cells())
                .containsExactly(
                        "lists of 1 and 1",
                        "lists of 1 and 1",
                        "lists of 1 and 2, with {cents: 10}");
    }

    @Test
    void aRetryThatMixesOneRequestWithTwoIsToldWithBothFields() {
        Function<String, Object> serial =
                sequence ->
                        Map.of(
                                "booked",
                                (long) sequence.length(),
                                "charged",
                                (long) sequence.length());

        assertThat(
                        anomaly(serial, retry(Map.of("booked", 1L, "charged", 2L)))
                                .orElseThrow()
                                .sentence())
                .isEqualTo(
                        "half done: after interrupted a, the retry succeeded, and item/booked is 1 and item/charged is 2."
                                + " Without the fault, they are 1 and 1, or 2 and 2");
    }

    @Test
    void aDeleteOfWhatIsInUseIsToldByItsAnswersIfItsDataIsThatOfAnOrder() {
        kindOfB = Request.Kind.DELETE;
        refusing = Set.of("ab", "ba");
        Function<String, Object> serial =
                sequence -> Map.of("room", sequence.isEmpty() ? "free" : sequence.substring(0, 1));

        assertThat(anomaly(serial, race("b", 200, Map.of("room", "b"))).orElseThrow().sentence())
                .endsWith("both requests succeeded. One at a time, the second is refused");
    }

    @Test
    void dataThatOnlyARefusalExplainsIsComparedWithTheOrderInWhichBothSucceed() {
        refusing = Set.of("ba");
        Function<String, Object> serial =
                sequence ->
                        Map.of(
                                "replies",
                                sequence.startsWith("a") ? 1L : 0L,
                                "archived",
                                sequence.contains("b"));

        assertThat(anomaly(serial, race("b", 200, serial.apply("b"))).orElseThrow().sentence())
                .endsWith(
                        "both requests succeeded, and item/replies is 0. If both succeed one at a time, it is 1");
    }

    @Test
    void aSingleRowThatShouldBeGoneIsNoDuplicate() {
        Function<String, Object> serial =
                sequence -> Map.of("replies", sequence.equals("a") ? List.of("hello") : List.of());

        assertThat(anomaly(serial, race("b", 200, serial.apply("a"))).orElseThrow().kind())
                .isNotEqualTo(Anomaly.Kind.DUPLICATE);
    }

    @Test
    void whatHappenedDiffersFromEverySerialResultThatIsQuoted() {
        int quoting = 0;
        for (int seed = 0; seed < 400; seed++) {
            Random random = new Random(new Random(seed).nextLong());
            HeadlineTest generated = new HeadlineTest();
            generated.kindOfB = random.nextBoolean() ? Request.Kind.CHANGE : Request.Kind.DELETE;
            generated.refusing =
                    Set.copyOf(
                            Stream.of("ab", "ba", "aa")
                                    .filter(any -> random.nextInt(3) == 0)
                                    .toList());
            Map<String, Object> serial = new HashMap<>();
            SEQUENCES.forEach(sequence -> serial.put(sequence, item(random)));
            Runnable test =
                    random.nextInt(3) == 0
                            ? generated.retry(item(random))
                            : generated.race(
                                    random.nextBoolean() ? "a" : "b",
                                    List.of(200, 200, 409, 500).get(random.nextInt(4)),
                                    item(random));
            Anomaly anomaly =
                    generated
                            .anomaly(sequence -> Objects.requireNonNull(serial.get(sequence)), test)
                            .orElse(null);
            Matcher parts = SENTENCE.matcher(anomaly == null ? "" : anomaly.sentence());
            if (anomaly != null && parts.matches()) {
                quoting++;
                String happened = parts.group(1).replaceAll("item/\\S+ (is|has) | entr(y|ies)", "");
                assertThat(parts.group(2).split(",? or ", -1))
                        .as("seed %s: %s", seed, anomaly.sentence())
                        .doesNotContain(happened);
                for (int column :
                        anomaly.sentence().contains("If both")
                                ? List.of(generated.refusing.contains("ab") ? 1 : 0)
                                : List.of(0, 1)) {
                    assertThat(anomaly.rows())
                            .as("seed %s", seed)
                            .anyMatch(row -> !row.cells().get(column).equals(row.cells().get(2)));
                }
            } else if (anomaly != null) {
                assertThat(anomaly.sentence())
                        .as("seed %s", seed)
                        .matches(".*(is refused|with this data|gets that error)");
            }
        }
        assertThat(quoting).isGreaterThan(200);
    }

    /// Few values, so that results often agree in some fields. The texts are long, and differ late.
    private static Object item(Random random) {
        Map<String, Object> item = new TreeMap<>();
        item.put("count", (long) random.nextInt(2));
        item.put("text", "x".repeat(250) + random.nextInt(2) + "y".repeat(250) + random.nextInt(2));
        List<Object> lists = new ArrayList<>();
        int first = 1 + random.nextInt(2);
        lists.add(Collections.nCopies(first, "z"));
        lists.add(Collections.nCopies(4 - first, "z"));
        item.put("lists", lists);
        return item;
    }
}
