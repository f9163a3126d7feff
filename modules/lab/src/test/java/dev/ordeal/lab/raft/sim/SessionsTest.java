package dev.ordeal.lab.raft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.node.codec.Logged;
import dev.ordeal.node.machine.Command;
import dev.ordeal.node.machine.CommandId;
import dev.ordeal.node.machine.LogTime;
import dev.ordeal.node.machine.Result;
import dev.ordeal.node.member.SessionLimits;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SessionsTest {
    private static final long TIMEOUT = 1_000;

    private final Sessions sessions =
            new Sessions(new SessionLimits(Duration.ofMillis(TIMEOUT), 2));

    private long sequence;

    private Optional<String> applied(String session, long millis, Result result) {
        return applied(session, ++sequence, millis, result);
    }

    private Optional<String> applied(String session, long number, long millis, Result result) {
        return sessions.applied(
                new Logged(
                        new CommandId(session, number),
                        new Command.Delete("x"),
                        new LogTime(millis, TIMEOUT)),
                result);
    }

    private void used(String session, long millis) {
        assertThat(applied(session, millis, new Result.Done())).isEmpty();
    }

    private Optional<String> ended(String session, long millis) {
        return applied(session, millis, new Result.SessionEnded(session));
    }

    @Test
    void sessionInUseMayNotEnd() {
        used("a", 0);
        used("b", 500);
        assertThat(ended("a", 999).orElseThrow())
                .isEqualTo(
                        "is refused: the last command of session a was 999 ms ago, with a time-out of 1000 ms, and 1 other sessions of at most 2 were used since");
    }

    @Test
    void idleSessionEnds() {
        used("a", 0);
        assertThat(ended("a", 1_000)).isEmpty();
    }

    @Test
    void sessionEndsWhenOthersNeedItsPlace() {
        used("a", 0);
        used("b", 1);
        used("c", 2);
        assertThat(ended("a", 3)).isEmpty();
        used("b", 4);
        assertThat(ended("c", 5)).isPresent();
    }

    @Test
    void sessionsDoNotPileUp() {
        used("a", 0);
        used("b", 1);
        used("a", 2);
        used("c", 3);
        used("d", 4);
        assertThat(applied("a", 5, new Result.Done()).orElseThrow())
                .isEqualTo(
                        "finds its session a, though 2 others were used since, and a node remembers 2");
    }

    @Test
    void repeatedCommandTakesNoEffect() {
        applied("a", 1, 0, new Result.Rejected("no"));
        assertThat(applied("a", 1, 1, new Result.Repeated(new Result.Rejected("no"), 1))).isEmpty();
        assertThat(applied("a", 1, 2, new Result.Done()).orElseThrow())
                .startsWith("takes effect again: ");
        assertThat(applied("a", 1, 2_000, new Result.Done()))
                .as("of a session that has ended")
                .isEmpty();
    }

    @Test
    void unknownSessionMayHaveEnded() {
        assertThat(ended("a", 0)).isEmpty();
    }
}
