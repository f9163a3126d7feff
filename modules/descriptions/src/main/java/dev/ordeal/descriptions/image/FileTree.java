package dev.ordeal.descriptions.image;

import dev.ordeal.descriptions.image.Layer.Entry;
import dev.ordeal.descriptions.image.Layer.EntryType;
import dev.ordeal.nemesis.system.Container.Owner;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The files that the layers of an image give together. Links are followed here, in memory, so that none leads to the real machine.
final class FileTree {
    private static final String WHITEOUT = ".wh.";
    private static final String OPAQUE = ".wh..wh..opq";
    private static final int MOST_LINKS = 40;
    private static final Owner ROOT = new Owner(0, 0);

    /// @param content null unless it is a file with some
    private record Inode(Entry entry, @Nullable Path content) {}

    /// By paths without links; that of the root is empty. Everything is in a directory.
    private final SortedMap<String, Inode> files =
            new TreeMap<>(Map.of("", plain(EntryType.DIRECTORY, "")));

    void add(Layer layer) throws IOException {
        List<Entry> entries = layer.entries();
        // Whiteouts hide only what lower layers have.
        for (Entry entry : entries) {
            if (name(entry.path()).startsWith(WHITEOUT)) {
                whiteOut(entry.path());
            }
        }
        for (int number = 0; number < entries.size(); number++) {
            Entry entry = entries.get(number);
            if (name(entry.path()).startsWith(WHITEOUT)) {
                continue;
            }
            Inode inode =
                    switch (entry.type()) {
                        case FILE -> new Inode(entry, layer.content(number));
                        case DIRECTORY, SYMLINK -> new Inode(entry, null);
                        case HARD_LINK -> files.get(resolve(entry.target(), false));
                    };
            if (inode != null) {
                put(resolve(entry.path(), false), inode);
            }
        }
    }

    /// Links are not followed: a directory of this layer replaces a link of a lower one, and hides nothing of its target.
    private void whiteOut(String whiteout) {
        String directory = parent("/" + whiteout.replaceFirst("^\\.?/", ""));
        if (name(whiteout).equals(OPAQUE)) {
            below(directory).clear();
        } else {
            remove(directory + "/" + name(whiteout).substring(WHITEOUT.length()));
        }
    }

    /// Makes an empty file or directory, unless the path leads to one.
    ///
    /// @return the path without links
    String require(String path, EntryType type) throws IOException {
        String resolved = resolve(path, true);
        if (!is(resolved, type)) {
            put(resolved, plain(type, ""));
        }
        return resolved.isEmpty() ? "/" : resolved;
    }

    /// Puts a link, or an empty file or directory, in the place of whatever has this name.
    void replace(String path, EntryType type, String target) throws IOException {
        String resolved = resolve(path, false);
        remove(resolved);
        put(resolved, plain(type, target));
    }

    /// Empty if there is no such file.
    String text(String path) throws IOException {
        Inode inode = files.get(resolve(path, true));
        return inode == null || inode.content == null
                ? ""
                : new String(Files.readAllBytes(inode.content), StandardCharsets.UTF_8);
    }

    /// Of the files that have another owner than their directory.
    SortedMap<String, Owner> owners() {
        SortedMap<String, Owner> owners = new TreeMap<>();
        below("")
                .forEach((path, inode) -> {
                    if (!inode.entry
                            .owner()
                            .equals(
                                    Objects.requireNonNull(files.get(parent(path)))
                                            .entry
                                            .owner())) {
                        owners.put(path, inode.entry.owner());
                    }
                });
        return owners;
    }

    void writeTo(Path root) throws IOException {
        for (Map.Entry<String, Inode> file : files.entrySet()) {
            write(file.getValue(), place(root, file.getKey()));
        }
        for (Map.Entry<String, Inode> file : files.entrySet()) {
            if (file.getValue().content == null) {
                FileTime time =
                        FileTime.from(file.getValue().entry.modifiedSeconds(), TimeUnit.SECONDS);
                Files.getFileAttributeView(
                                place(root, file.getKey()),
                                BasicFileAttributeView.class,
                                LinkOption.NOFOLLOW_LINKS)
                        .setTimes(time, time, null);
            }
        }
    }

    private static void write(Inode inode, Path path) throws IOException {
        Entry entry = inode.entry;
        if (inode.content != null) {
            Files.createLink(path, inode.content);
        } else if (entry.type() == EntryType.SYMLINK) {
            Files.createSymbolicLink(path, utf8(entry.target()));
        } else {
            Files.setAttribute(
                    entry.type() == EntryType.FILE
                            ? Files.createFile(path)
                            : Files.createDirectory(path),
                    "unix:mode",
                    entry.mode() | 0700);
        }
    }

    private static Path place(Path root, String path) {
        return path.isEmpty() ? root : root.resolve(utf8(path.substring(1)));
    }

    /// Most images have a certificate with a name beyond ASCII. Only a URI makes such a path in any locale.
    private static Path utf8(String name) {
        if (name.chars().allMatch(character -> character < 0x80)) {
            return Path.of(name);
        }
        String encoded =
                URLEncoder.encode(name.replaceFirst("^/+", ""), StandardCharsets.UTF_8)
                        .replace("+", "%20")
                        .replace("%2F", "/");
        Path absolute = Path.of(URI.create("file:///" + encoded));
        return name.startsWith("/") ? absolute : absolute.subpath(0, absolute.getNameCount());
    }

    private static Inode plain(EntryType type, String target) {
        return new Inode(new Entry("", type, 0755, ROOT, 0, target), null);
    }

    private void put(String path, Inode inode) {
        if (path.isEmpty()) {
            return;
        }
        if (!is(parent(path), EntryType.DIRECTORY)) {
            put(parent(path), plain(EntryType.DIRECTORY, ""));
        }
        if (inode.entry.type() != EntryType.DIRECTORY) {
            remove(path);
        }
        files.put(path, inode);
    }

    private void remove(String path) {
        files.remove(path);
        below(path).clear();
    }

    private boolean is(String path, EntryType type) {
        Inode inode = files.get(path);
        return inode != null && inode.entry.type() == type;
    }

    private SortedMap<String, Inode> below(String directory) {
        return files.subMap(directory + '/', directory + (char) ('/' + 1));
    }

    /// @param follows whether a link at its end stands for where it leads
    private String resolve(String path, boolean follows) throws IOException {
        Deque<String> names = new ArrayDeque<>(names(path));
        String resolved = "";
        for (int links = 0; !names.isEmpty(); ) {
            String name = names.removeFirst();
            String next = name.equals("..") ? parent(resolved) : resolved + "/" + name;
            if (!is(next, EntryType.SYMLINK) || (names.isEmpty() && !follows)) {
                resolved = next;
                continue;
            }
            if (++links > MOST_LINKS) {
                throw new IOException("the links of " + path + " in the image form a loop");
            }
            String target = Objects.requireNonNull(files.get(next)).entry.target();
            names(target).reversed().forEach(names::addFirst);
            resolved = target.startsWith("/") ? "" : resolved;
        }
        return resolved;
    }

    private static List<String> names(String path) {
        return Stream.of(path.split("/"))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .toList();
    }

    private static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }
}
