package dev.ordeal.nemesis.virtual;

import java.nio.file.Path;
import java.util.List;

/// What a reader of the verdict must know about the files of containers.
///
/// @param synced files outside of volumes that programs have synced
/// @param spared shared files that a power failure has left alone
/// @param unreadable the user's files that containers lack
/// @param whyCopied why there is a copy in place of an overlay; empty if there is none
record FileNotes(
        List<String> synced, List<String> spared, List<Path> unreadable, String whyCopied) {
    void addTo(ContainerNotes notes) {
        notes.addUnaffected(
                synced,
                "fsync was called outside of any volume, where power failures and disk faults have no effect: %s. To test these files, name their directories in compose.writable");
        notes.addUnaffected(
                spared,
                "unsynced data in a shared volume survived a power failure, because another node had the file open: %s");
        notes.addAbout(
                unreadable, "the services ran without these files, which you cannot read: %s");
        notes.addAbout(
                whyCopied.lines().toList(),
                "images or mounted directories were copied, which is slower than overlayfs (%s). If the kernel lacks it, call  sudo modprobe overlay");
    }
}
