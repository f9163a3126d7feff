package dev.ordeal.virtual.agent;

import dev.ordeal.virtual.world.Disk;
import dev.ordeal.virtual.world.DiskFile;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullUnmarked;

/// What the JDK's file classes tell before they do something, if there is a disk to tell. Each method has the name and the arguments of
/// the one that tells.
@NullUnmarked
public final class DiskHooks {
    static final Set<String> TOLD =
            Set.of(
                    "sun/nio/ch/FileChannelImpl.open(Ljava/io/FileDescriptor;Ljava/lang/String;ZZZZLjava/io/Closeable;)Ljava/nio/channels/FileChannel;",
                    "sun/nio/ch/FileChannelImpl.write(Ljava/nio/ByteBuffer;)I",
                    "sun/nio/ch/FileChannelImpl.write([Ljava/nio/ByteBuffer;II)J",
                    "sun/nio/ch/FileChannelImpl.write(Ljava/nio/ByteBuffer;J)I",
                    "sun/nio/ch/FileChannelImpl.transferFrom(Ljava/nio/channels/ReadableByteChannel;JJ)J",
                    "sun/nio/ch/FileChannelImpl.transferTo(JJLjava/nio/channels/WritableByteChannel;)J",
                    "sun/nio/ch/FileChannelImpl.truncate(J)Ljava/nio/channels/FileChannel;",
                    "sun/nio/ch/FileChannelImpl.force(Z)V",
                    "sun/nio/ch/FileChannelImpl.lock(JJZ)Ljava/nio/channels/FileLock;",
                    "sun/nio/ch/FileChannelImpl.tryLock(JJZ)Ljava/nio/channels/FileLock;",
                    "sun/nio/ch/SimpleAsynchronousFileChannelImpl.open(Ljava/io/FileDescriptor;Ljava/lang/String;ZZLsun/nio/ch/ThreadPool;)Ljava/nio/channels/AsynchronousFileChannel;",
                    "sun/nio/ch/SimpleAsynchronousFileChannelImpl.implWrite(Ljava/nio/ByteBuffer;JLjava/lang/Object;Ljava/nio/channels/CompletionHandler;)Ljava/util/concurrent/Future;",
                    "sun/nio/ch/SimpleAsynchronousFileChannelImpl.truncate(J)Ljava/nio/channels/AsynchronousFileChannel;",
                    "sun/nio/ch/SimpleAsynchronousFileChannelImpl.force(Z)V",
                    "java/nio/MappedMemoryUtils.force(Ljava/io/FileDescriptor;JZJJ)V",
                    "java/io/RandomAccessFile.open(Ljava/lang/String;I)V",
                    "java/io/RandomAccessFile.writeBytes([BII)V",
                    "java/io/RandomAccessFile.write(I)V",
                    "java/io/RandomAccessFile.setLength(J)V",
                    "java/io/FileOutputStream.open(Ljava/lang/String;Z)V",
                    "java/io/FileOutputStream.write([BII)V",
                    "java/io/FileOutputStream.write([B)V",
                    "java/io/FileOutputStream.write(I)V",
                    "java/io/FileDescriptor.sync()V",
                    "java/io/UnixFileSystem.createFileExclusively(Ljava/lang/String;)Z",
                    "java/io/UnixFileSystem.createDirectory(Ljava/io/File;)Z",
                    "java/io/UnixFileSystem.delete(Ljava/io/File;)Z",
                    "java/io/UnixFileSystem.rename(Ljava/io/File;Ljava/io/File;)Z",
                    "sun/nio/fs/UnixNativeDispatcher.open(Lsun/nio/fs/UnixPath;II)I",
                    "sun/nio/fs/UnixNativeDispatcher.link(Lsun/nio/fs/UnixPath;Lsun/nio/fs/UnixPath;)V",
                    "sun/nio/fs/UnixNativeDispatcher.symlink([BLsun/nio/fs/UnixPath;)V",
                    "sun/nio/fs/UnixNativeDispatcher.mkdir(Lsun/nio/fs/UnixPath;I)V",
                    "sun/nio/fs/UnixNativeDispatcher.rmdir(Lsun/nio/fs/UnixPath;)V",
                    "sun/nio/fs/UnixNativeDispatcher.unlink(Lsun/nio/fs/UnixPath;)V",
                    "sun/nio/fs/UnixNativeDispatcher.rename(Lsun/nio/fs/UnixPath;Lsun/nio/fs/UnixPath;)V");

