package dev.ordeal.search.triage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.LateMessage;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Specs;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.sim.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class LateStrikesTest {
    private static final long SECOND = 1_000_000_000;
    private static final long SEED = 7;
    private static final Link LINK = new Link(new NodeId("n1"), new NodeId("n2"));
    private static final LateMessage VOTE = new LateMessage(LINK, "vote", 2 * SECOND, SECOND);
    private static final LateMessage APPEND = new LateMessage(LINK, "append", 5 * SECOND, SECOND);
    private static final Strike PAUSE = new Strike(2, SECOND, SECOND, Faults.named("pause one"), 1);

    private static Strike late(long atNanos, long durationNanos, Injection injection) {
        return new Strike(
                1,
                atNanos,
                durationNanos,
                Faults.named("network late"),
                1,
                Course.of(injection),
                null);
    }

    private static Strike listing(LateMessage... messages) {
        return late(SECOND, 8 * SECOND, new Injection.LateMessages(List.of(messages)));
    }

    private static LateStrikes of(Strike late) {
        RunSpec spec = Specs.ofRegisters("etcd", 3).withTime(Duration.ofSeconds(10));
        return new LateStrikes(
                Scenario.of(spec, Simulation.calm(spec)).withStrikes(List.of(late, PAUSE)));
    }

    @Test
    void aShareBecomesTheMessagesThatItHitAndBothCanBeStored() {
        LateStrikes share =
                of(
                        late(
                                SECOND,
                                8 * SECOND,
                                new Injection.Late(
                                        new TreeSet<>(Set.of(LINK)), "", 10, 1, SECOND, SEED)));
        Scenario listed = share.listing(Map.of(SEED, List.of(VOTE, APPEND)));

        assertThat(listed.strikes()).containsExactly(listing(VOTE, APPEND), PAUSE);
        assertThat(share.listing(Map.of())).isEqualTo(share.plan());
        assertThat(List.of(share.plan(), listed))
                .allSatisfy(
                        plan -> assertThat(PlanJson.read(PlanJson.write(plan))).isEqualTo(plan));
    }

    @Test
    void aStrikeGoesWithItsLastMessage() {
        LateStrikes both = of(listing(VOTE, APPEND));

        assertThat(both.keeping(both.messages().subList(1, 2)).strikes())
                .containsExactly(listing(APPEND), PAUSE);
        assertThat(both.keeping(List.of()).strikes()).containsExactly(PAUSE);
    }

    @Test
    void aTightenedStrikeHitsItsMessagesAtTheSameTimes() {
        LateMessage atOnce = new LateMessage(LINK, "vote", 0, SECOND);

        assertThat(of(listing(VOTE)).tightened().strikes())
                .containsExactly(
                        late(
                                3 * SECOND,
                                6 * SECOND / 5,
                                new Injection.LateMessages(List.of(atOnce))),
                        PAUSE);
    }
}
