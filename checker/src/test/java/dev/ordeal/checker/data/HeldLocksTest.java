package dev.ordeal.checker.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.FaultRef;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.history.StrikeEffects;
import dev.ordeal.checker.migration.EffectsMigration;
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

    private static Finding judge(LockExpiry expiry, History history) {
        RunRecord run = new RunRecord(history, List.of(), List.of(), Expectations.none());
        return new HeldLocks(expiry, run, Bounds.defaults().start()).check();
    }

    private static Verdict check(LockExpiry expiry, History history) {
        return judge(expiry, history).verdict();
    }

    /// Adds a fault such as `kill` or `tcp:split` that lasts for a second.
    private static void strike(HistoryBuilder log, String fault, long seconds) {
        String[] parts = (fault + ":").split(":", -1);
        FaultRef strike = new FaultRef(1, parts[0], fault, parts[1], "");
        List<String> nodes = List.of("n1");
        log.nemesis(
                new NemesisEvent.FaultInjected(
                        seconds * SECOND,
                        strike,
                        StrikeEffects.parse(
                                EffectsMigration.findEffects(
                                        strike.kind(), strike.variant(), false)),
                        nodes,
                        List.of(),
                        List.of()));
        log.nemesis(new NemesisEvent.FaultLifted((seconds + 1) * SECOND, strike, nodes));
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
        "session, tcp:split,, violated",
        "session,, failed, valid",
        "session,, refused, undecided",
        "session, partition, refused, valid"
    })
    void aSecondGrantIsJudgedByWhatTheSystemStates(
            String expiry, String fault, String release, String verdict) {
        HistoryBuilder log = new HistoryBuilder();
        log.nemesis(new NemesisEvent.PhaseEntered(0, RunPhase.LOAD));
        grant(log, 100, "a");
        if (fault != null) {
            strike(log, fault, 104);
        }
        if (release != null) {
            invoke(log, 106 * SECOND, "a", "release", "a");
            switch (release) {
                case "ok" -> log.ok(107 * SECOND, "a", new Result.Unknown());
                case "failed" -> log.fail(107 * SECOND, "a", "connection refused");
                case "refused" -> log.fail(107 * SECOND, "a", "not the holder");
                default -> log.unknown(107 * SECOND, "a", "timed out");
            }
        }
        grant(log, 110, "b");

        Verdict found = check(LockExpiry.parse(expiry).orElse(LockExpiry.UNSTATED), log.build());

        assertThat(found.label()).isEqualTo(verdict);
        assertThat(found.sentence().contains("lock_expiry: "))
                .isEqualTo(verdict.equals("undecided"));
    }

    /// A fault ends, and then two clients get the lock, at 100 s and 101 s.
    private static History grantTwiceAfter(
            String fault, long seconds, boolean isAnyCallUnanswered) {
        HistoryBuilder log = new HistoryBuilder();
        log.nemesis(new NemesisEvent.PhaseEntered(0, RunPhase.LOAD));
        strike(log, fault, seconds);
        grant(log, 100, "a");
        if (isAnyCallUnanswered) {
            invoke(log, 100 * SECOND + 2, "c", "acquire", "c");
            log.unknown(100 * SECOND + 3, "c", "connection reset");
        }
        grant(log, 101, "b");
        return log.build();
    }

    @Test
    void aClockFaultThatHasEndedHidesNoSecondGrant() {
        assertThat(
                        check(
                                LockExpiry.lease(Duration.ofSeconds(5)),
                                grantTwiceAfter("clock", 95, false)))
                .isInstanceOf(Verdict.Violated.class);
    }

    @ParameterizedTest
    @CsvSource({
        "95, false, undecided",
        "95, true, valid",
        "50, false, violated",
        "50, true, violated"
    })
    void aFaultThatHasEndedHidesNoSecondGrantInACalmSystem(
            long seconds, boolean isAnyCallUnanswered, String verdict) {
        assertThat(
                        check(
                                        LockExpiry.SESSION,
                                        grantTwiceAfter("kill", seconds, isAnyCallUnanswered))
                                .label())
                .isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({
        "session, its session may have ended",
        "20s, a clock fault may have shortened its lease"
    })
    void anExcusedGrantIsQuotedWithItsEvidence(String expiry, String excuse) {
        HistoryBuilder log = new HistoryBuilder();
        grant(log, 100, "a");
        strike(log, "clock", 104);
        grant(log, 110, "b");

        assertThat(judge(LockExpiry.parse(expiry).orElseThrow(), log.build()).excuses())
                .singleElement()
                .asString()
                .startsWith("excused (" + excuse + "): ")
                .endsWith("which had not released the lock, but the fault clock was in force");
    }

    @Test
    void aRecordedHistoryWithoutANemesisDoesNotShowThatASessionHasEnded() {
        HistoryBuilder log = new HistoryBuilder();
        grant(log, 100, "a");
        grant(log, 110, "b");

        assertThat(check(LockExpiry.SESSION, log.build())).isInstanceOf(Verdict.Undecided.class);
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
