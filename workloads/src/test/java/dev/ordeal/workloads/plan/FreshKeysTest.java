package dev.ordeal.workloads.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.plan.Episode.Request;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FreshKeysTest {
    private static final RunSpec SPEC =
            new TestSpec(NeverStarted.NAME, RunSpec.ClusterKind.VIRTUAL).spec();

    private static Episode race(String key, int first, int second) {
        Operation write = new Operation("write", key, "1");
        return Episode.of("race", key)
                .withFirst(new Request(first, write))
                .withDuring(List.of(new Request(second, write)))
                .withReads(0, List.of(new Request(1, write)));
    }

    @Test
    void eachVariantOfARaceOfLogInsHasTwoNewClients() {
        Episode logIns = race("fresh", 7, 8);

        List<Episode> variants = FreshKeys.separate(SPEC, List.of(logIns, logIns));

        assertThat(variants)
                .flatMap(Episode::requests)
                .map(Request::client)
                .containsExactly(3, 4, 1, 5, 6, 1);
        assertThat(variants).map(Episode::key).doesNotHaveDuplicates();
    }

    @Test
    void aKeyOfTheRunStays() {
        String key = SPEC.workload().key(1);
        Episode race = race(key, 0, 1);

        assertThat(FreshKeys.separate(SPEC, List.of(race, race)))
                .map(Episode::key)
                .containsOnly(key);
    }
}
