package dev.ordeal.applicationchecks.serial;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.ordeal.applicationchecks.serial.EpisodeLog.Reply;
import dev.ordeal.applicationchecks.serial.SerialCheck.Request;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.checker.history.History;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// One request that races with itself, or is retried. A test states what the read returns after none, one and two of them in turn.
final class SerialCheckTest {
    private final EpisodeLog log = new EpisodeLog();
    private final List<Object> charges = new ArrayList<>();

    /// The calls to the stub `token`.
    private final List<Object> tokens = new ArrayList<>();

    private Request.Kind kind = Request.Kind.CHANGE;
    private boolean waits;
    private List<String> stubs = List.of();
    private List<String> ignored = List.of();
    private Map<String, List<String>> accepted = Map.of();
    private int secondStatus = 200;
    private int rounds = 3;
    private IntFunction<Reply> serial = done -> count(done);
    private UnaryOperator<Reply> listed = UnaryOperator.identity();

    private static Reply count(long count) {
        return new Reply(200, Map.of("count", count));
    }

    private static Reply rows(int rows) {
        return new Reply(200, Map.of("rows", Collections.nCopies(rows, Map.of("name", "ann"))));
    }

    private void read(Reply reply) {
        log.send("item", null, () -> listed.apply(reply));
        stubs.forEach(route ->
                log.send(
                        SerialCheck.readOfStub(route),
                        null,
                        () ->
                                new Reply(
                                        200,
                                        List.copyOf(route.equals("token") ? tokens : charges))));
    }

    private void inTurn(Purpose purpose, int requests, Reply read) {
        log.begin();
        for (int i = 0; i < requests; i++) {
            int status = i == 0 ? 200 : secondStatus;
            if (status == 200) {
                charges.add(Map.of("order", log.key));
            }
            log.send("add", null, () -> Reply.of(status));
        }
        log.end(purpose, false, () -> read(read));
    }

    private void references() {
        for (int i = 0; i < 6; i++) {
            inTurn(Purpose.REFERENCE, i % 3, serial.apply(i % 3));
        }
    }

    private History history(Reply ofControl, Runnable test) {
        references();
        for (int i = 0; i < rounds; i++) {
            inTurn(Purpose.CONTROL, 2, ofControl);
            log.begin();
            test.run();
        }
        references();
        return log.history();
    }

    private Runnable race(int held, int overtaking, Reply read) {
        return race(Reply.of(held), overtaking, read);
    }

    private Runnable race(Reply held, int overtaking, Reply read) {
        return () -> {
            log.send(
                    "add",
                    null,
                    () -> {
                        log.send("add", null, () -> Reply.of(overtaking));
                        return held;
                    });
            log.end(Purpose.RACE, true, () -> read(read));
        };
    }

    private Runnable retry(Reply between, int status, Reply read) {
        return () -> {
            log.send("add", null, () -> Reply.of(0));
            read(between);
            log.send("add", null, () -> Reply.of(status));
            log.end(Purpose.RETRY, true, () -> read(read));
        };
    }

    private SerialCheck check() {
        return new SerialCheck(
                List.of(new Request("add", 0, kind)),
                List.of(),
                List.of("item"),
                stubs,
                false,
                false,
                waits,
                ignored,
                accepted,
                null);
    }

    private Finding judge(Runnable test) {
        return check().judge(history(serial.apply(2), test));
    }

    private Exposure exposure(String field) {
        return new SerialHistory(
                        check(), history(serial.apply(2), race(200, secondStatus, serial.apply(2))))
                .exposureOf(field)
                .orElseThrow();
    }

    /// Why a later version of the service could not show an anomaly of this one.
    private static Optional<String> lostBy(Exposure found, Consumer<SerialCheckTest> change) {
        SerialCheckTest later = new SerialCheckTest();
        change.accept(later);
        return found.lostIn(later.exposure(found.field()));
    }

