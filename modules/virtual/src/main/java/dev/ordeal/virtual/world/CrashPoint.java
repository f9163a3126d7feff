package dev.ordeal.virtual.world;

/// Lets a loss of power come after a program has made a name safe, and before its next sync. What the disk has then often lasts for a
/// moment only: a new file without its bytes, or a new file beside the one that it replaces.
final class CrashPoint {
    private boolean sought;
    private boolean isNow;
    private boolean reached;

    void seek() {
        sought = true;
    }

    /// From now on only a program that is held already stays so.
    void stopSeeking() {
        sought = false;
        isNow = reached;
    }

    /// A name has become safe.
    void comes() {
        isNow |= sought;
    }

    /// Whether a program that is about to sync has to wait.
    boolean holds() {
        reached |= isNow;
        return isNow;
    }

    boolean isReached() {
        return reached;
    }

    void over() {
        isNow = false;
        reached = false;
    }
}