    /// After it [#mapped] hears where the memory is.
    static final String MAPS =
            "sun/nio/ch/FileChannelImpl.mapInternal(Ljava/nio/channels/FileChannel$MapMode;JJIZ)Lsun/nio/ch/FileChannelImpl$Unmapper;";

    private static final boolean LINUX =
            File.separatorChar == '/' && System.getProperty("os.name").startsWith("Linux");
    private static final int CREATES = LINUX ? 0x40 : 0x200;
    static final int EXCLUSIVE = LINUX ? 0x80 : 0x800;
    static final int TRUNCATES = LINUX ? 0x200 : 0x400;
    static final int WRITES = 3;

    /// `O_DSYNC` and `O_SYNC`
    private static final int SYNCS = LINUX ? 0x1000 : 0x40_0080;

    private DiskHooks() {}

    /// The node whose code runs; null outside of nodes, and while a disk itself works on files.
    private static VirtualNode node() {
        Simulation sim = Simulation.inside();
        if (sim == null || OpenFiles.isDiskBusy()) {
            return null;
        }
        VirtualNode node = sim.node();
        return node == sim.tester() ? null : node;
    }

    public static boolean isThere() {
        return node() != null;
    }

    private static void tell(Consumer<Disk> what) {
        node().files.tell(what);
    }

    private static Path path(Object name) {
        Path path = name instanceof Path given ? given : Path.of(name.toString());
        return FileHooks.placeOf(path).toAbsolutePath().normalize();
    }

    // Opening

    private static void opens(Path path, boolean creates, boolean truncates) {
        tell(disk -> disk.beforeOpen(path, creates, truncates));
    }

    private static void opened(FileDescriptor descriptor, Path path, boolean syncs) {
        VirtualNode node = node();
        node.files.opened(descriptor, node.disk.opened(path), syncs);
    }

    public static void open(Object path, int flags, int mode) {
        if ((flags & WRITES) != 0) {
            node().files.lastOpenedToSync = (flags & SYNCS) != 0;
            opens(
                    path(path),
                    (flags & CREATES) != 0,
                    (flags & (TRUNCATES | EXCLUSIVE)) == TRUNCATES);
        }
    }

    public static void open(
            Object descriptor,
            Object path,
            boolean reads,
            boolean writes,
            boolean syncs,
            boolean direct,
            Object parent) {
        if (parent == null && writes) {
            opened((FileDescriptor) descriptor, path(path), syncs);
        }
    }

    public static void open(
            Object descriptor, Object path, boolean reads, boolean writes, Object pool) {
        open(descriptor, path, reads, writes, node().files.lastOpenedToSync, false, null);
    }

    /// RandomAccessFile: 2 is for writing, 4 and 8 sync each write.
    public static void open(Object file, Object name, int mode) throws IOException {
        if ((mode & 2) != 0) {
            opens(path(name), true, false);
            opened(((RandomAccessFile) file).getFD(), path(name), (mode & 12) != 0);
        }
    }

    public static void open(Object stream, Object name, boolean appends) throws IOException {
        opens(path(name), true, !appends);
        opened(((FileOutputStream) stream).getFD(), path(name), false);
    }

    // Writing

    private interface Position {
        long get() throws IOException;
    }

    private static void writes(FileDescriptor descriptor, Position from, long count)
            throws IOException {
        VirtualNode node = node();
        Disk disk = node.disk;
        DiskFile file = node.files.file(descriptor);
        if (file == null) {
            return;
        }
        if (disk.isSick()) {
            Simulation.inside().passes(disk.extraNanos());
            disk.checkWrite(file, from.get() + count);
        }
        if (node.files.syncsEachWrite(descriptor)) {
            long at = from.get();
            tell(each -> each.beforeSyncedWrite(file, at, at + count));
        } else if (file.isWatched()) {
            long at = from.get();
            tell(each -> each.beforeWrite(file, at, at + count));
        }
    }

    private static void writes(Object channel, long at, long count) throws IOException {
        writes(
                Jdk.descriptor(channel),
                () -> at < 0 ? ((FileChannel) channel).position() : at,
                count);
    }

    private static void writes(FileOutputStream stream, long count) throws IOException {
        writes(stream.getFD(), () -> stream.getChannel().position(), count);
    }

    public static void write(Object target, Object source) throws IOException {
        if (source instanceof ByteBuffer buffer) {
            writes(target, -1, buffer.remaining());
        } else {
            writes((FileOutputStream) target, ((byte[]) source).length);
        }
    }

    public static void write(Object channel, Object buffer, long at) throws IOException {
        writes(channel, at, ((ByteBuffer) buffer).remaining());
    }