    @Test
    void aWrongFieldCanOnlyShowAgainWhileTheReferencesShowAndChangeIt() {
        Exposure found = exposure("item/count");
        AtomicLong clock = new AtomicLong();

        assertThat(lostBy(found, later -> later.serial = done -> count(10L * done))).isEmpty();
        assertThat(lostBy(found, later -> later.serial = SerialCheckTest::rows).orElseThrow())
                .contains("no longer show item/count");
        assertThat(
                        lostBy(
                                        found,
                                        later ->
                                                later.serial =
                                                        done -> count(clock.incrementAndGet()))
                                .orElseThrow())
                .contains("differs between equal serial runs");
        assertThat(lostBy(found, later -> later.serial = done -> count(0)).orElseThrow())
                .contains("no longer change");
        assertThat(lostBy(found, later -> later.ignored = List.of("item/count")).orElseThrow())
                .contains("no longer compares");
        assertThat(
                        lostBy(
                                        found,
                                        later ->
                                                later.accepted =
                                                        Map.of("add + add", List.of("item")))
                                .orElseThrow())
                .contains("no longer compares");
    }

    @Test
    void aLimitCanOnlyBeExceededAgainWhileThePairReachesIt() {
        serial = done -> count(Math.min(1, done));
        Exposure ofRefusal =
                Exposure.ofSymptom("add + add (at the limit): both accepted in item/count");

        assertThat(lostBy(exposure("item/count"), later -> {}).orElseThrow())
                .contains("now changes item/count too");
        assertThat(lostBy(ofRefusal, later -> {}).orElseThrow())
                .contains("neither request is refused");
        assertThat(lostBy(ofRefusal, later -> later.secondStatus = 409)).isEmpty();
    }

    @Test
    void aListThatIsAlwaysEmptyStillCountsAsShown() {
        assertThat(
                        lostBy(
                                Exposure.ofSymptom("add + add: item/rows"),
                                later -> later.serial = done -> rows(0)))
                .isEmpty();
    }

    private PairResult result(Runnable test) {
        return new SerialHistory(check(), history(serial.apply(2), test)).results().getFirst();
    }

    private static void assertNotCompared(Finding finding, String why) {
        assertThat(finding.undecidedReason()).contains(UndecidedReason.NOTHING_TO_CHECK);
        assertThat(finding.verdict().sentence()).contains(why);
    }

    @Test
    void aLostUpdateIsNamedByItsPairAndField() {
        Anomaly anomaly = result(race(200, 200, count(1))).anomalies().getFirst();

        assertThat(anomaly.isConfirmed()).isTrue();
        assertThat(anomaly.sentence())
                .isEqualTo(
                        "lost update: in add + add, the same request was sent twice, both succeeded, and item/count is 1. One at a time, it is 2");
        assertThat(anomaly.rows())
                .containsExactly(new Anomaly.Row("item/count", List.of("2", "2", "1")));
        assertThat(anomaly.acceptingLine())
                .isEqualTo("accept: {add + add (identical): item/count}");
    }

    @Test
    void wrongAnswersWithAndWithoutWrongDataAreTwoAnomaliesWithOneFormerName() {
        secondStatus = 409;
        serial = done -> count(Math.min(done, 1));

        Finding finding =
                judge(() -> {
                    race(200, 200, count(1)).run();
                    log.begin();
                    race(200, 200, count(2)).run();
                });

        assertThat(Anomaly.allIn(new Judgement(List.of(finding))))
                .allMatch(anomaly -> anomaly.symptom().equals("add + add: answers"))
                .map(anomaly -> anomaly.site().inWords())
                .containsExactly(
                        "add + add (identical): both accepted in item/count",
                        "add + add (identical): both accepted in answers");
    }

    @ParameterizedTest
    @CsvSource({"add + add, 1", "add + add (identical), 1", "add + add (at the limit), 0"})
    void acceptingOneVariantHidesNoOther(String pair, int hidden) {
        accepted = Map.of(pair, List.of("item/count"));

        PairResult result = result(race(200, 200, count(1)));

        assertThat(result.accepted()).hasSize(hidden);
        assertThat(result.anomalies()).hasSize(1 - hidden);
    }

