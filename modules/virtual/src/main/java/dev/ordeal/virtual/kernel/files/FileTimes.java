package dev.ordeal.virtual.kernel.files;

import dev.ordeal.virtual.kernel.host.Inode;
import java.util.HashMap;
import java.util.Map;

/// The virtual timestamps of a machine's files, in nanoseconds; see inode(7). Reading a file changes none, as with `noatime`.
final class FileTimes {
    /// In place of a timestamp that is not set.
    static final long OMITTED = Long.MIN_VALUE;

    record Times(long atime, long mtime, long ctime, long btime) {
        static Times all(long nanos) {
            return new Times(nanos, nanos, nanos, nanos);
        }

        /// Takes those that it omits from earlier ones.
        private Times over(Times earlier) {
            return new Times(
                    atime == OMITTED ? earlier.atime : atime,
                    mtime == OMITTED ? earlier.mtime : mtime,
                    ctime == OMITTED ? earlier.ctime : ctime,
                    btime == OMITTED ? earlier.btime : btime);
        }
    }

    private final Map<Inode, Times> changed = new HashMap<>();

    /// @param initial the value of each timestamp that no program has changed
    Times of(Inode inode, long initial) {
        return changed.getOrDefault(inode, Times.all(OMITTED)).over(Times.all(initial));
    }

    void created(Inode inode, long now) {
        changed.put(inode, Times.all(now));
    }

    void modified(Inode inode, long now) {
        set(inode, OMITTED, now, now);
    }

    /// Its mode, owner, extended attributes or names have changed.
    void statusChanged(Inode inode, long now) {
        set(inode, OMITTED, OMITTED, now);
    }

    void set(Inode inode, long atime, long mtime, long now) {
        changed.merge(
                inode,
                new Times(atime, mtime, now, OMITTED),
                (earlier, later) -> later.over(earlier));
    }
}
