package dev.ordeal.checker.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.FaultRef;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.nodes.Invariants;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("landing")
final class HeldLocksTest {
    private static final long SECOND = 1_000_000_000L;

    private static Verdict check(LockExpiry expiry, History history, String... otherChecks) {
        RunRecord run =
                new RunRecord(history, List.of(), List.of(otherChecks), Expectations.none());
        return new HeldLocks(expiry, run, Bounds.defaults().start()).check().verdict();
    }

    private static void invoke(
            HistoryBuilder log, long nanos, String process, String f, Object owner) {
        log.invoke(nanos, process, f, "l", new Result.Value(owner), null, null);
    }

    private static void grant(HistoryBuilder log, long seconds, String owner) {
        invoke(log, seconds * SECOND, owner, "acquire", owner);
        log.ok(seconds * SECOND + 1, owner, new Result.Unknown());
    }

    /// One client gets the lock at 100 s and another at 110 s. Between them, a fault may strike and the first may try to release it.
    @ParameterizedTest
    @CsvSource({
        "unstated,,, undecided",
        "unstated,, ok, valid",
        "unstated,, unknown, valid",
        "unstated,, failed, undecided",
        "never,,, violated",
        "never, kill,, violated",
        "never, clock,, violated",
        "never,, failed, violated",
        "never,, unknown, valid",
        "10s,,, valid",
        "11s,,, valid",
        "20s,,, violated",
        "20s, kill,, violated",
        "20s, clock,, valid",
        "session,,, violated",
        "session, partition,, valid",
        "session,, failed, valid"
    })
    void aSecondGrantIsJudgedByWhatTheSystemStates(
            String expiry, String fault, String release, String verdict) {
        HistoryBuilder log = new HistoryBuilder();
        log.nemesis(new NemesisEvent.PhaseEntered(0, RunPhase.LOAD));
        grant(log, 100, "a");
        if (fault != null) {
            FaultRef strike = new FaultRef(1, fault, fault, "", "");
            List<String> nodes = List.of("n1");
            log.nemesis(
                    new NemesisEvent.FaultInjected(
                            104 * SECOND, strike, nodes, List.of(), List.of()));
            log.nemesis(new NemesisEvent.FaultLifted(105 * SECOND, strike, nodes));
        }
        if (release != null) {
            invoke(log, 106 * SECOND, "a", "release", "a");
            switch (release) {
                case "ok" -> log.ok(107 * SECOND, "a", new Result.Unknown());
                case "failed" -> log.fail(107 * SECOND, "a", "connection refused");
                default -> log.unknown(107 * SECOND, "a", "timed out");
            }
        }
        grant(log, 110, "b");

        Verdict found = check(LockExpiry.parse(expiry).orElse(LockExpiry.UNSTATED), log.build());

        assertThat(found.label()).isEqualTo(verdict);
        assertThat(found.sentence().contains("lock_expiry: never"))
                .isEqualTo(verdict.equals("undecided"));
    }

    @Test
    void aClockFaultThatHasEndedExcusesOnlyInSim() {
        HistoryBuilder log = new HistoryBuilder();
        FaultRef strike = new FaultRef(1, "clock", "clock", "", "");
        List<String> nodes = List.of("n1");
        log.nemesis(new NemesisEvent.FaultInjected(SECOND, strike, nodes, List.of(), List.of()));
        log.nemesis(new NemesisEvent.FaultLifted(2 * SECOND, strike, nodes));
        grant(log, 100, "a");
        grant(log, 101, "b");
        History history = log.build();
        LockExpiry lease = LockExpiry.lease(Duration.ofSeconds(5));

        assertThat(check(lease, history)).isInstanceOf(Verdict.Violated.class);
        assertThat(check(lease, history, Invariants.NAME)).isInstanceOf(Verdict.Valid.class);
    }

    @ParameterizedTest
    @CsvSource({"never", "session", "2s", "1500ms"})
    void theNameOfTheCheckKeepsTheStatement(String text) {
        LockExpiry expiry = LockExpiry.parse(text).orElseThrow();

        assertThat(HeldLocks.name(expiry)).isEqualTo("lock expiry " + text);
        assertThat(HeldLocks.expiryOf(HeldLocks.name(expiry))).contains(expiry);
    }

    /// A correct lock service with a lease, whose clients overlap and lose answers.
    private static History simulate(SplittableRandom random, long leaseNanos) {
        HistoryBuilder log = new HistoryBuilder();
        // Each client calls, its call takes effect, and it returns; first an acquire, then a
        // release.
        int[] stage = new int[3];
        int[] process = {0, 1, 2};
        long[] owner = new long[3];
        boolean[] succeeded = new boolean[3];
        long holder = 0;
        long grantedNanos = 0;
        for (long step = 1; step <= 60; step++) {
            long now = step * SECOND;
            int client = random.nextInt(stage.length);
            String name = "p" + process[client];
            switch (stage[client]++) {
                case 0 -> {
                    owner[client] = step;
                    invoke(log, now, name, "acquire", step);
                }
                case 1 -> {
                    succeeded[client] = holder == 0 || now - grantedNanos >= leaseNanos;
                    holder = succeeded[client] ? owner[client] : holder;
                    grantedNanos = succeeded[client] ? now : grantedNanos;
                }
                case 3 -> invoke(log, now, name, "release", owner[client]);
                case 4 -> {
                    succeeded[client] = holder == owner[client] && random.nextInt(5) > 0;
                    holder = succeeded[client] ? 0 : holder;
                }
                default -> {
                    boolean isAnswered = random.nextInt(6) > 0;
                    if (!isAnswered) {
                        log.unknown(now, name, "timed out");
                        process[client] += stage.length;
                    } else if (succeeded[client]) {
                        log.ok(now, name, new Result.Unknown());
                    } else {
                        log.fail(now, name, "refused");
                    }
                    stage[client] = isAnswered && succeeded[client] ? stage[client] % 6 : 0;
                }
            }
        }
        return log.build();
    }

    @Test
    void aLeaseIsViolatedOnlyIfItIsShorterThanStated() {
        int violated = 0;
        for (int seed = 0; seed < 2_000; seed++) {
            Duration lease = Duration.ofSeconds(5 + seed % 20);
            History history = simulate(new SplittableRandom(seed), lease.toNanos());

            assertThat(check(LockExpiry.lease(lease), history))
                    .as("seed %s", seed)
                    .isNotInstanceOf(Verdict.Violated.class);
            violated += check(LockExpiry.NEVER, history) instanceof Verdict.Violated ? 1 : 0;
        }
        assertThat(violated).isGreaterThan(500);
    }
}
