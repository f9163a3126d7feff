package dev.ordeal.applicationchecks.serial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.applicationchecks.serial.VersionBatch.Stage;
import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.Responses;
import dev.ordeal.checker.history.Result;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Upgrades of a model of lists, each with its clean start. `create` gives a list a budget of 10, and `limit` sets it to 50. The new
/// version adds the column `cents`, which its migration fills while the old version still runs.
final class OldObjectsTest {
    private static final long SECOND = 1_000_000_000L;

    /// What a request finds.
    private record Visit(
            Map<String, Object> row,
            boolean isNewVersion,
            boolean wasUpgraded,
            boolean isMixed,
            long ageSeconds) {}

    private ToIntFunction<Visit> statusOfLimit = visit -> 200;
    private Consumer<Map<String, Object>> migration =
            row -> row.put("cents", 100 * (int) row.getOrDefault("budget", 0));

    /// Whether the database keeps `cents` up to date for the old version.
    private boolean hasTrigger = true;

    /// Null: the description has no read.
    private @Nullable Function<Visit, Object> read =
            visit -> Map.of("budget", visit.isNewVersion ? cents(visit) / 100 : budget(visit));

    private List<String> ignored = List.of();
    private long migrationSeconds;
    private boolean hasHiddenTable;

    private static int cents(Visit visit) {
        return (int) visit.row.getOrDefault("cents", 0);
    }

    private static int budget(Visit visit) {
        return (int) visit.row.getOrDefault("budget", 0);
    }

    /// One run, with batches of one key in the order of `VersionProbes`.
    private final class Run {
        private final HistoryInMemory log = new HistoryInMemory();
        private final Map<String, Map<String, Object>> rows = new LinkedHashMap<>();
        private final Map<String, Long> createdNanos = new HashMap<>();
        private final boolean upgrades;
        private boolean isNewVersion;
        private boolean isMigrated;
        private long nanos;

        Run(boolean upgrades) {
            this.upgrades = upgrades;
            isNewVersion = !upgrades;
            isMigrated = !upgrades;
        }

        History history() {
            references(Stage.WARM_UP, Stage.OLD, Stage.OLD_READS);
            String usedInBetween = create();
            String usedAtEnd = create();
            nanos += 30 * SECOND;
            if (upgrades) {
                rows.values().forEach(migration);
                nanos += migrationSeconds * SECOND;
            }
            isMigrated = true;
            for (int i = 0; i < 3; i++) {
                fresh(Stage.MIXED);
            }
            useOld(usedInBetween, "after the migration");
            isNewVersion = true;
            useOld(usedAtEnd, "after the whole upgrade");
            references(Stage.NEW_WARM_UP, Stage.NEW, Stage.NEW_READS);
            batch(Stage.END, "", List.of(), () -> {});
            return log.exactHistory();
        }

        private void references(Stage warmUp, Stage version, Stage reads) {
            fresh(warmUp);
            batch(Stage.COUNTS, "", List.of(), this::count);
            for (int i = 0; i < VersionCheck.REFERENCES; i++) {
                fresh(version);
            }
            batch(
                    reads,
                    "",
                    List.of(),
                    () -> {
                        rows.keySet().forEach(this::show);
                        count();
                    });
        }

        private void fresh(Stage stage) {
            batch(
                    stage,
                    "after the migration",
                    List.of(SerialKeys.key(rows.size())),
                    () -> limit(create()));
        }

        private void useOld(String key, String state) {
            boolean[] isDone = {false};
            for (int attempt = 0; attempt < 5 && !isDone[0]; attempt++) {
                batch(Stage.OLD_OBJECTS, state, List.of(key), () -> isDone[0] = limit(key));
            }
        }

        private String create() {
            String key = SerialKeys.key(rows.size());
            rows.put(key, new HashMap<>(isNewVersion ? Map.of("currency", "eur") : Map.of()));
            createdNanos.put(key, nanos);
            setBudget(key, 10);
            request("create", key, 200, "ok");
            return key;
        }

        private boolean limit(String key) {
            int status = statusOfLimit.applyAsInt(visit(key));
            request("limit", key, status, "ok");
            if (status == 200) {
                setBudget(key, 50);
                show(key);
            }
            return status == 200;
        }

        private void setBudget(String key, int budget) {
            visit(key).row.put("budget", budget);
            if (isNewVersion || (isMigrated && hasTrigger)) {
                visit(key).row.put("cents", 100 * budget);
            }
        }

        private void show(String key) {
            if (read != null) {
                request("show", key, 200, read.apply(visit(key)));
            }
        }

