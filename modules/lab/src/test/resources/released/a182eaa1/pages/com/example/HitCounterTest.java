package com.example;

import dev.ordeal.junit.Ordeal;
import dev.ordeal.junit.OrdealTest;

class HitCounterTest {
    @OrdealTest(seeds = 10, model = "counter")
    void noHitIsLost(Ordeal ordeal) throws Exception {
        HitCounter counter = new HitCounter();
        ordeal.clients(4).operations(2_000).run(client -> client.oneOf(
                () -> client.increment("hits", 1, counter::hit),
                () -> client.read("hits", counter::hits)));
    }
}
