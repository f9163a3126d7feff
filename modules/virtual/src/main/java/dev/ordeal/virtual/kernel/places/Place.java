package dev.ordeal.virtual.kernel.places;

/// An instruction before which a thread can be preempted.
///
/// @param address as the file was linked
/// @param offset in the file
/// @param firstBytes the first two bytes of the instruction, which has at least two
public record Place(PlaceName name, long address, long offset, short firstBytes) {
    /// Returns `store.c:12`.
    static String formatLine(String path, int line) {
        return path.substring(path.lastIndexOf('/') + 1) + ":" + line;
    }
}
