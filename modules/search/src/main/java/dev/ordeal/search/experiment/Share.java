package dev.ordeal.search.experiment;

/// The experiments that are left to one search.
///
/// @param shard counted from 0
public record Share(int shard, int shards, EarlierSearches inherited) {
    public static final Share ALL = new Share(0, 1, EarlierSearches.NONE);
}
