package dev.ordeal.search.application.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.search.Rng;
import dev.ordeal.search.Specs;
import dev.ordeal.search.application.Site;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.Swarm;
import dev.ordeal.workloads.plan.Scenario;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CrowdsTest {
    @Test
    void besideEpisodesEverySecondCrowdHasALongHistoryOnOneKeyBeforeItsFaults(
            @TempDir Path directory) throws IOException {
        Space space = Specs.describeShop(directory, "{}", Set.of());
        Crowds crowds = new Crowds(space, new Swarm(space));
        Stream.of(new Site("api", "send UPDATE *"), new Site("db", "fsync wal"))
                .forEach(site -> crowds.grid.add(site, false));
        for (int index = 0; index < 6; index++) {
            Crowds.Crowd crowd = crowds.besideEpisodes(Rng.of(1, index));
            if (index % 2 == 1) {
                Scenario plan = crowds.draw(crowd, index).orElseThrow().whole();

                assertThat(plan.plan().arrivals())
                        .filteredOn(
                                arrival -> arrival.atNanos() < plan.strikes().getFirst().atNanos())
                        .hasSizeGreaterThan(200)
                        .map(arrival -> arrival.operation().key())
                        .containsOnly("k1");
                assertThat(plan.strikes())
                        .map(strike -> strike.fault().kind())
                        .contains("hold", "kill", "power");
            }
        }
    }
}
