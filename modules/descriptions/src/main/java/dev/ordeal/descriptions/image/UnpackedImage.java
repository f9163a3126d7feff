package dev.ordeal.descriptions.image;

import static dev.ordeal.checker.io.Json.JSON;

import dev.ordeal.descriptions.image.Layer.EntryType;
import dev.ordeal.nemesis.system.Container.Owner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/// An image as a directory that can be the root of a node. It is made for certain mount points, whose links it resolves.
public record UnpackedImage(Path root, Index index) {
    /// Part of its key in the cache, so that an index of another version is not read.
    static final int FORMAT = 4;

    /// What is known of it beside its files.
    ///
    /// @param owners of the files that have another one than their directory
    /// @param resolved the mount points and the working directory, without links
    public record Index(
            String id,
            ImageConfig config,
            Accounts accounts,
            Map<String, Owner> owners,
            Map<String, String> resolved) {}

    public record MountPoint(String path, boolean isFile) {}

    static UnpackedImage read(Path directory) throws IOException {
        return new UnpackedImage(
                directory.resolve("root"),
                JSON.readValue(Files.readString(directory.resolve("index.json")), Index.class));
    }

    static void write(Path directory, ImageCache cache, String id, List<MountPoint> mountPoints)
            throws IOException {
        ImageConfig config = ImageConfig.parse(Files.readString(cache.config(id)));
        String platform = "linux/" + System.getProperty("os.arch").replace("aarch64", "arm64");
        if (!config.platform().equals(platform)) {
            throw new IOException(
                    "it is for %s: get the one for %s".formatted(config.platform(), platform));
        }
        FileTree tree = new FileTree();
        for (String layer : config.layers()) {
            tree.add(new Layer(cache.layer(layer)));
        }
        addMachine(tree);
        Map<String, String> resolved = new TreeMap<>();
        for (String path :
                Stream.concat(
                                config.volumes().stream(),
                                Stream.of(
                                        "/run",
                                        "/tmp",
                                        "/var/tmp",
                                        config.start().workingDirectory()))
                        .toList()) {
            resolved.put(path, tree.require(path, EntryType.DIRECTORY));
        }
        for (MountPoint point : mountPoints) {
            resolved.put(
                    point.path,
                    tree.require(point.path, point.isFile ? EntryType.FILE : EntryType.DIRECTORY));
        }
        tree.writeTo(directory.resolve("root"));
        Accounts accounts = new Accounts(tree.text("/etc/passwd"), tree.text("/etc/group"));
        JSON.writeValue(
                directory.resolve("index.json").toFile(),
                new Index(id, config, accounts, tree.owners(), resolved));
    }

    /// The places of what each simulated machine brings.
    private static void addMachine(FileTree tree) throws IOException {
        for (String directory : List.of("/proc", "/sys", "/dev", "/dev/shm")) {
            tree.replace(directory, EntryType.DIRECTORY, "");
        }
        if (!tree.require("/tmp", EntryType.DIRECTORY).equals("/tmp")) {
            tree.replace("/tmp", EntryType.DIRECTORY, "");
        }
        for (String device : List.of("null", "zero", "full", "random", "urandom")) {
            tree.replace("/dev/" + device, EntryType.FILE, "");
        }
        for (String setting : List.of("hosts", "hostname", "resolv.conf")) {
            tree.replace("/etc/" + setting, EntryType.FILE, "");
        }
        tree.replace("/dev/fd", EntryType.SYMLINK, "/proc/self/fd");
        tree.replace("/dev/stdin", EntryType.SYMLINK, "/proc/self/fd/0");
        tree.replace("/dev/stdout", EntryType.SYMLINK, "/proc/self/fd/1");
        tree.replace("/dev/stderr", EntryType.SYMLINK, "/proc/self/fd/2");
    }

    /// A mount point or working directory without links.
    public String resolve(String path) {
        return Objects.requireNonNull(index.resolved.get(path), path);
    }
}
