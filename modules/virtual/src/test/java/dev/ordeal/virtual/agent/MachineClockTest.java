package dev.ordeal.virtual.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

final class MachineClockTest {
    private static Map<String, List<String>> said = Map.of();

    @BeforeAll
    static void run() throws Exception {
        said = InSimulation.said(InSimulation.output(ClockPrograms.class, 1));
    }

    @Test
    void aWallClockIsSetForItsMachineOnly() {
        assertThat(said.get("jumps")).containsExactlyInAnyOrder("60", "60", "60", "0", "0");
    }
}
