package dev.ordeal.descriptions.image;

import dev.ordeal.descriptions.fetch.Fetched;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;

/// The directory with unpacked images. What is in it is complete, and several processes may fill it at once.
///
/// - `layers/DIGEST`: a [Layer]
/// - `configs/ID`: the [ImageConfig] of an image whose layers are there
/// - `roots/KEY`: an [UnpackedImage], made of hard links to the layers' files
/// - `names/DIGEST`: what a name meant when it was last looked up
/// - `partial`: unfinished work, guarded by `partial.lock`
record ImageCache(Path directory) {
    interface Filling {
        void into(Path emptyDirectory) throws IOException;
    }

    interface Update {
        void run() throws IOException;
    }

    /// Runs code that writes to the cache, under a lock that all writing processes share. If no other process holds that lock, the files in
    /// `partial` are those of killed processes, and are deleted first. Only one thread of a JVM may call this at a time.
    void update(Update update) throws IOException {
        Path lockFile = Files.createDirectories(directory).resolve("partial.lock");
        try (FileChannel channel =
                FileChannel.open(
                        lockFile,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE)) {
            try (FileLock exclusive = channel.tryLock()) {
                if (exclusive != null) {
                    deleteLeftovers();
                }
            }
            channel.lock(0, Long.MAX_VALUE, true); // Released with the channel.
            update.run();
        }
    }

    private void deleteLeftovers() {
        try {
            Fetched.delete(directory.resolve("partial"));
        } catch (IOException | UncheckedIOException e) {
            // They may be another user's, and only take up space.
        }
    }

    Path layer(String digest) throws IOException {
        if (!digest.matches("sha256:[0-9a-f]{64}")) {
            throw new IOException("the image is damaged: \"" + digest + "\" is not a layer digest");
        }
        return directory.resolve("layers").resolve(digest.substring("sha256:".length()));
    }

    Path config(String id) {
        return directory.resolve("configs").resolve(id);
    }

    Path root(String key) {
        return directory.resolve("roots").resolve(key);
    }

    Optional<String> recall(String name) throws IOException {
        Path file = name(name);
        return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
    }

    void remember(String name, String meaning) throws IOException {
        write(name(name), meaning);
    }

    private Path name(String name) {
        return directory.resolve("names").resolve(digest(name));
    }

    void write(Path file, String text) throws IOException {
        try (Scratch scratch = scratch()) {
            Files.createDirectories(file.getParent());
            Files.move(
                    Files.writeString(scratch.path.resolve("text"), text),
                    file,
                    StandardCopyOption.ATOMIC_MOVE);
        }
    }

    /// Makes a directory, unless it is there.
    void fill(Path place, Filling filling) throws IOException {
        if (Files.isDirectory(place)) {
            return;
        }
        try (Scratch scratch = scratch()) {
            filling.into(scratch.path);
            Files.createDirectories(place.getParent());
            Files.move(scratch.path, place, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            if (!Files.isDirectory(place)) {
                throw e;
            } // Otherwise another process was faster.
        }
    }

    /// An empty directory that only the user can read: images may contain secrets.
    Scratch scratch() throws IOException {
        return new Scratch(
                Files.createTempDirectory(
                        Files.createDirectories(directory.resolve("partial")), ""));
    }

    record Scratch(Path path) implements AutoCloseable {
        @Override
        public void close() throws IOException {
            Fetched.delete(path);
        }
    }

    static String digest(String text) {
        return HexFormat.of().formatHex(sha256().digest(text.getBytes(StandardCharsets.UTF_8)));
    }

    static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
