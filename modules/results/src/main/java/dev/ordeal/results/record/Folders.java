package dev.ordeal.results.record;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

public final class Folders {
    private static final byte[] HOLE = new byte[1 << 16];

    /// Only holes make a file so large, and to read them could take hours.
    private static final long HUGE_BYTES = 1L << 30;

    private Folders() {}

    public static long size(Path folder) {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(path -> Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS))
                    .mapToLong(path -> path.toFile().length())
                    .sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Deletes a folder, if it exists. Links in it are deleted, and not followed.
    public static void delete(Path folder) throws IOException {
        if (Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
            for (Path inside : list(folder)) {
                delete(inside);
            }
        }
        Files.deleteIfExists(folder);
    }

    /// Deletes as much of a folder as it can. It is for the clean-up after a run, which must not cost the run its verdict.
    ///
    /// @return whether the folder is gone
    public static boolean tryToDelete(Path folder) {
        if (Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
            // Some programs make their own directories read-only.
            File directory = folder.toFile();
            if (directory.canWrite() || directory.setWritable(true)) {
                Stream.ofNullable(directory.listFiles())
                        .flatMap(Stream::of)
                        .forEach(inside -> tryToDelete(inside.toPath()));
            }
        }
        return folder.toFile().delete() || !Files.exists(folder, LinkOption.NOFOLLOW_LINKS);
    }

    /// What is in a folder, in no order.
    public static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /// The same, but nothing if the path is no directory.
    public static List<Path> listIfDirectory(Path path) throws IOException {
        return Files.isDirectory(path) ? list(path) : List.of();
    }

    /// Moves a folder or a file, if it exists, also to another disk. What is there stays, unless it has the same name.
    public static void move(Path from, Path to) throws IOException {
        if (!Files.exists(from)) {
            return;
        }
        copyAll(from, to);
        delete(from);
    }

    public static void copyAll(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path each : all.toList()) {
                Path target = to.resolve(from.relativize(each).toString());
                if (Files.isDirectory(each)) {
                    Files.createDirectories(target);
                } else if (Files.isRegularFile(each)) {
                    copy(each, target); // Sockets and links to nothing stay behind.
                }
            }
        }
    }

    /// Blocks of zeros take no room in the copy, and little time: many programs reserve room for their logs.
    private static void copy(Path from, Path to) throws IOException {
        if (Files.size(from) > HUGE_BYTES && copyWithCp(from, to)) {
            return;
        }
        try (InputStream in = Files.newInputStream(from);
                RandomAccessFile out = new RandomAccessFile(to.toFile(), "rw")) {
            byte[] block = new byte[HOLE.length];
            long at = 0;
            out.setLength(0);
            for (int count; (count = in.readNBytes(block, 0, block.length)) > 0; at += count) {
                if (!Arrays.equals(block, 0, count, HOLE, 0, count)) {
                    out.seek(at);
                    out.write(block, 0, count);
                }
            }
            out.setLength(at);
        }
    }

    /// GNU's `cp` skips holes by `SEEK_DATA`, which Java lacks.
    private static boolean copyWithCp(Path from, Path to) {
        ProcessBuilder cp =
                new ProcessBuilder("cp", "--sparse=always", "--", from.toString(), to.toString());
        try {
            return cp.redirectError(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .onExit()
                            .join()
                            .exitValue()
                    == 0;
        } catch (IOException notInstalled) {
            return false;
        }
    }

    public static void write(Path file, String content) {
        try {
            Files.writeString(file, content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Replaces a file at once: readers find the old content or the new one, also while several processes write.
    public static void replaceFile(Path file, String content) throws IOException {
        replaceFile(file, fresh -> Files.writeString(fresh, content));
    }

    /// Writes the content of a file.
    public interface Content {
        void writeTo(Path file) throws IOException;
    }

    /// Replaces a file at once, with content that is too large for a string.
    public static void replaceFile(Path file, Content content) throws IOException {
        String writer = ProcessHandle.current().pid() + "." + Thread.currentThread().threadId();
        Path fresh = file.resolveSibling("." + file.getFileName() + "." + writer);
        try {
            content.writeTo(fresh);
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(fresh);
        }
    }
}
