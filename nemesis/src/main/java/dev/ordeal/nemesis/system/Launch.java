package dev.ordeal.nemesis.system;

import dev.ordeal.nemesis.ChildLogging;
import dev.ordeal.nemesis.NodeId;
import java.io.File;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The start of a node: its command, environment and files.
///
/// @param command the program and its arguments
/// @param files to write into the node's directory before the start, by their relative paths
/// @param companions further processes of the node, such as a sentinel, which start after it and share its outcome
/// @param after the nodes that must be ready before the first start of this one; later starts do not wait
/// @param brought see [#bring]
public record Launch(
        List<String> command,
        SortedMap<String, String> environment,
        SortedMap<String, String> files,
        List<Companion> companions,
        SortedSet<NodeId> after,
        SortedSet<Path> brought) {
    /// A further process of a node, with the name of its log, without `.log`.
    public record Companion(String name, List<String> command) {
        public Companion {
            command = List.copyOf(command);
        }
    }

    public Launch {
        if (command.isEmpty()) {
            throw new IllegalArgumentException("a launch without a command");
        }
        command = List.copyOf(command);
        environment = Collections.unmodifiableSortedMap(new TreeMap<>(environment));
        files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
        companions = List.copyOf(companions);
        after = Collections.unmodifiableSortedSet(new TreeSet<>(after));
        brought = Collections.unmodifiableSortedSet(new TreeSet<>(brought));
    }

    public static Launch of(List<String> command) {
        return new Launch(
                command,
                new TreeMap<>(),
                new TreeMap<>(),
                List.of(),
                new TreeSet<>(),
                new TreeSet<>());
    }

    public static Launch of(String... command) {
        return of(List.of(command));
    }

    /// A Java program with the class path of its class in this JVM. Containers and other hosts get a copy of that class path. They
    /// use their own `java` if it is new enough, and otherwise get a copy of this JVM's runtime.
    public static Launch java(Class<?> main, String... arguments) {
        Set<String> classPath = new LinkedHashSet<>();
        if (main.getClassLoader() instanceof URLClassLoader jars) {
            for (URL jar : jars.getURLs()) {
                classPath.add(Path.of(URI.create(jar.toString())).toString());
            }
        }
        // A node starts in its own directory, where a relative entry would be wrong.
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .forEach(classPath::add);
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ChildLogging.listProperties(main)
                .forEach((name, value) -> command.add("-D" + name + "=" + value));
        command.addAll(List.of("-cp", String.join(File.pathSeparator, classPath), main.getName()));
        command.addAll(List.of(arguments));
        return of(command);
    }

    public Launch env(String name, String value) {
        return new Launch(
                command, with(environment, name, value), files, companions, after, brought);
    }

    /// The same launch with another file in the node's directory; folders are created.
    public Launch file(String path, String text) {
        return new Launch(
                command, environment, with(files, path, text), companions, after, brought);
    }

    /// The same launch, which needs a file or directory of this machine. Containers and other hosts get a copy, and its absolute
    /// path is replaced by that of the copy in the command, the variables and the files.
    public Launch bring(Path path) {
        SortedSet<Path> more = new TreeSet<>(brought);
        more.add(path.toAbsolutePath().normalize());
        return new Launch(command, environment, files, companions, after, more);
    }

    public Launch companion(String name, List<String> other) {
        List<Companion> more = new ArrayList<>(companions);
        more.add(new Companion(name, other));
        return new Launch(command, environment, files, more, after, brought);
    }

    public Launch after(Set<NodeId> nodes) {
        return new Launch(command, environment, files, companions, new TreeSet<>(nodes), brought);
    }

    /// The same launch with a text replaced wherever it occurs: in the commands, the values of the variables, and the files.
    public Launch replace(String text, String replacement) {
        UnaryOperator<List<String>> inWords =
                words -> words.stream().map(word -> word.replace(text, replacement)).toList();
        SortedMap<String, String> variables = new TreeMap<>(environment);
        SortedMap<String, String> contents = new TreeMap<>(files);
        variables.replaceAll((name, value) -> value.replace(text, replacement));
        contents.replaceAll((path, content) -> content.replace(text, replacement));
        List<Companion> others =
                companions.stream()
                        .map(other -> new Companion(other.name, inWords.apply(other.command)))
                        .toList();
        return new Launch(inWords.apply(command), variables, contents, others, after, brought);
    }

    private static SortedMap<String, String> with(
            Map<String, String> map, String key, String value) {
        SortedMap<String, String> more = new TreeMap<>(map);
        more.put(key, value);
        return more;
    }
}
