package dev.ordeal.checker.sufficiency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.events.Overload;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.FaultRef;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.progress.Progress;
import java.util.List;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each run has 40 s of load, with ten operations a second. Times are in tenths of a second.
final class SilencesTest {
    private static final long TENTH = 100_000_000L;
    private static final int LOAD = 400;

    private List<String> nodes = List.of("n1", "n2", "n3");
    private List<String> victims = List.of("n1");
    private String kind = "kill";
    private int lasting = 10;
    private int period = 20;
    private boolean isOverloaded;

    /// The first fault strikes after one second.
    private Finding run(BiPredicate<Integer, String> timesOut) {
        HistoryInMemory log = new HistoryInMemory();
        log.nemesis(new NemesisEvent.PhaseEntered(0, RunPhase.LOAD));
        for (int time = 1; time < LOAD; time++) {
            long nanos = time * TENTH;
            FaultRef fault = new FaultRef((time - 10) / period, kind, kind);
            if ((time - 10) % period == 0) {
                log.nemesis(
                        new NemesisEvent.FaultInjected(
                                nanos, fault, victims, List.of(), List.of()));
            } else if ((time - 10) % period == lasting) {
                log.nemesis(new NemesisEvent.FaultLifted(nanos, fault, victims));
            }
            String f = List.of("read", "write", "read", "cas").get(time % 4);
            log.invoke(
                    nanos + 1,
                    time,
                    f,
                    "k",
                    new Result.Unknown(),
                    nodes.get(time % nodes.size()),
                    null,
                    0);
            if (timesOut.test(time, f)) {
                log.info(nanos + 2, time, f, "k", "timed out");
            } else {
                log.ok(nanos + 2, time, f, "k", new Result.Value(1), 1);
            }
        }
        if (isOverloaded) {
            log.nemesis(new Overload(90, 5).toEvent(LOAD * TENTH - 1));
        }
        log.nemesis(new NemesisEvent.PhaseEntered(LOAD * TENTH, RunPhase.HEAL));
        return Assumptions.check(
                new RunRecord(
                        log.history(),
                        List.of(),
                        List.of(Progress.NAME),
                        new Expectations(List.of(), 10, 0, Long.MAX_VALUE)));
    }

    /// The silences begin with the first fault, and repeat.
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "silent through most faults,       n1 n2 n3, n1,    kill,  10,  20,  360, 400, undecided",
        "silent through two thirds,        n1 n2 n3, n1,    kill,  10,  20,  260, 400, undecided",
        "silent through a third,           n1 n2 n3, n1,    kill,  10,  20,  130, 400, valid",
        "a trickle of answers,             n1 n2 n3, n1,    kill,  10,  20,  30,  31,  undecided",
        "an election after each fault,     n1 n2 n3, n1,    kill,  10,  40,  30,  40,  valid",
        "a failover of half a minute,      n1 n2 n3, n1,    kill,  10,  400, 310, 400, valid",
        "a failover that never ends,       n1 n2 n3, n1,    kill,  10,  400, 400, 400, undecided",
        "a long clock fault,               n1 n2 n3, n1,    clock, 350, 400, 350, 400, undecided",
        "a clock needs no failover,        n1 n2 n3, n1,    clock, 10,  400, 310, 400, undecided",
        "a primary without a successor,    n1 n2 n3, n1,    kill,  90,  100, 92,  100, valid",
        "no majority,                      n1 n2 n3, n1 n2, kill,  90,  100, 290, 300, valid",
        "the same with a majority,         n1 n2 n3, n1,    kill,  90,  100, 290, 300, undecided",
        "a single server while it is down, n1,       n1,    kill,  90,  100, 95,  100, valid",
        "a single server that stays down,  n1,       n1,    kill,  10,  20,  360, 400, undecided",
        "an application without its store, web api,  db,    kill,  90,  100, 290, 300, valid",
    })
    void silenceCountsWhereTheSystemCouldHaveAnswered(
            String name,
            String ofClients,
            String hit,
            String fault,
            int faultLasts,
            int faultEvery,
            int silenceLasts,
            int silenceEvery,
            String verdict) {
        nodes = List.of(ofClients.split(" "));
        victims = List.of(hit.split(" "));
        kind = fault;
        lasting = faultLasts;
        period = faultEvery;

        Finding finding = run((time, f) -> time >= 10 && (time - 10) % silenceEvery < silenceLasts);

        assertThat(finding.verdict().label()).as(finding.verdict().sentence()).isEqualTo(verdict);
    }

    @Test
    void answeredReadsDoNotHideSilentWrites() {
        Finding finding = run((time, f) -> time > 10 && time < 370 && !f.equals("read"));

        assertThat(finding.undecidedReason()).contains(UndecidedReason.MOSTLY_SILENT);
        assertThat(finding.verdict().sentence())
                .contains("no write was answered during 36.0 s of the 40.0 s of load", "--pace");
    }

    @Test
    void anOverloadIsNoFailover() {
        period = LOAD;
        BiPredicate<Integer, String> halfAMinute = (time, f) -> time >= 10 && time < 310;
        assertThat(run(halfAMinute).details().warnings())
                .singleElement()
                .asString()
                .contains("lasted 30.0 s");

        isOverloaded = true;
        assertThat(run(halfAMinute).verdict().sentence())
                .contains(
                        "the longest silence lasted 30.0 s, from 1.0 s on",
                        "overloaded",
                        "--rate 5")
                .doesNotContain("--pace");
        assertThat(run((time, f) -> false).verdict()).isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void onlyASystemThatAnswersTheRestMayLackCas() {
        assertThat(run((time, f) -> f.equals("cas")).verdict().sentence()).contains("lacks: [cas]");
        assertThat(run((time, f) -> f.equals("cas") || time > 40).verdict().sentence())
                .contains("cas operations succeeded")
                .doesNotContain("lacks");
    }

    @Test
    void shortStallsOfAnOverloadedMachineAddUp() {
        isOverloaded = true;

        assertThat(run((time, f) -> time % 200 > 120).undecidedReason())
                .contains(UndecidedReason.MOSTLY_SILENT);
        assertThat(run((time, f) -> time > 120 && time < 200).verdict())
                .isInstanceOf(Verdict.Valid.class);
    }
}
