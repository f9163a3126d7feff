package dev.ordeal.search.cause;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.search.trace.Calls;
import dev.ordeal.search.trace.RequestTrace;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class StrikePlacesTest {
    /// A handshake, a transaction with a log line and a disk call in it, and a job after the request has ended.
    private static final RequestTrace TRACE =
            new Calls()
                    .undecoded("api", "db", "send to :5432 <64", null)
                    .send("select 1 from seats")
                    .local("api", "log selling")
                    .send("select 1 from seats")
                    .local("api", "write cache")
                    .send("commit", "update jobs")
                    .answeredAfter(6);

    private static Optional<StrikePlaces> gaps(String fault, String event, int nth, boolean after) {
        Strike strike =
                new Strike(1, 0, 1, Faults.named(fault), 1)
                        .triggeredBy(new Trigger(event, nth, after));
        return StrikePlaces.of(strike, TRACE);
    }

    private static Stream<String> triggers(StrikePlaces gaps, List<Integer> some) {
        return some.stream()
                .map(gap -> Objects.requireNonNull(gaps.strikeIn(gap).trigger()))
                .map(trigger -> trigger.text() + " " + trigger.nth());
    }

    @Test
    void aHoldMovesToTheOtherCallsOfItsRequest() {
        StrikePlaces gaps = gaps("hold message", "call SELECT *", 2, false).orElseThrow();

        assertThat(triggers(gaps, gaps.earlier()))
                .containsExactly("before \"call SELECT seats\" 1");
        assertThat(triggers(gaps, gaps.later())).containsExactly("before \"call COMMIT\" 1");
    }

    @Test
    void aCrashKeepsItsSideOfTheEventsButAlsoComesBeforeTheFirst() {
        StrikePlaces gaps = gaps("kill one", "call COMMIT", 1, true).orElseThrow();

        assertThat(triggers(gaps, gaps.earlier()))
                .containsExactly(
                        "after \"call SELECT seats\" 2",
                        "after \"call SELECT seats\" 1",
                        "before \"call SELECT seats\" 1");
        assertThat(gaps.later()).isEmpty();
    }

    @Test
    void aCrashInAJobAlsoMovesBehindItsLastCall() {
        StrikePlaces gaps = gaps("kill one", "call UPDATE jobs", 1, false).orElseThrow();

        assertThat(triggers(gaps, gaps.later())).containsExactly("after \"call UPDATE jobs\" 1");
    }

    @Test
    void anEventThatAHealthyRunLacksHasNoNeighbours() {
        assertThat(gaps("kill one", "call COMMIT", 2, false)).isEmpty();
    }
}