    public static void write(Object target, Object source, int offset, int length)
            throws IOException {
        if (source instanceof ByteBuffer[] buffers) {
            long count = 0;
            for (int i = offset; i < offset + length; i++) {
                count += buffers[i].remaining();
            }
            writes(target, -1, count);
        } else {
            writes((FileOutputStream) target, length);
        }
    }

    public static void write(Object target, int value) throws IOException {
        if (target instanceof RandomAccessFile) {
            writeBytes(target, null, 0, 1);
        } else {
            writes((FileOutputStream) target, 1);
        }
    }

    public static void writeBytes(Object file, Object bytes, int offset, int length)
            throws IOException {
        RandomAccessFile target = (RandomAccessFile) file;
        writes(target.getFD(), target::getFilePointer, length);
    }

    public static void implWrite(
            Object channel, Object buffer, long at, Object attachment, Object handler)
            throws IOException {
        writes(channel, at, ((ByteBuffer) buffer).remaining());
    }

    public static void transferFrom(Object channel, Object source, long at, long count)
            throws IOException {
        writes(channel, at, count);
    }

    public static void transferTo(Object channel, long at, long count, Object target)
            throws IOException {
        if (target instanceof FileChannel to && to.getClass() == channel.getClass()) {
            writes(to, -1, count);
        }
    }

    private static void cuts(FileDescriptor descriptor, long length) {
        DiskFile file = node().files.file(descriptor);
        if (file != null) {
            tell(disk -> disk.beforeTruncate(file, length));
        }
    }

    public static void truncate(Object channel, long length) {
        cuts(Jdk.descriptor(channel), length);
    }

    public static void setLength(Object file, long length) throws IOException {
        cuts(((RandomAccessFile) file).getFD(), length);
    }

    // Syncing

    private static OpenFiles syncs() throws IOException {
        VirtualNode node = node();
        Simulation sim = Simulation.inside();
        node.awaitPower();
        sim.syncs();
        sim.passes(node.disk.extraNanos());
        node.disk.checkSync();
        return node.files;
    }

    public static void force(Object channel, boolean metadata) throws IOException {
        DiskFile file = syncs().file(Jdk.descriptor(channel));
        if (file != null) {
            tell(disk -> disk.fsync(file));
        } else {
            Path path = path(Jdk.path(channel));
            tell(disk -> disk.fsync(path));
        }
    }

    public static void sync(Object descriptor) throws IOException {
        DiskFile file = syncs().file((FileDescriptor) descriptor);
        if (file != null) {
            tell(disk -> disk.fsync(file));
        }
    }

    public static void mapped(Object memory, Object channel, Object mode, long from, long size) {
        VirtualNode node =
                memory == null || !FileChannel.MapMode.READ_WRITE.equals(mode) ? null : node();
        DiskFile file = node == null ? null : node.files.file(Jdk.descriptor(channel));
        if (file != null) {
            node.files.maps(file, Jdk.address(memory), from, size);
        }
    }

    public static void force(
            Object descriptor, long address, boolean direct, long index, long length)
            throws IOException {
        syncs().syncsMemory(address + index, length);
    }

    // Names

    private static void creates(Object name) {
        Path path = path(name);
        tell(disk -> disk.beforeCreate(path));
    }

    private static void deletes(Object name) {
        Path path = path(name);
        tell(disk -> disk.beforeUnlink(path));
    }

    public static void createFileExclusively(Object system, Object path) {
        creates(path);
    }

    public static void createDirectory(Object system, Object path) {
        creates(path);
    }

    public static void mkdir(Object path, int mode) {
        creates(path);
    }

    public static void link(Object existing, Object path) {
        Path from = path(existing);
        Path to = path(path);
        tell(disk -> disk.beforeLink(from, to));
    }

    public static void symlink(Object target, Object path) {
        creates(path);
    }

    public static void delete(Object system, Object path) {
        deletes(path);
    }

    public static void unlink(Object path) {
        deletes(path);
    }

    public static void rmdir(Object path) {
        deletes(path);
    }

    public static void rename(Object from, Object to) {
        Path before = path(from);
        Path after = path(to);
        tell(disk -> disk.beforeRename(before, after));
    }

    public static void rename(Object system, Object from, Object to) {
        rename(from, to);
    }

    // Locks

    public static void lock(Object channel, long at, long size, boolean shared) {
        node().files.locks((FileChannel) channel);
    }

    public static void tryLock(Object channel, long at, long size, boolean shared) {
        lock(channel, at, size, shared);
    }
}
