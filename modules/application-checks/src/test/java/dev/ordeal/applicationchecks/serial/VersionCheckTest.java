package dev.ordeal.applicationchecks.serial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.applicationchecks.serial.VersionBatch.Stage;
import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.events.VersionChange;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.Result;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Histories of an application with one change and one read, whose batches have one fresh key, as in the plans up to format 8.
final class VersionCheckTest {
    private final HistoryInMemory log = new HistoryInMemory();
    private final Map<String, Stage> written = new LinkedHashMap<>();
    private long nanos;
    private int keys;
    private long paidRows;
    private boolean isUpgraded;

    private Function<String, Object> read = key -> Map.of("title", key);
    private IntPredicate failsInMixedBatch = number -> false;
    private boolean losesQueuedJob;
    private boolean retriesAtStop;
    private boolean canCount = true;

    private void request(String f, String key, Optional<Object> result) {
        log.invoke(++nanos, 0, f, key, new Result.Unknown(), "web", null, 0);
        result.ifPresentOrElse(
                value -> log.ok(++nanos, 0, f, key, new Result.Value(value), -1),
                () -> log.fail(++nanos, 0, f, key, "HTTP 500"));
    }

    private void batch(Stage stage, List<String> fresh, Runnable requests) {
        long from = ++nanos;
        requests.run();
        log.nemesis(
                new VersionBatch(
                                stage,
                                "in between",
                                fresh,
                                List.of("item"),
                                List.of(),
                                from,
                                ++nanos)
                        .event());
    }

    private void write(Stage stage, boolean succeeds) {
        String key = SerialKeys.key(keys++);
        batch(
                stage,
                List.of(key),
                () -> {
                    if (stage == Stage.STOP && retriesAtStop) {
                        request("buy", key, Optional.empty());
                    }
                    request("buy", key, succeeds ? Optional.of("ok") : Optional.empty());
                    if (succeeds) {
                        written.put(key, stage);
                        paidRows += stage == Stage.STOP && losesQueuedJob ? 0 : 1;
                        request("item", key, Optional.of(read.apply(key)));
                    }
                });
    }

    /// The first attempt always fails.
    private void count() {
        request(VersionCheck.COUNT_ROWS, SerialKeys.COMMON_KEY, Optional.empty());
        if (!canCount) {
            return;
        }
        request(
                VersionCheck.COUNT_ROWS,
                SerialKeys.COMMON_KEY,
                Optional.of(
                        Map.of(
                                "rows/orders/state = paid",
                                paidRows,
                                "rows/heartbeats",
                                nanos * nanos)));
    }

    private void references(Stage warmUp, Stage version, Stage reads) {
        write(warmUp, true);
        batch(Stage.COUNTS, List.of(), this::count);
        IntStream.range(0, VersionCheck.REFERENCES).forEach(number -> write(version, true));
        batch(
                reads,
                List.of(),
                () -> {
                    written.keySet()
                            .forEach(key -> request("item", key, Optional.of(read.apply(key))));
                    count();
                });
    }

    private Finding upgrade() {
        references(Stage.WARM_UP, Stage.OLD, Stage.OLD_READS);
        write(Stage.STOP, true);
        IntStream.range(0, 24)
                .forEach(number -> write(Stage.MIXED, !failsInMixedBatch.test(number)));
        isUpgraded = true;
        log.nemesis(new VersionChange(++nanos, List.of("db"), "new version", true).event());
        references(Stage.NEW_WARM_UP, Stage.NEW, Stage.NEW_READS);
        batch(Stage.END, List.of(), () -> {});
        return VersionCheck.judge(log.exactHistory(), null, true);
    }

    @Test
    void failuresThatEndAreDowntime() {
        failsInMixedBatch = number -> number < 12;

        assertThat(upgrade().verdict()).isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void oneFailingInstanceOfThreeIsFound() {
        failsInMixedBatch = number -> number % 3 == 0;

        assertThat(upgrade().verdict().sentence())
                .isEqualTo(
                        "buy works on both versions, but fails in between: HTTP 500, in 3 of the last 9 attempts");
    }

    @Test
    void aLostJobShowsInTheCounts() {
        losesQueuedJob = true;

        assertThat(upgrade().verdict().sentence())
                .contains("only 31 rows in orders where state = paid", "leave 32");
    }

    @Test
    void fieldsMayComeGoAndChangeWithTheVersion() {
        read =
                key ->
                        isUpgraded
                                ? Map.of("name", key, "api", 2, "at", nanos)
                                : Map.of("title", key, "api", 1, "at", nanos, "legacy", true);

        assertThat(upgrade().verdict()).isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void aRenamedFieldMustKeepItsValue() {
        read =
                key ->
                        isUpgraded
                                ? Map.of("name", written.get(key) == Stage.OLD ? "" : key)
                                : Map.of("title", key);

        assertThat(upgrade().verdict().sentence())
                .contains("no field has \"k700002\", which was in item/title");
    }

    @Test
    void aListOfAllKeysMustKeepTheOldOnes() {
        read =
                key ->
                        written.keySet().stream()
                                .filter(each -> !isUpgraded || written.get(each) != Stage.OLD)
                                .toList();

        assertThat(upgrade().verdict().sentence())
                .contains("by the old version, but on the new version the length of item is 0");
    }

    @Test
    void aListOfTheNewestKeysIsNotCompared() {
        read = key -> List.copyOf(written.keySet()).reversed().stream().limit(10).toList();

        Finding finding = upgrade();

        assertThat(finding.verdict()).isInstanceOf(Verdict.Valid.class);
        assertThat(finding.bounds())
                .map(Bound::sentence)
                .singleElement()
                .asString()
                .contains("item, which lists only some of the keys");
    }

    @Test
    void aRunThatEndsEarlyIsUndecided() {
        references(Stage.WARM_UP, Stage.OLD, Stage.OLD_READS);

        assertThat(VersionCheck.judge(log.exactHistory(), null, true).verdict())
                .isInstanceOf(Verdict.Undecided.class);
    }

    @Test
    void rowsThatCannotBeCountedMayHideALostJob() {
        losesQueuedJob = true;
        canCount = false;
        Verdict verdict = upgrade().verdict();
        assertThat(verdict).isInstanceOf(Verdict.Undecided.class);
        assertThat(verdict.sentence()).contains("could not be counted");
    }

    @Test
    void aValueIsComparedAlthoughANodesNameIsPartOfAWord() {
        read =
                key ->
                        Map.of(
                                "type",
                                isUpgraded && written.get(key) == Stage.OLD ? "other" : "feedback");
        assertThat(upgrade().verdict().sentence()).contains("item/type is \"other\"");
    }

    @Test
    void aValueThatNamesANodeMayChange() {
        read = key -> Map.of("by", written.get(key) == Stage.STOP ? "standby:5432" : "db:5432");
        assertThat(upgrade().verdict()).isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void whatARetryHasWrittenMustBeThere() {
        retriesAtStop = true;
        read =
                key ->
                        written.get(key) == Stage.STOP
                                ? Map.of("id", 1)
                                : Map.of("id", 1, "title", key);
        assertThat(upgrade().verdict().sentence())
                .contains("after a retry, but on the new version item/title is missing");
    }

    @Test
    void keysThatAreNotComparedAreCounted() {
        failsInMixedBatch = number -> number < 2;
        assertThat(upgrade().bounds())
                .map(Bound::sentence)
                .singleElement()
                .asString()
                .contains("the reads of 2 keys");
    }
}
