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
/// @param files from which each was read
public record ShardedCampaign(int of, List<ShardFile> shards, List<Path> files) {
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
                .map(campaign -> List.copyOf(campaign.values()))
                .map(paths -> of(paths.stream().map(read::get).toList(), paths))
                .toList();
    }

    private static ShardedCampaign of(List<ShardFile> shards, List<Path> files) {
        return new ShardedCampaign(shards.getFirst().shard().of(), shards, files);
    }

    /// The beginning of the names of its files.
    public String title() {
        return files.getFirst()
                .getFileName()
                .toString()
                .replaceFirst("(-\\d+-of-\\d+)?\\.json$", "");
    }

    /// Where the other results of the shard at this index are, if they were collected together with its file.
    public Path resultsOf(int index) {
        return files.get(index).resolveSibling("..").normalize();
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
