package dev.ordeal.workloads.campaign;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The shards of one campaign, as far as their results are there.
///
/// @param shards those that are there, in their order; at least one
public record ShardedCampaign(int of, List<ShardFile> shards) {
    /// Reads results and groups them by campaign.
    ///
    /// @throws IOException if a file cannot be read, or a shard is there twice
    public static List<ShardedCampaign> in(Collection<Path> files) throws IOException {
        Map<Object, Map<Integer, Path>> campaigns = new LinkedHashMap<>();
        Map<Path, ShardFile> read = new LinkedHashMap<>();
        for (Path path : files) {
            ShardFile file = ShardFile.read(path);
            read.put(path, file);
            Object campaign = List.of(file.command(), file.work(), file.shard().of());
            Map<Integer, Path> shards = campaigns.computeIfAbsent(campaign, it -> new TreeMap<>());
            Path other = shards.putIfAbsent(file.shard().number(), path);
            if (other != null) {
                throw new IOException(
                        "shard %s appears twice: %s and %s".formatted(file.shard(), other, path));
            }
        }
        return campaigns.values().stream()
                .map(campaign -> campaign.values().stream().map(read::get).toList())
                .map(shards -> new ShardedCampaign(shards.getFirst().shard().of(), shards))
                .toList();
    }

    /// The numbers of the shards that are not there: `3, 7`. Empty if the campaign is complete.
    public String missing() {
        List<Integer> there = shards.stream().map(file -> file.shard().number()).toList();
        return IntStream.rangeClosed(1, of)
                .filter(number -> !there.contains(number))
                .mapToObj(Integer::toString)
                .collect(Collectors.joining(", "));
    }
}