    @Test
    void furtherDamageOfAnAnomalyWithTheSameSiteIsNamed() {
        serial =
                done ->
                        new Reply(
                                200,
                                Map.of(
                                        "n",
                                        (long) done,
                                        "money",
                                        (long) done,
                                        "views",
                                        (long) done));

        PairResult result =
                result(() -> {
                    race(200, 200, new Reply(200, Map.of("n", 1L, "money", 2L, "views", 1L))).run();
                    log.begin();
                    race(200, 200, new Reply(200, Map.of("n", 1L, "money", 1L, "views", 2L))).run();
                });

        assertThat(result.notes()).singleElement().asString().endsWith("wrong too: item/money");
    }

    @Test
    void anAnomalyIsReadBackFromJson() {
        Anomaly anomaly = result(race(200, 200, count(1))).anomalies().getFirst();
        ObjectMapper json = new ObjectMapper();

        assertThat(json.convertValue(json.valueToTree(anomaly), Anomaly.class)).isEqualTo(anomaly);
    }

    @Test
    void aDuplicateIsNamedByItsListAndNotByWhatIsInside() {
        serial = done -> rows(Math.min(done, 1));

        Anomaly anomaly = result(race(200, 200, rows(2))).anomalies().getFirst();

        assertThat(anomaly.kind()).isEqualTo(Anomaly.Kind.DUPLICATE);
        assertThat(anomaly.rows()).map(Anomaly.Row::field).containsExactly("item/rows");
    }

    @Test
    void theShortestValueNamesAFinding() {
        IntFunction<Reply> page = n -> new Reply(200, Map.of("link", "/p/v" + n, "slug", "v" + n));
        serial = page;

        assertThat(result(race(200, 200, page.apply(1))).anomalies().getFirst().rows())
                .map(Anomaly.Row::field)
                .containsExactly("item/slug", "item/link");
    }

    @Test
    void valuesInTheWrongRowsAreAnAnomaly() {
        serial =
                done ->
                        new Reply(
                                200,
                                List.of(
                                        Map.of("id", "a", "n", (long) done),
                                        Map.of("id", "b", "n", 0L)));

        Reply swapped =
                new Reply(200, List.of(Map.of("id", "a", "n", 0L), Map.of("id", "b", "n", 2L)));

        assertThat(judge(race(200, 200, swapped)).verdict()).isInstanceOf(Verdict.Violated.class);
    }

    @Test
    void aRequestThatFailedNeedNotCountButItsErrorIsNoted() {
        PairResult result = result(race(503, 200, count(1)));

        assertThat(result.hasPassed()).isTrue();
        assertThat(result.notes()).singleElement().asString().contains("add got HTTP 503");
    }

    @Test
    void aServerErrorOfARaceIsAFindingThatOneLineAccepts() {
        Anomaly error = result(race(500, 200, count(1))).anomalies().getFirst();

        assertThat(error.isConfirmed()).isTrue();
        assertThat(error.damagesData()).isFalse();
        assertThat(error.site().inWords()).isEqualTo("add + add (identical): server error");
        assertThat(error.acceptingLine())
                .isEqualTo("accept: {add + add (identical): 'server errors'}");
        assertThat(lostBy(Exposure.ofSymptom(error.site().inWords()), later -> {})).isEmpty();

        SerialCheckTest accepting = new SerialCheckTest();
        accepting.accepted = Map.of("all", List.of("server errors"));
        assertThat(accepting.result(accepting.race(500, 200, count(1))).accepted()).hasSize(1);
    }

    @Test
    void wrongDataComesBeforeAServerError() {
        assertThat(result(race(500, 200, count(7))).anomalies())
                .map(Anomaly::field)
                .containsExactly("item/count");
    }

