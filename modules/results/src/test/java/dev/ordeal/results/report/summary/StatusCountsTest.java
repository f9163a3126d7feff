package dev.ordeal.results.report.summary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.applicationchecks.declared.DeclaredCheck;
import dev.ordeal.applicationchecks.declared.NoErrors;
import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.FaultRef;
import dev.ordeal.checker.history.Responses;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.checker.history.StrikeEffects;
import dev.ordeal.checker.sufficiency.Assumptions;
import dev.ordeal.results.record.RecordedLogs;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.results.report.advice.UncheckedErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The statuses, the unchecked errors and the check `no_errors` of a run whose one fault lasts from second 10 to 12.
final class StatusCountsTest {
    private static final long SECOND = 1_000_000_000L;
    private static final FaultRef KILL = new FaultRef(0, "kill", "kill one", "", "");

    @TempDir private Path directory;
    private final HistoryInMemory log = new HistoryInMemory();
    private int process;

    private void enterLoad() {
        log.nemesis(new NemesisEvent.PhaseEntered(SECOND, RunPhase.LOAD));
    }

    private void fault() {
        log.nemesis(
                new NemesisEvent.FaultInjected(
                        10 * SECOND,
                        KILL,
                        StrikeEffects.of(StrikeEffect.KILLS),
                        List.of("db"),
                        List.of(),
                        List.of()));
        log.nemesis(new NemesisEvent.FaultLifted(12 * SECOND, KILL, List.of("db")));
    }

    private void begin(int second) {
        log.invoke(second * SECOND, ++process, "buy", "k1", new Result.Unknown(), "api", null, 0);
    }

    /// The last step decides, and 409 is listed as refused.
    private void end(int second, int... steps) {
        int status = steps[steps.length - 1];
        boolean isError = status != 200 && status != 409;
        List<Responses.Response> all =
                IntStream.range(0, steps.length)
                        .mapToObj(i -> new Responses.Response(i + 1, 1, steps[i]))
                        .toList();
        long nanos = second * SECOND;
        log.responded(
                nanos,
                process,
                new Responses(status, all, isError ? ErrorKind.ofStatus(status) : null, 0, "", ""));
        if (isError) {
            log.info(nanos, process, "buy", "k1", "HTTP " + status);
        } else if (status == 409) {
            log.mismatch(nanos, process, "buy", "k1", History.NO_VERSION);
        } else {
            log.ok(nanos, process, "buy", "k1", new Result.Unknown(), History.NO_VERSION);
        }
    }

    private void buy(int second, int... steps) {
        begin(second);
        end(second, steps);
    }

    private Map<String, Bound> errors(History history) {
        return new UncheckedErrors(history, new RecordedLogs(new RunDirectory(directory), 0), true)
                .byStatus();
    }

    private static String verdict(History history, String... statuses) {
        return new DeclaredCheck(
                        "mine",
                        new NoErrors(List.of(statuses)),
                        new DeclaredCheck.Source(false, false, List.of()),
                        new TreeMap<>(),
                        false)
                .judge(history, Duration.ZERO)
                .verdict()
                .label();
    }

    @Test
    void errorsOfTheStartOfAFaultAndOfItsAftermathAreOnlyCounted() {
        buy(0, 502);
        enterLoad();
        buy(2, 200);
        buy(3, 409);
        begin(5);
        fault();
        end(13, 200, 0);
        buy(20, 500);
        History history = log.history();

        assertThat(StatusCounts.of(history).lines())
                .containsExactly(
                        "  buy  without any fault  1 × 200, 1 × 409",
                        "       during faults      1 × no response at step 2",
                        "       after faults       1 × 500");
        assertThat(errors(history)).isEmpty();
        assertThat(verdict(history, "4xx", "5xx", "no-response")).isEqualTo("valid");
    }

    @Test
    void anErrorBeforeTheFirstFaultIsABoundAndMayBeAViolation() {
        enterLoad();
        buy(2, 200);
        buy(3, 200, 500);
        fault();
        History history = log.history();

        assertThat(errors(history))
                .containsExactly(
                        Map.entry(
                                "HTTP 500",
                                new Bound(
                                        Bound.Kind.UNCHECKED_ERRORS,
                                        "1 of 2 operations without any fault got HTTP 500 (buy): \"HTTP 500\". To make this a violation, add  no errors: {no_errors: 500}  under checks")));
        assertThat(verdict(history, "5xx")).isEqualTo("violated");
        assertThat(verdict(history, "503", "no-response")).isEqualTo("valid");
    }

    @Test
    void aStatusThatIsListedUnderFailGetsNoAdviceToListItThere() {
        enterLoad();
        begin(2);
        log.responded(
                2 * SECOND,
                process,
                new Responses(
                        421,
                        List.of(new Responses.Response(1, 1, 421)),
                        ErrorKind.REJECTED,
                        0,
                        "",
                        ""));
        log.fail(2 * SECOND, process, "buy", "k1", "HTTP 421");
        buy(3, 422);

        Map<String, Bound> errors =
                new UncheckedErrors(
                                log.history(),
                                new RecordedLogs(new RunDirectory(directory), 0),
                                false)
                        .byStatus();

        assertThat(errors.get("HTTP 421"))
                .extracting(Bound::sentence)
                .asString()
                .doesNotContain("under fail");
        assertThat(errors.get("HTTP 422"))
                .extracting(Bound::sentence)
                .asString()
                .contains("under fail");
    }

    @Test
    void aLostSessionIsABoundAtAnyTime() {
        enterLoad();
        fault();
        buy(13, 403);
        History history = log.history();

        assertThat(errors(history).get("HTTP 403"))
                .extracting(Bound::sentence)
                .asString()
                .contains("none of them without any fault", "expired: [403]");
        assertThat(verdict(history, "403")).isEqualTo("undecided");
    }

    @Test
    void countsAreAddedAndStored() throws IOException {
        enterLoad();
        buy(2, 200);
        StatusCounts once = StatusCounts.of(log.history());
        StatusCounts stored =
                StoredJson.JSON.readValue(
                        StoredJson.JSON.writeValueAsString(once), StatusCounts.class);

        assertThat(once.plus(stored).table())
                .containsExactly(
                        List.of("operation", "without any fault"), List.of("buy", "2 × 200"));
    }

    @ParameterizedTest
    @CsvSource({"401, 200, valid", "401, 401, undecided", "403, 500, undecided", "500, 500, valid"})
    void anOperationThatLosesItsSessionForGoodIsUndecided(
            int status, int lastStatus, String verdict) {
        enterLoad();
        buy(2, 200);
        fault();
        IntStream.range(20, 25).forEach(second -> buy(second, status));
        buy(25, lastStatus);
        Judgement valid =
                new Judgement(
                        List.of(
                                new Finding(
                                        Assumptions.NAME,
                                        new Verdict.Valid("it holds"),
                                        Map.of())));

        Judgement judged =
                new UncheckedErrors(
                                log.history(),
                                new RecordedLogs(new RunDirectory(directory), 0),
                                true)
                        .addTo(valid);

        assertThat(judged.verdict().label()).isEqualTo(verdict);
    }
}
