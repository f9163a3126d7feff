package dev.ordeal.nemesis.attached;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checker.history.Incident;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Deadline;
import dev.ordeal.nemesis.cluster.Incidents;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class AttachedCommandsTest {
    @Test
    void aHangingCommandIsRecordedFromTheTimeOfItsStart() {
        List<Incident> reported = new ArrayList<>();
        Incidents incidents = new Incidents();
        incidents.onIncident(reported::add);
        AtomicLong runningNanos = new AtomicLong();
        AttachedCommands.Action hang =
                () -> {
                    runningNanos.set(System.nanoTime());
                    throw new Deadline.Exceeded("pause did not end");
                };

        assertThatThrownBy(() ->
                        new AttachedCommands(incidents, null).change("pause", hang, () -> false))
                .isInstanceOf(ClusterException.EnvironmentFailed.class);

        assertThat(reported)
                .singleElement()
                .extracting(Incident::kind)
                .isEqualTo(Incident.Kind.CONTROL_LOST);
        assertThat(reported.getFirst().fromNanos()).isLessThanOrEqualTo(runningNanos.get());
    }
}
