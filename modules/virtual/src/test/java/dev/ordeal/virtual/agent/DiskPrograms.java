package dev.ordeal.virtual.agent;

import java.io.FileOutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Ordinary code that writes files, for [DiskTest].
public final class DiskPrograms extends InSimulation {
    private static Path root = Path.of("");
    private static int rounds;

    public static void main(String[] args) throws Exception {
        root = Files.createTempDirectory("disk");
        try {
            run(new DiskPrograms(), args[0]);
        } finally {
            delete(root);
        }
    }

    private static void delete(Path path) throws Exception {
        try (Stream<Path> all = Files.walk(path)) {
            all.sorted(java.util.Comparator.reverseOrder()).forEach(each -> each.toFile().delete());
        }
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    private static void sync(Path path) throws Exception {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }

    /// All files of a folder with their bytes.
    private static String files(Path folder) throws Exception {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile)
                    .sorted()
                    .map(each -> {
                        try {
                            return folder.relativize(each)
                                    + "="
                                    + Files.readString(each).replace("\0", "0");
                        } catch (java.io.IOException e) {
                            throw new java.io.UncheckedIOException(e);
                        }
                    })
                    .collect(Collectors.joining(", "));
        }
    }

    private interface Writer {
        void write(Path folder) throws Exception;
    }

    /// Says what is left of a folder after a loss of power.
    private void survives(Writer writer) throws Exception {
        VirtualNode node = sim().node("node" + sim().world.nanos());
        start(
                node,
                () -> {
                    Path folder = Files.createTempDirectory(root, "folder");
                    sync(root);
                    writer.write(folder);
                    node.losePower(0);
                    say(files(folder));
                });
    }

    public void bytesByStream() throws Exception {
        survives(folder -> {
            try (FileOutputStream out = new FileOutputStream(folder.resolve("a").toFile())) {
                out.write("safe".getBytes(StandardCharsets.UTF_8));
                out.getFD().sync();
                out.write(" lost".getBytes(StandardCharsets.UTF_8));
                out.write('!');
            }
        });
    }

    public void bytesAtRandom() throws Exception {
        survives(folder -> {
            try (RandomAccessFile file =
                    new RandomAccessFile(folder.resolve("b").toFile(), "rwd")) {
                file.writeBytes("at once");
            }
            try (RandomAccessFile file = new RandomAccessFile(folder.resolve("a").toFile(), "rw")) {
                file.write("0123456789".getBytes(StandardCharsets.UTF_8));
                file.getFD().sync();
                file.seek(3);
                file.writeBytes("xxx");
                file.setLength(5);
            }
        });
    }

    public void bytesByTwoDescriptors() throws Exception {
        survives(folder -> {
            Path a = folder.resolve("a");
            try (RandomAccessFile syncing = new RandomAccessFile(a.toFile(), "rwd");
                    RandomAccessFile other = new RandomAccessFile(a.toFile(), "rw")) {
                syncing.writeBytes("too long");
                syncing.setLength(0);
                syncing.writeBytes("safe");
                other.writeBytes("not at all");
            }
            try (var channel =
                    AsynchronousFileChannel.open(
                            folder.resolve("b"),
                            Set.of(
                                    StandardOpenOption.CREATE,
                                    StandardOpenOption.WRITE,
                                    StandardOpenOption.DSYNC),
                            Executors.newSingleThreadExecutor())) {
                channel.write(bytes("safe"), 0).get();
            }
        });
    }

    public void bytesByChannel() throws Exception {
        survives(folder -> {
            Files.writeString(folder.resolve("b"), "kept");
            sync(folder.resolve("b"));
            Path a = folder.resolve("a");
            try (FileChannel channel =
                    FileChannel.open(a, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                channel.write(new ByteBuffer[] {bytes("abc"), bytes("def")});
                channel.force(false);
                channel.write(bytes("X"), 1);
                channel.write(bytes("more"));
                channel.truncate(4);
            }
            Files.writeString(folder.resolve("b"), "replaced in place");
            try (FileChannel from = FileChannel.open(a);
                    FileChannel to =
                            FileChannel.open(folder.resolve("b"), StandardOpenOption.WRITE)) {
                from.transferTo(0, 4, to);
                to.transferFrom(from, 0, 2);
            }
        });
    }

    public void bytesInMemory() throws Exception {
        survives(folder -> {
            try (FileChannel channel =
                    FileChannel.open(
                            folder.resolve("a"),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.READ,
                            StandardOpenOption.WRITE)) {
                MappedByteBuffer memory = channel.map(FileChannel.MapMode.READ_WRITE, 0, 8);
                memory.put(0, "safe".getBytes(StandardCharsets.UTF_8));
                memory.force();
                memory.put(4, "lost".getBytes(StandardCharsets.UTF_8));
            }
        });
    }

    public void newNames() throws Exception {
        survives(folder -> {
            Files.writeString(folder.resolve("never-synced"), "x");
            Files.writeString(folder.resolve("file-synced"), "x");
            sync(folder.resolve("file-synced"));
            Path sub = Files.createDirectory(folder.resolve("sub"));
            Files.writeString(sub.resolve("folder-synced"), "x");
            sync(sub);
            Files.writeString(sub.resolve("too-late"), "x");
        });
    }

    public void deletedNames() throws Exception {
        survives(folder -> {
            for (String name : new String[] {"a", "b"}) {
                Files.writeString(folder.resolve(name), name);
                sync(folder.resolve(name));
            }
            Files.delete(folder.resolve("a"));
            sync(folder);
            Files.delete(folder.resolve("b"));
            Files.writeString(folder.resolve("c"), "c");
            Files.delete(folder.resolve("c"));
        });
    }

    public void deletedWhileItIsOpen() throws Exception {
        survives(folder -> {
            Path log = folder.resolve("log");
            Files.writeString(folder.resolve("other"), "x");
            sync(folder.resolve("other"));
            try (FileChannel old =
                    FileChannel.open(log, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                Files.delete(log);
                Files.writeString(log, "new");
                old.force(true);
            }
        });
    }

    public void replacedWithoutSyncingTheFolder() throws Exception {
        survives(folder -> replace(folder, false));
    }

    public void replacedAndSynced() throws Exception {
        survives(folder -> replace(folder, true));
    }

    private static void replace(Path folder, boolean sync) throws Exception {
        Files.writeString(folder.resolve("a"), "old");
        sync(folder.resolve("a"));
        Files.writeString(folder.resolve("a.tmp"), "new");
        Files.move(folder.resolve("a.tmp"), folder.resolve("a"), StandardCopyOption.ATOMIC_MOVE);
        if (sync) {
            sync(folder);
        }
    }

    public void renamedWhileItIsOpen() throws Exception {
        survives(folder -> {
            try (FileChannel channel =
                    FileChannel.open(
                            folder.resolve("open"),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.WRITE)) {
                channel.write(bytes("safe"));
                channel.force(true);
                Files.move(folder.resolve("open"), folder.resolve("done"));
                channel.write(bytes("X"), 0);
                sync(folder);
                channel.write(bytes("lost"));
            }
        });
    }

    public void folderMoves() throws Exception {
        survives(folder -> {
            Path made = Files.createDirectory(folder.resolve("tmp"));
            Files.writeString(made.resolve("a"), "1");
            sync(made.resolve("a"));
            Files.move(made, folder.resolve("final"));
            Files.writeString(folder.resolve("final/b"), "2");
            sync(folder.resolve("final/b"));
        });
    }

    /// The new file has its name after the first sync, and its bytes after the second one.
    public void losesPowerBetweenTwoSyncs() throws Exception {
        Path folder = Files.createDirectory(root.resolve("busy"));
        sync(root);
        VirtualNode node = sim().node("one");
        start(node, () -> writeAgainAndAgain(folder));
        start(
                sim().tester(),
                () -> {
                    Thread.sleep(100);
                    awaitBadMoment(node, 1_000);
                    sim().world.crash(node);
                    node.losePower(0);
                    say(files(folder).replaceAll("[0-9]+", "N"));

                    VirtualNode again = sim().restart(node);
                    start(again, () -> writeAgainAndAgain(folder));
                    awaitBadMoment(again, 0);
                    int before = rounds;
                    Thread.sleep(100);
                    say(rounds > before);
                    sim().world.crash(again);
                });
    }

    private static void awaitBadMoment(VirtualNode node, int millis) throws Exception {
        node.disk.seekBadMoment();
        for (int waited = 0; waited < millis && !node.disk.isAtBadMoment(); waited++) {
            Thread.sleep(1);
        }
        node.disk.stopSeeking();
    }

    private static void writeAgainAndAgain(Path folder) throws Exception {
        while (true) {
            Path file = folder.resolve("file" + System.nanoTime());
            Files.writeString(file, "new");
            sync(folder);
            sync(file);
            Files.delete(file);
            sync(folder);
            rounds++;
            Thread.sleep(20);
        }
    }

    public void faults() {
        VirtualNode node = sim().node("one");
        start(
                node,
                () -> {
                    Path file = root.resolve("faulty");
                    try (FileChannel channel =
                            FileChannel.open(
                                    file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                        channel.write(bytes("1234"));
                        node.disk.full(true);
                        sayThrown(() -> channel.write(bytes("5")));
                        sayThrown(() -> channel.write(bytes("X"), 0));
                        node.disk.full(false);
                        node.disk.failing(true);
                        sayThrown(() -> channel.force(true));
                        sayThrown(() -> channel.write(bytes("5")));
                        node.disk.failing(false);
                        node.disk.slow(Duration.ofSeconds(2));
                        long before = sim().world.nanos();
                        channel.write(bytes("5"));
                        channel.force(true);
                        say((sim().world.nanos() - before) / 1_000_000_000 + " s");
                    }
                });
    }

    public void locks() throws Exception {
        VirtualNode node = sim().node("one");
        Path file = root.resolve("lock");
        start(
                node,
                () -> {
                    FileChannel channel =
                            FileChannel.open(
                                    file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    say(channel.tryLock().isValid());
                    sayThrown(channel::tryLock);
                    Thread.sleep(10_000);
                });
        sim().world
                .after(
                        1_000_000_000L,
                        () -> {
                            sim().world.crash(node);
                            start(
                                    sim().restart(node),
                                    () -> {
                                        try (FileChannel channel =
                                                FileChannel.open(file, StandardOpenOption.WRITE)) {
                                            say(channel.tryLock().isValid());
                                        }
                                    });
                        });
    }
}
