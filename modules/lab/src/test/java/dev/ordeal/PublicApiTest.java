package dev.ordeal;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Judge;
import dev.ordeal.checker.api.Internal;
import dev.ordeal.checker.history.HistoryFormat;
import dev.ordeal.checker.model.Model;
import dev.ordeal.cli.terminal.CommandSource;
import dev.ordeal.junit.OrdealTest;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.simulated.SimulatedSystem;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.results.report.ReportSection;
import dev.ordeal.workloads.workload.Workload;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// What other people's code may rely on: the public types of the packages with ports, and every type of ours that appears in their
/// signatures. `public-api.txt` lists them with their members. What is listed stays, and a port gets no new abstract method, which
/// existing implementations would lack. A new type must be in the manual, or be marked [Internal]. `-Drewrite` adds what is new.
final class PublicApiTest {
    /// A type of each package.
    private static final List<Class<?>> PACKAGES =
            List.of(
                    Judge.class,
                    Model.class,
                    HistoryFormat.class,
                    NodeId.class,
                    Client.class,
                    TestedSystem.class,
                    Fault.class,
                    SimulatedSystem.class,
                    Workload.class,
                    ReportSection.class,
                    OrdealTest.class);

    private static final Set<String> OF_EVERYTHING = Set.of("equals", "hashCode", "toString");

    private static final Path HOME = Path.of(System.getProperty("ordeal.home"));
    private static final Path LIST =
            HOME.resolve("modules/lab/src/test/resources/dev/ordeal/public-api.txt");

    @Test
    void whatPeopleRelyOnStays() throws Exception {
        SortedSet<String> now = now();
        assertThat(now).anyMatch(line -> line.contains("dev.ordeal.junit.Ordeal.run("));
        List<String> listed = Files.readAllLines(LIST);
        assertThat(now).as("what other people's code relies on").containsAll(listed);
        assertThat(newDuties(listed, now))
                .as("methods that other people's implementations lack: give them a default")
                .isEmpty();
        assertThat(undocumentedTypes(listed, manual()))
                .as("new public types that no page of the manual names: mark them @Internal")
                .isEmpty();
        if (System.getProperty("rewrite") != null) {
            Files.writeString(LIST, now.stream().collect(joining("\n", "", "\n")));
        }
    }

    @Test
    void aNewAbstractMethodOfAPortIsNoticed() throws Exception {
        SortedSet<String> now = now();
        List<String> open =
                now.stream().filter(line -> line.contains("TestedSystem.open(")).toList();
        assertThat(open).singleElement().asString().contains(" throws ");
        Set<String> before = new TreeSet<>(now);
        open.forEach(before::remove);
        assertThat(newDuties(before, now)).isEqualTo(open);
    }

    @Test
    void aNewTypeNeedsAPage() throws Exception {
        List<String> before =
                now().stream().filter(line -> !line.contains(Judge.class.getName() + " ")).toList();
        assertThat(undocumentedTypes(before, "the Judge decides")).containsExactly(Judge.class);
        assertThat(undocumentedTypes(before, "call `new Judge()`")).isEmpty();
    }

    @Test
    void whatIsInternalIsNotPromised() {
        assertThat(isPromised(Hidden.Nested.class)).isFalse();
        assertThat(Arrays.stream(Mixed.class.getDeclaredMethods()).filter(it -> isPromised(it)))
                .extracting(Method::getName)
                .containsExactlyInAnyOrder("plain", "duty");
    }

    @Internal
    public interface Hidden {
        interface Nested {}
    }

    public interface Mixed {
        default void plain() {}

        @Internal
        default void marked() {}

        default void takes(List<Hidden.Nested> hidden) {}

        void duty(Hidden hidden);
    }

