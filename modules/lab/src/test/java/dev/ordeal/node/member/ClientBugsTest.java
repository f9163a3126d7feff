package dev.ordeal.node.member;

import static dev.ordeal.node.member.TestMember.N1;
import static dev.ordeal.node.member.TestMember.N2;
import static dev.ordeal.node.member.TestMember.done;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.lab.bug.Bugs;
import dev.ordeal.node.client.Request;
import dev.ordeal.node.client.Response;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Shows the effect of each planted bug between the clients and the log, compared with a correct member.
class ClientBugsTest {
    private static Hooks planted(String bug) {
        return Bugs.find(bug).orElseThrow().planted().get();
    }

    // --- cas-at-propose

    private static List<String> twoCompareAndSetsFromOneValue(Hooks planted) throws Exception {
        TestMember member = new TestMember(planted, N1);
        member.ask("a", new Request.Cas("a", 1, "k", null, "1"));
        member.ask("b", new Request.Cas("b", 1, "k", null, "2"));
        member.takeIn();
        return member.answers;
    }

    @Test
    void ofTwoCompareAndSetsFromOneValueOneSucceeds() throws Exception {
        assertThat(twoCompareAndSetsFromOneValue(Hooks.NOTHING))
                .containsExactly("a " + done(null, 2), "b " + new Response.Mismatch("1", 3));
    }

    @Test
    void casAtProposeLetsBothSucceed() throws Exception {
        assertThat(twoCompareAndSetsFromOneValue(planted("cas-at-propose")))
                .containsExactly("a " + done(null, 2), "b " + done(null, 3));
    }

    // --- retry-twice

    private static List<String> aRetryThenARead(Hooks planted) throws Exception {
        TestMember member = new TestMember(planted, N1);
        for (int attempt = 0; attempt < 2; attempt++) {
            member.ask("a", new Request.Increment("a", 1, "k", 7));
            member.takeIn();
        }
        member.ask("b", new Request.Read("k"));
        member.takeIn();
        return member.answers;
    }

    @Test
    void aRetryCountsOnce() throws Exception {
        assertThat(aRetryThenARead(Hooks.NOTHING)).endsWith("b " + done("7", 3));
    }

    @Test
    void retryTwiceCountsItTwice() throws Exception {
        assertThat(aRetryThenARead(planted("retry-twice"))).endsWith("b " + done("14", 3));
    }

    // --- timeout-is-failure

    private static List<String> aCommandOfADeposedLeader(Hooks planted) throws Exception {
        TestMember member = new TestMember(planted, N1, N2);
        member.ask("a", new Request.Write("a", 1, "k", "1"));
        member.takeIn();
        assertThat(member.answers).isEmpty();
        member.depose();
        return member.answers;
    }

    @Test
    void aDeposedLeaderReportsAnUnknownOutcome() throws Exception {
        assertThat(aCommandOfADeposedLeader(Hooks.NOTHING))
                .singleElement()
                .asString()
                .contains("Broken", "outcome unknown");
    }

    @Test
    void timeoutIsFailureReportsAFailure() throws Exception {
        assertThat(aCommandOfADeposedLeader(planted("timeout-is-failure")))
                .singleElement()
                .asString()
                .contains("Refused", "outcome unknown");
    }

    // --- swapped-replies

    /// One client reads an absent key, the other increments a counter. The increment is answered first.
    private static List<String> aReadAndACount(Hooks planted) throws Exception {
        TestMember member = new TestMember(planted, N1);
        member.ask("a", new Request.Read("nothing"));
        member.ask("b", new Request.Increment("b", 1, "k", 7));
        member.takeIn();
        return member.answers;
    }

    @Test
    void eachClientGetsTheResponseToItsOwnRequest() throws Exception {
        assertThat(aReadAndACount(Hooks.NOTHING))
                .containsExactly("b " + done("7", 2), "a " + done(null, 2));
    }

    @Test
    void swappedRepliesSendsTheFirstResponseToTheFirstClient() throws Exception {
        assertThat(aReadAndACount(planted("swapped-replies")))
                .containsExactly("a " + done("7", 2), "b " + done(null, 2));
    }
}
