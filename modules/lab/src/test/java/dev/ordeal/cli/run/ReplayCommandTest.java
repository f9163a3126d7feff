package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.lab.raft.sim.RaftTuning;
import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.node.raft.Settings;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import org.junit.jupiter.api.Test;

/// Tests the message about simulated conditions that real nodes cannot repeat.
final class ReplayCommandTest {
    private static final Conditions CALM = Conditions.calm(RaftTuning.defaults());

    private static Conditions with(long syncNanos, Settings settings) {
        return new Conditions(
                CALM.latencyNanos(),
                CALM.ordered(),
                CALM.loss(),
                CALM.duplication(),
                CALM.stragglers(),
                CALM.holding(),
                syncNanos,
                CALM.drift(),
                CALM.tickNanos(),
                RaftTuning.of(settings));
    }

    @Test
    void settingsThatRealNodesTakeOverAreNotReported() {
        Settings packed =
                RaftTuning.defaults()
                        .settings()
                        .withElectionTicks(25, 27)
                        .withSnapshotEntries(20)
                        .withMessageBytes(512)
                        .withMessagesInFlight(3);
        assertThat(ReplayCommand.notRepeated("ordeal-raft", CALM, ClusterKind.PROCESS)).isEmpty();
        assertThat(
                        ReplayCommand.notRepeated(
                                "ordeal-raft", with(CALM.syncNanos(), packed), ClusterKind.PROCESS))
                .isEmpty();
    }

    @Test
    void slowDiskAndShortTimeoutsAreReportedButSnapshotsAreNot() {
        Settings packed = RaftTuning.defaults().settings().withSnapshotEntries(20);
        assertThat(
                        ReplayCommand.notRepeated(
                                "ordeal-raft", with(7_000_000, packed), ClusterKind.DOCKER))
                .hasValue(
                        "not repeated: simulated conditions (syncNanos 7000000). The docker cluster has its own network and disks; from the plan it takes leases, the snapshot interval, the size and number of messages, and the election timeout unless that is shorter than the default");
        Settings hasty = packed.withElectionTicks(8, 10);
        assertThat(
                        ReplayCommand.notRepeated(
                                "ordeal-raft", with(CALM.syncNanos(), hasty), ClusterKind.PROCESS))
                .get()
                .asString()
                .startsWith("not repeated: simulated conditions (settings {electionTicksMin:8,");
    }
}
