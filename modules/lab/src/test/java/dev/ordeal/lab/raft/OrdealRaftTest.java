package dev.ordeal.lab.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.system.Compaction;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class OrdealRaftTest {
    @Test
    void aSearchCanMakeTheNodesTakeSnapshotsEarly() {
        OrdealRaft service = OrdealRaft.correct();
        String setting = service.settings().firstKey();
        String smallest = service.settings().firstEntry().getValue().getLast();

        assertThat(setting).containsPattern(Compaction.NAMES);
        assertThat(service.withSettings(Map.of(setting, smallest)).nodeSettings().snapshotEntries())
                .isEqualTo(20);
    }
}