    /// The pages for users.
    private static String manual() throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.walk(HOME.resolve("docs"))) {
            for (Path file : files.toList()) {
                if (file.toString().endsWith(".md")
                        && !file.startsWith(HOME.resolve("docs/inside"))) {
                    text.append(Files.readString(file));
                }
            }
        }
        return text.toString();
    }

    /// The types that are neither listed nor named in code of the manual.
    private static List<Class<?>> undocumentedTypes(List<String> listed, String manual)
            throws Exception {
        Set<String> documented =
                Pattern.compile("(?s)```.*?```|`[^`\n]*`")
                        .matcher(manual)
                        .results()
                        .flatMap(code -> Arrays.stream(code.group().split("\\W+")))
                        .collect(toSet());
        Set<String> listedTypes =
                listed.stream()
                        .filter(line -> line.contains(" : "))
                        .map(line -> line.replaceFirst(".*?(dev\\.ordeal[\\w.$]+).*", "$1"))
                        .collect(toSet());
        return promisedTypes().stream()
                .filter(type -> !listedTypes.contains(type.getName()))
                .filter(type -> !documented.contains(type.getSimpleName()))
                .toList();
    }

    /// The abstract methods that listed interfaces did not have.
    private static List<String> newDuties(Collection<String> listed, Set<String> now) {
        Set<String> types =
                listed.stream()
                        .filter(line -> line.startsWith("public abstract interface "))
                        .map(line -> line.split("[ <]", 5)[3])
                        .collect(toSet());
        return now.stream()
                .filter(line -> line.startsWith("public abstract ") && line.contains("("))
                .filter(line -> !listed.contains(line))
                .filter(line ->
                        types.contains(
                                line.replaceFirst("\\.\\w+\\(.*", "").replaceFirst(".* ", "")))
                .toList();
    }

    private static SortedSet<String> now() throws Exception {
        SortedSet<String> lines = new TreeSet<>();
        promisedTypes().forEach(type -> describe(type, lines));
        return lines;
    }

    private static Set<Class<?>> promisedTypes() throws Exception {
        Deque<Class<?>> open = new ArrayDeque<>();
        for (Class<?> one : PACKAGES) {
            open.addAll(types(one));
        }
        Set<Class<?>> known = new HashSet<>();
        open.add(CommandSource.class);
        while (!open.isEmpty()) {
            Class<?> type = open.pop();
            if (isPublic(type) && isPromised(type) && known.add(type)) {
                open.addAll(mentioned(type));
            }
        }
        return known;
    }

    /// The types of ours that users of a type also meet.
    private static Set<Class<?>> mentioned(Class<?> type) {
        Set<Class<?>> all = new LinkedHashSet<>(List.of(type.getDeclaredClasses()));
        Arrays.stream(type.getGenericInterfaces()).forEach(it -> add(it, all));
        Stream<Executable> calls =
                Stream.of(type.getDeclaredConstructors(), type.getDeclaredMethods())
                        .flatMap(Arrays::stream);
        calls.filter(PublicApiTest::isPromised).forEach(call -> all.addAll(signature(call)));
        all.removeIf(it -> !it.getName().startsWith("dev.ordeal."));
        return all;
    }

    private static Set<Class<?>> signature(Executable call) {
        Set<Class<?>> all = new LinkedHashSet<>();
        add(call.getAnnotatedReturnType().getType(), all);
        Arrays.stream(call.getGenericParameterTypes()).forEach(it -> add(it, all));
        return all;
    }

    private static boolean isPromised(Class<?> type) {
        Class<?> outer = type.getDeclaringClass();
        return !type.isAnnotationPresent(Internal.class) && (outer == null || isPromised(outer));
    }

    /// An abstract method cannot be internal, because other people's implementations must have it.
    private static boolean isPromised(Executable call) {
        return isPublic(call)
                && (Modifier.isAbstract(call.getModifiers())
                        || (!call.isAnnotationPresent(Internal.class)
                                && signature(call).stream().allMatch(PublicApiTest::isPromised)));
    }

    /// Adds the classes in a type, such as both in `Map<NodeId, List<Breach>>`.
    private static void add(Type type, Set<Class<?>> all) {
        switch (type) {
            case Class<?> array when array.isArray() -> add(array.getComponentType(), all);
            case Class<?> one -> all.add(one);
            case ParameterizedType generic -> {
                add(generic.getRawType(), all);
                Arrays.stream(generic.getActualTypeArguments()).forEach(it -> add(it, all));
            }
            case GenericArrayType array -> add(array.getGenericComponentType(), all);
            case WildcardType wildcard ->
                    Arrays.stream(wildcard.getUpperBounds()).forEach(it -> add(it, all));
            default -> {}
        }
    }

    /// JDK 21 leaves out the word `sealed`.
    private static String declaration(Class<?> type) {
        String text = type.toGenericString();
        return type.isSealed()
                ? text.replaceFirst("(sealed )?(interface|class) ", "sealed $2 ")
                : text;
    }

    /// The types beside one, nested ones too.
    private static List<Class<?>> types(Class<?> one) throws Exception {
        URI place = one.getProtectionDomain().getCodeSource().getLocation().toURI();
        String folder = one.getPackageName().replace('.', '/');
        if (Files.isDirectory(Path.of(place))) {
            return types(Path.of(place).resolve(folder), one.getPackageName());
        }
        try (FileSystem jar = FileSystems.newFileSystem(Path.of(place), Map.of())) {
            return types(jar.getPath(folder), one.getPackageName());
        }
    }

    private static List<Class<?>> types(Path folder, String name)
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

    private static boolean isPublic(Class<?> type) {
        for (Class<?> outer = type; outer != null; outer = outer.getDeclaringClass()) {
            if (!Modifier.isPublic(outer.getModifiers())) {
                return false;
            }
        }
        return !type.isAnonymousClass() && !type.isLocalClass();
    }

    private static boolean isPublic(Member member) {
        return (member.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0
                && !member.isSynthetic();
    }

    /// The interfaces of a type. One that is not public stands for its own ones too.
    private static Stream<Class<?>> interfaces(Class<?> type) {
        return Arrays.stream(type.getInterfaces())
                .flatMap(it ->
                        isPublic(it)
                                ? Stream.of(it)
                                : Stream.concat(Stream.of(it), interfaces(it)));
    }

    private static void describe(Class<?> type, SortedSet<String> lines) {
        lines.add(
                declaration(type)
                        + interfaces(type)
                                .filter(it -> isPublic(it) && isPromised(it))
                                .map(Class::getName)
                                .distinct()
                                .sorted()
                                .collect(joining(", ", " : ", "")));
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            if (isPromised(constructor)) {
                lines.add(constructor.toGenericString());
            }
        }
        for (Method method : type.getDeclaredMethods()) {
            if (isPromised(method) && !OF_EVERYTHING.contains(method.getName())) {
                lines.add(method.toGenericString());
            }
        }
        List<Method> inherited =
                interfaces(type)
                        .filter(it -> !isPublic(it))
                        .flatMap(it -> Arrays.stream(it.getDeclaredMethods()))
                        .filter(method -> isPromised(method) && method.isDefault())
                        .toList();
        for (Method method : inherited) {
            // Others call it as a method of the type itself.
            lines.add(
                    method.toGenericString()
                            .replace("default ", "")
                            .replace(method.getDeclaringClass().getName(), type.getName()));
        }
        for (Field field : type.getDeclaredFields()) {
            if (isPublic(field) && !field.isAnnotationPresent(Internal.class)) {
                lines.add(field.toGenericString());
            }
        }
    }
}