    @Test
    void anErrorAfterADeadlockIsANote() {
        log.hadAbort = true;

        PairResult result = result(race(500, 200, count(1)));

        assertThat(result.hasPassed()).isTrue();
        assertThat(result.notes())
                .singleElement()
                .asString()
                .endsWith(Excuse.ERROR_OF_HOLD.words());
    }

    @Test
    void anErrorThatASerialOrderHasIsNoFinding() {
        secondStatus = 500;

        assertThat(result(race(500, 200, count(1))).hasPassed()).isTrue();
    }

    @Test
    void aRequestThatGivesUpWaitingDuringTheHoldIsANote() {
        Runnable timesOut =
                () -> {
                    log.send(
                            "add",
                            null,
                            () -> {
                                log.send(
                                        "add",
                                        null,
                                        () -> {
                                            log.nanos += EpisodeLog.SECOND / 4;
                                            return Reply.of(500);
                                        });
                                log.lift();
                                return Reply.of(200);
                            });
                    log.end(Purpose.RACE, true, () -> read(count(1)));
                };

        assertThat(result(timesOut).hasPassed()).isTrue();
    }

    private static Reply numbered(String name, LongStream numbers) {
        return new Reply(200, numbers.mapToObj(number -> Map.of(name, number)).toList());
    }