        private Visit visit(String key) {
            return new Visit(
                    rows.getOrDefault(key, Map.of()),
                    isNewVersion,
                    upgrades && isNewVersion,
                    isMigrated
                            && !isNewVersion
                            && nanos - createdNanos.getOrDefault(key, 0L) < SECOND,
                    (nanos - createdNanos.getOrDefault(key, 0L)) / SECOND);
        }

        private void count() {
            Map<String, Long> counts = new TreeMap<>(Map.of("rows/lists", (long) rows.size()));
            for (Map<String, Object> row : rows.values()) {
                row.forEach((column, value) -> {
                    if (value instanceof Integer) {
                        counts.merge("rows/lists/%s = %s".formatted(column, value), 1L, Long::sum);
                    }
                });
            }
            if (hasHiddenTable) {
                counts.put("rows/wallets" + VersionCheck.IS_HIDDEN, 1L);
            }
            request(VersionCheck.COUNT_ROWS, SerialKeys.COMMON_KEY, 200, counts);
        }

        private void request(String f, String key, int status, Object result) {
            log.invoke(++nanos, 0, f, key, new Result.Unknown(), "web", null, 0);
            log.responded(
                    ++nanos,
                    0,
                    new Responses(
                            status,
                            List.of(new Responses.Response(1, 1, status)),
                            status == 200 ? null : ErrorKind.ofStatus(status),
                            0,
                            "",
                            ""));
            if (status == 200) {
                log.ok(nanos, 0, f, key, new Result.Value(result), History.NO_VERSION);
            } else {
                log.fail(nanos, 0, f, key, "HTTP " + status);
            }
        }

        private void batch(Stage stage, String state, List<String> keys, Runnable requests) {
            long from = ++nanos;
            requests.run();
            log.nemesis(
                    new VersionBatch(stage, state, keys, List.of("show"), ignored, from, ++nanos)
                            .event());
        }
    }

    /// Adds the clean start only if the check asks for it, as the executors do.
    private Finding upgrade() {
        History history = new Run(true).history();
        Finding first = VersionCheck.judge(history, null, true);
        return first.isUndecidedBecause(UndecidedReason.NEEDS_CLEAN_START)
                ? VersionCheck.judge(history, new Run(false).history(), true)
                : first;
    }

    private String sentenceOf(Class<? extends Verdict> expected) {
        Verdict verdict = upgrade().verdict();
        assertThat(verdict).isInstanceOf(expected);
        return verdict.sentence();
    }

    private String boundOfValidUpgrade() {
        Finding finding = upgrade();
        assertThat(finding.verdict()).isInstanceOf(Verdict.Valid.class);
        return String.join("\n", finding.bounds().stream().map(Bound::sentence).toList());
    }

    @Test
    void anUpgradeThatChangesNoAnswerNeedsNoCleanStart() {
        Finding finding = VersionCheck.judge(new Run(true).history(), null, true);

        assertThat(finding.verdict()).isInstanceOf(Verdict.Valid.class);
        assertThat(finding.verdict().sentence())
                .contains("in 1 mixed state and on objects from before the deployment");
        assertThat(finding.bounds()).isEmpty();
    }

    @Test
    void aRequestMustWorkOnTheObjectsOfTheOldVersion() {
        statusOfLimit =
                visit -> visit.isNewVersion && !visit.row.containsKey("currency") ? 500 : 200;

        assertThat(sentenceOf(Verdict.Violated.class))
                .isEqualTo(
                        "limit works on each version alone, but fails on objects from before the deployment, after the whole upgrade: HTTP 500, in all 5 attempts");
    }

    @Test
    void aCleanStartThatDidNotFinishExcusesNothing() {
        statusOfLimit = visit -> visit.wasUpgraded ? 500 : 200;

        Finding finding = VersionCheck.judge(new Run(true).history(), Histories.empty(), true);

        assertThat(finding.isUndecidedBecause(UndecidedReason.OTHER)).isTrue();
        assertThat(finding.verdict().sentence())
                .contains("limit gets HTTP 500 after the upgrade", "did not finish");
    }

    @Test
    void aRequestMustWorkOnWhatTheOldVersionHasCached() {
        statusOfLimit = visit -> visit.wasUpgraded ? 500 : 200;

        assertThat(sentenceOf(Verdict.Violated.class))
                .contains("on a clean start of the new one, but fails after the upgrade");
    }

    @Test
    void theNewVersionMayDropARequest() {
        statusOfLimit = visit -> visit.isNewVersion ? 404 : 200;
        ignored = List.of("rows/lists/added/*/cents");

        assertThat(boundOfValidUpgrade())
                .contains("limit, which fails on a fresh key of the new version (HTTP 404)");
    }

