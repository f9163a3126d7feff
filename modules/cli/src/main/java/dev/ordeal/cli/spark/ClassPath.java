package dev.ordeal.cli.spark;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The class path of this JVM, with one entry for each jar.
public final class ClassPath {
    private static final Pattern VERSION = Pattern.compile("-\\d[^/]*\\.jar$");

    private ClassPath() {}

    /// All jars and folders, including those that the manifest of a jar names.
    static List<Path> ours() throws IOException {
        Set<Path> all = new LinkedHashSet<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            Path path = Path.of(entry).toAbsolutePath();
            if (Files.exists(path)) {
                all.add(path);
                all.addAll(named(path));
            }
        }
        return List.copyOf(all);
    }

    private static List<Path> named(Path path) throws IOException {
        if (Files.isDirectory(path)) {
            return List.of();
        }
        try (JarFile jar = new JarFile(path.toFile())) {
            Manifest manifest = jar.getManifest();
            Attributes all = manifest == null ? new Attributes() : manifest.getMainAttributes();
            String names = all.getValue(Attributes.Name.CLASS_PATH);
            Stream<String> words =
                    names == null ? Stream.of() : Stream.of(names.strip().split(" +"));
            Stream<Path> places = words.map(it -> Path.of(path.toUri().resolve(it)));
            return places.filter(Files::exists).toList();
        }
    }

    /// Without libraries that Spark has too: there must be one version of each. Spark also logs with a library of its own.
    static List<Path> without(Path sparkJars) throws IOException {
        List<String> theirs = jars(sparkJars).stream().map(ClassPath::library).toList();
        List<Path> others = new ArrayList<>(ours());
        others.removeIf(it -> theirs.contains(library(it)) || library(it).startsWith("logback-"));
        return others;
    }

    public static List<Path> jars(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
        }
    }

    /// The name of a jar without its version.
    private static String library(Path path) {
        return VERSION.matcher(path.getFileName().toString()).replaceFirst("");
    }
}