    @ParameterizedTest
    @CsvSource({"0, violated", "1800000000, valid"})
    void numbersThatAreAlwaysDistinctMustStaySoUnlessTheyAreTimes(long first, String verdict) {
        AtomicLong last = new AtomicLong(first);
        serial = done -> numbered("n", LongStream.generate(last::incrementAndGet).limit(done));

        assertThat(
                        judge(
                                        race(
                                                200,
                                                200,
                                                numbered(
                                                        "n",
                                                        LongStream.of(first + 999, first + 999))))
                                .verdict()
                                .label())
                .isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"901, valid", "903, violated"})
    void anIdThatAlwaysRefersToARowMustStillDoSo(long current, String verdict) {
        AtomicLong last = new AtomicLong();
        serial =
                done ->
                        new Reply(
                                200,
                                done == 0
                                        ? Map.of()
                                        : Map.of(
                                                "ids",
                                                LongStream.generate(last::incrementAndGet)
                                                        .limit(done)
                                                        .boxed()
                                                        .toList(),
                                                "current",
                                                last.get()));

        assertThat(
                        judge(
                                        race(
                                                200,
                                                200,
                                                new Reply(
                                                        200,
                                                        Map.of(
                                                                "ids",
                                                                List.of(901L, 902L),
                                                                "current",
                                                                current))))
                                .verdict()
                                .label())
                .isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"2, valid", "1, violated"})
    void aNumberThatAllKeysShareIsComparedByItsChange(long change, String verdict) {
        AtomicLong total = new AtomicLong();
        listed =
                reply ->
                        count(
                                total.addAndGet(
                                        new ObjectMapper()
                                                .valueToTree(reply.body())
                                                .path("count")
                                                .asLong()));
        inTurn(Purpose.WARM_UP, 0, count(0));

        assertThat(judge(race(200, 200, count(change))).verdict().label()).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({
        "id, 1, 3, valid",
        "id, 1, 1, violated",
        "id, 0, 1, violated",
        "amount, 1, 3, violated"
    })
    void onlyTheNumbersOfRowsMayHaveAGap(String name, long one, long other, String verdict) {
        serial = done -> numbered(name, LongStream.rangeClosed(1, done));

        assertThat(
                        judge(race(200, 200, numbered(name, LongStream.of(one, other))))
                                .verdict()
                                .label())
                .isEqualTo(verdict);
    }

    /// A complete request counts 10. The fault leaves `interrupted`, and the late retry `later`.
    @ParameterizedTest
    @CsvSource({
        "5, 10, valid",
        "0, 10, valid",
        "5, 5, violated",
        "5, 15, violated",
        "5, 0, undecided",
        "0, 0, undecided",
        "0, 5, undecided"
    })
    void aRetryThatWasToldToWaitPassesOnlyIfALaterOneCompletesTheWork(
            long interrupted, long later, String verdict) {
        serial = done -> count(10L * done);
        List<String> keys = new ArrayList<>();
        history(
                serial.apply(2),
                () -> {
                    keys.add(log.key);
                    retry(count(interrupted), 429, count(interrupted)).run();
                });
        for (String key : keys) {
            log.begin(key);
            log.send("add", null, () -> Reply.of(200));
            log.end(Purpose.LATE_RETRY, false, () -> read(count(later)));
        }

        assertThat(check().judge(log.history()).verdict().label()).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({
        "FAULT, 200, 0, lost update: after interrupted add",
        "FAULT, 200, 1, 1 of 1 pairs",
        "FAULT, 500, 0, 1 of 1 pairs",
        "WITH_JOB, 200, 2, wrong state: in add + background job",
        "WITH_JOB, 500, 0, server error: in add + background job",
        "WITH_JOB, 409, 0, 1 of 1 pairs",
        "WITH_JOB, 409, 5, wrong state",
        "STORE_CRASH, 200, 0, lost data",
        "REPEAT, 200, 2, duplicate: after repeated add",
        "REPEAT, 200, 1, 1 of 1 pairs"
    })
    void anAcknowledgedRequestCountsExactlyOnce(
            Purpose purpose, int status, long count, String sentence) {
        references();
        for (int i = 0; i < rounds; i++) {
            inTurn(Purpose.CONTROL, 1, count(1));
            log.begin();
            for (int copy = 0; copy < (purpose == Purpose.REPEAT ? 2 : 1); copy++) {
                log.send("add", null, () -> Reply.of(status));
            }
            log.end(purpose, purpose != Purpose.REPEAT, () -> read(count(count)));
        }
        references();

        assertThat(check().judge(log.history()).verdict().sentence()).startsWith(sentence);
    }

    @ParameterizedTest
    @CsvSource({
        "error, conflict, valid",
        "ok, false, valid",
        "error, '', violated",
        "error, false, violated"
    })
    void aRequestWhoseBodyReportsAnErrorNeedNotCount(String member, String value, String verdict) {
        Reply held = new Reply(200, Map.of(member, value.equals("false") ? false : value));

        assertThat(judge(race(held, 200, count(1))).verdict().label()).isEqualTo(verdict);
    }

    @Test
    void theObjectsOfOtherKeysAreLeftOutOfAMapByIds() {
        Map<String, Object> byId = new TreeMap<>();
        listed =
                reply -> {
                    byId.put("id" + byId.size(), Map.of("of", log.key, "data", reply.body()));
                    return new Reply(200, Map.copyOf(byId));
                };

        assertThat(judge(race(200, 200, count(1))).verdict().sentence())
                .contains("item/{id}/data/count is 1");
    }

    @Test
    void theMicrosecondsOfATimeNameNoKey() {
        assertThat(SerialKeys.allIn("08:00:19.700012Z k700003 v1.70000401"))
                .containsExactly("k700003", "k700004");
    }

    @Test
    void aRaceInWhichBothFailPassesNothing() {
        assertNotCompared(judge(race(401, 401, count(0))), "neither request succeeded");
    }

    @Test
    void twoSuccessesAreAViolationIfEachOrderRefusesOne() {
        secondStatus = 409;
        serial = done -> count(Math.min(done, 1));

        assertThat(judge(race(200, 200, count(1))).verdict().sentence())
                .startsWith("both accepted");
    }

    @Test
    void twoDeletesMayBothSucceed() {
        kind = Request.Kind.DELETE;
        secondStatus = 404;
        serial = done -> done == 0 ? count(0) : Reply.of(404);

        assertThat(judge(race(200, 200, Reply.of(404))).verdict())
                .isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void aReadThatFailsOnlyAfterTheRaceIsAViolation() {
        assertThat(judge(race(200, 200, Reply.of(500))).verdict().sentence())
                .contains("item is HTTP 500");
    }

    @Test
    void aReadWithoutAnAnswerPassesNothing() {
        assertNotCompared(judge(race(200, 200, Reply.of(504))), "the read item got no answer");
    }

    @Test
    void oneEpisodeConfirmsNothing() {
        rounds = 1;

        assertThat(judge(race(200, 200, count(1))).undecidedReason())
                .contains(UndecidedReason.UNCONFIRMED);
    }

    @Test
    void readsBeforeLateWorkConfirmNothing() {
        waits = true;

        assertThat(judge(race(200, 200, count(1))).undecidedReason())
                .contains(UndecidedReason.UNCONFIRMED);
    }

    @Test
    void aPairThatFailsItsControlIsNotAccused() {
        assertNotCompared(
                check().judge(history(count(7), race(200, 200, count(1)))),
                "a delay alone changes all");
    }

    @Test
    void aFieldThatOnlyAHoldChangesHidesNoOther() {
        BiFunction<Long, Long, Reply> timed =
                (count, millis) -> new Reply(200, Map.of("count", count, "millis", millis));
        serial = done -> timed.apply((long) done, 0L);

        assertThat(
                        Anomaly.allIn(
                                new Judgement(
                                        List.of(
                                                check().judge(
                                                                history(
                                                                        timed.apply(2L, 500L),
                                                                        race(
                                                                                200,
                                                                                200,
                                                                                timed.apply(
                                                                                        1L,
                                                                                        9L))))))))
                .flatMap(Anomaly::rows)
                .map(Anomaly.Row::field)
                .containsExactly("item/count");
    }

    @Test
    void anOperationThatNoReadSeesDoesNotPass() {
        serial = done -> count(0);

        assertNotCompared(judge(race(200, 200, count(0))), "no read shows an effect of add");
    }

    @Test
    void anIgnoredFieldShowsNoEffect() {
        ignored = List.of("*/count");

        assertNotCompared(judge(race(200, 200, count(1))), "no read shows an effect of add");
    }

    @Test
    void aListOfRandomLengthKeepsThePairFromPassing() {
        serial =
                done ->
                        new Reply(
                                200,
                                Map.of(
                                        "count",
                                        (long) done,
                                        "log",
                                        Collections.nCopies(charges.size(), "x")));

        assertNotCompared(judge(race(200, 200, count(2))), "the length of item/log differs");
    }

    @Test
    void aMissedHoldPassesNothing() {
        Runnable missed =
                () -> {
                    log.send("add", null, () -> Reply.of(200));
                    log.send("add", null, () -> Reply.of(200));
                    log.end(Purpose.RACE, false, () -> read(count(2)));
                };

        assertNotCompared(judge(missed), "no fault took effect");
    }

    @Test
    void anAcceptedFindingPassesWithANote() {
        accepted = Map.of("add + add", List.of("item/count"));

        PairResult result = result(race(200, 200, count(1)));

        assertThat(result.hasPassed()).isTrue();
        assertThat(result.accepted())
                .map(Anomaly::symptom)
                .containsExactly("add + add: item/count");
    }

    @Test
    void anAcceptedFindingHidesNoOtherField() {
        accepted = Map.of("add + add", List.of("item/count"));

        Reply worse = new Reply(200, Map.of("count", 1L, "state", "broken"));

        assertThat(result(race(200, 200, worse)).anomalies())
                .map(Anomaly::field)
                .containsExactly("item/state");
    }

    @Test
    void whatARetryCompletesIsANote() {
        serial = done -> count(10L * done);

        PairResult result = result(retry(count(5), 200, count(10)));

        assertThat(result.hasPassed()).isTrue();
        assertThat(result.notes())
                .containsExactly("interrupted add: it is half done until it is retried");
    }

    @Test
    void whatStaysHalfDoneIsAViolation() {
        serial = done -> count(10L * done);

        assertThat(judge(retry(count(5), 409, count(5))).verdict().sentence())
                .isEqualTo(
                        "half done: after interrupted add, the retry was refused, and item/count is 5. Without the fault, it is 10 or 20");
    }

    @Test
    void aRetryThatIsRefusedWithNothingDoneDoesNotPass() {
        assertNotCompared(judge(retry(count(0), 409, count(0))), "the retry got HTTP 409");
    }

    @ParameterizedTest
    @CsvSource({"0, false", "2, true"})
    void afterAFaultOnlyADuplicateAtAStubIsConfirmedWithinMinutes(int times, boolean isConfirmed) {
        waits = true;
        stubs = List.of("charges");
        secondStatus = 409;
        serial = done -> count(Math.min(done, 1));
        Runnable charging =
                () -> {
                    charges.addAll(Collections.nCopies(times, Map.of("order", log.key)));
                    retry(count(1), 409, count(1)).run();
                    log.nanos += 120 * EpisodeLog.SECOND;
                    log.begin(log.key);
                    log.end(Purpose.LATE_READS, false, () -> read(count(1)));
                };

        assertThat(result(charging).anomalies())
                .map(Anomaly::isConfirmed)
                .containsExactly(isConfirmed);
    }

    /// One acknowledged request with a fault, which leaves so many effects at the stub.
    private PairResult afterFault(int effects, Reply read) {
        references();
        for (int i = 0; i < rounds; i++) {
            inTurn(Purpose.CONTROL, 1, serial.apply(1));
            log.begin();
            charges.addAll(Collections.nCopies(effects, Map.of("order", log.key)));
            log.send("add", null, () -> Reply.of(200));
            log.end(Purpose.FAULT, true, () -> read(read));
        }
        references();
        return new SerialHistory(check(), log.history()).results().getFirst();
    }

    @Test
    void aMissingEffectRanksBelowWrongDataAndKeepsItsSite() {
        stubs = List.of("mails");
        Anomaly missing = afterFault(0, count(1)).anomalies().getFirst();
        SerialCheckTest other = new SerialCheckTest();
        Anomaly wrong = other.afterFault(1, count(5)).anomalies().getFirst();

        assertThat(missing.sentence()).startsWith("missing outside effect: after interrupted add");
        assertThat(missing.site().inWords())
                .isEqualTo("interrupted add: lost update in outside/mails");
        assertThat(missing.acceptingLine())
                .isEqualTo("accept: {interrupted add: missing outside/mails}");
        assertThat(List.of(wrong, missing)).isSortedAccordingTo(Anomaly.GRAVEST_FIRST);
    }

    @Test
    void aRetryThatLacksOneOfTwoEffectsAcceptsNoOtherField() {
        stubs = List.of("mails");
        Runnable mailsOnce =
                () -> {
                    charges.add(Map.of("order", log.key));
                    retry(count(1), 200, count(2)).run();
                };

        assertThat(result(mailsOnce).anomalies())
                .map(Anomaly::acceptingLine)
                .containsExactly("accept: {interrupted add: missing outside/mails}");
    }

    @ParameterizedTest
    @CsvSource({"0, 1, ''", "2, 1, outside/mails", "0, 0, item/count"})
    void acceptingAMissingEffectExcusesNothingElse(int effects, long count, String wrong) {
        stubs = List.of("mails");
        accepted = Map.of("interrupted add", List.of("missing outside/mails"));

        assertThat(afterFault(effects, count(count)).anomalies())
                .map(Anomaly::field)
                .containsExactlyElementsOf(wrong.isEmpty() ? List.of() : List.of(wrong));
    }

    @ParameterizedTest
    @CsvSource({
        "job, state, 2, 1, true",
        "mail, next_attempt_at, 2, 1, true",
        "quiz, state, 2, 1, false",
        "job, state, 0, 1, false",
        "job, state, 2, 2, false"
    })
    void onlyTheGrownCountOfAJobsAttemptsIsExcused(
            String owner, String column, long attempts, long count, boolean passes) {
        BiFunction<Long, Long, Reply> read =
                (tried, done) ->
                        new Reply(
                                200,
                                Map.of(
                                        "count",
                                        done,
                                        owner,
                                        Map.of("attempts", tried, column, "x")));
        serial = done -> read.apply((long) done, (long) done);

        assertThat(afterFault(1, read.apply(attempts, count)).hasPassed()).isEqualTo(passes);
    }

    @ParameterizedTest
    @CsvSource({"output, 2, true", "output, 1, false", "total, 2, false"})
    void theOutputOfAJobMayDifferOnlyIfItRanAgain(String column, long attempts, boolean passes) {
        BiFunction<Long, Long, Reply> read =
                (tried, value) ->
                        new Reply(200, Map.of("job", Map.of("attempts", tried, column, value)));
        serial = done -> read.apply((long) done, (long) done);

        assertThat(afterFault(1, read.apply(attempts, 7L)).hasPassed()).isEqualTo(passes);
    }

    @Test
    void aLateEffectAtAStubBelongsToTheKeyThatItNames() {
        stubs = List.of("charges");
        secondStatus = 409;
        serial = done -> count(Math.min(done, 1));
        Runnable chargesAgainLater =
                () -> {
                    charges.add(Map.of("order", log.key));
                    retry(count(1), 409, count(1)).run();
                    charges.add(Map.of("order", log.key));
                };

        assertThat(judge(chargesAgainLater).verdict().sentence())
                .containsSubsequence("duplicate: after interrupted add", "outside/charges");
    }

    @Test
    void theEffectsAtAStubAreCompared() {
        stubs = List.of("charges");
        secondStatus = 409;
        serial = done -> count(Math.min(done, 1));
        Runnable chargesTwice =
                () -> {
                    charges.addAll(Collections.nCopies(2, Map.of("order", log.key)));
                    retry(count(1), 409, count(1)).run();
                };

        assertThat(judge(chargesTwice).verdict().sentence())
                .isEqualTo(
                        "duplicate: after interrupted add, the retry was refused, and outside/charges has 2 entries. Without the fault, it has 1");
    }

    @ParameterizedTest
    @CsvSource({"1, true", "3, false"})
    void aLateJobHidesNoDuplicate(int rows, boolean passes) {
        serial = SerialCheckTest::rows;
        inTurn(Purpose.JOB_ORDER, 2, rows(rows));

        PairResult result = result(race(200, 200, rows(rows)));

        assertThat(result.hasPassed()).isEqualTo(passes);
        assertThat(result.notes().toString().contains(Excuse.LATE_JOB.words())).isEqualTo(passes);
    }

    @ParameterizedTest
    @CsvSource({"1, true", "2, false"})
    void aCallOfTheStartHidesNoSecondEffect(int effects, boolean passes) {
        stubs = List.of("token", "mails");
        tokens.add(Map.of("grant", "first"));
        inTurn(Purpose.WARM_UP, 0, count(0));
        references();
        for (int i = 0; i < rounds; i++) {
            inTurn(Purpose.CONTROL, 1, count(1));
            log.begin();
            tokens.add(Map.of("grant", "again"));
            charges.addAll(Collections.nCopies(effects, Map.of("order", log.key)));
            log.send("add", null, () -> Reply.of(200));
            log.end(Purpose.FAULT, true, () -> read(count(1)));
        }
        references();

        PairResult result = new SerialHistory(check(), log.history()).results().getFirst();

        assertThat(result.hasPassed()).isEqualTo(passes);
        assertThat(result.notes())
                .contains(
                        "interrupted add: outside/token was not compared, because a start alone calls it");
    }

    @Test
    void anAbortedTransactionHidesNoWrongData() {
        log.hadAbort = true;

        assertThat(result(race(500, 200, count(7))).anomalies())
                .map(Anomaly::field)
                .containsExactly("item/count");
    }
}
