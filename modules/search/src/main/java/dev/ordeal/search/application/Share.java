package dev.ordeal.search.application;

import dev.ordeal.search.experiment.EarlierSearches;
import java.util.Objects;

/// The experiments that are left to one search.
///
/// @param shard counted from 0
/// @param inherited missing in the journals of 0.3.0
public record Share(int shard, int shards, EarlierSearches inherited) {
    public static final Share ALL = new Share(0, 1, EarlierSearches.NONE);

    public Share {
        inherited = Objects.requireNonNullElse(inherited, EarlierSearches.NONE);
    }
}
