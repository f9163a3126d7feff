package dev.ordeal.cli.night;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class CampaignQueueTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final long SECOND = 1_000_000_000;

    private final Campaign containers = campaign("containers");
    private final Campaign simulated = campaign("simulated");
    private final CampaignQueue queue = new CampaignQueue(List.of(containers, simulated));

    private static Campaign campaign(String name) {
        return new Campaign(name, Campaign.Kind.RUN, 1, 1, List.of("register"), Map.of());
    }

    @Test
    void theOthersGoOnWhileACampaignPauses() {
        assertThat(queue.findNext(0)).isEqualTo(containers);
        queue.postpone(containers, false, HOUR, 0);

        assertThat(queue.findNext(SECOND)).isEqualTo(simulated);
        assertThat(queue.findNext(5 * SECOND)).isEqualTo(containers);

        queue.postpone(simulated, false, HOUR, SECOND);
        assertThat(queue.findNext(2 * SECOND)).isEqualTo(containers);
        assertThat(queue.pauseLeft(containers, 2 * SECOND)).hasSeconds(3);
    }

    @Test
    void pausesGrowUntilARunFinishesOrTheEndIsNear() {
        assertThat(
                        LongStream.range(0, 8)
                                .map(attempt ->
                                        queue.postpone(containers, false, HOUR, 0).toSeconds()))
                .containsExactly(5L, 10L, 20L, 40L, 80L, 160L, 300L, 300L);
        assertThat(queue.postpone(containers, false, Duration.ofMinutes(2), 0)).hasSeconds(30);
        assertThat(queue.postpone(containers, true, HOUR, 0)).hasSeconds(5);
    }
}
