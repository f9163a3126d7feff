package dev.ordeal.lab.scoreboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.lab.bug.Bugs;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SimulatedHuntTest {
    @Test
    void restlessServiceGetsAsManyRunsAsFoundItBeforeWhateverTheTime() throws InterruptedException {
        String bug = "same-timeouts";
        Row before =
                new Row(bug, true, true, List.of(), null, null, 4, 1, null, null, null, null, null);
        SimulatedHunt hunt = new SimulatedHunt(List.of(), Duration.ZERO, (id, scenario) -> {});

        Row row = hunt.hunt(Bugs.find(bug).orElseThrow(), true, Duration.ZERO, before);

        assertThat(row.runs()).isEqualTo(4);
    }
}
