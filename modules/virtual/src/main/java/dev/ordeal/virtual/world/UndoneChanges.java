package dev.ordeal.virtual.world;

import java.util.ArrayList;
import java.util.List;

/// What a power failure undid on one disk.
///
/// @param files those with writes that no fsync had covered
/// @param changedNames the number of creations, renames and deletions that were rolled back
public record UndoneChanges(List<File> files, int changedNames) {
    /// A file, by its name without the directory, with its size before and after.
    public record File(String name, long bytes, long bytesLeft) {}

    public UndoneChanges {
        files = List.copyOf(files);
    }

    /// `log (4 of its 9 bytes are left), changed names: 1`; empty if nothing was undone.
    public String inWords() {
        List<String> parts = new ArrayList<>();
        files.forEach(file ->
                parts.add(
                        "%s (%s of its %s bytes are left)"
                                .formatted(file.name, file.bytesLeft, file.bytes)));
        if (changedNames > 0) {
            parts.add("changed names: " + changedNames);
        }
        return String.join(", ", parts);
    }
}
