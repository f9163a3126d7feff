package dev.ordeal.nemesis.virtual;

import dev.ordeal.checker.Bound;
import java.nio.file.Path;
import java.util.List;

/// What a reader of the verdict must know about the files of containers.
///
/// @param spared shared files that a power failure has left alone
/// @param unreadable the user's files that containers lack
/// @param whyCopied why there is a copy in place of an overlay; empty if there is none
record FileNotes(List<String> spared, List<Path> unreadable, String whyCopied) {
    void addTo(ContainerNotes notes) {
        notes.addBound(
                Bound.Kind.UNAFFECTED_FILES,
                spared,
                "unsynced data in a shared volume survived a power failure, because another node had the file open: %s");
        notes.addBound(
                Bound.Kind.DIFFERENT_SETUP,
                unreadable,
                "the services ran without these files, which you cannot read: %s");
        notes.addAbout(
                whyCopied.lines().toList(),
                "images or mounted directories were copied, which is slower than overlayfs (%s). If the kernel lacks it, call  sudo modprobe overlay");
    }
}
