package dev.ordeal.nemesis.system;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Reads the files that describe a system: `ordeal.yaml`, compose files and their env files. A command [pins][#pin] them, so that
/// all its runs get the version that it read first, whatever the user saves meanwhile.
public final class DescriptionFiles {
    /// Stands for a file that did not exist. It is no text in Base64.
    private static final String ABSENT = "-";

    /// Empty for a file that did not exist. Null unless the files are pinned.
    private static volatile @Nullable Map<Path, Optional<byte[]>> pinned;

    private DescriptionFiles() {}

    /// From now on, this process reads each file only once.
    public static void pin() {
        pinned = new ConcurrentHashMap<>();
    }

    public static boolean arePinned() {
        return pinned != null;
    }

    public static byte[] read(Path file) throws IOException {
        return content(file).orElseThrow(() -> new NoSuchFileException(file.toString()));
    }

    /// Whether there is such a regular file, which may be unreadable. It never opens a named pipe, which could block.
    public static boolean exists(Path file) {
        try {
            return !isPipeOrDevice(file) && content(file).isPresent();
        } catch (IOException unreadable) {
            return true;
        }
    }

    public static boolean isPipeOrDevice(Path file) {
        return Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file);
    }

    /// Empty unless this file has been read and pinned.
    public static Optional<byte[]> pinnedContent(Path file) {
        return Optional.ofNullable(pinned)
                .flatMap(files -> files.getOrDefault(key(file), Optional.empty()));
    }

    private static Optional<byte[]> content(Path file) throws IOException {
        Map<Path, Optional<byte[]>> files = pinned;
        Optional<byte[]> known = files == null ? null : files.get(key(file));
        if (known != null) {
            return known;
        }
        Optional<byte[]> saved =
                Files.exists(file) && !Files.isDirectory(file)
                        ? Optional.of(Files.readAllBytes(file))
                        : Optional.empty();
        return files == null ? saved : files.computeIfAbsent(key(file), first -> saved);
    }

    private static Path key(Path file) {
        return file.toAbsolutePath().normalize();
    }

    /// Writes the pinned files for a child process. Only this user can read the result, since env files hold secrets.
    public static void writeSnapshot(Path snapshot) throws IOException {
        Properties contents = new Properties();
        Optional.ofNullable(pinned)
                .orElse(Map.of())
                .forEach((file, content) ->
                        contents.setProperty(
                                file.toString(),
                                content.map(Base64.getEncoder()::encodeToString).orElse(ABSENT)));
        Files.createFile(
                snapshot,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try (var out = Files.newOutputStream(snapshot)) {
            contents.store(out, null);
        }
    }

    /// Pins the files of a [snapshot][#writeSnapshot], and forgets all others.
    public static void pinSnapshot(Path snapshot) throws IOException {
        Properties contents = new Properties();
        contents.load(new StringReader(Files.readString(snapshot)));
        Map<Path, Optional<byte[]>> files = new ConcurrentHashMap<>();
        contents.forEach((file, content) ->
                files.put(
                        Path.of(file.toString()),
                        Optional.of(content.toString())
                                .filter(text -> !text.equals(ABSENT))
                                .map(Base64.getDecoder()::decode)));
        pinned = files;
    }
}
