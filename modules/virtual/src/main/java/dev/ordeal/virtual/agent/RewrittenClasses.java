package dev.ordeal.virtual.agent;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Classes as the [Agent] has changed them, in a file for the next JVMs. Whatever is wrong with the file, the agent changes them again.
final class RewrittenClasses {
    private static final String NAME = "classes-";

    /// Classes that somebody compiles again and again stay in the file, so a larger one is begun anew.
    private static final long LARGEST = 200 << 20;

    /// The key, the checksum and the length.
    private static final int HEADER = Long.BYTES + 2 * Integer.BYTES;

    private final @Nullable Path file;
    private final Map<Long, ByteBuffer> known = new HashMap<>();
    private final ByteArrayOutputStream added = new ByteArrayOutputStream();
    private boolean isDamaged;

    /// @param file null: nothing is kept
    RewrittenClasses(@Nullable Path file) {
        this.file = file;
        if (file != null && Files.exists(file)) {
            read(file);
        }
    }

    /// The file for the agent in a jar or a folder: another one after each change of the agent.
    static Path fileFor(Path agent) throws IOException {
        File[] parts = agent.resolve("dev/ordeal/virtual/agent").toFile().listFiles();
        long version = 0;
        for (File part : parts == null ? new File[] {agent.toFile()} : parts) {
            version += part.lastModified() * 31 + part.length();
        }
        String named = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        Path home = Path.of(System.getProperty("user.home")).toRealPath(); // There may be none.
        Path caches = named.startsWith("/") ? Path.of(named) : home.resolve(".cache");
        Path folder = Files.createDirectories(caches.resolve("ordeal").resolve("virtual"));
        return folder.resolve(NAME + Long.toHexString(version));
    }

    private void read(Path from) {
        try (FileChannel channel = FileChannel.open(from)) {
            ByteBuffer all = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
            isDamaged = channel.size() > LARGEST;
            while (all.hasRemaining()) {
                int start = all.position();
                int length = all.remaining() < HEADER ? -1 : all.getInt(start + HEADER - 4);
                if (length < 0 || length > all.remaining() - HEADER) {
                    isDamaged = true;
                    return;
                }
                known.put(all.getLong(), all.slice(start, HEADER + length));
                all.position(start + HEADER + length);
            }
        } catch (IOException e) {
            isDamaged = true;
        }
    }

    /// What tells a class from all others.
    ///
    /// @param how what else decides about the changes
    static long key(byte[] original, int how) {
        CRC32C other = new CRC32C();
        other.update(original);
        other.update(how);
        return other.getValue() << 32 | sum(original);
    }

    private static long sum(byte[] bytes) {
        CRC32 sum = new CRC32();
        sum.update(bytes);
        return sum.getValue();
    }

    /// A changed class; null if it is unknown.
    synchronized byte @Nullable [] get(long key) {
        ByteBuffer found = known.get(key);
        if (found == null) {
            return null;
        }
        byte[] changed = new byte[found.capacity() - HEADER];
        found.get(HEADER, changed);
        isDamaged |= found.getInt(Long.BYTES) != (int) sum(changed);
        return isDamaged ? null : changed;
    }

    synchronized void add(long key, byte[] changed) {
        ByteBuffer entry = ByteBuffer.allocate(HEADER + changed.length);
        entry.putLong(key).putInt((int) sum(changed)).putInt(changed.length).put(changed);
        known.put(key, entry);
        if (file != null) {
            added.writeBytes(entry.array());
        }
    }

    /// Writes what was added since the last time.
    synchronized void save() {
        if (file == null || added.size() == 0) {
            return;
        }
        try {
            if (isDamaged || !Files.exists(file)) {
                begin(file.toAbsolutePath());
            } else {
                Files.write(file, added.toByteArray(), StandardOpenOption.APPEND);
            }
        } catch (IOException e) {
            // The next JVM takes longer.
        }
        isDamaged = false;
        added.reset();
    }

    /// In place of the files for other versions of the agent. Another JVM may still read them.
    private void begin(Path whole) throws IOException {
        try (var former = Files.newDirectoryStream(whole.getParent(), NAME + "*")) {
            for (Path each : former) {
                Files.delete(each);
            }
        }
        Path part = Files.createTempFile(whole.getParent(), NAME, "");
        Files.write(part, added.toByteArray());
        Files.move(part, whole, StandardCopyOption.ATOMIC_MOVE);
    }
}
