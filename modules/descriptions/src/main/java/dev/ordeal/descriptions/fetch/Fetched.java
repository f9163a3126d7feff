package dev.ordeal.descriptions.fetch;

import dev.ordeal.nemesis.cluster.ToolLog;
import dev.ordeal.nemesis.cluster.UserCache;
import dev.ordeal.nemesis.system.Download;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One version of a system in the user's cache. It is complete or absent: a download gets its name only after all files have
/// arrived and were verified.
public record Fetched(
        Path cache, String system, String version, String licence, List<Source> sources)
        implements Download {
    private static final ToolLog LOG = new ToolLog(Fetched.class);

    /// The files in the `pins.txt` beside this class. Each line has the version, perhaps behind the system (`galera@debian`), and a file
    /// of Maven Central with its bytes and its SHA-256, or a Debian package. All necessary jars are there, because only the dependencies
    /// of Debian packages are added.
    public static Fetched pinned(Class<?> of, String system, String version, String licence) {
        List<PinnedFiles.Pin> pins = new ArrayList<>();
        List<String> packages = new ArrayList<>();
        for (String line : resource(of, "pins.txt").lines().toList()) {
            String[] words = line.split(" +", -1);
            if (!List.of(version, system + "@" + version).contains(words[0])) {
                continue;
            }
            if (words[1].startsWith("apt:")) {
                packages.add(words[1].substring(4));
            } else {
                pins.add(new PinnedFiles.Pin(words[1], Long.parseLong(words[2]), words[3]));
            }
        }
        List<Source> sources = new ArrayList<>();
        if (!packages.isEmpty()) {
            sources.add(new DebianPackages(packages));
        }
        if (!pins.isEmpty()) {
            sources.add(PinnedFiles.forUser(pins));
        }
        if (sources.isEmpty()) {
            throw new IllegalStateException(
                    "pins.txt beside %s lists nothing for %s".formatted(of, version));
        }
        return new Fetched(userCache(), system, version, licence, sources);
    }

    /// The text of a resource beside a class.
    public static String resource(Class<?> beside, String name) {
        try (InputStream resource = beside.getResourceAsStream(name)) {
            byte[] text = Objects.requireNonNull(resource, name).readAllBytes();
            return new String(text, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The folder for all downloads and images.
    public static Path userCache() {
        return UserCache.directory().resolve("systems");
    }

    /// The folder with the files. The download comes first: a cluster does it before it launches nodes.
    public Path place() {
        return cache.resolve(system).resolve(version);
    }

    /// The value of `LD_LIBRARY_PATH` for programs of unpacked Debian packages.
    public String libraries() {
        return Stream.of("lib", "usr/lib")
                .map(parent -> place().resolve(parent).toFile().listFiles())
                .filter(Objects::nonNull)
                .flatMap(folders -> Stream.of(folders).sorted())
                .map(File::toString)
                .filter(folder -> folder.endsWith("-linux-gnu"))
                .collect(Collectors.joining(":"));
    }

    @Override
    public String contents() {
        return sources.stream().map(Source::contents).collect(Collectors.joining(" and "));
    }

    @Override
    public boolean present() {
        return Files.isDirectory(place())
                && sources.stream().allMatch(source -> source.isIn(place()));
    }

    @Override
    public Path folder() throws IOException {
        if (!present()) {
            fetch();
        }
        return place();
    }

    /// One download at a time: a lock for this process, and a lock on a file for others.
    private void fetch() throws IOException {
        synchronized (Fetched.class) {
            Path parent = Files.createDirectories(place().getParent());
            try (FileChannel file =
                            FileChannel.open(
                                    parent.resolve(version + ".lock"),
                                    StandardOpenOption.CREATE,
                                    StandardOpenOption.WRITE);
                    FileLock lock = file.lock()) {
                if (present() || !lock.isValid()) {
                    return;
                }
                LOG.info("fetching {} {}: {}", system, version, contents());
                Path partial = parent.resolve(version + ".partial");
                delete(partial); // left by a killed process
                Files.createDirectory(partial);
                try {
                    for (Source source : sources) {
                        source.into(partial);
                    }
                    delete(place()); // It may have the files that an earlier release has pinned.
                    Files.move(partial, place(), StandardCopyOption.ATOMIC_MOVE);
                } finally {
                    delete(partial);
                }
            } catch (IOException e) {
                throw new IOException(
                        "%s %s cannot be fetched: %s".formatted(system, version, e.getMessage()),
                        e);
            }
        }
    }

    /// Removes the system's versions that were made so long ago.
    public void removeVersionsOlderThan(Duration age) throws IOException {
        File[] versions = cache.resolve(system).toFile().listFiles();
        for (File made : versions == null ? new File[0] : versions) {
            if (System.currentTimeMillis() - made.lastModified() > age.toMillis()) {
                delete(made.toPath());
            }
        }
    }

    /// Deletes a directory with all in it, if it is there.
    public static void delete(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> all = Files.walk(folder)) {
                for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }

    public interface Source {
        /// A description of the download, with its size if that is pinned. It starts no program.
        String contents();

        /// Whether an earlier download into this folder has the files that are needed today.
        default boolean isIn(Path folder) {
            return true;
        }

        /// Downloads all files into an empty folder.
        ///
        /// @throws IOException also if a file is not the expected one
        void into(Path folder) throws IOException;
    }
}
