package dev.ordeal.nemesis.cluster.disks;

import dev.ordeal.nemesis.cluster.Flip;
import dev.ordeal.nemesis.fault.FileDamage;
import java.util.Arrays;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// The damage to one file, and the content that it had before.
final class FileChange {
    final String file;
    final byte[] original;

    /// The place of the flipped bit, or the new length.
    private final int offset;

    /// 0 if the file is truncated.
    private final int mask;

    private FileChange(String file, byte[] original, int offset, int mask) {
        this.file = file;
        this.original = original;
        this.offset = offset;
        this.mask = mask;
    }

    /// Draws a place before the zeros at the end, because many logs are allocated in advance. Empty if the file has only zeros.
    static Optional<FileChange> draw(
            FileDamage.Kind kind, String file, byte[] content, RandomGenerator random) {
        int used = content.length;
        while (used > 0 && content[used - 1] == 0) {
            used--;
        }
        if (used == 0) {
            return Optional.empty();
        }
        // Half of the places are log-uniform from the end, where the data is that clients still
        // read.
        int offset =
                random.nextBoolean()
                        ? random.nextInt(used)
                        : used - (int) Math.pow(used, random.nextDouble());
        int mask =
                switch (kind) {
                    case FLIP -> 1 << random.nextInt(8);
                    case TRUNCATE -> 0;
                };
        return Optional.of(new FileChange(file, content, offset, mask));
    }

    byte[] damaged() {
        return mask == 0 ? Arrays.copyOf(original, offset) : flip().of(original);
    }

    private Flip flip() {
        return new Flip(file, offset, mask);
    }

    /// The present content without the damage, and with all that the node has written since; empty if there is no such content.
    Optional<byte[]> undoneIn(byte[] present) {
        byte[] damaged = damaged();
        if (mask == 0) {
            return Optional.of(original).filter(whole -> Arrays.equals(present, damaged));
        }
        int end = offset + 1;
        return present.length >= end && Arrays.equals(present, 0, end, damaged, 0, end)
                ? Optional.of(flip().of(present))
                : Optional.empty();
    }

    @Override
    public String toString() {
        return mask == 0
                ? "%s was truncated from %s to %s bytes".formatted(file, original.length, offset)
                : flip() + " was flipped";
    }
}
