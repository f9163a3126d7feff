package dev.ordeal.workloads.search.application;

import java.util.Map;

/// The experiments that are left to one search.
///
/// @param shard counted from 0
/// @param earlier by [id][Experiment#id], how often earlier searches have finished each one that they knew. Those that it lacks are new,
///     and come first
public record Share(int shard, int shards, Map<String, Integer> earlier) {
    public static final Share ALL = new Share(0, 1, Map.of());
}
