package dev.ordeal.testing;

import java.util.List;
import java.util.stream.IntStream;

/// Spreads the cases of a long test over several groups of `.ci/night`.
public final class Shard {
    private Shard() {}

    /// With `-Dordeal.shard=2/3` the second of every three cases, and otherwise all.
    public static <T> List<T> of(List<T> cases) {
        String[] shard = System.getProperty("ordeal.shard", "1/1").split("/", 2);
        int number = Integer.parseInt(shard[0]);
        int shards = Integer.parseInt(shard[1]);
        return IntStream.iterate(number - 1, i -> i < cases.size(), i -> i + shards)
                .mapToObj(cases::get)
                .toList();
    }
}
