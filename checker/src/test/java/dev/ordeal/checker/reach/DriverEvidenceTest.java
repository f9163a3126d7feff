package dev.ordeal.checker.reach;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/// The node n1 is isolated from second 10 to second 20.
final class DriverEvidenceTest {
    private static final long SECOND = 1_000_000_000L;

    private final DriverEvidence evidence = new DriverEvidence();

    private static Outage isolate(Disruption.Kind kind) {
        Disruption disruption = new Disruption(kind, List.of("n1"));
        return new Outage(
                disruption, "n1", 10 * SECOND, 10 * SECOND, 20 * SECOND, 13 * SECOND, 19 * SECOND);
    }

    private static Call call(int second, String kind, Call.Reply reply) {
        return new Call(second * SECOND, second * SECOND + 1000, "n1", kind, kind, reply, "");
    }

    @Test
    void aClientThatFailsAndIsThenServedHasFoundAnotherNode() {
        Outage cut = isolate(Disruption.Kind.CUT);
        evidence.noteBypass(call(15, Call.WRITE, Call.Reply.SERVED), cut);
        evidence.noteCall(call(11, Call.WRITE, Call.Reply.NONE), cut);

        assertThat(evidence.picksItsNode()).isTrue();
    }

    @Test
    void aClientThatIsServedAndThenFailsMayHaveFollowedARedirect() {
        Outage cut = isolate(Disruption.Kind.CUT);
        evidence.noteBypass(call(11, Call.WRITE, Call.Reply.SERVED), cut);
        evidence.noteCall(call(15, Call.WRITE, Call.Reply.DECLINED), cut);

        assertThat(evidence.picksItsNode()).isFalse();
    }

    @Test
    void aNodeMayServeOneKindOfCallAndNotAnother() {
        Outage cut = isolate(Disruption.Kind.CUT);
        evidence.noteCall(call(11, Call.WRITE, Call.Reply.NONE), cut);
        evidence.noteBypass(call(15, Call.READ, Call.Reply.SERVED), cut);

        assertThat(evidence.picksItsNode()).isFalse();
    }

    @Test
    void onlyAnEarlyAnswerCannotHaveComeFromAPausedNode() {
        Outage pause = isolate(Disruption.Kind.PAUSE);
        evidence.noteCall(call(19, Call.READ, Call.Reply.SERVED), pause);
        assertThat(evidence.picksItsNode()).isFalse();

        evidence.noteCall(call(11, Call.READ, Call.Reply.SERVED), pause);
        assertThat(evidence.picksItsNode()).isTrue();
    }
}
