package dev.ordeal.checker.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.events.Overload;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.Incident;
import dev.ordeal.checker.history.Incident.Kind;
import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.checker.history.NemesisEvent.PhaseEntered;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.nodes.NodeFailures;
import dev.ordeal.checker.progress.Progress;
import dev.ordeal.checker.reach.Goal;
import dev.ordeal.checker.reach.Probing;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Each run has a load from second 0 to 10. Times are in seconds.
final class IncidentReviewTest {
    private static final long SECOND = 1_000_000_000L;
    private static final String REGISTER = "linearizable register";

    private final HistoryInMemory log = new HistoryInMemory();
    private long process;

    IncidentReviewTest() {
        log.nemesis(new PhaseEntered(0, RunPhase.LOAD));
        log.nemesis(
                new Goal(List.of(), Goal.Answers.TO_OWN_REQUESTS, SECOND, false, Probing.NONE)
                        .toEvent(0));
    }

    private void succeed(double second, String f, Result argument, Result result) {
        long nanos = (long) (second * SECOND);
        log.invoke(nanos, ++process, f, "k", argument, "n1", null, 0);
        log.ok(nanos + 1_000, process, f, "k", result, History.NO_VERSION);
    }

    private void write(double second, int value) {
        succeed(second, "write", new Result.Value(value), new Result.Unknown());
    }

    private void read(double second, int value) {
        succeed(second, "read", new Result.Unknown(), new Result.Value(value));
    }

    private void failToRead(int second) {
        log.invoke(
                second * SECOND + 1, ++process, "read", "k", new Result.Unknown(), "n1", null, 0);
        log.fail((second + 1) * SECOND - 1, process, "read", "k", "no leader");
    }

    private void incident(Kind kind, int from, int to) {
        log.nemesis(
                new Incident(kind, from * SECOND, to * SECOND, kind.text()).toEvent(to * SECOND));
    }

    private void enter(int second, RunPhase phase) {
        log.nemesis(new PhaseEntered(second * SECOND, phase));
    }

    private Judgement judge(String check) {
        RunRecord run =
                new RunRecord(
                        log.history(),
                        List.of(),
                        List.of(check),
                        new Expectations(List.of(), 0, 0, 20 * SECOND));
        return new Judge().judge(run, Bounds.defaults());
    }

    @ParameterizedTest
    @CsvSource({
        "NODE_DISTURBED,     3, undecided",
        "NODE_DISTURBED,     5, violated",
        "ENGINE_LOST,        3, undecided",
        "DISK_FULL,          3, undecided",
        "ENGINE_FAILED,      3, violated",
        "CONTROL_LOST,       3, violated",
        "HELPER_RESTARTED,   3, violated",
        "ENGINE_RECONNECTED, 3, violated",
        "LINK_LOST,          3, violated",
        "LINK_INTERRUPTED,   3, violated",
        "SUSPENDED,          3, violated"
    })
    void onlyAnEarlierCrashExplainsALostWrite(Kind kind, int from, String verdict) {
        write(1, 1);
        write(2, 2);
        read(4, 1);
        incident(kind, from, 6);

        assertThat(judge(REGISTER).verdict().label()).isEqualTo(verdict);
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void aCorrectRunIsValidExactlyIfItCouldGoOn(Kind kind) {
        write(1, 1);
        incident(kind, 2, 3);
        read(4, 1);
        enter(10, RunPhase.HEAL);
        enter(11, RunPhase.END);

        Judgement judgement = judge(REGISTER);

        assertThat(judgement.verdict().label()).isEqualTo(kind.endsRun() ? "undecided" : "valid");
        assertThat(judgement.incidents()).containsExactly(kind.text());
    }

    @Test
    void aCrashBeforeTheIncidentStandsAndOneAfterItDoesNot() {
        write(1, 1);
        log.nemesis(new NodeFailed(2 * SECOND, "n1", "exit code 2", "panic", List.of(), null));
        log.nemesis(new NodeFailed(4 * SECOND, "n2", "exit code 1", "no space", List.of(), null));
        incident(Kind.DISK_FULL, 3, 5);

        assertThat(judge(NodeFailures.NAME).verdict())
                .isInstanceOfSatisfying(
                        Verdict.Violated.class,
                        violated ->
                                assertThat(violated.evidence())
                                        .map(Evidence::atNanos)
                                        .containsExactly(2 * SECOND));
    }

    @ParameterizedTest
    @CsvSource({
        "SUSPENDED,         2,  9, violated",
        "SUSPENDED,        11, 45, undecided",
        "LINK_LOST,        11, 45, undecided",
        "LINK_INTERRUPTED,  2,  9, violated"
    })
    void onlyASuspensionAfterTheLoadExplainsLateAnswers(
            Kind kind, int from, int to, String verdict) {
        write(1, 1);
        if (to < 10) {
            incident(kind, from, to);
        }
        enter(10, RunPhase.HEAL);
        if (to > 10) {
            incident(kind, from, to);
        } else {
            IntStream.range(10, 46).forEach(this::failToRead);
        }
        read(46, 1);
        write(47, 2);
        enter(48, RunPhase.END);

        assertThat(judge(Progress.NAME).verdict().label()).isEqualTo(verdict);
    }

    /// The interruptions end at the seconds 13, 20, 27 and so on. Each lasts 6 s, and is reported for two pairs of hosts.
    @ParameterizedTest
    @CsvSource({"20, violated", "27, undecided", "41, undecided"})
    void aLinkThatKeepsFailingAfterTheLoadExplainsLateAnswers(int lastEnd, String verdict) {
        write(1, 1);
        enter(10, RunPhase.HEAL);
        for (int second = 10; second < 46; second++) {
            if (second <= lastEnd && (second - 13) % 7 == 0) {
                incident(Kind.LINK_INTERRUPTED, second - 6, second);
                incident(Kind.LINK_INTERRUPTED, second - 6, second);
            }
            failToRead(second);
        }
        read(46, 1);
        write(47, 2);
        enter(48, RunPhase.END);

        assertThat(judge(Progress.NAME).verdict().label()).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"true, undecided", "false, violated"})
    void aLeaseMayExpireWhileOrdealIsSuspended(boolean wasSuspended, String verdict) {
        succeed(1, "acquire", new Result.Unknown(), new Result.Unknown());
        if (wasSuspended) {
            incident(Kind.SUSPENDED, 2, 8);
        }
        succeed(9, "acquire", new Result.Unknown(), new Result.Unknown());

        assertThat(judge("linearizable mutex").verdict().label()).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "30, true"})
    void anOverloadIsNamedOnlyIfItHasSlowedTheLoad(int missed, boolean isNamed) {
        write(1, 1);
        read(2, 1);
        log.nemesis(
                new LoadEnded(
                        10 * SECOND, 10 * SECOND, 10 * SECOND, 100, missed, LoadEnded.ON_TIME));
        log.nemesis(new Overload(90, 5).toEvent(10 * SECOND));

        Judgement judgement = judge(REGISTER);

        assertThat(judgement.verdict()).isInstanceOf(Verdict.Valid.class);
        assertThat(judgement.bounds())
                .extracting(Bound::kind)
                .isEqualTo(isNamed ? List.of(Bound.Kind.SLOW_MACHINE) : List.of());
        assertThat(judgement.bounds())
                .noneMatch(bound -> bound.sentence().contains("other programs"));
    }
}
