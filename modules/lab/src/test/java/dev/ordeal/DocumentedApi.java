package dev.ordeal;

import dev.ordeal.checker.Judge;
import dev.ordeal.checker.history.HistoryFormat;
import dev.ordeal.checker.model.Model;
import dev.ordeal.junit.OrdealTest;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.simulated.SimulatedSystem;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.systems.embedded.JavaSystem;
import dev.ordeal.systems.http.JsonApi;
import dev.ordeal.workloads.workload.Workload;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The API that users may rely on: the types and members that the user docs name in code, and the types in their signatures. Names are
/// matched as words, so a member may be included only because another one has the same name.
final class DocumentedApi {
    /// A type of each package from which the docs take names.
    private static final List<Class<?>> PACKAGES =
            List.of(
                    Judge.class,
                    Model.class,
                    HistoryFormat.class,
                    NodeId.class,
                    Client.class,
                    TestedSystem.class,
                    SimulatedSystem.class,
                    JavaSystem.class,
                    JsonApi.class,
                    Workload.class,
                    OrdealTest.class);

    private static final Set<String> OBJECT_METHODS = Set.of("equals", "hashCode", "toString");

    /// A fenced block with its language, or inline code.
    private static final Pattern CODE = Pattern.compile("(?s)```(\\w*).*?```|`[^`\n]*`");

    /// What names no member: a string, a comment, or an option of the command line.
    private static final Pattern NO_NAME = Pattern.compile("\"[^\"\n]*\"|//.*|--[\\w-]+");

    private static final Pattern WORD = Pattern.compile("(?:\\bnew (?:\\w+\\.)*)?\\w+");

    /// The words of the code, and `new Name` for each constructor that it calls.
    private final Set<String> words = new HashSet<>();

    DocumentedApi(String javaCode) {
        WORD.matcher(NO_NAME.matcher(javaCode).replaceAll(""))
                .results()
                .forEach(word -> {
                    words.addAll(List.of(word.group().split("\\W")));
                    words.add(word.group().replaceAll("\\w+\\.", ""));
                });
    }

    /// Reads the code of the README, the guides, the reference and the examples.
    static DocumentedApi read(Path home) throws IOException {
        StringBuilder code = new StringBuilder();
        for (String place : List.of("README.md", "docs", "examples")) {
            try (Stream<Path> files = Files.walk(home.resolve(place))) {
                for (Path file :
                        files.filter(it -> !it.startsWith(home.resolve("docs/inside"))).toList()) {
                    if (file.toString().endsWith(".java")) {
                        code.append(Files.readString(file));
                    } else if (file.toString().endsWith(".md")) {
                        CODE.matcher(Files.readString(file))
                                .results()
                                .filter(found ->
                                        found.group(1) == null || found.group(1).equals("java"))
                                .forEach(found -> code.append(found.group()).append('\n'));
                    }
                }
            }
        }
        return new DocumentedApi(code.toString());
    }

    /// Returns a line for each type and member.
    SortedSet<String> describe() throws Exception {
        SortedSet<String> lines = new TreeSet<>();
        for (Class<?> type : findTypes()) {
            lines.addAll(ApiSignatures.describe(type, this::isDocumented));
        }
        return lines;
    }

    private Set<Class<?>> findTypes() throws Exception {
        Deque<Class<?>> pending = new ArrayDeque<>();
        for (Class<?> one : PACKAGES) {
            listPackage(one).stream().filter(this::isNamed).forEach(pending::add);
        }
        Set<Class<?>> found = new HashSet<>();
        while (!pending.isEmpty()) {
            Class<?> type = pending.pop();
            if (type.getName().startsWith("dev.ordeal.")
                    && ApiSignatures.isPublic(type)
                    && found.add(type)) {
                Stream.of(type.getDeclaredClasses())
                        .filter(nested -> words.contains(nested.getSimpleName()))
                        .forEach(pending::add);
                ApiSignatures.listMembers(type)
                        .filter(this::isDocumented)
                        .forEach(member -> pending.addAll(ApiSignatures.listTypes(member)));
            }
        }
        return found;
    }

    private boolean isNamed(Class<?> type) {
        return type.getDeclaringClass() == null && words.contains(type.getSimpleName());
    }

    /// An abstract method counts even if no page names it, because users' implementations must have it.
    private boolean isDocumented(Member member) {
        Class<?> owner = member.getDeclaringClass();
        if (member instanceof Constructor<?>) {
            return words.contains("new " + owner.getSimpleName())
                    || Modifier.isAbstract(owner.getModifiers());
        }
        return !OBJECT_METHODS.contains(member.getName())
                && (words.contains(member.getName()) || Modifier.isAbstract(member.getModifiers()));
    }

    /// Returns the types in the package of this one.
    private static List<Class<?>> listPackage(Class<?> one) throws Exception {
        URI place = one.getProtectionDomain().getCodeSource().getLocation().toURI();
        String folder = one.getPackageName().replace('.', '/');
        if (Files.isDirectory(Path.of(place))) {
            return listPackage(Path.of(place).resolve(folder), one.getPackageName());
        }
        try (FileSystem jar = FileSystems.newFileSystem(Path.of(place), Map.of())) {
            return listPackage(jar.getPath(folder), one.getPackageName());
        }
    }

    private static List<Class<?>> listPackage(Path folder, String name)
            throws IOException, URISyntaxException, ClassNotFoundException {
        List<String> names;
        try (Stream<Path> files = Files.list(folder)) {
            names =
                    files.map(file -> file.getFileName().toString())
                            .filter(file -> file.endsWith(".class"))
                            .filter(file -> !file.equals("package-info.class"))
                            .map(file -> name + "." + file.substring(0, file.length() - 6))
                            .toList();
        }
        List<Class<?>> types = new ArrayList<>();
        for (String type : names) {
            types.add(Class.forName(type, false, PublicApiTest.class.getClassLoader()));
        }
        return types;
    }
}