    @Test
    void objectsMayExpire() {
        statusOfLimit = visit -> visit.ageSeconds > 20 ? 410 : 200;

        assertThat(boundOfValidUpgrade())
                .contains("where it also fails on the new version alone (HTTP 410)");
    }

    @Test
    void objectsThatExpireDuringASlowUpgradeAccuseNobody() {
        statusOfLimit = visit -> visit.ageSeconds > 60 ? 410 : 200;
        migrationSeconds = 60;

        assertThat(sentenceOf(Verdict.Undecided.class)).contains("may have expired");
    }

    @Test
    void anUpdateAfterTheBackfillMustNotBeLost() {
        hasTrigger = false;
        read =
                visit ->
                        Map.of(
                                "budget",
                                visit.isNewVersion && cents(visit) > 0
                                        ? cents(visit) / 100
                                        : budget(visit));

        assertThat(sentenceOf(Verdict.Violated.class))
                .contains(
                        "acknowledged after the migration, but on the new version show/budget is 10. On each version alone, it is 50");
    }

    @Test
    void aFieldOfTheNewVersionMustNotMissThatUpdateEither() {
        hasTrigger = false;
        read =
                visit ->
                        visit.isNewVersion
                                ? Map.of("cents", cents(visit))
                                : Map.of("budget", budget(visit));

        assertThat(sentenceOf(Verdict.Violated.class)).contains("show/cents is", "it is 5000");
    }

    @Test
    void aValueMayDependOnTheTimeBetweenTwoRequests() {
        statusOfLimit =
                visit -> {
                    visit.row.put("late", visit.ageSeconds > 20);
                    return 200;
                };
        read = visit -> Map.of("late", visit.row.getOrDefault("late", false));

        assertThat(boundOfValidUpgrade())
                .contains("show/late, which also varies on the new version alone");
    }

    @Test
    void freshKeysMustReadAsOnACleanStart() {
        read = visit -> Map.of("price", visit.wasUpgraded ? 700 : 7);

        assertThat(sentenceOf(Verdict.Violated.class))
                .contains(
                        "acknowledged after the upgrade, but on the new version show/price is 700");
    }

    @Test
    void theNewVersionMayChangeAValue() {
        read = visit -> Map.of("price", visit.isNewVersion ? 8 : 7);

        assertThat(boundOfValidUpgrade()).isEmpty();
    }

    @Test
    void oldObjectsMayLackANewField() {
        read =
                visit ->
                        Map.of(
                                "budget",
                                budget(visit),
                                "currency",
                                visit.row.getOrDefault("currency", List.of()));

        assertThat(boundOfValidUpgrade())
                .contains(
                        "show/currency, which is missing on objects of the old version, and \"eur\" on new ones");
    }

    @Test
    void aFieldThatReplacesAnotherWithoutItsDataIsUndecided() {
        migration = row -> {};
        read =
                visit ->
                        visit.isNewVersion
                                ? Map.of("cents", cents(visit))
                                : Map.of("budget", budget(visit));

        assertThat(sentenceOf(Verdict.Undecided.class))
                .contains(
                        "show/cents is 0 on objects of the old version, and 5000 on new ones",
                        "show/budget is gone");
    }

    @Test
    void withoutAReadANewColumnThatDiffersIsNamed() {
        read = null;
        assertThat(boundOfValidUpgrade()).isEmpty();

        hasTrigger = false;
        assertThat(sentenceOf(Verdict.Undecided.class))
                .contains("lists.cents", "ignore: [rows/lists/added/*/cents]");
    }

    @Test
    void rowsBehindAPolicyAreNotCountedAsKept() {
        hasHiddenTable = true;

        assertThat(sentenceOf(Verdict.Undecided.class))
                .contains("row-level security may hide rows of the table wallets");
    }

    @Test
    void aServerErrorOfTheNewVersionIsNoDroppedRequest() {
        statusOfLimit = visit -> visit.isNewVersion ? 500 : 200;
        ignored = List.of("rows/lists/added/*/cents");

        assertThat(sentenceOf(Verdict.Undecided.class))
                .contains(
                        "limit, which fails on a fresh key of the new version (HTTP 500), although it works on the old one");
    }

    /// The old version gives this status after the migration.
    @ParameterizedTest
    @CsvSource({"429, undecided", "404, violated"})
    void aRateLimitHidesNoRequestThatNeverWorks(int status, String verdict) {
        statusOfLimit = visit -> visit.isMixed ? status : 200;

        assertThat(upgrade().verdict().label()).isEqualTo(verdict);
    }
}
