package dev.ordeal.search.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Rng;
import dev.ordeal.search.Specs;
import dev.ordeal.search.Tolerance;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.coverage.Transfers;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.Swarm;
import dev.ordeal.search.strategy.CatchUpStrikes;
import dev.ordeal.search.strategy.EventCatalog;
import dev.ordeal.search.strategy.Window;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.RunRules;
import dev.ordeal.workloads.plan.RunSpec;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class CatchUpRoundsTest {
    private static final List<String> TRANSFER =
            List.of("send chunk <512", "write part", "send chunk <512", "write part", "rename all");

    private final RunSpec spec = Specs.ofRegisters("etcd", 3);
    private final CatchUpRounds rounds = new CatchUpRounds();

    private Window drawWindow(int index) {
        return new Window(
                spec.with(Tolerance.faults(spec)),
                /* fromNanos= */ 0,
                /* toNanos= */ 12 * Window.SECOND,
                /* electionNanos= */ Window.SECOND,
                Timing.CALM,
                /* pace= */ null,
                new EventCatalog(),
                Rng.of(1, index));
    }

    private List<List<Strike>> drawRounds() {
        return IntStream.range(0, 30)
                .mapToObj(this::drawWindow)
                .map(window -> rounds.drawStrikes(window, spec.services().nodes().getFirst()))
                .toList();
    }

    private List<String> listAwaitedEvents() {
        return drawRounds().stream()
                .flatMap(List::stream)
                .map(Strike::trigger)
                .filter(Objects::nonNull)
                .map(trigger -> trigger.event())
                .toList();
    }

    @Test
    void strikesWaitForTheEventsOfTheTransfersWithTheStrongestSign() {
        rounds.learn(new Transfers(0, 0, List.of("write guessed")));
        rounds.learnFromDenseFaults(new Transfers(1, 0, TRANSFER));
        rounds.learn(new Transfers(0, 1, List.of("send other <512")));

        assertThat(listAwaitedEvents()).hasSameElementsAs(TRANSFER);
    }

    @Test
    void theStrikesOfARoundAreStoredInThePlan() {
        rounds.learn(new Transfers(1, 0, TRANSFER));
        Space space =
                new Space(
                        spec.with(Tolerance.faults(spec)),
                        RunRules.DEFAULT,
                        Set.of(),
                        null,
                        null,
                        null);
        Candidate load = new Swarm(space).calm(3, 12 * Window.SECOND);

        assertThat(drawRounds())
                .map(strikes -> load.continued(0, strikes, load.endNanos()).scenario())
                .allMatch(plan -> PlanJson.read(PlanJson.write(plan)).equals(plan));
    }

    @Test
    void trafficShowsATransferOnlyInATryWithOneFaultAtATime() {
        Transfers inTraffic = new Transfers(0, 1, TRANSFER);

        rounds.learnFromDenseFaults(inTraffic);
        assertThat(listAwaitedEvents()).hasSameElementsAs(CatchUpStrikes.LIKELY_EVENTS);

        rounds.learn(inTraffic);
        assertThat(listAwaitedEvents()).hasSameElementsAs(TRANSFER);
    }
}
