package dev.ordeal.node.member;

import static dev.ordeal.node.member.TestMember.N1;
import static dev.ordeal.node.member.TestMember.done;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.node.client.Request;
import dev.ordeal.node.client.Response;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Sessions end by the leader's clock, whose time each command takes into the log.
class SessionTimeoutTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private TestMember member;

    SessionTimeoutTest() throws Exception {
        member = new TestMember(Hooks.NOTHING, TIMEOUT, N1);
    }

    private void pass(Duration time) {
        member.nanos += time.toNanos();
    }

    private void append(String client, long sequence) throws Exception {
        member.ask(client, new Request.Append(client, sequence, "k", client + sequence));
        member.takeIn();
    }

    @Test
    void aClientOfAnExpiredSessionIsRefusedAndNothingIsAppliedAgain() throws Exception {
        append("a", 1);
        append("a", 2);
        pass(TIMEOUT);
        append("a", 2);
        append("a", 3);

        String refused =
                "a "
                        + new Response.Refused(
                                "session a is unknown or was forgotten: start a new one", null);
        assertThat(member.answers)
                .containsExactly("a " + done(null, 2), "a " + done(null, 3), refused, refused);
    }

    @Test
    void aRetryWithinTheTimeoutGetsItsAnswer() throws Exception {
        append("a", 1);
        append("a", 2);
        pass(TIMEOUT.minusMillis(1));
        append("a", 2);

        assertThat(member.answers).endsWith("a " + done(null, 3));
    }

    /// The request arrives while the node does not lead, long after it last did, and waits until it leads again.
    @Test
    void aRequestThatWaitsForTheNextLeadershipDoesNotMoveTheTimeOfTheLog() throws Exception {
        append("a", 1);
        append("a", 2);
        member.depose();
        pass(Duration.ofHours(2));
        member.ask("b", new Request.Append("b", 1, "k", "b1"));
        member.lead();
        member.takeIn();
        append("a", 3);

        assertThat(member.answers).endsWith("b " + done(null, 5), "a " + done(null, 6));
    }

    /// The log is longer than what the node had applied before it was elected.
    @Test
    void anIdleSessionEndsAfterARestart() throws Exception {
        append("a", 1);
        pass(Duration.ofHours(9));
        append("b", 1);
        append("c", 1);
        member = member.restarted();
        pass(TIMEOUT);
        append("c", 2);

        assertThat(member.answers)
                .endsWith(
                        "c "
                                + new Response.Refused(
                                        "session c is unknown or was forgotten: start a new one",
                                        null));
    }
}
