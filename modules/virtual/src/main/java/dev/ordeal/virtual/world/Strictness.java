package dev.ordeal.virtual.world;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/// Whether a [Disk] is strict, and what it has done that a lenient one never does.
final class Strictness {
    /// Each names the real file systems that do it.
    enum Effect {
        UNDONE_AFTER_OTHER_SYNC(
                "a power failure undid a change of the name or size of %s, although other files were synced later (btrfs; also ext4 and XFS if those syncs were fdatasync of overwritten bytes)"),
        UNDONE_AFTER_SECONDS(
                "a power failure undid a change of the name or size of %s after more than 5 s (XFS, btrfs)"),
        RENAMED_WITHOUT_DATA(
                "a power failure kept the rename over %s, but not its bytes, which had no fsync (XFS, btrfs)"),
        ZEROS_APPENDED("a power failure left zeros for bytes appended to %s (XFS, ext4)"),
        PAGES_DROPPED(
                "a failed fsync dropped the dirty pages of %s, so that the next one succeeds without them (ext4, XFS, btrfs)"),
        SHORT_WRITE("a full disk took only a part of a write to %s (ext4, XFS, btrfs)");

        private final String sentence;

        Effect(String sentence) {
            this.sentence = sentence;
        }
    }

    /// Apart from the disk's other draws, so that both kinds give the same run as far as they can.
    final SplittableRandom random;

    boolean isOn;

    private final Map<Effect, Path> lastFiles = new EnumMap<>(Effect.class);

    Strictness(long seed) {
        random = new SplittableRandom(seed).split();
    }

    void note(Effect effect, Path file) {
        lastFiles.put(effect, file);
    }

    /// A sentence for each effect so far, with the last file that it hit.
    List<String> effects() {
        return lastFiles.entrySet().stream()
                .map(last -> last.getKey().sentence.formatted(last.getValue().getFileName()))
                .toList();
    }
}
