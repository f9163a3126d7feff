package dev.ordeal.workloads.run.templates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BackoffTest {
    private static final long MILLI = 1_000_000;
    private static final NodeId NODE = new NodeId("n1");
    private static final Completion UNKNOWN = new Completion.Unknown("exit code 75");

    private final Backoff backoff = new Backoff();

    @Test
    void pausesDoubleUpToTwoSecondsHoweverManyCommandsRunAtOnce() {
        List<Long> startMillis = new ArrayList<>();
        for (long millis = 0; millis < 6_000; millis++) {
            if (backoff.allows(NODE, millis * MILLI)) {
                startMillis.add(millis);
                backoff.note(NODE, UNKNOWN, millis * MILLI);
                backoff.note(NODE, UNKNOWN, millis * MILLI);
            }
        }
        assertThat(startMillis).containsExactly(0L, 250L, 750L, 1_750L, 3_750L, 5_750L);
    }

    @Test
    void aPauseConcernsOneNodeAndEndsWithAResult() {
        backoff.note(NODE, UNKNOWN, 0);
        assertThat(backoff.allows(NODE, 1)).isFalse();
        assertThat(backoff.allows(new NodeId("n2"), 1)).isTrue();
        backoff.note(NODE, Completion.done(), 1);
        assertThat(backoff.allows(NODE, 1)).isTrue();
    }
}
