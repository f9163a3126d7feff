package dev.ordeal.nemesis.transfer;

import dev.ordeal.nemesis.system.Launch;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Files and directories of this machine that a node needs elsewhere. Their copies keep their whole paths below one directory, so
/// relative references between them still work.
public final class LaunchFiles {
    /// The name of the directory with the copies.
    public static final String DIRECTORY = "ordeal-files";

    private static final long MAX_BYTES = 2L << 30;
    private static final Set<String> CLASS_PATH_OPTIONS =
            Set.of("-cp", "-classpath", "--class-path", "-jar", "-p", "--module-path");

    /// The large parts of a JDK that no program needs to run.
    private static final List<Path> UNUSED_IN_RUNTIME =
            Stream.of("jmods", "lib/src.zip", "include", "legal", "man", "demo")
                    .map(JavaRuntime.HOME::resolve)
                    .toList();

    private final SortedSet<Path> paths = new TreeSet<>();
    private Optional<Path> installedJava = Optional.empty();

    /// Finds what a launch names: the paths that it [brings][Launch#bring], and the class path of each command that starts this
    /// JVM's `java`. Entries of a class path that do not exist are left out, as Java ignores them.
    public static SortedSet<Path> findIn(Launch launch) {
        SortedSet<Path> found = new TreeSet<>(launch.brought());
        listCommands(launch)
                .filter(command -> JavaRuntime.isNamedIn(command.getFirst()))
                .forEach(command -> addClassPath(command, found));
        return found;
    }

    private static void addClassPath(List<String> command, Set<Path> found) {
        for (int at = 1; at < command.size() - 1; at++) {
            if (CLASS_PATH_OPTIONS.contains(command.get(at))) {
                for (String entry : command.get(at + 1).split(File.pathSeparator, -1)) {
                    addEntry(Path.of(entry.replaceFirst("/\\*$", "")), found);
                }
            }
        }
    }

    private static void addEntry(Path entry, Set<Path> found) {
        boolean isCopyable = entry.isAbsolute() && entry.getNameCount() > 0 && Files.exists(entry);
        if (isCopyable && found.add(entry.normalize()) && Files.isRegularFile(entry)) {
            readManifestClassPath(entry).forEach(other -> addEntry(other, found));
        }
    }

    private static List<Path> readManifestClassPath(Path jar) {
        try (JarFile file = new JarFile(jar.toFile(), /* verify= */ false)) {
            return Stream.ofNullable(file.getManifest())
                    .flatMap(manifest ->
                            Stream.ofNullable(
                                    manifest.getMainAttributes()
                                            .getValue(Attributes.Name.CLASS_PATH)))
                    .flatMap(Pattern.compile(" +")::splitAsStream)
                    .map(jar.toUri()::resolve)
                    .filter(uri -> "file".equals(uri.getScheme()))
                    .map(URI::getPath)
                    .map(Path::of)
                    .toList();
        } catch (IOException | IllegalArgumentException e) {
            return List.of(); // Java also ignores a file that is no jar.
        }
    }

    /// Finds the existing files and directories below `directory` whose paths are in the texts.
    public static List<Path> findNamedBelow(Path directory, Stream<String> texts) {
        Pattern below =
                Pattern.compile(
                        Relocation.PATH_START
                                + Pattern.quote(directory + "/")
                                + "[^\\s:,;*'\"\0]+");
        return texts.flatMap(text -> below.matcher(text).results())
                .map(match -> Path.of(match.group()).normalize())
                .filter(path -> path.startsWith(directory) && Files.exists(path))
                .toList();
    }

    /// Lists the words of a launch's commands, and the contents of its variables and files.
    public static Stream<String> listTexts(Launch launch) {
        return Stream.of(
                        listCommands(launch).flatMap(List::stream),
                        launch.environment().values().stream(),
                        launch.files().values().stream())
                .flatMap(texts -> texts);
    }

    /// Lists the command of the node, and those of its companions.
    public static Stream<List<String>> listCommands(Launch launch) {
        return Stream.concat(
                Stream.of(launch.command()),
                launch.companions().stream().map(Launch.Companion::command));
    }

    /// Adds paths, and returns those that no path added earlier contains. Only these need to be copied.
    public List<Path> add(Collection<Path> more) {
        // A directory sorts before its contents.
        return new TreeSet<>(more)
                .stream().filter(path -> !isCopiedWithOthers(path) && paths.add(path)).toList();
    }

    /// Chooses the Java of the nodes, and returns what needs to be copied for it.
    public List<Path> add(JavaRuntime java) {
        installedJava = java.installed();
        return installedJava.isPresent() ? List.of() : add(List.of(JavaRuntime.HOME));
    }

    private boolean isCopiedWithOthers(Path path) {
        return paths.stream()
                .filter(other -> path.startsWith(other) && !path.equals(other))
                .anyMatch(directory ->
                        !isHidden(directory.resolve(path.getName(directory.getNameCount()))));
    }

    /// Hidden files at the top of a directory are copied only if they are named themselves, because they often hold credentials.
    private static boolean isHidden(Path file) {
        return String.valueOf(file.getFileName()).startsWith(".");
    }

    public List<Path> paths() {
        return List.copyOf(paths);
    }

    /// Maps each added path to its copy, and this JVM's `java` to the chosen one.
    ///
    /// @param parent the directory in which a node finds [#DIRECTORY]
    public Map<Path, Path> mapToCopies(Path parent) {
        Map<Path, Path> places = new HashMap<>();
        paths.forEach(path -> places.put(path, parent.resolve(nameOfCopy(path))));
        installedJava.ifPresent(java -> places.put(JavaRuntime.PROGRAM, java));
        return places;
    }

    /// Returns the relative path of a file's copy, which begins with [#DIRECTORY].
    public static Path nameOfCopy(Path path) {
        return Path.of(DIRECTORY + path);
    }

    /// Writes a tar archive with the copies of these paths, and closes the stream.
    ///
    /// @param record the directory of the current run, which is left out
    public static void pack(Collection<Path> roots, Path record, OutputStream archive)
            throws IOException {
        try (TarFiles tar = new TarFiles(archive, MAX_BYTES)) {
            for (Path root : roots) {
                if (!Files.exists(root)) {
                    throw new IOException("there is no " + root);
                }
                tar.add(
                        nameOfCopy(root),
                        root,
                        file ->
                                file.equals(record)
                                        || UNUSED_IN_RUNTIME.contains(file)
                                        || (root.equals(file.getParent()) && isHidden(file)),
                        file -> isKeptAsLink(file, root));
            }
        }
    }

    /// A link to a file outside of the copied directory would lead nowhere, so the copy gets that file's content instead.
    private static boolean isKeptAsLink(Path file, Path root) {
        if (file.equals(root) || !Files.isSymbolicLink(file)) {
            return false;
        }
        try {
            Path target = Files.readSymbolicLink(file);
            return !Files.isRegularFile(file)
                    || (!target.isAbsolute()
                            && file.resolveSibling(target).normalize().startsWith(root));
        } catch (IOException e) {
            return false;
        }
    }
}
