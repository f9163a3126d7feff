package dev.ordeal.nemesis.virtual;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.virtual.agent.points.AssertionOptions;
import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What a command of the program `java` starts. `access` has its options that open modules, for the JVM that runs the program instead;
/// `heapMebibytes` is the most memory that it may have, or 0; `main` is the name of a class, or a source file.
record JavaCommand(
        Map<String, String> properties,
        List<String> access,
        List<String> assertionOptions,
        long heapMebibytes,
        List<Path> classPath,
        String main,
        List<String> arguments) {
    private static final Set<String> CLASS_PATH = Set.of("-cp", "-classpath", "--class-path");

    /// Options that the JVM of the simulation needs too.
    private static final Set<String> ACCESS =
            Set.of("--add-opens", "--add-exports", "--add-modules", "--enable-native-access");

    /// Options whose value may be the next word.
    private static final Set<String> WITH_VALUE =
            Set.of("--add-reads", "--limit-modules", "--patch-module", "--source");

    private static final Set<String> MODULES =
            Set.of("-p", "--module-path", "-m", "--module", "--upgrade-module-path");

    JavaCommand {
        properties = Map.copyOf(properties);
        access = List.copyOf(access);
        assertionOptions = List.copyOf(assertionOptions);
        classPath = List.copyOf(classPath);
        arguments = List.copyOf(arguments);
    }

    /// Whether the main class must be compiled first.
    boolean isSource() {
        return main.endsWith(".java");
    }

    /// Reads a command as the program `java` does, in this folder. A [ClusterException] says what cannot run in a simulation.
    static JavaCommand read(List<String> command, Path here, Map<String, String> environment) {
        String program = Path.of(command.getFirst()).getFileName().toString();
        if (!Set.of("java", "java.exe", "javaw.exe").contains(program)) {
            throw new ClusterException(
                    "--cluster one-jvm runs only Java programs, but a node is started with \"%s\": use a command that begins with java, or --cluster virtual"
                            .formatted(String.join(" ", command)));
        }
        Deque<String> words = new ArrayDeque<>(expanded(command.subList(1, command.size()), here));
        words(environment.getOrDefault("JDK_JAVA_OPTIONS", "")).reversed().forEach(words::addFirst);
        Map<String, String> properties = new LinkedHashMap<>();
        List<String> access = new ArrayList<>();
        List<String> assertionOptions = new ArrayList<>();
        long heap = 0;
        String path = environment.get("CLASSPATH");
        while (!words.isEmpty() && words.peek().startsWith("-")) {
            String word = words.remove();
            int equals = word.indexOf('=');
            String name = word.startsWith("--") && equals > 0 ? word.substring(0, equals) : word;
            if (CLASS_PATH.contains(name)) {
                path = value(word, name, words);
            } else if (ACCESS.contains(name)) {
                access.add(name + "=" + value(word, name, words));
            } else if (WITH_VALUE.contains(name)) {
                value(word, name, words);
            } else if (MODULES.contains(name)) {
                throw unsupported(command, name, "give the program's jars with -cp");
            } else if (word.startsWith("-javaagent:") || word.startsWith("-agent")) {
                throw unsupported(command, word, "leave it out");
            } else if (word.startsWith("-D")) {
                int at = word.indexOf('=');
                properties.put(
                        word.substring(2, at < 0 ? word.length() : at),
                        at < 0 ? "" : word.substring(at + 1));
            } else if (AssertionOptions.isOption(word)) {
                assertionOptions.add(word);
            } else if (word.startsWith("-Xmx")) {
                heap = mebibytes(word.substring(4));
            } else if (word.equals("-jar")) {
                if (words.isEmpty()) {
                    throw new ClusterException(
                            "\"" + String.join(" ", command) + "\" names no jar");
                }
                // A class loader follows the Class-Path of the manifest by itself.
                Path jar = here.resolve(words.remove());
                return new JavaCommand(
                        properties,
                        access,
                        assertionOptions,
                        heap,
                        List.of(jar),
                        mainOf(jar),
                        List.copyOf(words));
            }
            // The others concern the collector and the compiler, which the nodes share.
        }
        if (words.isEmpty()) {
            throw new ClusterException("\"" + String.join(" ", command) + "\" names no main class");
        }
        String main = words.remove();
        String given = path == null || path.isEmpty() ? "." : path;
        boolean isSource = main.endsWith(".java");
        // A program that is compiled here needs no folder with its classes.
        List<Path> classPath = isSource && given.equals(".") ? List.of() : classPath(given, here);
        String name = isSource ? here.resolve(main).toString() : main.replace('/', '.');
        return new JavaCommand(
                properties, access, assertionOptions, heap, classPath, name, List.copyOf(words));
    }

    private static ClusterException unsupported(
            List<String> command, String option, String advice) {
        return new ClusterException(
                "one JVM for all nodes cannot run \"%s\", because of its option %s: %s, or use --cluster virtual"
                        .formatted(String.join(" ", command), option, advice));
    }

    private static String value(String word, String name, Deque<String> words) {
        return word.length() > name.length()
                ? word.substring(name.length() + 1)
                : words.isEmpty() ? "" : words.remove();
    }

    /// A size as `java` reads it, such as 512m; 0 if it is none.
    private static long mebibytes(String size) {
        Matcher parts = Pattern.compile("(\\d{1,12})([kKmMgGtT]?)").matcher(size);
        if (!parts.matches()) {
            return 0;
        }
        int power = " kmgt".indexOf((parts.group(2) + " ").toLowerCase(Locale.ROOT).charAt(0));
        return (Long.parseLong(parts.group(1)) << (10 * power)) >> 20;
    }

    private static String mainOf(Path file) {
        try (JarFile jar = new JarFile(file.toFile())) {
            Manifest manifest = Objects.requireNonNullElseGet(jar.getManifest(), Manifest::new);
            String main = manifest.getMainAttributes().getValue(Attributes.Name.MAIN_CLASS);
            if (main == null) {
                throw new ClusterException(file + " names no main class in its manifest");
            }
            return main.strip();
        } catch (IOException e) {
            throw new ClusterException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    /// Jars and folders of a class path, in which `folder/*` stands for all jars of a folder.
    static List<Path> classPath(String path, Path here) {
        List<Path> all = new ArrayList<>();
        for (String each : path.split(File.pathSeparator, -1)) {
            if (each.equals("*") || each.endsWith("/*") || each.endsWith(File.separator + "*")) {
                all.addAll(jars(here.resolve(each.substring(0, each.length() - 1))));
            } else {
                all.add(here.resolve(each).normalize());
            }
        }
        return all;
    }

    private static List<Path> jars(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        return ClusterException.attempt(
                "read " + folder,
                () -> {
                    try (Stream<Path> files = Files.list(folder)) {
                        return files.filter(file -> file.toString().matches(".*\\.(jar|JAR)"))
                                .sorted()
                                .toList();
                    }
                });
    }

    /// Replaces `@FILE` by the words in the file, up to the main class, after which everything belongs to the program.
    private static List<String> expanded(List<String> words, Path here) {
        List<String> all = new ArrayList<>();
        for (String word : words) {
            boolean literal = all.contains("--disable-@files") || mainIn(all) >= 0;
            if (literal || !word.startsWith("@") || word.length() == 1) {
                all.add(word);
            } else if (word.startsWith("@@")) {
                all.add(word.substring(1));
            } else {
                all.addAll(argumentsIn(here.resolve(word.substring(1))));
            }
        }
        all.remove("--disable-@files");
        return all;
    }

    /// The place of the main class, or of the jar, among these words; -1: they are all options.
    private static int mainIn(List<String> words) {
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            if (CLASS_PATH.contains(word)
                    || ACCESS.contains(word)
                    || WITH_VALUE.contains(word)
                    || MODULES.contains(word)) {
                i++;
            } else if (!word.startsWith("-")) {
                return i;
            }
        }
        return -1;
    }

    private static List<String> argumentsIn(Path file) {
        return words(
                ClusterException.attempt(
                        "read " + file, () -> Files.readString(file, Charset.defaultCharset())));
    }

    /// The words of an argument file: quotes keep spaces, a `#` begins a comment, and a backslash continues a line.
    static List<String> words(String text) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        boolean begun = false;
        char quote = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (quote != 0) {
                if (c == quote) {
                    quote = 0;
                } else if (c == '\\' && i + 1 < text.length()) {
                    i = escaped(text, i + 1, word);
                } else {
                    word.append(c);
                }
            } else if (c == '"' || c == '\'') {
                quote = c;
                begun = true;
            } else if (Character.isWhitespace(c)) {
                if (begun) {
                    words.add(word.toString());
                    word.setLength(0);
                    begun = false;
                }
            } else if (c == '#' && !begun) {
                int end = text.indexOf('\n', i);
                i = end < 0 ? text.length() : end;
            } else {
                word.append(c);
                begun = true;
            }
        }
        if (begun) {
            words.add(word.toString());
        }
        return words;
    }

    /// Adds what stands behind a backslash between quotes, and returns the place of its last character.
    private static int escaped(String text, int at, StringBuilder word) {
        char c = text.charAt(at);
        switch (c) {
            case 'n' -> word.append('\n');
            case 'r' -> word.append('\r');
            case 't' -> word.append('\t');
            case 'f' -> word.append('\f');
            case '\n', '\r' -> {
                int next = at;
                while (next + 1 < text.length() && Character.isWhitespace(text.charAt(next + 1))) {
                    next++;
                }
                return next;
            }
            default -> word.append(c);
        }
        return at;
    }
}
