package dev.ordeal.nemesis.docker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
final class OwnerLabelsTest {
    private final Map<String, String> labels = new HashMap<>(OwnerLabels.ofThisProcess());

    @Test
    void aRunningToolIsNoOrphanAfterAStepOfTheWallClock() {
        labels.put(OwnerLabels.TOOL, ProcessHandle.current().pid() + " 1000");

        assertThat(OwnerLabels.isOrphan(labels)).isFalse();
    }

    @Test
    void aToolOfAnEarlierBootIsAnOrphanAlthoughItsIdIsInUse() {
        labels.put(OwnerLabels.TOOL_START, "earlier-boot 17");

        assertThat(OwnerLabels.isOrphan(labels)).isTrue();
    }

    @Test
    void theLabelsOfEarlierReleasesAreJudgedByTheirStartTime() {
        labels.remove(OwnerLabels.TOOL_START);
        assertThat(OwnerLabels.isOrphan(labels)).isFalse();

        labels.put(OwnerLabels.TOOL, ProcessHandle.current().pid() + " 1000");
        assertThat(OwnerLabels.isOrphan(labels)).isTrue();
    }
}
