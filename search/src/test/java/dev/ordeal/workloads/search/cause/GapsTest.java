package dev.ordeal.workloads.search.cause;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.virtual.world.Event;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class GapsTest {
    /// A handshake, a transaction with a log line and a disk call in it, and a job after the request has ended at 10.
    private static final List<Event> EVENTS =
            List.of(
                    message(1, ""),
                    message(2, "call SELECT seats"),
                    new Event(3, "web", "log selling", "selling"),
                    message(4, "call SELECT seats"),
                    new Event(5, "web", "write cache", ""),
                    message(6, "call COMMIT"),
                    message(20, "call UPDATE jobs"));

    private static Event message(long nanos, String decoded) {
        return new Event(nanos, "web", "send Q", "", decoded, "send to :5432 <64", "db", true);
    }

    private static Optional<Gaps> gaps(String fault, String event, int nth, boolean after) {
        Strike strike =
                new Strike(1, 0, 1, Faults.named(fault), 1)
                        .triggeredBy(new Trigger(event, nth, after));
        return Gaps.of(strike, EVENTS, 10);
    }

    private static Stream<String> triggers(Gaps gaps, List<Integer> some) {
        return some.stream()
                .map(gap -> Objects.requireNonNull(gaps.strikeIn(gap).trigger()))
                .map(trigger -> trigger.text() + " " + trigger.nth());
    }

    @Test
    void aHoldMovesToTheOtherCallsOfItsRequest() {
        Gaps gaps = gaps("hold message", "call SELECT *", 2, false).orElseThrow();

        assertThat(triggers(gaps, gaps.earlier()))
                .containsExactly("before \"call SELECT seats\" 1");
        assertThat(triggers(gaps, gaps.later())).containsExactly("before \"call COMMIT\" 1");
    }

    @Test
    void aCrashKeepsItsSideOfTheEventsButAlsoComesBeforeTheFirst() {
        Gaps gaps = gaps("kill one", "call COMMIT", 1, true).orElseThrow();

        assertThat(triggers(gaps, gaps.earlier()))
                .containsExactly(
                        "after \"call SELECT seats\" 2",
                        "after \"call SELECT seats\" 1",
                        "before \"call SELECT seats\" 1");
        assertThat(gaps.later()).isEmpty();
    }

    @Test
    void aCrashInAJobAlsoMovesBehindItsLastCall() {
        Gaps gaps = gaps("kill one", "call UPDATE jobs", 1, false).orElseThrow();

        assertThat(triggers(gaps, gaps.later())).containsExactly("after \"call UPDATE jobs\" 1");
    }

    @Test
    void anEventThatAHealthyRunLacksHasNoNeighbours() {
        assertThat(gaps("kill one", "call COMMIT", 2, false)).isEmpty();
    }
}
