package dev.ordeal.nemesis.cluster;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/// A bit in a node's data that changes while the node is down.
public record Flip(String file, int offset, int mask) {
    /// Draws a bit, more often in the log than elsewhere; empty if there is no data.
    public static Optional<Flip> draw(
            SortedMap<String, Integer> lengths, Predicate<String> isLog, RandomGenerator random) {
        List<String> names =
                lengths.keySet().stream().filter(it -> lengths.getOrDefault(it, 0) > 0).toList();
        List<String> logs = names.stream().filter(isLog).toList();
        List<String> among = logs.isEmpty() || random.nextInt(4) == 0 ? names : logs;
        if (among.isEmpty()) {
            return Optional.empty();
        }
        String file = among.get(random.nextInt(among.size()));
        int offset = random.nextInt(lengths.getOrDefault(file, 0));
        return Optional.of(new Flip(file, offset, 1 << random.nextInt(8)));
    }

    public byte[] of(byte[] bytes) {
        byte[] flipped = bytes.clone();
        flipped[offset] ^= (byte) mask;
        return flipped;
    }

    @Override
    public String toString() {
        return "bit %s of byte %s of %s"
                .formatted(Integer.numberOfTrailingZeros(mask), offset, file);
    }
}
