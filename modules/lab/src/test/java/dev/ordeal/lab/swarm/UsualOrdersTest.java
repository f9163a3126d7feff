package dev.ordeal.lab.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class UsualOrdersTest {
    @Test
    void ordersThatHardlyEverSucceedAreNoticed() {
        assertThat(UsualOrders.neglected(Map.of("transfers", 401L, "transfers that failed", 388L)))
                .containsExactly("only 13 of 401 transfers succeeded, and usually 37 % do");
        assertThat(UsualOrders.neglected(Map.of("transfers", 401L, "transfers that failed", 253L)))
                .isEmpty();
    }

    @Test
    void fewOrdersSayNothing() {
        assertThat(UsualOrders.neglected(Map.of("removals", 199L, "removals that failed", 199L)))
                .isEmpty();
        assertThat(UsualOrders.neglected(Map.of())).isEmpty();
    }
}
