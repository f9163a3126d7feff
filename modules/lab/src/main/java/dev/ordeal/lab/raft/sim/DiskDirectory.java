package dev.ordeal.lab.raft.sim;

import dev.ordeal.nemesis.fault.Moment;
import dev.ordeal.nemesis.simulated.SimulatedDisk;
import dev.ordeal.node.store.Directory;
import dev.ordeal.node.store.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/// A simulated disk as the directory of a member. It promises only what [Directory] requires. It also says when the member has
/// written something, because faults may strike then, and when it wastes the disk's time or files.
public class DiskDirectory implements Directory {
    /// A member writes to the last file of its log, and notes elsewhere how much of it is synced.
    private static final int NEEDED_FILES = 2;

    /// It may open further ones for a moment.
    private static final int MAX_OPEN_FILES = 2 * NEEDED_FILES;

    private final String owner;
    private final SimulatedDisk disk;
    private final int fullLogFile;
    private final Runnable onFurtherLog;
    private final Consumer<Moment> reach;
    private final Consumer<String> onWaste;
    private int open;

    /// @param owner the name of the member
    /// @param fullLogFile the length in bytes at which the log must continue in another file
    /// @param onFurtherLog called when the log continues in another file
    /// @param reach called when the member reaches a moment
    /// @param onWaste receives what the member does for nothing
    public DiskDirectory(
            String owner,
            SimulatedDisk disk,
            int fullLogFile,
            Runnable onFurtherLog,
            Consumer<Moment> reach,
            Consumer<String> onWaste) {
        this.owner = owner;
        this.disk = disk;
        this.fullLogFile = fullLogFile;
        this.onFurtherLog = onFurtherLog;
        this.reach = reach;
        this.onWaste = onWaste;
    }

    @Override
    public String owner() {
        return owner;
    }

    @Override
    public List<String> names() {
        return disk.names();
    }

    @Override
    public boolean has(String name) {
        return disk.has(name);
    }

    @Override
    public byte[] read(String name) throws IOException {
        return disk.read(name);
    }

    @Override
    public byte[] beginning(String name, int length) throws IOException {
        return disk.beginning(name, length);
    }

    @Override
    public File create(String name) {
        return opened(disk.create(name), name);
    }

    @Override
    public File open(String name) throws IOException {
        return opened(disk.open(name), name);
    }

    private File opened(SimulatedDisk.File file, String name) {
        open++;
        if (open > MAX_OPEN_FILES) {
            onWaste.accept("has %s open files, and needs %s".formatted(open, NEEDED_FILES));
        }
        return new DiskFile(file, name);
    }

    /// Called after each operation that changes something on the disk.
    private void stored() {
        reach.accept(Moment.STORING);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        disk.rename(from, to);
        replaced(to);
        stored();
    }

    @Override
    public void delete(String name) throws IOException {
        disk.delete(name);
        stored();
    }

    @Override
    public void sync() {
        disk.sync();
        stored();
    }

    @Override
    public void replace(String name, ByteBuffer... parts) throws IOException {
        if (Disk.isLog(name) && disk.names().stream().anyMatch(Disk::isLog)) {
            onFurtherLog.run();
        }
        byte[] before = name.equals(Disk.VOTE) && disk.has(name) ? disk.read(name) : null;
        disk.replace(name, parts);
        if (before != null && Arrays.equals(before, disk.read(name))) {
            onWaste.accept("stores the same term and vote again");
        }
        replaced(name);
        stored();
    }

    /// A snapshot from the leader consists of two files: the snapshot, and a new segment of the log.
    private void replaced(String name) {
        if (name.equals(Disk.VOTE)) {
            reach.accept(Moment.VOTED);
        } else if (name.equals(Disk.SNAPSHOT) || Disk.isLog(name)) {
            reach.accept(Moment.SNAPSHOT);
        }
    }

    @Override
    public String path(String name) {
        return disk.path(name);
    }

    @Override
    public void close() {}

    private final class DiskFile implements File {
        private final SimulatedDisk.File file;
        private final String name;

        /// Whether it was synced since it was opened. Only that makes durable what an earlier process has written.
        private boolean synced;

        DiskFile(SimulatedDisk.File file, String name) {
            this.file = file;
            this.name = name;
        }

        @Override
        public void write(ByteBuffer bytes, long at) throws IOException {
            file.write(bytes, at);
            if (Disk.isLog(name)) {
                if (at >= fullLogFile) {
                    onWaste.accept(
                            "writes at byte %s of %s, which was full at %s: a file that never ends is never deleted"
                                    .formatted(at, name, fullLogFile));
                }
                reach.accept(Moment.APPENDED);
            }
            stored();
        }

        @Override
        public void truncate(long length) {
            file.truncate(length);
            stored();
        }

        @Override
        public void sync() {
            if (synced && disk.isSynced(name)) {
                onWaste.accept("syncs " + name + " again, which has not changed");
            }
            synced = true;
            file.sync();
            stored();
        }

        @Override
        public void close() {
            open--;
        }
    }
}
