package dev.ordeal.workloads.session;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/// Finds out whether plugins have their own copy of a class in Ordeal's libraries.
final class LibraryOverlap {
    private static final String CLASS = ".class";

    private final ClassLoader ordeal;
    private final Set<Path> visited = new HashSet<>();

    private LibraryOverlap(ClassLoader ordeal) {
        this.ordeal = ordeal;
    }

    /// @param plugins jars and directories of classes
    static boolean exists(List<Path> plugins, ClassLoader ordeal) throws IOException {
        try {
            return new LibraryOverlap(ordeal).isInAny(plugins);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private boolean isInAny(List<Path> places) throws IOException {
        for (Path place : places) {
            if (visited.add(place.normalize())
                    && Files.isReadable(place)
                    && (Files.isDirectory(place) ? isInDirectory(place) : isInJar(place))) {
                return true;
            }
        }
        return false;
    }

    /// The directory may hold much besides classes, so only those parts are searched with which a package of ours begins.
    private boolean isInDirectory(Path directory) throws IOException {
        List<Path> roots;
        try (Stream<Path> entries = Files.list(directory)) {
            roots =
                    entries.filter(Files::isDirectory)
                            .filter(root -> ordeal.getResource(root.getFileName() + "/") != null)
                            .toList();
        }
        for (Path root : roots) {
            try (Stream<Path> files = Files.walk(root)) {
                if (files.anyMatch(
                        file ->
                                isLibraryClass(
                                        directory
                                                .relativize(file)
                                                .toString()
                                                .replace('\\', '/')))) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean isInJar(Path file) throws IOException {
        try (JarFile jar = new JarFile(file.toFile(), false)) {
            return jar.stream().anyMatch(entry -> isLibraryClass(entry.getName()))
                    || isInAny(findReferences(file, jar.getManifest()));
        } catch (ZipException e) {
            // A class loader finds nothing in a file that is no jar, either.
            return false;
        }
    }

    /// The files that the `Class-Path` of a jar's manifest names.
    private static List<Path> findReferences(Path jar, @Nullable Manifest manifest) {
        String references =
                manifest == null
                        ? null
                        : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
        if (references == null || references.isBlank()) {
            return List.of();
        }
        return Stream.of(references.strip().split(" +", -1))
                .flatMap(reference -> resolve(jar, reference))
                .toList();
    }

    private static Stream<Path> resolve(Path jar, String reference) {
        try {
            URI uri = jar.toUri().resolve(reference);
            return "file".equals(uri.getScheme()) ? Stream.of(Path.of(uri)) : Stream.empty();
        } catch (IllegalArgumentException e) {
            return Stream.empty();
        }
    }

    private boolean isLibraryClass(String resource) {
        // Names with a hyphen, such as module-info and those under META-INF, are not those of
        // classes.
        if (!resource.endsWith(CLASS) || resource.contains("-")) {
            return false;
        }
        String name = resource.substring(0, resource.length() - CLASS.length()).replace('/', '.');
        return !PluginLoader.isShared(name) && ordeal.getResource(resource) != null;
    }
}
